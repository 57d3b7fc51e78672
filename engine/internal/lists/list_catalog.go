package lists

import (
	"context"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// CatalogList describes a list of catalog objects O, rendered as T.
type CatalogList[O, T any] struct {
	Shape *Shape
	Query catalog.Query[O]

	// List pages through the objects. If it is nil, Objects holds them all, oldest first.
	List    func(catalog.Query[O]) catalog.Page[O]
	Objects []*O

	Ordinal func(*O) uint32
	Render  func(*O) T

	// Table must describe the objects as Render returns them. Without it, a filtered or sorted list
	// renders every object.
	Table *Table[O]
}

// Only narrows the list to some of its objects, oldest first.
func (l *CatalogList[O, T]) Only(objects []*O) { l.List, l.Objects = nil, objects }

func (l *CatalogList[O, T]) page(q catalog.Query[O]) catalog.Page[O] {
	if l.List != nil {
		return l.List(q)
	}

	objects := slices.All(l.Objects)
	if q.Descending {
		objects = slices.Backward(l.Objects)
	}

	cutter := pageCutter[O]{query: q, ordinal: l.Ordinal}
	for _, object := range objects {
		if q.Match == nil || q.Match(object) {
			cutter.add(object)
		}
	}

	return cutter.page
}

func (l *CatalogList[O, T]) render(page catalog.Page[O]) *wire.List[T] {
	out := EmptyList[T](l.Shape.list)
	out.Total, out.HasMore = int64(page.Total), page.More

	for _, item := range page.Items {
		out.Data = append(out.Data, l.Render(item))
	}

	return out
}

// ListCatalog returns a page of l.
func ListCatalog[O, T any](ctx context.Context, e *Service, c *core.Call, project *catalog.Project, p queries.Page, l *CatalogList[O, T]) (*wire.List[T], error) {
	if !IsPlain(&p) {
		return selectCatalog(ctx, e, c, project, p, l)
	}

	q := l.Query
	if err := e.catalogPage(c, p, &q.Descending, &q.After, &q.Offset, &q.Limit); err != nil {
		return nil, err
	}

	page := l.page(q)
	out := l.render(page)
	if page.More {
		out.NextCursor = e.catalogCursor(l.Ordinal(page.Items[len(page.Items)-1]))
	}

	return out, nil
}

func (svc *Service) catalogPage(c *core.Call, p queries.Page, desc *bool, after *uint32, offset, limit *int) (err error) {
	if *desc, err = Descending(c, p.Order); err != nil {
		return err
	}
	*limit, *offset = SizeOf(p), max(p.Number-1, 0)*SizeOf(p)
	if p.Cursor == "" {
		return nil
	}
	b, err := svc.OpenCursor(c, CursorCatalog, p.Cursor)
	if err != nil {
		return err
	}
	if len(b) != 4 {
		return core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is not a cursor returned by this list")
	}
	*after, *offset = binary.LittleEndian.Uint32(b), 0
	return nil
}

func (svc *Service) catalogCursor(ordinal uint32) string {
	return svc.SignCursor(CursorCatalog, binary.LittleEndian.AppendUint32(nil, ordinal))
}

// ListDocuments lists the documents of a kind that match; nil matches all.
func ListDocuments[T any](ctx context.Context, e *Service, c *core.Call, k core.DocumentKind, p queries.Page, ref string, match func(*catalog.Document) bool, show func(catalog.View, *catalog.Document) T) (*wire.List[T], error) {
	v, project, err := e.BeginList(ctx, c)
	if err != nil {
		return nil, err
	}

	l := DocumentList(e, v, project.Ordinal, k, ref, show)
	l.Query.Match = match

	return ListCatalog(ctx, e, c, project, p, l)
}

// DocumentList describes the list of all documents of a kind.
func DocumentList[T any](e *Service, v catalog.View, project uint32, k core.DocumentKind, ref string, show func(catalog.View, *catalog.Document) T) *CatalogList[catalog.Document, T] {
	l := &CatalogList[catalog.Document, T]{
		Shape: ShapeOf[T](k.Name, ref),
		Query: catalog.Query[catalog.Document]{Project: project},
		List: func(q catalog.Query[catalog.Document]) catalog.Page[catalog.Document] {
			return v.ListDocuments(k.Kind, q)
		},
		Ordinal: func(d *catalog.Document) uint32 { return d.Ordinal },
		Render:  func(d *catalog.Document) T { return show(v, d) },
	}

	switch s := (scope{e, v, project}); k.Kind {
	case catalog.DocumentProduct:
		l.Table, l.Shape.hasIdentifiers = s.productTable(), true
	case catalog.DocumentSKU:
		l.Table = s.skuTable()
	case catalog.DocumentTier:
		l.Table = s.tierTable()
	}

	return l
}

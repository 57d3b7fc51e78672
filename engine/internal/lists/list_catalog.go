package lists

import (
	"context"
	"encoding/binary"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// CatalogList describes a list of catalog objects O, rendered as T.
type CatalogList[O, T any] struct {
	Shape   *Shape
	Query   catalog.Query[O]
	List    func(catalog.Query[O]) catalog.Page[O]
	Ordinal func(*O) uint32
	Render  func(*O) T
	Encode  func(dst []byte, object *T) ([]byte, error) // nil uses the response encoding
}

// ListCatalog returns a page of l.
func ListCatalog[O, T any](e *Service, c *core.Call, project *catalog.Project, p Page, l *CatalogList[O, T]) (*wire.List[T], error) {
	if !IsPlain(&p) {
		return selectCatalog(e, c, project, p, l)
	}
	q := l.Query
	if err := e.catalogPage(c, p, &q.Descending, &q.After, &q.Offset, &q.Limit); err != nil {
		return nil, err
	}
	page := l.List(q)
	out := EmptyList[T](l.Shape.list)
	for _, item := range page.Items {
		out.Data = append(out.Data, l.Render(item))
	}
	out.Total, out.HasMore = int64(page.Total), page.More
	if page.More {
		out.NextCursor = e.catalogCursor(l.Ordinal(page.Items[len(page.Items)-1]))
	}
	return out, nil
}

func selectCatalog[O, T any](e *Service, c *core.Call, project *catalog.Project, p Page, l *CatalogList[O, T]) (*wire.List[T], error) {
	w, err := e.ReadFilters(c, project, l.Shape, p.Filters)
	if err != nil {
		return nil, err
	}
	s := &Listing[T]{Shape: l.Shape, Cursor: CursorCatalog, Filter: w, Encode: l.Encode}
	if s.Encode == nil {
		s.Encode = func(dst []byte, o *T) ([]byte, error) { return wire.AppendObject(dst, o) }
	}
	s.Read = func(after views.Position, limit int, descending bool) (found []Entry[T], info views.PageInfo, err error) {
		q := l.Query
		q.After, q.Limit, q.Descending = binary.BigEndian.Uint32(after[:]), limit, descending
		page := l.List(q)
		for _, item := range page.Items {
			entry := Entry[T]{Object: l.Render(item)}
			binary.BigEndian.PutUint32(entry.At[:], l.Ordinal(item))
			found, info.Next = append(found, entry), entry.At
		}
		info.Total, info.More = int64(page.Total), page.More
		return found, info, nil
	}
	return SelectPage(e, c, p, s)
}

func (svc *Service) catalogPage(c *core.Call, p Page, desc *bool, after *uint32, offset, limit *int) (err error) {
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
func ListDocuments[T any](ctx context.Context, e *Service, c *core.Call, k core.DocumentKind, p Page, ref string, match func(*catalog.Document) bool, show func(catalog.View, *catalog.Document) T) (*wire.List[T], error) {
	v, project, err := e.BeginList(ctx, c)
	if err != nil {
		return nil, err
	}
	return ListCatalog(e, c, project, p, &CatalogList[catalog.Document, T]{Shape: ShapeOf[T](k.Name, ref),
		Query: catalog.Query[catalog.Document]{Project: project.Ordinal, Match: match},
		List: func(q catalog.Query[catalog.Document]) catalog.Page[catalog.Document] {
			return v.ListDocuments(k.Kind, q)
		},
		Ordinal: func(d *catalog.Document) uint32 { return d.Ordinal },
		Render:  func(d *catalog.Document) T { return show(v, d) }})
}

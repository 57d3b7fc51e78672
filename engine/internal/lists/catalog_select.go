package lists

import (
	"cmp"
	"context"
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists/listindex"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/internal/text/productkeys"
	"github.com/scrip-engine/scrip/wire"
)

// orderRelevance lists the exact matches of a search first, and is otherwise newest first.
const orderRelevance = "relevance"

// selectCatalog returns a filtered or sorted page. It covers the whole list, so the total is exact.
func selectCatalog[O, T any](ctx context.Context, e *Service, c *core.Call, project *catalog.Project, p queries.Page, l *CatalogList[O, T]) (*wire.List[T], error) {
	w, err := e.ReadFilters(c, project, l.Shape, p.Filters)
	if err != nil {
		return nil, err
	}

	order := sortOrder{path: orderRelevance, descending: true}
	if p.Order != orderRelevance || l.Table == nil {
		if order, err = readOrder(c, l.Shape, p.Order); err != nil {
			return nil, err
		}
	}

	after, offset, err := e.startIn(c, p, CursorCatalog, order)
	if err != nil {
		return nil, err
	}

	scan, err := newCatalogScan(ctx, l, cmp.Or(w, new(ListFilter)))
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	q := catalog.Query[O]{Descending: order.descending, After: binary.BigEndian.Uint32(after[:]), Offset: int(offset), Limit: SizeOf(p)}

	page, err := scan.page(ctx, q, order.path)
	if err != nil {
		return nil, domain.ViewError(c, err)
	}

	out := l.render(page)

	switch {
	case !page.More:
	case order.path != "":
		out.NextCursor = e.offsetCursor(CursorCatalog, offset+int64(len(page.Items)))
	default:
		var next views.Position
		binary.BigEndian.PutUint32(next[:], l.Ordinal(page.Items[len(page.Items)-1]))
		out.NextCursor = e.SignCursor(CursorCatalog, next[:])
	}

	return out, nil
}

// page returns the matches that q selects, sorted by a path or, if it is empty, by creation.
func (s *catalogScan[O, T]) page(ctx context.Context, q catalog.Query[O], path string) (page catalog.Page[O], err error) {
	if path == "" {
		cutter := pageCutter[O]{query: q, ordinal: s.list.Ordinal}
		_, err = s.each(ctx, q.Descending, cutter.add)

		return cutter.page, err
	}

	key, err := s.sortKey(ctx, path)
	if err != nil {
		return page, err
	}

	best := ranking[*O]{size: q.Offset + q.Limit, descending: q.Descending}

	page.Total, err = s.each(ctx, q.Descending, func(object *O) { best.add(key(object), object) })
	page.Items, page.More = best.from(q.Offset), page.Total > best.size

	return page, err
}

func (s *catalogScan[O, T]) sortKey(ctx context.Context, path string) (func(*O) []byte, error) {
	if path != orderRelevance {
		return s.reader(ctx, path)
	}

	var exact listindex.Set

	if texts := s.filter.texts(); len(texts) > 0 {
		texts = append(texts, productkeys.Paddings(texts...)...)

		var err error
		if exact, err = s.list.Table.match(ctx, equalTo(termIdentifier|termName, texts...)); err != nil {
			return nil, err
		}
	}

	present := []byte(`""`) // sorts after a missing value

	return func(object *O) []byte {
		if len(exact) > 0 && exact.Has(s.list.Ordinal(object)) {
			return present
		}

		return nil
	}, nil
}

// pageCutter cuts the page of a query out of all matches, which arrive in the query's direction.
type pageCutter[O any] struct {
	query   catalog.Query[O]
	ordinal func(*O) uint32
	page    catalog.Page[O]
}

func (c *pageCutter[O]) add(object *O) {
	c.page.Total++

	switch {
	case c.page.More || !c.followsCursor(object):
	case c.query.Offset > 0:
		c.query.Offset--
	case len(c.page.Items) < c.query.Limit:
		c.page.Items = append(c.page.Items, object)
	default:
		c.page.More = true
	}
}

func (c *pageCutter[O]) followsCursor(object *O) bool {
	switch {
	case c.query.After == 0:
		return true
	case c.query.Descending:
		return c.ordinal(object) < c.query.After
	}

	return c.ordinal(object) > c.query.After
}

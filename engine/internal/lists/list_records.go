package lists

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// ListOfCode lists a code's records and returns the code. The read is linearizable, so the list has
// no AsOf.
func ListOfCode[T any](ctx context.Context, e *Service, c *core.Call, code string, kind views.ListKind, p queries.Page, s *Shape,
	show func(*core.ShardGroup, *journal.Record) (*T, error),
) (*wire.List[T], *shard.Look, error) {
	if err := e.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return nil, nil, err
	}
	r, l, err := e.findCodeOrDeletedCard(ctx, c, code)
	if err != nil {
		return nil, nil, err
	}
	if err := e.domain.Views.WaitFor(ctx, r.Group.Index, r.Group.State.LastSeq()); err != nil {
		return nil, nil, domain.ViewError(c, err)
	}
	w, err := e.ReadFilters(c, domain.ProjectOf(c, e.core.Catalog.View()), s, p.Filters)
	if err != nil {
		return nil, nil, err
	}
	out, err := ListRecords(e, c, &views.ListQuery{Kind: kind, Project: l.View.Project,
		Code: &views.Place{Slot: l.View.Slot, Ordinal: l.View.Ordinal}}, p, s, w, show)
	if err != nil {
		return nil, nil, err
	}
	out.AsOf = 0
	return out, l, nil
}

// BeginList authorizes a list request and returns its catalog view and project.
func (svc *Service) BeginList(ctx context.Context, c *core.Call) (catalog.View, *catalog.Project, error) {
	v := svc.core.Catalog.View()
	if err := svc.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return v, nil, err
	}
	if err := core.StillAllowed(c, v); err != nil {
		return v, nil, err
	}
	return v, domain.ProjectOf(c, v), nil
}

func EmptyList[T any](ref string) *wire.List[T] { return &wire.List[T]{DataRef: ref, Data: []T{}} }

// ListRecords reads a page from the views and renders each record, skipping nil results. w holds
// the page's filters.
func ListRecords[T any](e *Service, c *core.Call, q *views.ListQuery, p queries.Page, s *Shape, w *ListFilter, show func(*core.ShardGroup, *journal.Record) (*T, error)) (*wire.List[T], error) {
	return ListWithExactMatches(e, c, q, p, s, w, nil, show)
}

// ListWithExactMatches is ListRecords with exact matches first.
func ListWithExactMatches[T any](e *Service, c *core.Call, q *views.ListQuery, p queries.Page, s *Shape, w *ListFilter, by ByText[T], show func(*core.ShardGroup, *journal.Record) (*T, error)) (*wire.List[T], error) {
	read := func() (found []Entry[T], info views.PageInfo, err error) {
		page, err := e.domain.Views.List(*q)
		if err != nil {
			return nil, info, domain.ViewError(c, err)
		}
		for i, ref := range page.Refs {
			g := e.core.Shards[ref.Shard]
			var rec journal.Record
			if ok, err := domain.Record(g, ref.Seq, &rec); !ok {
				return nil, info, domain.HistoryError(c, err)
			}
			item, err := show(g, &rec)
			if err != nil {
				return nil, info, err
			}
			if item != nil {
				found = append(found, Entry[T]{page.At[i], *item})
			}
		}
		return found, page.PageInfo, nil
	}
	if !IsPlain(&p) {
		return SelectPage(e, c, p, &Listing[T]{Shape: s, Cursor: cursorList, Filter: w, Exact: by,
			Encode: func(dst []byte, o *T) ([]byte, error) { return wire.AppendObject(dst, o) },
			Read: func(after views.Position, limit int, descending bool) ([]Entry[T], views.PageInfo, error) {
				q.After, q.Offset, q.Limit, q.Descending = after, 0, limit, descending
				return read()
			}})
	}
	desc, err := Descending(c, p.Order)
	if err != nil {
		return nil, err
	}
	q.Descending, q.Limit = desc, SizeOf(p)
	if q.After, q.Offset, err = e.StartOf(c, p, cursorList); err != nil {
		return nil, err
	}
	found, info, err := read()
	if err != nil {
		return nil, err
	}
	out := EmptyList[T](s.list)
	for i := range found {
		out.Data = append(out.Data, found[i].Object)
	}
	FillPage(e, out, &info, cursorList)
	return out, nil
}

func FillPage[T any](e *Service, out *wire.List[T], p *views.PageInfo, kind cursorKind) {
	out.Total, out.TotalIsEstimate, out.HasMore, out.AsOf = p.Total, p.TotalIsEstimate, p.More, wire.Time(p.AsOf)
	if p.More {
		out.NextCursor = e.SignCursor(kind, p.Next[:])
	}
}

// StartOf returns a page's start position or offset.
func (svc *Service) StartOf(c *core.Call, p queries.Page, kind cursorKind) (after views.Position, offset int64, err error) {
	if p.Cursor == "" {
		return after, int64(max(p.Number-1, 0)) * int64(SizeOf(p)), nil
	}
	b, err := svc.OpenCursor(c, kind, p.Cursor)
	if err != nil {
		return after, 0, err
	}
	after, ok := views.ParsePosition(b)
	if !ok {
		return after, 0, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is not a cursor returned by this list")
	}
	return after, 0, nil
}

// Descending parses a sort order. The default is newest first.
func Descending(c *core.Call, order string) (bool, error) {
	switch order {
	case "", "-created_at":
		return true, nil
	case "created_at":
		return false, nil
	}
	return false, core.Field(c, wire.KeyNotSupported, "order", "lists are ordered by created_at or -created_at")
}

package offers

import (
	"context"
	"errors"
	"net/url"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Lists come from the views and report their as-of time. The list of a single code waits for all
// acknowledged writes and is linearizable.

// Redemptions lists matching redemptions, and rollbacks if the query requests them.
func (svc *Offers) Redemptions(ctx context.Context, c core.Call, q RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	v, p, err := svc.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	lq := views.ListQuery{Kind: views.Redemptions, Project: p.Ordinal, Order: q.Order,
		From: int64(q.After), Until: int64(q.Before)}
	if q.WithRollbacks {
		if q.Status != "" {
			return nil, core.Field(&c, wire.KeyInvalidQueryParams, "status", "cannot be combined with with_rollbacks")
		}
		// consistent with orders and cost reports, which wait too
		if err := svc.AwaitViews(ctx); err != nil {
			return nil, ViewError(&c, err)
		}
		lq.Kind = views.RedemptionsAndRollbacks
	}
	w, err := svc.ReadFilters(&c, p, RedemptionShape(wire.ListRedemptions), q.Filters)
	if err != nil {
		return nil, err
	}
	lq.From, lq.Until = w.Between(lq.From, lq.Until)
	if q.Customer == "" {
		q.Customer = w.Only("customer_id")
	}
	if q.Voucher == "" {
		q.Voucher = w.Only("voucher_code")
	}
	if q.Campaign == "" {
		q.Campaign = w.Only("campaign", "campaign_name", "campaign_id")
	}
	if q.Result == wire.ResultFailure || !svc.FilterRedemptions(v, p, &q, &lq) {
		return EmptyList[wire.RedemptionEntry](wire.ListRedemptions), nil
	}
	return ListRecords(svc, &c, &lq, q.Page, RedemptionShape(wire.ListRedemptions), w, svc.entryRenderer(&c))
}

// FilterRedemptions resolves the references in q. It returns false if nothing can match.
func (svc *Offers) FilterRedemptions(v catalog.View, p *catalog.Project, q *RedemptionQuery, lq *views.ListQuery) bool {
	switch q.Status {
	case "":
	case wire.StatusSucceeded:
		lq.Status = views.Succeeded
	case wire.StatusRolledBack:
		lq.Status = views.RolledBack
	default:
		return false
	}
	if q.Campaign != "" {
		campaign, ok := v.CampaignByRef(p.Ordinal, q.Campaign)
		if !ok {
			return false
		}
		lq.Campaign = campaign.Ordinal
	}
	if q.Customer != "" {
		var cv shard.CustomerView
		if !svc.FindCustomer(p, q.Customer, &cv) {
			return false
		}
		lq.Customer = cv.ID
	}
	if q.Voucher != "" {
		r := svc.Resolve(p, q.Voucher, nil)
		var l shard.Look
		if r.Lookup(&l); !l.View.Found || l.View.Project != p.Ordinal {
			return false
		}
		lq.Code = &views.Place{Slot: l.View.Slot, Ordinal: l.View.Ordinal}
	}
	return true
}

// VoucherRedemptions lists the redemptions and rollbacks of one code.
func (svc *Offers) VoucherRedemptions(ctx context.Context, c core.Call, code string, p Page) (*wire.List[wire.RedemptionEntry], error) {
	out, l, err := listOfCode(ctx, svc, &c, code, views.RedemptionsAndRollbacks, p, RedemptionShape(wire.ListRedemptionEntries), svc.entryRenderer(&c))
	if err != nil {
		return nil, err
	}
	out.Uses = &wire.VoucherUses{RedeemedQuantity: l.View.Used, Quantity: wire.Cleared[int64](), URL: "/v1/vouchers/" + url.PathEscape(code) + "/redemption"}
	if l.View.Limit != shard.Unlimited {
		out.Uses.Quantity = wire.Some(l.View.Limit)
	}
	if l.View.IsGift {
		out.Uses.RedeemedAmount = wire.Some(l.View.Issued - l.View.Balance)
	}
	return out, nil
}

// listOfCode lists a code's records and returns the code. The read is linearizable, so the list has
// no AsOf.
func listOfCode[T any](ctx context.Context, e *Offers, c *core.Call, code string, kind views.ListKind, p Page, s *Shape,
	show func(*core.ShardGroup, *shard.Record) (*T, error),
) (*wire.List[T], *shard.Look, error) {
	if err := e.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return nil, nil, err
	}
	r, l, err := e.findCodeOrDeletedCard(ctx, c, code)
	if err != nil {
		return nil, nil, err
	}
	if err := e.Views.WaitFor(ctx, r.Group.Index, r.Group.State.LastSeq()); err != nil {
		return nil, nil, ViewError(c, err)
	}
	w, err := e.ReadFilters(c, ProjectOf(c, e.core.Catalog.View()), s, p.Filters)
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

func (svc *Offers) entryRenderer(c *core.Call) func(*core.ShardGroup, *shard.Record) (*wire.RedemptionEntry, error) {
	return func(g *core.ShardGroup, rec *shard.Record) (*wire.RedemptionEntry, error) {
		return svc.renderEntry(c, g, rec)
	}
}

// BeginList authorizes a list request and returns its catalog view and project.
func (svc *Offers) BeginList(ctx context.Context, c *core.Call) (catalog.View, *catalog.Project, error) {
	v := svc.core.Catalog.View()
	if err := svc.core.Admit(ctx, c, core.RoleViewer); err != nil {
		return v, nil, err
	}
	if err := core.StillAllowed(c, v); err != nil {
		return v, nil, err
	}
	return v, ProjectOf(c, v), nil
}

func EmptyList[T any](ref string) *wire.List[T] { return &wire.List[T]{DataRef: ref, Data: []T{}} }

// ListRecords reads a page from the views and renders each record, skipping nil results. w holds
// the page's filters.
func ListRecords[T any](e *Offers, c *core.Call, q *views.ListQuery, p Page, s *Shape, w *listFilter, show func(*core.ShardGroup, *shard.Record) (*T, error)) (*wire.List[T], error) {
	return listWithExactMatches(e, c, q, p, s, w, nil, show)
}

// listWithExactMatches is ListRecords with exact matches first.
func listWithExactMatches[T any](e *Offers, c *core.Call, q *views.ListQuery, p Page, s *Shape, w *listFilter, by byText[T], show func(*core.ShardGroup, *shard.Record) (*T, error)) (*wire.List[T], error) {
	read := func() (found []Entry[T], info views.PageInfo, err error) {
		page, err := e.Views.List(*q)
		if err != nil {
			return nil, info, ViewError(c, err)
		}
		for i, ref := range page.Refs {
			g := e.core.Shards[ref.Shard]
			var rec shard.Record
			if ok, err := Record(g, ref.Seq, &rec); !ok {
				return nil, info, HistoryError(c, err)
			}
			one, err := show(g, &rec)
			if err != nil {
				return nil, info, err
			}
			if one != nil {
				found = append(found, Entry[T]{page.At[i], *one})
			}
		}
		return found, page.PageInfo, nil
	}
	if !p.plain() {
		return SelectPage(e, c, p, &Listing[T]{Shape: s, Cursor: cursorList, Filter: w, exact: by,
			Encode: func(dst []byte, o *T) ([]byte, error) { return wire.AppendObject(dst, o) },
			Read: func(after views.Position, limit int, descending bool) ([]Entry[T], views.PageInfo, error) {
				q.After, q.Offset, q.Limit, q.Descending = after, 0, limit, descending
				return read()
			}})
	}
	desc, err := descending(c, p.Order)
	if err != nil {
		return nil, err
	}
	q.Descending, q.Limit = desc, SizeOf(p)
	if q.After, q.Offset, err = e.startOf(c, p, cursorList); err != nil {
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
	fillPage(e, out, &info, cursorList)
	return out, nil
}

func fillPage[T any](e *Offers, out *wire.List[T], p *views.PageInfo, kind cursorKind) {
	out.Total, out.TotalIsEstimate, out.HasMore, out.AsOf = p.Total, p.TotalIsEstimate, p.More, wire.Time(p.AsOf)
	if p.More {
		out.NextCursor = e.SignCursor(kind, p.Next[:])
	}
}

// startOf returns a page's start position or offset.
func (svc *Offers) startOf(c *core.Call, p Page, kind cursorKind) (after views.Position, offset int64, err error) {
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

// descending parses a sort order. The default is newest first.
func descending(c *core.Call, order string) (bool, error) {
	switch order {
	case "", "-created_at":
		return true, nil
	case "created_at":
		return false, nil
	}
	return false, core.Field(c, wire.KeyNotSupported, "order", "lists are ordered by created_at or -created_at")
}

func ViewError(c *core.Call, err error) *wire.Error {
	switch {
	case errors.Is(err, views.ErrNoRoom):
		return core.OperatorRequired(c, "The disk is almost full: lists resume when space is available")
	case errors.Is(err, views.ErrNotReady):
		return core.Fail(c, wire.KeyUnavailable, "The view is being built")
	case errors.Is(err, views.ErrClosed):
		return core.Fail(c, wire.KeyDraining, "")
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return core.Fail(c, wire.KeyUnavailable, err.Error())
	}
	return core.AsWire(c, err)
}

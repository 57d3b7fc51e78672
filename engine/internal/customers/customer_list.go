package customers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Customers lists customers. A page requested with starting_after extends to the end of its last
// millisecond, so that no customer is skipped.
func (svc *Service) Customers(ctx context.Context, c core.Call, q queries.CustomerQuery) (*wire.List[wire.CustomerAnswer], error) {
	v, p, err := svc.lists.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	q.Page = q.Page.Match("name", q.Name).Match("address.city", q.City)
	if svc.core.HadSeveralLogs() { // with several shards, only guests were indexed by email
		q.Page, q.Email = q.Page.Match("email", q.Email), ""
	}
	w, err := svc.lists.ReadFilters(&c, p, lists.CustomerShape(), q.Filters)
	if err != nil {
		return nil, err
	}
	if ref := w.Only("id", "source_id"); ref != "" || q.Email != "" {
		return svc.listOneCustomer(&c, p, ref, q.Email, w)
	}
	lq := views.ListQuery{Kind: views.Customers, Project: p.Ordinal}
	lq.From, lq.Until = w.Between(int64(q.After), int64(q.Before))
	if q.StartingAfter != 0 {
		lq.WholeInstants = true
		if desc, err := lists.Descending(&c, q.Order); err == nil && desc {
			lq.Until = int64(q.StartingAfter)
		} else {
			lq.From = int64(q.StartingAfter) + 1
		}
	}
	var segment *catalog.Document
	if q.Segment != "" {
		var ok bool
		if segment, ok = v.DocumentByRef(p.Ordinal, catalog.DocumentSegment, q.Segment); !ok {
			return lists.EmptyList[wire.CustomerAnswer](wire.ListCustomers), nil
		}
	}
	var by lists.ByText[wire.CustomerAnswer]
	if segment == nil && q.StartingAfter == 0 {
		by = svc.customersByText(&c, p, lq.From, lq.Until)
	}
	out, err := lists.ListWithExactMatches(svc.lists, &c, &lq, q.Page, lists.CustomerShape(), w, by, func(_ *core.ShardGroup, rec *journal.Record) (*wire.CustomerAnswer, error) {
		if segment != nil && !svc.isInSegment(v, p, segment, rec.ID) {
			return nil, nil
		}
		return svc.ListedCustomer(&c, rec.ID) // a creation record's ID is the customer ID
	})
	if err == nil && segment != nil {
		out.TotalIsEstimate = true
	}
	return out, err
}

// ListedCustomer renders a list entry, or nil if the customer has just been erased.
func (svc *Service) ListedCustomer(c *core.Call, id coupon.ID) (*wire.CustomerAnswer, error) {
	a, uncounted, err := svc.readCustomer(c, id)
	switch {
	case core.IsKey(err, wire.KeyNotFound):
		return nil, nil
	case err != nil:
		return nil, err
	case uncounted != nil:
		return nil, domain.ViewError(c, uncounted)
	}
	return a, nil
}

func (svc *Service) listOneCustomer(c *core.Call, p *catalog.Project, ref, email string, w *lists.ListFilter) (*wire.List[wire.CustomerAnswer], error) {
	out := lists.EmptyList[wire.CustomerAnswer](wire.ListCustomers)
	id := coupon.ID{}
	if ref != "" {
		var v tables.CustomerView
		if svc.domain.FindCustomer(p, ref, &v) {
			id = v.ID
		}
	} else {
		for _, n := range svc.domain.RequestIdentifiers(nil, p, &wire.Customer{Email: email}) {
			id = svc.core.ShardOf(n.Hash.Slot()).State.Named(n.Hash).ID
		}
	}
	if id == (coupon.ID{}) {
		return out, nil
	}
	a, err := svc.ListedCustomer(c, id)
	if a == nil || err != nil {
		return out, err
	}
	object, err := wire.AppendObject(nil, a)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if w.Matches(object) {
		out.Data, out.Total = append(out.Data, *a), 1
	}
	return out, nil
}

// customersByText is CustomerByText within a range of creation times.
func (svc *Service) customersByText(c *core.Call, p *catalog.Project, from, until int64) lists.ByText[wire.CustomerAnswer] {
	return func(text string) ([]wire.CustomerAnswer, error) {
		id, _ := svc.lists.CustomerByText(p, text)
		if id == (coupon.ID{}) {
			return nil, nil
		}
		a, err := svc.ListedCustomer(c, id)
		if a == nil || err != nil || int64(a.CreatedAt) < from || until != 0 && int64(a.CreatedAt) >= until {
			return nil, err
		}
		return []wire.CustomerAnswer{*a}, nil
	}
}

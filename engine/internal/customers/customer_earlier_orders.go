package customers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// SetEarlierOrders sets a customer's order totals from before the migration to Scrip, replacing
// earlier values. They are stored as one aggregate order that no list shows.
func (svc *Service) SetEarlierOrders(ctx context.Context, c core.Call, ref string, req *wire.EarlierOrders) (*wire.CustomerAnswer, error) {
	v, err := svc.CurrentCustomer(ctx, &c, ref, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if req.Count > earlierOrdersMax {
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "count", "exceeds the maximum order count")
	}
	if money.CheckAmount(req.Amount) != nil || req.Count == 0 && req.Amount != 0 {
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "amount", "is not a valid total for this number of orders")
	}
	own := new(orderlines.Cart).ProjectCurrency(domain.ProjectOf(&c, svc.core.Catalog.View()))
	if err := domain.CheckCurrency(&c, wire.KeyInvalidCustomer, "currency", req.Currency, own.Numeric()); err != nil {
		return nil, err
	}
	customerID := svc.domain.CanonicalCustomerID(v.ID)
	for range core.EditAttemptsMax {
		err := svc.setEarlierOrders(ctx, &c, customerID, req)
		if err == nil {
			if err := svc.AwaitViews(ctx); err != nil {
				return nil, core.AfterCommit(&c, domain.ViewError(&c, err))
			}
			out, err := svc.customerWithSummary(ctx, &c, customerID)
			return out, core.AfterCommit(&c, err)
		}
		if !core.IsReevaluate(err) {
			return nil, err
		}
	}
	return nil, core.Fail(&c, wire.KeyUnavailable, "The customer was modified concurrently; try again")
}

// earlierOrdersMax is ten a day for a hundred years.
const earlierOrdersMax = 365_000

func (svc *Service) setEarlierOrders(ctx context.Context, c *core.Call, customerID coupon.ID, req *wire.EarlierOrders) error {
	p, g := domain.ProjectOf(c, svc.core.Catalog.View()), svc.core.ShardOf(customerID.Slot)
	seen, name := g.State.LastSeq(), journal.NameOfEarlierOrders(customerID)
	if err := svc.AwaitViews(ctx); err != nil {
		return domain.ViewError(c, err)
	}
	found, err := svc.domain.Views.Order(p.Ordinal, name)
	if err != nil {
		return domain.ViewError(c, err)
	}
	q := shard.Sale{Project: p.Ordinal, Customer: customerID, Currency: new(orderlines.Cart).ProjectCurrency(p).Numeric(), Amount: req.Amount, Count: req.Count,
		Details: journal.AppendDetail(nil, journal.TagOrderName, name)}
	if found.Sale != (views.Ref{}) {
		var previous journal.Record
		if ok, err := domain.Record(svc.core.Shards[found.Sale.Shard], found.Sale.Seq, &previous); !ok {
			return domain.HistoryError(c, err)
		}
		q.Order = previous.OrderID()
		q.Details = journal.AppendDetail(journal.AppendBefore(nil, previous.Counted()), journal.TagOrderName, name)
	}
	if err := svc.core.CheckWritable(c); err != nil {
		return err
	}
	h := svc.core.Header(c, journal.KindSale, customerID.Slot, core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}, svc.core.Catalog.View().Index())
	h.Seen = seen
	reply, err := svc.domain.ProposeOnce(ctx, c, g, shard.AppendSale(core.StartCommand(&h), &q))
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.Stale, reply.Outcome == coupon.Reevaluate:
		return core.ConcurrentModification(c)
	case reply.Outcome != coupon.OK:
		return core.Declined(c, reply.Outcome, "")
	}
	return nil
}

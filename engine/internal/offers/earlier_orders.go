package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// SetEarlierOrders sets a customer's order totals from before the migration to Scrip, replacing
// earlier values. They are stored as one aggregate order that no list shows.
func (e *Offers) SetEarlierOrders(ctx context.Context, c core.Call, ref string, req *wire.EarlierOrders) (*wire.CustomerAnswer, error) {
	v, err := e.CurrentCustomer(ctx, &c, ref, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if req.Count > earlierOrdersMax {
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "count", "exceeds the maximum order count")
	}
	if coupon.CheckAmount(req.Amount) != nil || req.Count == 0 && req.Amount != 0 {
		return nil, core.Field(&c, wire.KeyInvalidCustomer, "amount", "is not a valid total for this number of orders")
	}
	own := new(cart).projectCurrency(ProjectOf(&c, e.core.Catalog.View()))
	if err := inCurrency(&c, wire.KeyInvalidCustomer, "currency", req.Currency, own.Numeric()); err != nil {
		return nil, err
	}
	who := e.LeadingID(v.ID)
	for range core.EditAttemptsMax {
		err := e.setEarlierOrders(ctx, &c, who, req)
		if err == nil {
			if err := e.AwaitViews(ctx); err != nil {
				return nil, ViewError(&c, err)
			}
			return e.countedCustomer(ctx, &c, who)
		}
		if !core.IsReevaluate(err) {
			return nil, err
		}
	}
	return nil, core.Fail(&c, wire.KeyUnavailable, "The customer was modified concurrently; try again")
}

// earlierOrdersMax is ten a day for a hundred years.
const earlierOrdersMax = 365_000

func (e *Offers) setEarlierOrders(ctx context.Context, c *core.Call, who coupon.ID, req *wire.EarlierOrders) error {
	p, g := ProjectOf(c, e.core.Catalog.View()), e.core.ShardOf(who.Slot)
	seen, name := g.State.LastSeq(), shard.NameOfEarlierOrders(who)
	if err := e.AwaitViews(ctx); err != nil {
		return ViewError(c, err)
	}
	found, err := e.Views.Order(p.Ordinal, name)
	if err != nil {
		return ViewError(c, err)
	}
	q := shard.Sale{Project: p.Ordinal, Customer: who, Currency: new(cart).projectCurrency(p).Numeric(), Amount: req.Amount, Count: req.Count,
		Details: shard.AppendDetail(nil, shard.TagOrderName, name)}
	if found.Sale != (views.Ref{}) {
		var was shard.Record
		if ok, err := Record(e.core.Shards[found.Sale.Shard], found.Sale.Seq, &was); !ok {
			return HistoryError(c, err)
		}
		q.Order = was.OrderID()
		q.Details = shard.AppendDetail(shard.AppendBefore(nil, was.Counted()), shard.TagOrderName, name)
	}
	if err := e.core.MayChange(c); err != nil {
		return err
	}
	h := e.core.Header(c, shard.KindSale, who.Slot, core.Identity{Key: core.Mint(), Flags: shard.FlagMinted}, e.core.Catalog.View().Index())
	h.Seen = seen
	reply, err := e.ProposeOnce(ctx, c, g, shard.AppendSale(core.StartCommand(&h), &q))
	switch {
	case err != nil:
		return err
	case reply.Outcome == coupon.Stale, reply.Outcome == coupon.Reevaluate:
		return core.ChangedMeanwhile(c)
	case reply.Outcome != coupon.OK:
		return core.Refused(c, reply.Outcome, "")
	}
	return nil
}

package automation

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// followPaid issues a code for each order that is still paid after the configured delay. Its cursor
// trails the journal by that delay, so waiting orders need no state.
func (p *project) followPaid(ctx context.Context, a *automations) error {
	on, ok := a.Kinds[wire.AutomationAfterOrder]
	if !ok {
		return nil
	}
	return p.follow(ctx, paidCursor, []shard.Kind{shard.KindSale}, func(rec *shard.Record) error {
		if rec.Uses == 0 || rec.Before().Orders > 0 || rec.Customer == (coupon.ID{}) || rec.IsPast() || rec.IsEarlierOrders() {
			return nil
		}
		if on.Days > 0 && p.now() < rec.Stamp+on.Days*(24*time.Hour).Milliseconds() {
			return errLater
		}
		if err := p.core.Barrier(ctx, &p.call); err != nil {
			return err
		}
		o, err := p.orderState.FindOrder(ctx, &p.call, p.settings(), p.core.Secret.FormatID(coupon.PrefixOrder, rec.OrderID()))
		if err != nil || o.Sale == nil || o.Sale.Uses == 0 {
			return err
		}
		cust, err := p.customerOf(rec.Customer)
		if cust == nil || err != nil {
			return err
		}
		return p.notify(ctx, a, wire.AutomationAfterOrder, cust, string(o.Name), shard.Deed{Sale: o.ID})
	})
}

package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Timeline lists everything that happened to a code.
func (e *Offers) Timeline(ctx context.Context, c core.Call, code string, p Page) (*wire.List[wire.Event], error) {
	out, _, err := listOfCode(ctx, e, &c, code, views.Timeline, p, ShapeOf[wire.Event]("event", wire.ListData), func(g *core.ShardGroup, rec *shard.Record) (*wire.Event, error) {
		kind, ok := eventType(rec)
		if rec.Kind == shard.KindRedeem && rec.GoesOnFrom() != (coupon.ID{}) { // others are told once for the order, but the code gives another amount now
			kind, ok = wire.EventOrderUpdated, true
		}
		if !ok {
			return nil, nil
		}
		ev, ok := e.eventAs(&c, g, rec, kind)
		if !ok {
			return nil, nil
		}
		ev.Cursor, ev.Why = e.cursorAfter(g, rec), e.whyOf(&c, rec)
		return &ev, nil
	})
	return out, err
}

// whyOf says why a balance was changed or a redemption rolled back, to who may read that in the ledger or among the redemptions.
func (e *Offers) whyOf(c *core.Call, rec *shard.Record) *wire.EventWhy {
	area, has := map[shard.Kind]staff.Area{shard.KindBalance: staff.Balances, shard.KindRollback: staff.Redemptions}[rec.Kind]
	if !has || core.AsShopper(c) != nil || !c.Caller.May(area, staff.Read) {
		return nil
	}
	var d wire.TransactionDetails
	e.nameCause(rec, &d)
	why := wire.EventWhy{Reason: string(shard.DetailOf(rec.Details, shard.TagReason)), Cause: d.Cause}
	if d.Order != nil {
		why.OrderID = d.Order.ID
	}
	if d.OtherVoucher != nil {
		why.OtherVoucherID = d.OtherVoucher.ID
	}
	if why == (wire.EventWhy{}) {
		return nil
	}
	return &why
}

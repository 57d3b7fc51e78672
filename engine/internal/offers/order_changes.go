package offers

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// OrderChanges lists when a redeemed order was changed, and what was due for that, from the first change to the newest.
func (e *Offers) OrderChanges(ctx context.Context, c core.Call, ref string) (*wire.List[wire.OrderChanged], error) {
	_, p, err := e.BeginList(ctx, &c)
	if err != nil {
		return nil, err
	}
	o, err := e.FindOrder(ctx, &c, p, ref)
	if err != nil {
		return nil, err
	}
	if o.ID == (coupon.ID{}) {
		return nil, core.Missing(&c, "order", ref)
	}
	out := EmptyList[wire.OrderChanged](wire.ListData)
	for i := range o.Redemptions {
		rec := &o.Redemptions[i].Rec
		if due, ok := duesOf(rec); ok {
			out.Data = append(out.Data, wire.OrderChanged{Date: wire.Time(rec.Stamp), RedemptionID: e.knownID(rec),
				DifferenceDue: due.difference, CreditsDue: due.credits, Object: "order_change"})
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

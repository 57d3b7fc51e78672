package orderstate

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// PlacedOrder is a stored order without its discounts, free items and returns.
type PlacedOrder struct {
	wire.Order
	At          int64     // Unix milliseconds
	Customer    coupon.ID // zero for a guest
	Redemptions int64     // codes and promotions that are not rolled back
}

// ReadPlacedOrder reads an entry of the order list. An order that consists only of rolled-back
// redemptions is cancelled.
func (svc *Service) ReadPlacedOrder(c *core.Call, p *catalog.Project, ref views.Ref) (*PlacedOrder, error) {
	first := RedeemedOn{Group: svc.core.Shards[ref.Shard]}
	ok, err := domain.Record(first.Group, ref.Seq, &first.Rec)
	if id := first.Rec.OrderID(); ok && id != first.Rec.ID {
		ok, err = domain.Event(first.Group, id, &first.Rec)
	}
	if !ok {
		return nil, domain.HistoryError(c, err)
	}
	o := &ShopOrder{Name: first.Rec.OrderName()}
	if err := svc.ReadRecords(c, p, o, &first); err != nil {
		return nil, err
	}
	shown, err := svc.RenderOrder(o)
	if err != nil {
		return nil, err
	}
	out := &PlacedOrder{At: int64(shown.CreatedAt), Order: wire.Order{SourceID: cmp.Or(shown.SourceID, shown.ID), Status: shown.Status,
		Currency: cmp.Or(shown.Currency, p.Currency), Amount: wire.Some(shown.InitialAmount.Or(shown.Amount)), Metadata: shown.Metadata}}
	out.Customer, _ = svc.core.Secret.ParseID(coupon.PrefixCustomer, string(shown.CustomerID)) // zero for a guest
	undiscount(shown, true)
	for i := range shown.Items {
		out.Items = append(out.Items, shown.Items[i].OrderItem)
	}
	out.Items = render.WithoutDiscounts(out.Items)
	err = o.EachCode(func(_ *shard.Record, _ int64, active bool) error {
		if active {
			out.Redemptions++
		}
		return nil
	})
	isActive := slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool { return on.EndedAt == domain.Moment{} })
	if o.Sale == nil && out.Redemptions == 0 && !isActive {
		out.Status = wire.OrderCanceled
	}
	return out, err
}

package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// Imported redemptions have amounts but no terms. When their order changes:
//
//   - A discount never grows, and shrinks in proportion to the items, as in a return. No rules are
//     checked.
//   - A code that deducts no more stays imported and consumes no use or budget. A card is refunded
//     the difference.
//   - A card that should pay more is redeemed for the full amount. If that fails, it pays the same
//     as before.

type priced struct{ amount, lines int64 }

// toldOfThePast returns the order according to its imported redemptions, and the shortfall from the
// stored amount. That stems from discounts, cards and refunds unknown to Scrip; it was never paid,
// so no change refunds it. The order is nil if the stored one applies.
func (x *replacement) toldOfThePast(e *Offers, c *core.Call) (told *storedOrder, untold int64, err error) {
	for _, s := range x.sold {
		if s.parent.IsPast() && s.stands() && (told == nil || s.Order.Amount > told.Order.Amount) {
			told = s.storedOrder
		}
	}
	sale := x.order.Sale
	if told == nil || sale == nil || told.Order.Amount >= sale.Order {
		return nil, 0, nil
	}
	var begun shard.Record
	if ok, err := Event(e.core.ShardOf(x.order.ID.Slot), x.order.ID, &begun); !ok {
		return nil, 0, HistoryError(c, err)
	}
	switch {
	case begun.Kind == shard.KindSale && begun.Order != sale.Order: // the shop has since set another amount
		return nil, 0, nil
	case told.Order.Amount == 0:
		return nil, 0, core.Refused(c, coupon.OrderRules, "The imported order has no paid amount. Set its amount with PUT /v1/orders/{id}, then change it")
	}
	return told, sale.Order - told.Order.Amount, nil
}

// discountAsInThePast applies the prorated remainder of an imported discount.
func (ev *Evaluation) discountAsInThePast(p *part) {
	before, now := ev.replaces.before.amount, ev.cart.order.Amount
	if lines := ev.cart.order.Items; ev.replaces.before.lines > 0 && len(lines) > 0 {
		before, now = ev.replaces.before.lines, 0
		for i := range lines {
			now += costOf(&lines[i])
		}
	}
	off := p.was.left
	if now < before {
		off, _ = coupon.MulDivHalfUp(off, now, before) // cannot overflow
	}
	p.discount = ev.pastDiscount(off)
	if off == 0 || ev.stack.Discount(p.discount) != coupon.OK {
		ev.stack.Nothing(p.discount)
	}
}

// keepPast carries the import mark over to a replacement that deducts no more.
func (p *part) keepPast(details []byte) []byte {
	if p.was == nil || !p.was.past || !p.use.Keeps {
		return details
	}
	placed, _ := p.was.rec.PastSince()
	return shard.AppendPast(details, placed)
}

// WasChanged reports whether an order change replaced the order's redemptions.
func (o *ShopOrder) WasChanged() bool {
	return slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool { return on.Replaced || IsChange(&on.Rec) })
}

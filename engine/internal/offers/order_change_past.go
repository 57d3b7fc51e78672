package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
)

// A change of an order with redemptions from before the shop moved here (redeem_past.go). Nobody knows their terms, only what
// they took:
//
//   - A discount takes no more than it did, and less by the same part as the goods cost less, as in a return. No rule is asked.
//   - A code that takes no more stays of the past, and so takes no use and no budget. A card gets back what it pays less.
//   - A card that is to pay more is redeemed now, for all that it pays. If it cannot be, it pays what it did.

// priced is what an order costs, and what its lines do.
type priced struct{ amount, lines int64 }

// toldOfThePast finds the order as its redemptions of the past have it, where that costs less than the shop wrote down: by
// discounts and cards that are not known here, and by refunds. untold is how much less. The customer has not paid that, so no
// change refunds it. told is nil where the shop's own word holds.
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
	case begun.Kind == shard.KindSale && begun.Order != sale.Order: // the shop has said another amount since
		return nil, 0, nil
	case told.Order.Amount == 0:
		return nil, 0, core.Refused(c, coupon.OrderRules, "The imported order has no paid amount. Set its amount with PUT /v1/orders/{id}, then change it")
	}
	return told, sale.Order - told.Order.Amount, nil
}

// discountAsInThePast takes off what is left of a discount of the past.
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
		off, _ = coupon.MulDivHalfUp(off, now, before) // a part of it fits
	}
	p.discount = ev.pastDiscount(off)
	if off == 0 || ev.stack.Discount(p.discount) != coupon.OK {
		ev.stack.Nothing(p.discount)
	}
}

// keepPast marks the details of a redemption that has the place of one of the past, and takes no more.
func (p *part) keepPast(details []byte) []byte {
	if p.was == nil || !p.was.past || !p.use.Keeps {
		return details
	}
	placed, _ := p.was.rec.PastSince()
	return shard.AppendPast(details, placed)
}

// WasChanged reports an order that was changed together with what it had redeemed.
func (o *ShopOrder) WasChanged() bool {
	return slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool { return on.Replaced || IsChange(&on.Rec) })
}

package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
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

type orderTotals struct{ amount, lines int64 }

// importedOrder returns the order according to its imported redemptions, and the shortfall from the
// stored amount. That stems from discounts, cards and refunds unknown to Scrip; it was never paid,
// so no change refunds it. The order is nil if the stored one applies.
func (rep *replacement) importedOrder(e *Service, c *core.Call) (recorded *render.StoredOrder, shortfall int64, err error) {
	for _, s := range rep.sales {
		if s.Parent.IsPast() && s.IsActive() && (recorded == nil || s.Order.Amount > recorded.Order.Amount) {
			recorded = s.StoredOrder
		}
	}
	sale := rep.order.Sale
	if recorded == nil || sale == nil || recorded.Order.Amount >= sale.Order {
		return nil, 0, nil
	}
	var first shard.Record
	if ok, err := domain.Event(e.core.ShardOf(rep.order.ID.Slot), rep.order.ID, &first); !ok {
		return nil, 0, domain.HistoryError(c, err)
	}
	switch {
	case first.Kind == shard.KindSale && first.Order != sale.Order: // the shop has since set another amount
		return nil, 0, nil
	case recorded.Order.Amount == 0:
		return nil, 0, core.Declined(c, coupon.OrderRules, "The imported order has no paid amount. Set its amount with PUT /v1/orders/{id}, then change it")
	}
	return recorded, sale.Order - recorded.Order.Amount, nil
}

// reapplyImportedDiscount applies the prorated remainder of an imported discount.
func (ev *Evaluation) reapplyImportedDiscount(p *Part) {
	before, now := ev.replaces.before.amount, ev.Cart.Order.Amount
	if lines := ev.Cart.Order.Items; ev.replaces.before.lines > 0 && len(lines) > 0 {
		before, now = ev.replaces.before.lines, 0
		for i := range lines {
			now += orderstate.CostOf(&lines[i])
		}
	}
	off := p.previous.remaining
	if now < before {
		off, _ = coupon.MulDivHalfUp(off, now, before) // cannot overflow
	}
	p.discount = ev.importedDiscount(off)
	if off == 0 || ev.Stack.Discount(p.discount) != coupon.OK {
		ev.Stack.Nothing(p.discount)
	}
}

// withImportMark carries the import mark over to a replacement that deducts no more.
func (p *Part) withImportMark(details []byte) []byte {
	if p.previous == nil || !p.previous.imported || !p.use.Keeps {
		return details
	}
	placed, _ := p.previous.rec.PastSince()
	return shard.AppendPast(details, placed)
}

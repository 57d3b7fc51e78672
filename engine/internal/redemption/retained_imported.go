package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Imported redemptions have amounts but no terms. When their order changes:
//
//   - A discount never grows, and shrinks in proportion to the items, as in a return. No rules are
//     checked.
//   - A code that deducts no more stays imported and consumes no use or budget. A card is refunded
//     the difference.
//   - A card that should pay more is redeemed for the full amount. If that fails, it pays the same
//     as before.

// reapplyImportedDiscount applies the prorated remainder of an imported discount.
func (ev *Evaluation) reapplyImportedDiscount(p *Part) {
	held := ev.replaces.Held
	itemized := ledger.OrderAmount(&wire.Order{Items: held.Items})

	before, now := held.Amount, ev.Cart.Order.Amount
	if lines := ev.Cart.Order.Items; itemized > 0 && len(lines) > 0 {
		before, now = itemized, 0
		for i := range lines {
			now += ledger.CostOf(&lines[i])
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

package orderstate

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/wire"
)

// Intended returns the full order that a request refers to, or nil to use the request as is. isLess
// reports a lower amount that is not a balance due.
func (b *PurchasedOrder) Intended(requested *wire.Order) (as *wire.Order, isLess bool) {
	if len(b.chargedGifts) == 0 {
		return b.complete(requested)
	}

	// The charged gifts are part of the order, whether or not the request includes them.
	whole := *b
	whole.Order.Items = slices.Concat(b.Order.Items, b.chargedGifts)
	whole.Order.Amount.Value += ledger.OrderAmount(&wire.Order{Items: b.chargedGifts})

	completed, _ := b.complete(requested)
	own := *cmp.Or(completed, requested)

	if omitsGifts := ledger.OrderAmount(&own) == b.Order.Amount.Value; !omitsGifts {
		return whole.complete(requested)
	}

	own.Items, own.Amount = slices.Concat(own.Items, b.chargedGifts), whole.Order.Amount

	return &own, false
}

// complete implements Intended for b.Order.
func (b *PurchasedOrder) complete(requested *wire.Order) (as *wire.Order, isLess bool) {
	amount, priced := ledger.OrderAmount(requested), requested.Amount.Set || len(requested.Items) > 0 && !LacksPrice(requested.Items)
	now := b.Order.Amount.Value
	own := *requested
	switch {
	case priced && amount == now && len(requested.Items) > 0:
		return nil, false
	case b.hasLines(requested.Items) && (!priced || b.hasAmount(requested)):
		if own.Amount = b.Order.Amount; len(b.Order.Items) > 0 {
			own.Items = b.Order.Items
		}
	case !priced:
		return nil, false
	case amount < now || b.hasReturns():
		return nil, true
	case len(requested.Items) == 0:
		own.Items = b.Order.Items
	default:
		return nil, false
	}
	return &own, false
}

// hasLines reports whether lines are the remaining ones, or the sold ones as a response shows them.
// Absent lines match any.
func (b *PurchasedOrder) hasLines(lines []wire.OrderItem) bool {
	if len(lines) == 0 || len(b.Ledger.Items) == 0 {
		return true
	}

	showsReturns := slices.ContainsFunc(lines, func(it wire.OrderItem) bool { return it.ReturnedQuantity.Or(0) > 0 })
	lines = withoutEmpty(lines)

	return areSameItems(lines, withoutEmpty(b.Order.Items)) || showsReturns && areSameItems(lines, withoutEmpty(b.Ledger.Items))
}

// hasAmount reports whether a request states the order's amount before or after returns, the sum of its
// lines, or a balance due.
func (b *PurchasedOrder) hasAmount(requested *wire.Order) bool {
	amount, current := ledger.OrderAmount(requested), b.Order.Amount.Value
	isSumOfLines := !requested.Amount.Set && amount == ledger.OrderAmount(&wire.Order{Items: b.Order.Items})

	return amount == current || amount == b.GrossAmount || isSumOfLines || b.isBalanceDue(amount, current)
}

// withoutEmpty drops the lines that held only free units.
func withoutEmpty(lines []wire.OrderItem) []wire.OrderItem {
	isEmpty := func(it wire.OrderItem) bool { return it.Quantity.Or(1) == 0 && it.Amount.Value == 0 }
	if !slices.ContainsFunc(lines, isEmpty) {
		return lines
	}

	return slices.DeleteFunc(slices.Clone(lines), isEmpty)
}

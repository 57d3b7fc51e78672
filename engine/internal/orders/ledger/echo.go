package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// NegativeOrderReason explains why an order whose lines add up to less than zero is rejected.
const NegativeOrderReason = "The negative lines exceed the others. Pay the difference out separately, and send only the part that the order uses"

// OrderAmount returns an order's amount, or else the sum of its lines.
func OrderAmount(o *wire.Order) int64 {
	if amount, ok := o.Amount.Get(); ok {
		return amount
	}
	return costOfAll(o.Items)
}

func AddsNothing(s *discount.Step) bool {
	return !slices.ContainsFunc(s.Units, func(u discount.StepUnits) bool { return u.Added != 0 })
}

// Shops send the order of a response back. These functions reduce such a request to the purchase.

// HasAddedUnits reports whether a line is echoed from a response that added free units to it.
func HasAddedUnits(it *wire.OrderItem) bool {
	initial, ok := it.InitialQuantity.Get()

	return ok && initial >= 0 && initial < it.Quantity.Or(1)
}

// WithoutAdded removes added free units from response lines.
func WithoutAdded(items []wire.OrderItem) []wire.OrderItem {
	requested := make([]wire.OrderItem, 0, len(items))
	for _, it := range items {
		if initial, ok := it.InitialQuantity.Get(); ok && initial < it.Quantity.Or(1) {
			if initial == 0 {
				continue
			}
			it.Quantity = wire.Some(initial)
			if it.Amount.Set && it.InitialAmount.Set {
				it.Amount = it.InitialAmount
			}
		}
		requested = append(requested, it)
	}
	return requested
}

// AmountWithoutAdded returns the amount without added units, which o.Amount may already exclude.
func AmountWithoutAdded(o *wire.Order) int64 {
	all, bought := OrderAmount(&wire.Order{Items: o.Items}), OrderAmount(&wire.Order{Items: WithoutAdded(o.Items)})
	if o.Amount.Value < all && !IncludesAdded(o, all-bought) {
		return o.Amount.Value
	}
	return o.Amount.Value - (all - bought)
}

// AsOrdered returns a copy of an echoed order without the free units that the response added.
func AsOrdered(echoed *wire.Order) *wire.Order {
	order := *echoed
	order.Items = WithoutAdded(echoed.Items)

	if order.Amount.Set {
		order.Amount.Value = AmountWithoutAdded(echoed)
	}

	return &order
}

// IncludesAdded reports whether initial_amount shows that an echoed amount includes the cost of the
// added units. The lines cannot show that if the shop's own discount puts the amount below their sum.
func IncludesAdded(o *wire.Order, cost int64) bool {
	initial, ok := o.InitialAmount.Get()

	return ok && initial >= 0 && o.Amount.Value-cost == initial
}

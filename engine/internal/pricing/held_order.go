package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// HeldOrder is an order as its customer holds it, net of returns.
type HeldOrder struct {
	ledger.Kept
	Head   wire.Order // without lines and amount
	Ledger *ledger.Ledger
	// IsRewritten means that the shop has written another amount than the offers were priced for. Their
	// discounts then settle nothing.
	IsRewritten bool

	items     []discount.Item   // the kept items, followed by the charged gifts
	OverLimit ledger.OverLimits // on the kept items
}

// NewHeldOrder returns what a ledger's order has left.
func NewHeldOrder(head wire.Order, l *ledger.Ledger) *HeldOrder {
	h := &HeldOrder{Kept: l.Kept(), Head: head, Ledger: l}
	h.items = orderlines.AppendItems(nil, h.Order().Items)
	h.OverLimit = l.KeptOverLimit(&h.Kept)

	return h
}

// Order returns the order in request form, with each charged gift as a line of its own.
func (h *HeldOrder) Order() *wire.Order {
	order, gifts := h.Head, h.ChargedItems()
	order.Amount = wire.Some(h.Amount + ledger.OrderAmount(&wire.Order{Items: gifts}))

	if len(h.Ledger.Items) > 0 {
		order.Items = slices.Concat(h.Items, gifts)
	}

	return &order
}

func (h *HeldOrder) IsPaid() bool {
	return h.Head.Status == wire.OrderPaid || h.Head.Status == wire.OrderFulfilled
}

// redeemedUnits returns a function that counts the kept units of a product that the order had when it was redeemed.
func (h *HeldOrder) redeemedUnits() func(product *discount.Item) int64 {
	index := discount.IndexLines(h.items[:len(h.Lines)])

	return func(product *discount.Item) (units int64) {
		for i := range index.Same(product) {
			if h.items[i].Quantity == 0 {
				continue
			}

			var portions int64
			for _, origin := range h.Ledger.Lines[h.Lines[i]].Origins {
				portions += origin.Units - origin.Returned
			}

			units += h.items[i].UnitsIn(portions)
		}

		return units
	}
}

// linesOf returns the units of some items. A line with an amount but no quantity counts as one.
func linesOf(items []discount.Item) []owed.Line {
	lines := make([]owed.Line, len(items))

	for i := range items {
		cost := ledger.CostOf(&items[i])
		lines[i].Count, lines[i].Measure = max(items[i].Quantity, min(cost, 1)), int64(items[i].Measure)

		if items[i].IsGoods() {
			lines[i].Value = cost
		}
	}

	return lines
}

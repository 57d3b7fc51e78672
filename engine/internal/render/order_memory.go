package render

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// OrderMemory holds the lines of a stored order while one request decodes, prices and renders them. Each
// slice is used once, and further needs are met from the heap. So are all needs of a nil OrderMemory.
type OrderMemory struct {
	decoded  []wire.OrderItem
	priced   []discount.Item
	rendered []wire.OrderItemCalculated
}

// Reset invalidates everything that m returned, and reports whether m is small enough to pool.
func (m *OrderMemory) Reset() bool {
	clear(m.decoded)
	clear(m.priced)
	clear(m.rendered)

	m.decoded, m.priced, m.rendered = m.decoded[:0], m.priced[:0], m.rendered[:0]

	return max(cap(m.decoded), cap(m.priced), cap(m.rendered)) <= pooledItemsMax
}

// ReadLines decodes the lines of a record from domain.Record.
func (m *OrderMemory) ReadLines(rec *journal.Record) (*Lines, error) {
	if m == nil || len(m.decoded) > 0 {
		m = new(OrderMemory)
	}

	items, size, err := decodeLines(m.decoded, rec)
	m.decoded = items

	return WrittenLines(rec, items, size), err
}

// NewItems returns n empty lines of a response.
func (m *OrderMemory) NewItems(n int) []wire.OrderItemCalculated {
	if n == 0 {
		return nil
	}

	if m == nil || len(m.rendered) > 0 {
		return make([]wire.OrderItemCalculated, n)
	}

	m.rendered = slices.Grow(m.rendered, n)[:n]

	return slices.Clip(m.rendered)
}

// cartOf converts stored lines for pricing.
func (m *OrderMemory) cartOf(lines []wire.OrderItem) []discount.Item {
	if m == nil || len(m.priced) > 0 || len(lines) == 0 {
		return orderlines.AppendItems(nil, lines)
	}

	m.priced = orderlines.AppendItems(m.priced, lines)

	return slices.Clip(m.priced)
}

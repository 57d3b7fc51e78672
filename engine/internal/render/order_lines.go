package render

import (
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// LinesToStore returns the request's lines with the evaluated discounts. Discounts echoed from an
// earlier response are dropped.
func LinesToStore(requested []wire.OrderItem, r *discount.Result) []wire.OrderItem {
	if !changesLines(requested, r) {
		return requested
	}
	items := append([]wire.OrderItem(nil), requested...)
	for i := range r.Added {
		items = append(items, AddedItem(&r.Added[i]))
	}
	for i := range items {
		storeLine(&items[i], &r.Lines[i])
	}
	return items
}

// changesLines reports whether the lines to store differ from the requested ones.
func changesLines(requested []wire.OrderItem, r *discount.Result) bool {
	discountsLines := r.ItemsAppliedDiscountAmount != 0 || len(r.Added) > 0

	return r.HasOrder && (discountsLines || hasResponseFields(requested))
}

// renderLines renders the result of LinesToStore, without the intermediate copy.
func (b *Buffer) renderLines(requested []wire.OrderItem, r *discount.Result) []wire.OrderItemCalculated {
	lines := b.newItems(len(requested) + len(r.Added))

	for i := range requested {
		FillItem(&lines[i], &requested[i], &r.Lines[i])
	}

	for i := range r.Added {
		item, line := AddedItem(&r.Added[i]), len(requested)+i
		FillItem(&lines[line], &item, &r.Lines[line])
	}

	if changesLines(requested, r) {
		for i := range lines {
			storeLine(&lines[i].OrderItem, &r.Lines[i])
		}
	}

	return lines
}

func hasResponseFields(items []wire.OrderItem) bool {
	for i := range items {
		it := &items[i]
		if it.DiscountAmount.Set || it.DiscountQuantity.Set || it.InitialAmount.Set || it.InitialQuantity.Set || it.ReturnedQuantity.Set {
			return true
		}
	}
	return false
}

// storeLine sets only the fields that DiscountLines reads, since most lines have no discount.
func storeLine(it *wire.OrderItem, l *discount.Line) {
	absent := wire.Opt[int64]{}
	it.InitialQuantity, it.InitialAmount, it.DiscountQuantity, it.DiscountAmount, it.ReturnedQuantity = absent, absent, absent, absent, absent
	if l.DiscountAmount != 0 {
		it.DiscountAmount = wire.Some(l.DiscountAmount)
	}
	if l.DiscountQuantity != 0 {
		it.Quantity, it.Amount = wire.Some(l.Quantity), wire.Some(l.Amount)
		it.InitialQuantity, it.InitialAmount = wire.Some(l.InitialQuantity), wire.Some(l.InitialAmount)
		it.DiscountQuantity, it.DiscountAmount = wire.Some(l.DiscountQuantity), wire.Some(l.DiscountAmount)
	}
}

// AddedItem returns the line of an item that a code added.
func AddedItem(a *discount.Item) wire.OrderItem {
	it := wire.OrderItem{ProductID: a.ProductID, SKUID: a.SKUID, SourceID: a.SourceID}
	if a.SKUID != "" { // clients read the source ID from either field
		it.SKU = wire.ItemProduct{ID: a.SKUID, SourceID: a.SourceID}
	} else {
		it.Product = wire.ItemProduct{ID: a.ProductID, SourceID: a.SourceID}
	}
	if a.HasPrice {
		it.Price = wire.Some(a.Price)
	}
	return it
}

// WithoutDiscounts clears the response-only fields of lines. Discounts are stored with redemptions.
func WithoutDiscounts(items []wire.OrderItem) []wire.OrderItem {
	if !hasResponseFields(items) {
		return items
	}
	plain := append([]wire.OrderItem(nil), items...)
	for i := range plain {
		it := &plain[i]
		it.InitialAmount, it.InitialQuantity, it.DiscountAmount, it.DiscountQuantity = wire.Opt[int64]{}, wire.Opt[int64]{}, wire.Opt[int64]{}, wire.Opt[int64]{}
		it.ReturnedQuantity = wire.Opt[int64]{}
	}
	return plain
}

// lineOf returns the amounts of a stored line, without its share of an order discount.
func lineOf(stored *wire.OrderItem) discount.Line {
	item := orderlines.ToItem(stored)
	if !item.HasAmount {
		item.Amount = item.Price * item.Quantity
	}

	return discount.Line{
		Quantity:         item.Quantity,
		InitialQuantity:  stored.InitialQuantity.Or(item.Quantity),
		DiscountQuantity: stored.DiscountQuantity.Or(0),
		Amount:           item.Amount,
		InitialAmount:    stored.InitialAmount.Or(item.Amount),
		DiscountAmount:   stored.DiscountAmount.Or(0),
	}
}

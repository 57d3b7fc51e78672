package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
)

// This file assigns a retained code's discount to the lines of a changed order. A return refunds
// what was paid for a line, so the discount must follow the items it was granted for.

// followExchanges extends the discount to a variant exchanged at the same price, even if the
// product has left its collection. Additional items, and items already on the order, are not
// exchanges.
func followExchanges(cart *Cart, p *Verdict) {
	if cart.in.Change.isAsSold() {
		return // only the exchanged units inherit; see baseline
	}

	for i := 0; p.Held.Discount != nil && i < len(cart.Order.Items); i++ {
		it := &cart.Order.Items[i]

		isReplaced := func(had LineDiscount) bool {
			isOtherSize := had.Of.SKUID != it.SKUID && isVariantOf(it, had.Of) && had.Of.IsAtPriceOf(it)

			return isOtherSize && UnitsOf(had.Of, cart.Order.Items) < had.Of.Quantity
		}
		hasItem := func(s *OrderRequest) bool { return s.IsActive && UnitsOf(it, s.Items) > 0 }

		if slices.ContainsFunc(p.Held.Lines, isReplaced) && !slices.ContainsFunc(cart.in.Change.History, hasItem) {
			p.Discount = p.Discount.AlsoFor(it)
		}
	}
}

func UnitsOf(thing *discount.Item, lines []discount.Item) (units int64) {
	for i := range lines {
		if lines[i].IsSame(thing) {
			units += lines[i].Quantity
		}
	}
	return units
}

// excludeAddedLines keeps the discount off a line outside its collection that shares a name with a line
// inside.
func excludeAddedLines(cart *Cart, p *Verdict) {
	if p.Held.Discount == nil {
		return
	}
	var today *discount.Discount
	if p.Exists && p.Declared != nil {
		today = p.Scoped(p.Declared)
	}
	p.Discount = p.Discount.ByLine(cart.Order.Items, today)
}

// previousLineDiscounts maps the code's previous line discounts to the same lines or their replacements.
func previousLineDiscounts(cart *Cart, p *Verdict) []int64 {
	isGoods := func(added, _ *discount.Item) bool { return added.IsGoods() }

	return mapLineDiscounts(cart, p, isVariantOf, isGoods)
}

// mapLineDiscounts is previousLineDiscounts for the given kinds of replacement, in order of preference.
func mapLineDiscounts(cart *Cart, p *Verdict, replacements ...func(added, removed *discount.Item) bool) []int64 {
	if !cart.HasOrder {
		return nil
	}

	items, discounted := cart.Order.Items, p.Held.Lines
	goods := pairDiscounted(discounted, items)
	gone := cart.in.Change.removedUnits(discounted, items)

	// The units that remain of a line have all of its discount, until others replace the rest.
	shares := make([]owed.Portion, len(discounted))
	for k, removed := range goods.Removed() {
		shares[k] = owed.Portion{Amount: discounted[k].Off, Of: goods.Before[k].Count - removed}
	}

	had := make([]int64, len(items))
	for _, move := range goods.Moves {
		had[move.To] += shares[move.From].Take(move.Count)
		gone[move.From].line = move.To
	}

	if slices.ContainsFunc(gone, func(g removedUnits) bool { return g.units > 0 }) {
		came := slices.Clone(cart.addedUnits())

		for _, replaces := range replacements {
			transferDiscount(gone, came, had, func(of *discount.Item, i int) bool { return replaces(&items[i], of) })
		}
	}

	return had
}

// pairDiscounted finds the units of discounted lines among the items of the changed order.
func pairDiscounted(discounted []LineDiscount, items []discount.Item) owed.Goods {
	goods := owed.Goods{After: linesOf(items)}
	for _, line := range discounted {
		goods.Before = append(goods.Before, owed.Line{Count: max(line.Of.Quantity, 1)})
	}

	for i := range goods.After {
		goods.After[i].Count = max(goods.After[i].Count, 1) // an empty line holds an echoed gift
	}

	sameProduct := func(from, to int) bool { return discounted[from].Of.IsSame(&items[to]) }
	samePrice := func(from, to int) bool { return sameProduct(from, to) && discounted[from].Of.IsAtPriceOf(&items[to]) }

	goods.Pair(func(from, to int) bool { return discounted[from].At == to && samePrice(from, to) })
	goods.Pair(samePrice)
	goods.Pair(sameProduct)

	return goods
}

func isVariantOf(it, of *discount.Item) bool {
	return it.ProductID != "" && (of.ProductID == it.ProductID || it.Known != nil && it.Known.Is(false, of.ProductID))
}

// removedUnits are units that a change removes from a line, with their discount.
type removedUnits struct {
	of         *discount.Item
	units, off int64
	line       int // of the remaining units, or -1
}

// removedUnits returns the removed units of each discounted line.
func (c *Change) removedUnits(lines []LineDiscount, now []discount.Item) []removedUnits {
	redeemedUnits := c.Held.redeemedUnits()
	gone := make([]removedUnits, len(lines))
	for k, line := range lines {
		units := redeemedUnits(line.Of) - UnitsOf(line.Of, now)
		for _, other := range gone[:k] {
			if other.of.IsSame(line.Of) {
				units -= other.units
			}
		}
		gone[k] = removedUnits{of: line.Of, units: max(min(units, line.Of.Quantity), 0), line: -1}
		if gone[k].units > 0 {
			gone[k].off, _ = money.MulDivHalfUp(line.Off, gone[k].units, line.Of.Quantity) // cannot overflow
		}
	}
	return gone
}

// addedUnits returns the units of each line beyond those that were redeemed. The result is shared.
func (c *Cart) addedUnits() []int64 {
	if c.added != nil {
		return c.added
	}

	now := c.Order.Items
	c.added = make([]int64, len(now))

	lines, redeemedUnits := discount.IndexLines(now), c.in.Change.Held.redeemedUnits()

	for i := range now {
		var units int64

		for line := range lines.Same(&now[i]) {
			if line > i {
				break
			}

			units += now[line].Quantity
		}

		c.added[i] = max(min(units-redeemedUnits(&now[i]), now[i].Quantity), 0)
	}

	return c.added
}

// transferDiscount moves the discount of removed units to matching added units, one for one.
func transferDiscount(gone []removedUnits, came, had []int64, fits func(of *discount.Item, line int) bool) {
	for k := range gone {
		g := &gone[k]
		for i := range came {
			units := min(g.units, came[i])
			if units == 0 || !fits(g.of, i) {
				continue
			}
			off, _ := money.MulDivHalfUp(g.off, units, g.units) // cannot overflow
			g.units, g.off, came[i], had[i] = g.units-units, g.off-off, came[i]-units, had[i]+off
			if g.line >= 0 {
				had[g.line] -= min(off, had[g.line])
			}
		}
	}
}

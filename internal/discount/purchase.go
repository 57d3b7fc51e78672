package discount

import (
	"math/bits"
)

// Purchase conditions count paid units only. A unit is free if a UNIT discount gave it away
// (Line.DiscountQuantity), if its price is zero, or if earlier discounts took off its whole price.
// The last case is derived from the steps, so it also holds for an order that is replayed from its
// records. A gift card is a payment and makes nothing free.

// isFree reports whether the line is known to cost nothing.
func (it *Item) isFree() bool {
	amount, known, ok := it.amount()
	return known && ok && amount == 0
}

// paidUnits returns the number of units that count toward a validation rule.
func (it *Item) paidUnits() int64 {
	if it.isFree() {
		return 0
	}
	return it.Quantity
}

// UnitsMadeFree returns how many of the ordered units of a line the steps made free.
func (o *Order) UnitsMadeFree(steps []Step, line int) int64 {
	given, waived := o.freeUnits(steps, line)
	return given + waived
}

// freeUnits returns how many ordered units of a line UNIT discounts gave away, and how many of the
// others were discounted to zero.
func (o *Order) freeUnits(steps []Step, line int) (given, waived int64) {
	it := &o.Items[line]
	left, _, _ := it.amount()
	for i := range steps {
		step := &steps[i]
		off := at(step.Lines, line)
		for _, u := range step.Units {
			if u.Line == line {
				given += u.Free - u.Added
				off -= u.Cost
			}
		}
		switch {
		case step.Discount == nil || off <= 0:
			continue
		case off >= left:
			waived = it.Quantity
		case step.Discount.waivesUnits(left / max(it.Quantity-given, 1)):
			waived += unitsCovered(off, left, max(it.Quantity-given, 0), max(o.Coin, 1))
		}
		left -= off
	}
	return given, max(min(waived, it.Quantity-given), 0)
}

// waivesUnits reports whether the discount can make some units of a line free and leave the others.
// price is the line's unit price.
func (d *Discount) waivesUnits(price int64) bool {
	if len(d.bundle) > 0 {
		return d.traits().waives && d.amountOff(new(Result), price) == price
	}
	selects := d.AggregatedQuantityLimit > 0 || d.Buy.Get > 0
	for i := range d.Scopes {
		for _, s := range d.Scopes[i].Included {
			selects = selects || s.Units > 0 || s.LineUnits > 0
		}
	}
	return selects && d.traits().waives
}

// unitsCovered returns how many whole units off pays for, where all units together cost more than
// off. It allows for off having been rounded down by half a coin.
func unitsCovered(off, cost, units, coin int64) int64 {
	high, low := bits.Mul64(uint64(min(2*off+coin, 2*cost-1)), uint64(units))
	covered, _ := bits.Div64(high, low, uint64(2*cost))
	return int64(covered)
}

// Purchase writes into g the order as validation rules see it after the steps so far. given holds the
// units of each line that codes give away, as for Goods.
func (s *Stack) Purchase(g *Goods, given []int64) {
	if !s.byUnit() { // the order has no amounts
		s.Goods(g, given)
		return
	}

	if omitted := s.purchaseByUnit(g, given); s.hasSale() {
		s.deductSales(g, omitted)
	}
}

// markPurchaseConditions marks the conditions that count or require items. Conditions that exclude
// items or test their price must still see the free ones.
func (r *Rules) markPurchaseConditions(l *logic, negated bool) {
	if l.join == isCondition {
		c := &r.conditions[l.leaf]
		requires := !negated && !c.none && !c.every && c.subject != linePrice
		c.lines.paidOnly = c.lines.paidOnly || requires || c.subject == lineCount
	}
	for i := range l.parts {
		r.markPurchaseConditions(&l.parts[i], negated != (l.join == joinNot))
	}
}

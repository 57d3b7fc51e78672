package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
)

// Which lines of a changed order a code that stays is for, and which of them have its discount if it may take no more than
// it did. A return refunds what was paid for a line, so the discount stays with the goods that it was given for.

// followExchanges has the code be for another size of what it was for, at the same price, though the product has left its
// collection since. What she buys in addition, or had at its full price already, is no exchange.
func (ev *Evaluation) followExchanges(p *part) {
	for i := 0; p.was.discount != nil && i < len(ev.cart.order.Items); i++ {
		it := &ev.cart.order.Items[i]
		if slices.ContainsFunc(p.was.lines, func(had lineOff) bool {
			return had.of.SKUID != it.SKUID && had.of.IsAtPriceOf(it) && isSizeOf(it, had.of) && unitsOf(had.of, ev.cart.order.Items) < had.of.Quantity
		}) && !slices.ContainsFunc(ev.replaces.sold, func(s *soldOnOrder) bool { return s.stands() && unitsOf(it, s.Order.Items) > 0 }) {
			p.discount = p.discount.AlsoFor(it)
		}
	}
}

// unitsOf is how many of a thing the lines have.
func unitsOf(thing *promo.Item, lines []promo.Item) (units int64) {
	for i := range lines {
		if lines[i].IsSame(thing) {
			units += lines[i].Quantity
		}
	}
	return units
}

// spareAdded has the code not be for a line that says itself that it is outside of its collection, only because another
// line of that name is inside.
func (ev *Evaluation) spareAdded(p *part) {
	if p.was.discount == nil {
		return
	}
	var today *promo.Discount
	if p.there && p.declared != nil {
		today = p.scoped(p.declared)
	}
	p.discount = p.discount.ByLine(ev.cart.order.Items, today)
}

// offBefore is what the code took off the lines before the change: where they are there still, or others have their place.
func (ev *Evaluation) offBefore(p *part) []int64 {
	o := ev.cart.orNil()
	if o == nil {
		return nil
	}
	had := make([]int64, len(o.Items))
	taken := make([]bool, len(o.Items)) // by another line of then
	gone := ev.replaces.goneOf(p.was.lines, o.Items)
	for k, line := range p.was.lines {
		i, ok := lineLike(line.of, len(o.Items), func(i int) promo.Item {
			if taken[i] {
				return promo.Item{}
			}
			return o.Items[i]
		})
		if ok {
			had[i], taken[i], gone[k].line = line.off, true, i
		}
	}
	if slices.ContainsFunc(gone, func(g goneUnits) bool { return g.units > 0 }) {
		came := ev.replaces.cameOf(o.Items)
		passOn(gone, came, had, func(of *promo.Item, i int) bool { return isSizeOf(&o.Items[i], of) })
		passOn(gone, came, had, func(_ *promo.Item, i int) bool { return o.Items[i].IsGoods() })
	}
	return had
}

// isSizeOf reports a line of the same product.
func isSizeOf(it, of *promo.Item) bool {
	return it.ProductID != "" && (of.ProductID == it.ProductID || it.Known != nil && it.Known.Is(false, of.ProductID))
}

// goneUnits are units of a line that a change takes out of the order, and what a code took off them.
type goneUnits struct {
	of         *promo.Item
	units, off int64
	line       int // that has the other units; -1 for none
}

// goneOf finds them for each line that a code took something off.
func (x *replacement) goneOf(lines []lineOff, now []promo.Item) []goneUnits {
	gone := make([]goneUnits, len(lines))
	for k, line := range lines {
		units := x.unitsBefore(line.of) - unitsOf(line.of, now)
		for _, other := range gone[:k] {
			if other.of.IsSame(line.of) {
				units -= other.units
			}
		}
		gone[k] = goneUnits{of: line.of, units: max(min(units, line.of.Quantity), 0), line: -1}
		if gone[k].units > 0 {
			gone[k].off, _ = coupon.MulDivHalfUp(line.off, gone[k].units, line.of.Quantity) // a part of it fits
		}
	}
	return gone
}

// cameOf is how many units of each line the change adds.
func (x *replacement) cameOf(now []promo.Item) []int64 {
	came := make([]int64, len(now))
	for i := range now {
		came[i] = max(min(unitsOf(&now[i], now[:i+1])-x.unitsBefore(&now[i]), now[i].Quantity), 0)
	}
	return came
}

// unitsBefore is how many of a thing were redeemed on, and have not come back.
func (x *replacement) unitsBefore(thing *promo.Item) (units int64) {
	for _, s := range x.sold {
		if s.stands() {
			units = max(units, unitsOf(thing, s.Order.Items))
		}
	}
	for _, back := range x.returned {
		if back.of.IsSame(thing) {
			units -= back.units
		}
	}
	return max(units, 0)
}

// passOn gives what was taken off units that are gone to units that came, one for one, where the line fits.
func passOn(gone []goneUnits, came, had []int64, fits func(of *promo.Item, line int) bool) {
	for k := range gone {
		g := &gone[k]
		for i := range came {
			units := min(g.units, came[i])
			if units == 0 || !fits(g.of, i) {
				continue
			}
			off, _ := coupon.MulDivHalfUp(g.off, units, g.units) // a part of it fits
			g.units, g.off, came[i], had[i] = g.units-units, g.off-off, came[i]-units, had[i]+off
			if g.line >= 0 {
				had[g.line] -= off
			}
		}
	}
}

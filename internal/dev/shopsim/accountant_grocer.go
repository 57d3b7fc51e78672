package shopsim

import (
	"maps"
	"slices"
)

// depositMax is below the price of any unit, so that no cart costs less than nothing.
const depositMax = 330

// grocer gives carts weighed goods and returned deposits, and products minimum prices. It leaves the shops below
// FirstGrocerSeed as they are (G4).
type grocer struct {
	*Accountant
	dice

	floors map[string]int
}

func (a *Accountant) newGrocer() *grocer {
	return &grocer{Accountant: a, dice: newDice(a.shop.seed, grocerStream), floors: map[string]int{}}
}

// stock changes a cart that is not sold yet, and returns the minimum prices that apply to it.
func (g *grocer) stock(cart *order) map[string]int {
	if g.shop.seed < FirstGrocerSeed {
		return nil
	}

	for i := range cart.lines {
		cart.lines[i].isMeasured = cart.lines[i].product != shipping && g.chance(50)
	}

	if g.chance(50) {
		cart.deposit = g.between(1, depositMax)
	}

	if p := pick(g.dice, products...); g.chance(40) {
		g.floors[p.id] = p.price * g.between(50, 100) / 100
		g.fetch(put("/v1/products/"+p.id, object{"min_price": g.floors[p.id]}), nil)
		g.findings.hasFloors = true
	}

	if cart.uses(featureCurrencies) {
		return nil
	}

	return g.floors
}

func (g *grocer) removeFloors() {
	for _, id := range slices.Sorted(maps.Keys(g.floors)) {
		g.fetch(put("/v1/products/"+id, object{"min_price": nil}), nil)
	}
}

// checkFloors requires that the discounts of a sale leave each line its minimum price.
func (o *paidOrder) checkFloors(x *exchange) {
	for i, l := range o.cart.lines {
		item, floor := x.reply.Order.Items[i], o.floors[l.id]

		if floor > 0 {
			o.evidence.atMost(floorsHold, "discounts on "+l.id, item.Deducted-item.Payment, max(l.price-floor, 0)*l.quantity)
		}
	}
}

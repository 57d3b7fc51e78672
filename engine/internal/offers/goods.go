package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Discounts of goods, and the rules of their codes, ask what was bought (promo/goods.go). A shop that sends the lines
// of an answer back sends what codes have put into the cart, too: it does not count, and is not given twice.

// isOfGoods reports a code that means goods. A card says nothing of it, and follows the project.
func (r *Redemption) isOfGoods(p *part) bool {
	if d, ok := r.discountOf(p); ok {
		return d.OfGoods
	}
	return p.pays() || EvaluationOf(r.project) >= wire.EvaluationOfGoods
}

// roleOf is what a line is by the project's word.
func roleOf(p *catalog.Project, it *promo.Item) promo.Role {
	names := func(list []string) bool {
		return slices.ContainsFunc(list, func(name string) bool { return name == it.ProductID || name == it.SKUID || name == it.SourceID })
	}
	switch {
	case names(p.Shipping):
		return promo.RoleShipping
	case names(p.Fees):
		return promo.RoleFee
	}
	return promo.RoleGoods
}

// countGiven finds out how many units of each line the codes of a pass make free, each alone.
func (r *Redemption) countGiven() {
	r.given = r.given[:0]
	lines := len(r.cart.order.Items)
	for i := range r.cart.order.Items {
		r.cart.order.Items[i].Given = 0 // of a pass with more codes
	}
	for _, p := range r.sorted {
		p.gives = nil
		if !p.there || lines == 0 || r.isLeftOut(p) {
			continue
		}
		d, ok := r.discountOf(p)
		if !ok || d.Kind != promo.Unit {
			continue
		}
		if r.alone == nil {
			r.alone = new(promo.Stack)
		}
		r.ofGoods, p.gives = d.OfGoods, make([]int64, lines)
		d.Frees(&r.cart.order, r.alone, p.gives)
		r.given = append(r.given, make([]int64, lines-len(r.given))...)
		for i, n := range p.gives {
			r.given[i] += n
		}
	}
	r.countGivenBefore(lines)
}

// lendGiven tells the lines what the other codes give.
func (r *Redemption) lendGiven(p *part) {
	r.ofGoods = r.isOfGoods(p)
	for i, n := range r.given {
		if p.gives != nil {
			n -= p.gives[i]
		}
		r.cart.order.Items[i].Given = n
	}
}

// lacksShipping reports a code for free shipping that found none to make free, though the order may cost some.
func (r *Redemption) lacksShipping(p *part, step *promo.Step) bool {
	d, ok := r.discountOf(p)
	return ok && d.Kind == promo.Unit && d.OfGoods && r.cart.has && len(step.Units) == 0
}

// leavesParcel reports whether a free shipping code leaves some shipping to pay, as it does before
// evaluation 3 for an order with several parcels.
func (r *Redemption) leavesParcel(p *part) bool {
	d, ok := r.discountOf(p)
	if !ok || r.priced != coupon.OK || !d.Gives(&promo.Item{ProductID: promo.ShippingUnit}) {
		return false
	}
	for i := range r.cart.order.Items {
		it, line := &r.cart.order.Items[i], &r.stack.Result().Lines[i]
		if it.IsShipping() && line.DiscountQuantity < line.Quantity && line.SubtotalAmount() > 0 {
			return true
		}
	}
	return false
}

const parcelCharged = "Some shipping is still charged. Set evaluation to 3 in the project and the discount to make every parcel free"

const noShippingLine = "The order has no shipping item, so the shipping cost is unknown. Send shipping as an order item to redeem this code"

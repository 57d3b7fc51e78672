package redemption

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Discounts with OfGoods, and their rules, consider purchased items only. Free items echoed from an
// earlier response do not count and are not granted twice.

// isPurchasedOnly reports whether a code applies to purchased items only. Cards follow the project.
func (p *loadedCode) isPurchasedOnly(project *catalog.Project) bool {
	if p.discount != nil {
		return p.discount.OfGoods
	}
	return p.paysWithPoints() || domain.EvaluationOf(project) >= wire.EvaluationOfGoods
}

// isPurchasedOnly also covers any discount on an order that sells gift cards; see excludingGiftCards.
func (ev *Evaluation) isPurchasedOnly(p *Part) bool {
	return p.isPurchasedOnly(ev.Project) || p.discount != nil && ev.sellsCards()
}

// countFreeUnits counts the units of each line that the pass's codes make free, evaluating each code
// alone, after the sales among steps.
func (ev *Evaluation) countFreeUnits(steps []promo.Step) {
	ev.freeUnits = ev.freeUnits[:0]
	lines := len(ev.Cart.Order.Items)
	for i := range ev.Cart.Order.Items {
		ev.Cart.Order.Items[i].Given = 0 // left by an earlier pass
	}
	for _, p := range ev.sorted {
		p.freeUnits = nil
		if !p.exists || lines == 0 || ev.isOmitted(p) {
			continue
		}
		d, ok := ev.discountOf(p)
		if competes := p.automatic && p.stage() == promo.StageItems; !ok || d.Kind != promo.Unit || competes {
			continue
		}
		if ev.scratch == nil {
			ev.scratch = new(promo.Stack)
		}
		ev.PurchasedOnly, p.freeUnits = d.OfGoods, make([]int64, lines)
		d.FreesAfterSales(steps, &ev.Cart.Order, ev.scratch, p.freeUnits)
		ev.freeUnits = append(ev.freeUnits, make([]int64, lines-len(ev.freeUnits))...)
		for i, n := range p.freeUnits {
			ev.freeUnits[i] += n
		}
	}
	ev.countPriorFreeUnits(lines)
}

// markFreeUnits marks the units that codes other than p make free.
func (ev *Evaluation) markFreeUnits(p *Part) {
	ev.PurchasedOnly = ev.isPurchasedOnly(p)
	for i, n := range ev.freeUnits {
		if p.freeUnits != nil {
			n -= p.freeUnits[i]
		}
		ev.Cart.Order.Items[i].Given = n
	}
	if p.freeUnits != nil && ev.Cart.Order.ByUnit {
		ev.releaseSameBenefit(p)
	}
}

// lacksShipping reports whether a free shipping code found no shipping line.
func (ev *Evaluation) lacksShipping(p *Part, step *promo.Step) bool {
	d, ok := ev.discountOf(p)
	return ok && d.Kind == promo.Unit && d.OfGoods && ev.Cart.HasOrder && len(step.Units) == 0
}

// leavesParcel reports whether a free shipping code leaves some shipping to pay, as it does before
// evaluation 3 for an order with several parcels.
func (ev *Evaluation) leavesParcel(p *Part) bool {
	d, ok := ev.discountOf(p)
	if !ok || ev.priced != coupon.OK || !d.Gives(&promo.Item{ProductID: promo.ShippingUnit}) {
		return false
	}
	for i := range ev.Cart.Order.Items {
		it, line := &ev.Cart.Order.Items[i], &ev.Stack.Result().Lines[i]
		if it.IsShipping() && line.DiscountQuantity < line.Quantity && line.SubtotalAmount() > 0 {
			return true
		}
	}
	return false
}

const parcelCharged = "Some shipping is still charged. Set evaluation to 3 in the project and the discount to make every parcel free"

const noShippingLine = "The order has no shipping item, so the shipping cost is unknown. Send shipping as an order item to redeem this code"

// IsMerchandise reports whether a line is neither shipping, a fee nor a gift card that the order sells.
func (svc *Service) IsMerchandise(project uint32, item *wire.OrderItem) bool {
	v := svc.core.Catalog.View()
	product := svc.domain.LineProduct(v, project, item)

	return orderlines.IsMerchandise(v.Project(project), &product, item)
}

package vouchers

import (
	"cmp"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// withinUnitLimit lowers a campaign's maximum cost to that of its units on sale. For example, 100
// units reduced from a catalog price of 79.00 to 49.00 cost at most 3,000.00.
func (svc *Service) withinUnitLimit(v catalog.View, m *catalog.Campaign, cost wire.PreflightCost) wire.PreflightCost {
	p := v.Project(m.Project)

	var units bound
	for _, l := range m.Limits {
		if l.Scope != wire.ScopePerCampaign || l.Measure != wire.MeasureUnits {
			continue
		}

		if periods, ok := svc.periodsOf(l.Period, m, svc.domain.ZoneOf(p, m)); ok {
			units.lower(saturatingMul(l.Most, periods))
		}
	}

	if !units.set {
		return cost
	}

	each := svc.maxPerUnit(v, m)
	total := saturatingMul(units.value, each.value)

	if each.set && (!cost.Most.Set || total < cost.Most.Value) {
		cost.Most, cost.Bound = wire.Some(total), wire.BoundUnits
		cost.Units, cost.UnitAmount = units.opt(), each.opt()
	}

	return cost
}

// unitDiscountsMax bounds the distinct discounts that are compared with the product catalog.
const unitDiscountsMax = 50

// maxPerUnit returns the largest discount that any code or tier of a campaign gives on one unit.
func (svc *Service) maxPerUnit(v catalog.View, m *catalog.Campaign) bound {
	offers := svc.offersOf(v, m)

	seen := map[string]bool{}
	err := svc.eachCustomCode(m, nil, func(code *tables.CodeView) {
		if code.Mask&tables.SpecDiscount == 0 || seen[string(code.Discount)] || len(offers) > unitDiscountsMax {
			return
		}

		seen[string(code.Discount)] = true
		offer := svc.sharedTerms(v, m)
		if d, _, err := discount.DecodeDiscount(code.Discount); err == nil {
			offer.discount = &d
		}

		offers = append(offers, offer)
	})

	svc.domain.LogOmitted(err)

	if err != nil || len(offers) == 0 || len(offers) > unitDiscountsMax {
		return bound{}
	}

	largest := bound{set: true}
	for _, offer := range offers {
		each := svc.maxOnUnit(v, v.Project(m.Project), offer)
		largest = bound{max(largest.value, each.value), largest.set && each.set}
	}

	return largest
}

// maxOnUnit bounds an offer's average discount per discounted unit, over all carts.
func (svc *Service) maxOnUnit(v catalog.View, p *catalog.Project, offer *offerTerms) bound {
	if offer.discount == nil {
		return bound{}
	}

	d, ok := offer.homeDiscount()
	if !ok {
		return bound{}
	}

	price := svc.highestPrice(v, p, offer.discountedProducts())
	if !price.set {
		price.value = money.AmountMax
	}

	// Only an amount off that does not repeat is bounded at any price.
	most := d.MostPerUnit(price.value)

	return bound{most, price.set || d.AmountOff > 0 && most <= d.AmountOff}
}

// discountedProducts returns the products that an offer discounts or gives away. None means any.
func (o *offerTerms) discountedProducts() []wire.NamedGoods {
	products, _ := o.scopedDiscount().For()

	for _, units := range o.discount.Counted() {
		if units.Kind == wire.UnitsFree {
			products = append(products, units.Of...)
		}
	}

	return products
}

// pricedItemsMax bounds the products and SKUs whose prices are compared for one offer.
const pricedItemsMax = 100_000

// highestPrice returns the highest catalog price of the named products and their SKUs. It is
// unbounded if one of them has no price, or if they cannot all be compared.
func (svc *Service) highestPrice(v catalog.View, p *catalog.Project, named []wire.NamedGoods) bound {
	if len(named) == 0 || !svc.resolveProducts(v, p, named) {
		return bound{}
	}

	items, err := svc.lists.ItemsOf(svc.core.Running, v, p, named)
	if err != nil || len(items) > pricedItemsMax { // it fails only during shutdown
		return bound{}
	}

	var highest int64
	var decoder productindex.Decoder

	for _, d := range items {
		item := decoder.Decode(v, d)

		price, isPriced := item.Price(p, p.Currency)
		if !isPriced && len(v.DocumentsOfParent(d.Ordinal)) == 0 { // a product with SKUs needs no price
			return bound{}
		}

		highest = max(highest, price)
	}

	return bound{highest, highest > 0}
}

// resolveProducts replaces source IDs with catalog IDs, and reports whether all products exist.
func (svc *Service) resolveProducts(v catalog.View, p *catalog.Project, named []wire.NamedGoods) bool {
	for i, goods := range named {
		if goods.Object == declines.ObjectCollection {
			continue
		}

		item := svc.domain.FindProduct(v, p.Ordinal, "", "", goods.ID, goods.Object)
		d := cmp.Or(item.Sku, item.Product)
		if d == nil {
			return false
		}

		named[i].ID = d.ID
	}

	return true
}

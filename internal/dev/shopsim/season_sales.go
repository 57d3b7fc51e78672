package shopsim

import "github.com/scrip-engine/scrip/wire"

// FirstSaleSeed is the first seed whose shop has sale prices. From there on, half of the shops do. Lower
// seeds keep their workloads, on which mutation tests depend (G4).
const FirstSaleSeed = 1000

// hasSales selects half of the shops.
func hasSales(seed uint64) bool { return seed >= FirstSaleSeed && seed%4 < 2 }

// buildSale adds a sale with tiers that overlap.
func (n *season) buildSale(o *seasonalOffer) {
	o.isPerUnit = true

	body := object{"name": o.name, "campaign_type": "PROMOTION", "automatic": true, "sale": true}
	if n.limitsSales && n.chance(60) {
		body["limits"] = []object{pick(n.dice, discountLimits...).generate(n.dice)}
	}

	n.add(kindPrepare, post("/v1/campaigns", body))
	n.addTier(o, n.collectionDiscount(o), nil)

	if n.chance(60) {
		n.addTier(o, unitDiscount(n.dice), nil)
	}
}

// buildPriceList adds a sale with a tier per product, which counts once per order and may be exclusive.
func (n *season) buildPriceList(o *seasonalOffer) {
	o.isPerUnit = true

	n.add(kindPrepare, post("/v1/campaigns", object{
		"name": o.name, "campaign_type": "PROMOTION", "automatic": true, "sale": true,
		"exclusive": n.chance(30),
		"limits":    []object{periodicLimit(wire.MeasureRedemptions, 3, 15)(n.dice)},
	}))

	for _, p := range products {
		discount := unitDiscount(n.dice)
		discount["applicable_to"] = []object{{"source_id": p.id}}

		n.addTier(o, discount, nil)
	}
}

// buildFullPriceOffer adds a promotion that leaves out sale items.
func (n *season) buildFullPriceOffer(o *seasonalOffer) {
	discount := pick(n.dice, amountOff, percentOff, buyXGetY, bundle)(n.dice)
	discount["exclude_sale_items"] = true

	n.addPromotion(o)
	n.add(kindPrepare, put(o.path(), object{"exclusive": n.chance(30)}))
	n.addTier(o, discount, nil)
}

// unitDiscount returns a discount on one product that a sale can have.
func unitDiscount(d dice) object {
	discount := pick(d,
		object{"type": wire.DiscountPercent, "percent_off": d.between(5, 60), "effect": wire.EffectApplyToItems},
		object{"type": wire.DiscountAmount, "amount_off": d.between(100, 1500), "effect": wire.EffectItemsByQuantity},
		object{"type": wire.DiscountFixed, "fixed_amount": d.between(500, 2500), "effect": wire.EffectApplyToItems},
	)
	discount["applicable_to"] = []object{{"source_id": pick(d, products...).id}}

	return discount
}

func (n *season) editSaleFlag(o *seasonalOffer) {
	n.add(kindEditTier, put(o.path(), object{"sale": n.chance(40)}))
}

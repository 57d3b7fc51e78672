package shopsim

import "github.com/scrip-engine/scrip/wire"

// FirstGrocerSeed is the first seed whose shop has a code with free shipping, and a multibuy that counts
// per product. Lower seeds keep their workloads (G4).
const FirstGrocerSeed = 2000

// parentProduct is the product of which the grocer's products can be variants.
const parentProduct = "assortment"

// addGrocerOffers extends the season, and replaces its code.
func (s *shop) addGrocerOffers() {
	n := s.season
	n.hasPromotions = true
	n.running[0] = n.start(n.buildCodeWithShipping)
	n.running = append(n.running, n.start(n.buildMultiBuyPerProduct))

	// Two products count as one in that multibuy, until an edit separates them.
	n.hasVariants = true
	for _, p := range products[:2] {
		n.add(kindPrepare, put("/v1/products/"+p.id, object{"metadata": object{"variant_of": parentProduct}}))
	}

	if n.limitsSales {
		n.running = append(n.running, n.start(n.buildPriceList))
	}

	for _, op := range n.take() {
		op.Kind = kindSetUp
		s.setup = append(s.setup, op)
	}
}

// buildCodeWithShipping adds a code and the promotion that follows it. Edits affect only the code.
func (n *season) buildCodeWithShipping(o *seasonalOffer) {
	body := object{
		"name":             o.name,
		"exclusive":        n.chance(30),
		"voucher":          reusable(pick(n.dice, amountOff, percentOff)(n.dice)),
		"validation_rules": n.addRule(o, o.path(), minimumAmount(n.between(1_000, 8_000))),
	}

	id := n.create(kindPrepare, o.name+".campaign", post("/v1/campaigns", body))
	n.add(kindPrepare, post(o.path()+"/vouchers/"+o.name, object{}))

	n.start(func(follower *seasonalOffer) {
		condition := object{"name": "order.applied_campaigns", "conditions": object{"$in": []string{id}}}

		n.addPromotion(follower)
		n.addTier(follower, freeShipping(n.dice), object{"rules": object{"1": condition}})
	})
}

func (n *season) buildMultiBuyPerProduct(o *seasonalOffer) {
	discount := pick(n.dice,
		object{"bundle": []object{{"quantity": n.between(1, 2), "full_price": true}, {"quantity": 1}}},
		object{"buy": object{"quantity": 2, "repeat": n.between(1, 2)}, "aggregated_quantity_limit": 1, "effect": wire.EffectApplyToItems},
	)
	discount["type"], discount["percent_off"] = wire.DiscountPercent, pick(n.dice, 50, 100)
	discount["same"] = pick(n.dice, wire.SameSKU, wire.SameProduct)

	if n.chance(40) {
		discount["aggregated_amount_limit"] = n.between(2_000, 8_000)
	}

	n.addPromotion(o)
	n.addTier(o, discount, nil)
	o.tiers = nil // editTier would remove the purchase condition
}

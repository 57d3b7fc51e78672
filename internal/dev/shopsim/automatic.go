package shopsim

import "fmt"

const automaticPromotionsPerShop = 4

// addAutomaticPromotions gives some shops promotions that no request names. It is a variation (G4).
func (s *shop) addAutomaticPromotions() {
	d := s.variations
	if !d.chance(45) {
		return
	}

	for i := range automaticPromotionsPerShop {
		name := fmt.Sprint("AUTO", i)
		body := object{
			"name":          name,
			"campaign_type": "PROMOTION",
			"automatic":     true,
			"category":      pick(d, categories...),
			"exclusive":     s.has(featureExclusive) && d.chance(15),
		}
		if d.chance(60) {
			body["limits"] = []object{pick(d, discountLimits...).generate(d)}
		}
		tier := object{"name": name, "action": object{"discount": pick(d, discounts...).generate(d)}}

		s.setUp(post("/v1/campaigns", body))
		s.setUp(post("/v1/promotions/"+name+"/tiers", tier))

		s.automatic = append(s.automatic, campaign{name: name})
		s.automaticAudit = append(s.automaticAudit, report("/v1/campaigns/"+name+"/summary"))
	}
}

// maybeSelectAutomatically lets the server choose the promotions of some orders.
func (o *order) maybeSelectAutomatically() {
	switch s := o.shop; {
	case len(s.automatic) > 0 && s.variations.chance(60):
		o.features = append(o.features, featureAutomatic)
		o.varyStock()
	case len(s.automatic) == 0 && s.season.hasPromotions && s.season.chance(60):
		o.features = append(o.features, featureAutomatic)
	}
}

// requestPromotions adds the option to the body of a checkout or change, if the order uses it.
func (o *order) requestPromotions(body object) {
	if !o.uses(featureAutomatic) {
		return
	}

	options, hasOptions := body["options"].(object)
	if !hasOptions {
		options = object{}
	}

	options["automatic_promotions"] = true
	if len(o.soldOut) > 0 {
		options["unavailable_gifts"] = o.soldOut
	}

	body["options"] = options
}

package redemption

// matchingTiers returns the tiers of automatic campaigns that may apply to the order.
func (ld *loader) matchingTiers() (tiers []*Offer) {
	offers := ld.Service.offers.of(ld.Service, ld.View, ld.Project)

	for i := range offers {
		if offers[i].tier != nil && ld.View.Campaign(offers[i].Campaign).Automatic {
			tiers = append(tiers, &offers[i])
		}
	}

	return tiers
}

package plans

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/importer/planfile"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// comparedPromotions returns the promotions of a priced draft, before and after its trial. A change offers
// its price anew, for other dates or customers, so each reduction is compared with the regular price.
func (d *draft) comparedPromotions(trial catalog.PlanTrial) (prices []comparedPrice) {
	planned := d.shop
	planned.view = trial.View

	reductions := reductionsOf(d.preview.Prices)

	for i, ordinal := range trial.Campaigns {
		after := planned.promotionOf(trial.View.Campaign(ordinal))
		p := comparedPrice{id: d.preview.Changes[i].ID, after: planned.stateOf(after), isRow: d.preview.Changes[i].Line != 0}

		if p.after.isDiscounted {
			p.after.reduction = max(reductions[p.id], statedReduction(&after.terms))
		}

		// Stopping promotions is the purpose of an undo.
		if m := d.view.Campaign(ordinal); m != nil && d.preview.Origin == wire.PlanOfFile {
			before := d.promotionOf(m)
			p.before, p.isNarrowed = d.stateOf(before), d.isNarrowed(before, after)
		}

		prices = append(prices, p)
	}

	for _, ordinal := range d.unchanged {
		m := d.view.Campaign(ordinal)
		state := d.stateOf(d.promotionOf(m))
		prices = append(prices, comparedPrice{id: idOf(m), before: state, after: state, isRow: true})
	}

	return prices
}

// reductionsOf returns the reduction of each promotion's most reduced product, by ID.
func reductionsOf(prices []wire.PlanPrice) map[string]float64 {
	reductions := map[string]float64{}

	for _, price := range prices {
		if product := price.Product; product != nil {
			reductions[price.ID] = reductionOf(product.RegularAmount, product.FinalAmount)
		}
	}

	return reductions
}

// statedReduction returns 1 for terms that make a product free at any price, since a catalog need not
// have prices. Otherwise it returns 0.
func statedReduction(t *terms) float64 {
	d := discountOf(t)
	if d == nil {
		return 0
	}

	hasPaidUnits := len(d.Bundle) > 1 || d.Buy != nil
	if d.FixedAmount == wire.Some[int64](0) || d.PercentOff.Value == wire.Percent(money.PercentMax) && !hasPaidUnits {
		return 1
	}

	return 0
}

// stateOf returns the state of a promotion, without its reduction.
func (s *shop) stateOf(p *promotion) priceState {
	t := &p.terms
	start, end := max(t.Start, t.Tier.Start), min(cmp.Or(t.End, t.Tier.End), cmp.Or(t.Tier.End, t.End))

	hasEnded := end != 0 && end <= s.view.Time()
	isEnabled := t.Active && !t.Tier.Off && !p.campaign.Draft

	if !isEnabled || hasEnded || isRegularPrice(t) {
		return priceState{}
	}

	return priceState{isDiscounted: true, start: start, end: end}
}

// isNarrowed reports whether a change removes a product, collection or place of sale from a promotion.
func (s *shop) isNarrowed(before, after *promotion) bool {
	if !coversChannels(after.campaign, before.campaign) {
		return true
	}

	earlier, later := s.targetsOf(&before.terms), s.targetsOf(&after.terms)
	isRemoved := func(t wire.DiscountTarget) bool { return !slices.Contains(later, t) }

	return len(later) > 0 && (len(earlier) == 0 || slices.ContainsFunc(earlier, isRemoved))
}

// targetsOf returns nil for a discount on all products, and for one that no file can change.
func (s *shop) targetsOf(t *terms) []wire.DiscountTarget {
	d := discountOf(t)
	if d == nil {
		return nil
	}

	_, targets := planfile.BenefitOf(d, s.currency)

	return targets
}

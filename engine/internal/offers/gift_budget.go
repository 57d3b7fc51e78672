package offers

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// What gift cards pay is counted in the currency of their campaign. A card in another one can be added to it: no budget and no
// rule counts what that pays, so they refuse it.

// cardCurrency is the currency of a campaign's cards.
func cardCurrency(p *catalog.Project, campaign *catalog.Campaign) string {
	return cmp.Or(campaign.Voucher.Currency, p.Currency)
}

// isOtherCard reports a gift card in another currency than its campaign counts in.
func (p *redeemable) isOtherCard(project *catalog.Project) bool {
	v := &p.Look.View
	return v.IsGift && !v.InPoints() && p.campaign != nil && coupon.Currency(v.Currency).String() != cardCurrency(project, p.campaign)
}

// exceedsCurrency reports such a card under a budget.
func (ev *Evaluation) exceedsCurrency(p *part) bool {
	for i := range p.takes {
		if p.takes[i].Measure == shard.MeasureCredits && p.limits[i].Most != boundless {
			return p.isOtherCard(ev.project)
		}
	}
	return false
}

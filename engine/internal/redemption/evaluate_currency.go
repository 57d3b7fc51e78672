package redemption

import (
	"cmp"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Gift card payments are counted in the campaign's currency. Budgets and rules cannot count a card
// in another currency, so they decline it.

func CardCurrency(p *catalog.Project, campaign *catalog.Campaign) string {
	return cmp.Or(campaign.Voucher.Currency, p.Currency)
}

// isForeignCard reports whether p is a gift card in a different currency than its campaign.
func (p *loadedCode) isForeignCard(project *catalog.Project) bool {
	v := &p.Look.View
	return v.IsGift && !v.InPoints() && p.Campaign != nil && coupon.Currency(v.Currency).String() != CardCurrency(project, p.Campaign)
}

// mismatchesBudgetCurrency reports whether such a card is subject to a budget.
func (ev *Evaluation) mismatchesBudgetCurrency(p *Part) bool {
	for i := range p.usages {
		if p.usages[i].Measure == shard.MeasureCredits && p.limits[i].Most != countOnly {
			return p.isForeignCard(ev.Project)
		}
	}
	return false
}

package redemption

import (
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// The tiers of a sale on one order are one redemption for the limits of their campaign.

// countsCampaignUses reports whether all tiers of a campaign count their redemptions against a limit.
func countsCampaignUses(t *shard.Take) bool {
	return t.Measure == journal.MeasureUses && t.Scope != shard.ScopeCode && t.Scope != shard.ScopeCustomer
}

// isPerOrder returns the value of shard.Take.PerOrder. An import has a single redemption.
func (ld *loader) isPerOrder(p *loadedCode, t *shard.Take) bool {
	if isSale := p.Campaign != nil && p.Campaign.Sale; !isSale || !countsCampaignUses(t) {
		return false
	}

	return !ld.req.Past
}

// joinHeldUse exempts a tier from the limits that have already counted the changed order.
func (p *loadedCode) joinHeldUse() {
	for i := range p.Usages {
		if t := &p.Usages[i]; countsCampaignUses(t) {
			t.PerOrder, p.Counters[i] = true, shard.MeterView{}
		}
	}
}

package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// A report states what a loyalty card paid in money. The points for it are those that the report states,
// else those of the session's quote, else what the amount costs now.

// loadReportedPoints completes the report of a loyalty card that has paid an amount.
func (ld *loader) loadReportedPoints(p *loadedCode) {
	report := p.Report
	if !p.Exists || !p.Look.View.InPoints() || p.Campaign == nil || report.Amount == 0 {
		return
	}

	if report.Points == 0 {
		report.Points = ld.fixedPrice.PointsFor(&p.Offer, report.Amount)
	}

	if p.Requested.Reward.ID == "" {
		p.Reward = ld.inferPaymentReward(p)
	}

	if report.Points == 0 && p.PaysWithPoints() {
		report.Points = pricing.PointsCost(p.Reward.Coin, orderlines.HomeCurrency(ld.Project), report.Amount)
	}
}

// paymentRewards returns the rewards with an exchange rate in a card's program.
func (ld *loader) paymentRewards(p *loadedCode) (rewards []*pricing.Reward) {
	for _, d := range ld.View.DocumentsOfCampaign(p.Campaign.Ordinal) {
		if d.Kind != catalog.DocumentAssignment {
			continue
		}

		if reward := ld.assignedReward(p, d); reward != nil && reward.Coin != nil {
			rewards = append(rewards, reward)
		}
	}

	return rewards
}

// inferPaymentReward returns the program's only reward with an exchange rate, or else the one whose rate
// gives the report's points. It returns nil if there is none.
func (ld *loader) inferPaymentReward(p *loadedCode) *pricing.Reward {
	rewards := ld.paymentRewards(p)

	if len(rewards) > 1 {
		home := orderlines.HomeCurrency(ld.Project)
		hasOtherRate := func(r *pricing.Reward) bool {
			return pricing.PointsCost(r.Coin, home, p.Report.Amount) != p.Report.Points
		}

		rewards = slices.DeleteFunc(rewards, hasOtherRate)
	}

	if len(rewards) == 0 {
		return nil
	}

	return rewards[0]
}

// lacksReportedPoints reports whether a loyalty card's report cannot be expressed in points.
func (in *requestState) lacksReportedPoints(p *loadedCode) bool {
	if !p.Exists || !p.Look.View.InPoints() {
		return false
	}

	return in.replaces != nil || p.PaysWithPoints() != (p.Report.Amount > 0)
}

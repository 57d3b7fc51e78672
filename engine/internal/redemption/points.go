package redemption

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// The shard treats a loyalty card as a gift card in the currency coupon.Points, so points are as
// exact as money. A request names a number of points or a priced reward. The order amount is
// unaffected unless the reward has an exchange rate.

// pointsFit reports whether the request names points exactly if the code is a loyalty card.
func (p *loadedCode) pointsFit() bool {
	return p.Look.View.InPoints() == (p.points() > 0 || p.paysWithPoints()) && (p.reward != nil || p.requested.Reward.ID == "")
}

// points returns the reward's price, or else the requested points.
func (p *loadedCode) points() int64 {
	if p.reward != nil && !p.paysWithPoints() {
		return p.reward.points
	}
	return p.requested.Reward.Points.Or(0)
}

// pointsErrorDetails explains why pointsFit is false.
func (ev *Evaluation) pointsErrorDetails(p *Part) (field, details string) {
	id := p.requested.Reward.ID
	switch {
	case !p.Look.View.InPoints():
		return "reward.points", "Points can only be spent from a loyalty card"
	case id == "":
		return "reward.points", "Specify the number of points to redeem from the loyalty card"
	}
	d, ok := ev.View.DocumentByRef(ev.Project.Ordinal, catalog.DocumentReward, id)
	if !ok {
		return "reward.id", "Cannot find reward with id " + id
	}
	if reward, ok := ev.Service.domain.Rewards.Of(d); ok && reward.Coin != nil && ev.replaces != nil {
		return "reward.id", "Points cannot be spent in an order change: redeem them afterwards"
	}
	return "reward.id", "The reward is unavailable: it is not assigned to the card's program, its campaign has ended, or the card has no owner"
}

// applyLoyaltyCard spends the requested points. In the order's arithmetic this is a card payment of zero.
func (ev *Evaluation) applyLoyaltyCard(p *Part) coupon.Outcome {
	if p.paysWithPoints() {
		return ev.payWithPoints(p)
	}
	points := p.points()
	p.use.Gift, p.use.GiftMax, p.use.GiftAsked = points, points, points
	return ev.Stack.Gift(promo.Gift{HasCredits: true})
}

// PointsOf validates a card's initial points. field is the path of w.
func PointsOf(c *core.Call, w *wire.LoyaltyCard, key, field string) (int64, error) {
	if w == nil || !w.Points.Set {
		return 0, core.Field(c, key, field+".points", "is required")
	}
	points := w.Points.Value
	if err := coupon.CheckAmount(points); err != nil {
		return 0, core.Field(c, key, field+".points", "is outside the allowed range for amounts")
	}
	if w.Balance.Or(points) != points {
		return 0, core.Field(c, key, field+".balance", "must equal points for a new card")
	}
	return points, nil
}

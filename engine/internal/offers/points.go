package offers

import (
	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The shard treats a loyalty card as a gift card in the currency coupon.Points, so points are as
// exact as money. A request names a number of points or a priced reward. The order amount is
// unaffected unless the reward has an exchange rate.

// pointsFit reports whether the request names points exactly if the code is a loyalty card.
func (p *redeemable) pointsFit() bool {
	return p.Look.View.InPoints() == (p.points() > 0 || p.paysWithPoints()) && (p.reward != nil || p.requested.Reward.ID == "")
}

// points returns the reward's price, or else the requested points.
func (p *redeemable) points() int64 {
	if p.reward != nil && !p.paysWithPoints() {
		return p.reward.points
	}
	return p.requested.Reward.Points.Or(0)
}

// pointsErrorDetails explains why pointsFit is false.
func (ev *Evaluation) pointsErrorDetails(p *part) (field, details string) {
	id := p.requested.Reward.ID
	switch {
	case !p.Look.View.InPoints():
		return "reward.points", "Points can only be spent from a loyalty card"
	case id == "":
		return "reward.points", "Specify the number of points to redeem from the loyalty card"
	}
	d, ok := ev.View.DocumentByRef(ev.project.Ordinal, catalog.DocumentReward, id)
	if !ok {
		return "reward.id", "Cannot find reward with id " + id
	}
	if reward, ok := ev.E.Rewards.Of(d); ok && reward.Coin != nil && ev.replaces != nil {
		return "reward.id", "Points cannot be spent in an order change: redeem them afterwards"
	}
	return "reward.id", "The reward is unavailable: it is not assigned to the card's program, its campaign has ended, or the card has no owner"
}

// applyLoyaltyCard spends the requested points. In the order's arithmetic this is a card payment of zero.
func (ev *Evaluation) applyLoyaltyCard(p *part) coupon.Outcome {
	if p.paysWithPoints() {
		return ev.payWithPoints(p)
	}
	points := p.points()
	p.use.Gift, p.use.GiftMax, p.use.GiftAsked = points, points, points
	return ev.stack.Gift(promo.Gift{HasCredits: true})
}

// pointsOf validates a card's initial points. field is the path of w.
func pointsOf(c *core.Call, w *wire.LoyaltyCard, key, field string) (int64, error) {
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

func compilePoints(c *core.Call, campaign *catalog.Campaign, w *wire.VoucherCreate, sp *shard.Spec) error {
	l := w.LoyaltyCard
	if l == nil {
		l = new(wire.LoyaltyCard)
	}
	if l.ExpirationRules.IsSet() {
		return core.Field(c, wire.KeyNotSupported, "loyalty_card.expiration_rules", "are set on the loyalty program, or per credit with POST /v1/loyalties/members/{code}/balance")
	}
	card, err := cardOf(c, l.Points, l.Balance, w.Redemption.RedeemedPoints, wire.KeyInvalidVoucher, "loyalty_card.points", "loyalty_card.balance")
	if err != nil || !card.set && campaign != nil {
		return err // if nil, the campaign's points apply
	}
	if _, err := pointsOf(c, &wire.LoyaltyCard{Points: wire.Opt[int64]{Value: card.initial, Set: card.set}}, wire.KeyInvalidVoucher, "loyalty_card"); err != nil {
		return err
	}
	card.fill(sp, coupon.Points.Numeric())
	return nil
}

func (svc *Offers) renderLoyaltyCard(v catalog.View, code *shard.CodeView) *wire.LoyaltyCard {
	out := &wire.LoyaltyCard{Points: wire.Some(code.Issued), Balance: wire.Some(code.Balance), LockedBalance: wire.Some(code.ReservedBalance), Debt: code.Debt}
	pending := int64(0)
	if code.EachPending(func(p shard.Pending) { pending += p.Amount }); pending > 0 {
		out.PendingPoints = wire.Some(pending)
	}
	code.EachEnd(func(until, points int64) {
		if out.NextExpirationDate == "" {
			out.NextExpirationDate, out.NextExpirationPoints = lastDay(until, svc.ZoneOfCode(v, code)), wire.Some(points)
		}
	})
	return out
}

// credits renders the money or points that rec moved.
func credits(rec *shard.Record) (*wire.GiftTaken, *wire.LoyaltyCard) {
	if rec.Currency == coupon.Points.Numeric() {
		return nil, &wire.LoyaltyCard{Points: wire.Some(rec.Gift)}
	}
	return &wire.GiftTaken{Amount: rec.Gift}, nil
}

// pointEntries maps gift card ledger types to those of loyalty cards.
var pointEntries = map[string]string{
	wire.CreditsAddition: wire.PointsAddition, wire.CreditsRemoval: wire.PointsRemoval,
	wire.CreditsRedemption: wire.PointsRedemption, wire.CreditsRefund: wire.PointsRefund, wire.PointsExpired: wire.PointsExpired,
}

func balanceType(rec *shard.Record) string {
	if rec.Currency == coupon.Points.Numeric() {
		return wire.BalanceLoyalty
	}
	return wire.BalanceGift
}

package loyalty

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
)

// pointsAtTrigger evaluates a rule by which o has earned before for then, the order as of t. A change,
// or a payment of the same amount, keeps the rate of the purchase: if the rule no longer yields the
// recorded points, they are rescaled as for a return. ok is false if the rule no longer matches the
// original order.
func (ly *Loyalty) pointsAtTrigger(ctx context.Context, c *core.Call, d *catalog.Document, o, then *earningOrder, by *ruleEarnings, t earnTrigger) (points int64, ok bool, err error) {
	rule, ok := ly.domain.Earnings.Of(d)
	if !ok || !isRuleActive(rule, d, t.purchase.Stamp) {
		return 0, false, nil
	}
	var card shard.Look
	ly.core.ShardOf(by.card.Slot).State.Look(&shard.Query{Project: t.rec.Project, ByPlace: true, Slot: by.card.Slot, Ordinal: by.card.Ordinal}, &card)
	after, err := ly.pointsOfOrder(ctx, c, rule, then, t.rec)
	if err != nil {
		return 0, false, err
	}
	points, err = ly.applyTier(ctx, c, &card.View, d, t.purchase, after)
	keepsRate := orderstate.IsChange(t.rec) || !t.placed && then.amount == by.newest.Of
	if err != nil || !keepsRate {
		return points, true, err
	}
	basis, err := ly.record(by.basis)
	if err != nil {
		return 0, false, err
	}
	_, before, err := ly.pointsAsOf(ctx, c, rule, o, basis)
	if err != nil {
		return 0, false, err
	}
	reproduced, err := ly.applyTier(ctx, c, &card.View, d, t.purchase, before)
	switch {
	case err != nil || reproduced == by.newest.First:
		return points, true, err
	case before == 0:
		return 0, false, nil
	}
	return rescale(by.newest.First, after, before), true, nil
}

// pointsAsOf returns the order as of rec and the points that the current rule gives for it.
func (ly *Loyalty) pointsAsOf(ctx context.Context, c *core.Call, rule *domain.EarningContent, o *earningOrder, rec *shard.Record) (*earningOrder, int64, error) {
	then, err := ly.orderAsOf(c, o, rec)
	if err != nil {
		return nil, 0, err
	}
	points, err := ly.pointsOfOrder(ctx, c, rule, then, rec)
	return then, points, err
}

// rescale returns points × after ÷ before, rounded up and capped at coupon.AmountMax. before must
// be positive.
func rescale(points, after, before int64) int64 {
	times := after / before
	if times > coupon.AmountMax/max(points, 1) {
		return coupon.AmountMax
	}
	return min(points*times+points-shareOf(points, before-after%before, before), coupon.AmountMax)
}

package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// pointsAtTrigger evaluates a rule by which o has earned before for then, the order as of t. A change,
// or a payment of the same amount, keeps the rule and tier by which the order earned. Any other trigger is
// a new purchase. ok is false if the rule does not apply, which leaves the points as they are.
func (ly *Loyalty) pointsAtTrigger(ctx context.Context, c *core.Call, o, then *earningOrder, by *ruleEarnings, t earnTrigger) (points int64, ok bool, err error) {
	if keepsRate := orderstate.IsChange(t.rec) || !t.placed && then.amount == by.newest.Of; keepsRate {
		return ly.pointsAtEarnedRate(ctx, c, o, then, by, t.rec)
	}

	rule, err := ly.ruleAt(by.newest.Rule, t.purchase)
	if rule == nil || !ly.isInForce(rule, t.purchase.Stamp) {
		return 0, false, err
	}

	if points, err = ly.pointsOfOrder(ctx, c, rule, then, t.rec); err != nil {
		return 0, false, err
	}

	points, err = ly.applyTier(ctx, c, ly.cardOf(by), rule.document, t.purchase, points)

	return points, true, err
}

// pointsAtEarnedRate evaluates then, the order as of rec, by the rule and tier of its recorded points.
//
// These may not reproduce the points, because collections, customers and versions before format 8 are not
// retained. The points are then scaled: if 200 were recorded and the order now yields 100, an
// order that yields 150 gets 300.
func (ly *Loyalty) pointsAtEarnedRate(ctx context.Context, c *core.Call, o, then *earningOrder, by *ruleEarnings, rec *journal.Record) (points int64, ok bool, err error) {
	terms, err := ly.termsOf(c, o, by)
	if err != nil || terms.rule == nil {
		return 0, false, err
	}

	after, err := ly.pointsOfOrder(ctx, c, terms.rule, then, rec)
	if err != nil {
		return 0, false, err
	}

	_, before, err := ly.pointsAsOf(ctx, c, terms.rule, o, terms.basis)
	if err != nil {
		return 0, false, err
	}

	tier, err := ly.tierOf(ctx, c, ly.cardOf(by), terms.purchase)

	switch {
	case err != nil:
		return 0, false, err
	case tier.Earns(terms.rule.document, before) == by.newest.First:
		return tier.Earns(terms.rule.document, after), true, nil
	case before == 0:
		return 0, false, nil
	}

	return rescale(by.newest.First, after, before), true, nil
}

func (ly *Loyalty) cardOf(by *ruleEarnings) *tables.CodeView {
	return ly.cardAt(by.card.Project, by.card.Slot, by.card.Ordinal)
}

// earnedTerms is what an order's points under one rule were evaluated by.
type earnedTerms struct {
	basis    *journal.Record // see basisOf
	purchase *journal.Record // determines the rule's version and the tier
	rule     *earningRule    // nil if no version is left
}

// termsOf finds the last trigger up to by.evaluatedAt that was a new purchase under the rule. An order that
// earned at its redemption thus keeps that rate if the rule is edited before its payment.
func (ly *Loyalty) termsOf(c *core.Call, o *earningOrder, by *ruleEarnings) (terms earnedTerms, err error) {
	if terms.basis, err = ly.basisOf(c, o, by); err != nil {
		return terms, err
	}

	if terms.purchase, err = ly.record(by.evaluatedAt); err != nil {
		return terms, err
	}

	triggers, err := ly.triggersOf(c, o, terms.purchase)
	if err != nil {
		return terms, err
	}

	for i := slices.IndexFunc(triggers, func(t earnTrigger) bool { return t.rec.ID == by.evaluatedAt }); i >= 0; i-- {
		terms.purchase = triggers[i].purchase
		if i == 0 || triggers[i].rec.ID == by.causes[0] {
			break
		}

		isNew, err := ly.isNewPurchase(c, o, by.newest.Rule, triggers[i-1], triggers[i])
		if err != nil {
			return terms, err
		}
		if isNew {
			break
		}
	}

	terms.rule, err = ly.ruleAt(by.newest.Rule, terms.purchase)

	return terms, err
}

// isNewPurchase reports whether applyTriggers evaluates a rule anew at t, instead of keeping the rate of the
// previous trigger.
func (ly *Loyalty) isNewPurchase(c *core.Call, o *earningOrder, rule uint32, previous, t earnTrigger) (bool, error) {
	if orderstate.IsChange(t.rec) || t.rec.Kind != journal.KindSale && !t.placed {
		return false, nil
	}

	version, err := ly.ruleAt(rule, t.purchase)
	if version == nil || !ly.isInForce(version, t.purchase.Stamp) {
		return false, err
	}

	earlier, err := ly.orderAsOf(c, o, previous.rec)
	if err != nil {
		return false, err
	}

	then, err := ly.orderAsOf(c, o, t.rec)
	if err != nil {
		return false, err
	}

	restatesReturn := then.amount < earlier.amount && then.returned > 0

	return t.placed || then.amount != earlier.amount && !restatesReturn, nil
}

// pointsAsOf returns the order as of rec and the points that a rule gives for it.
func (ly *Loyalty) pointsAsOf(ctx context.Context, c *core.Call, rule *earningRule, o *earningOrder, rec *journal.Record) (*earningOrder, int64, error) {
	then, err := ly.orderAsOf(c, o, rec)
	if err != nil {
		return nil, 0, err
	}
	points, err := ly.pointsOfOrder(ctx, c, rule, then, rec)
	return then, points, err
}

// rescale returns points × after ÷ before, rounded up and capped at money.AmountMax. before must
// be positive.
func rescale(points, after, before int64) int64 {
	times := after / before
	if times > money.AmountMax/max(points, 1) {
		return money.AmountMax
	}
	return min(points*times+points-shareOf(points, before-after%before, before), money.AmountMax)
}

package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// reevaluates reports whether the order's returns re-evaluate an earning rule.
func (o *earningOrder) reevaluates(entry *journal.Earned) bool {
	hasReturns := o.returned > 0 || o.state.ReturnedCost() > 0 // a free unit has no value, but may be refunded

	return hasReturns && o.due(entry) > 0
}

// leavesToLaterReturn reports whether a return after rec will adjust the order's points. If a replay of rec
// deducted them first, the return would add a second, empty entry.
func (o *earningOrder) leavesToLaterReturn(by *ruleEarnings, rec *journal.Record) bool {
	isLater := func(r *ledger.Return) bool { return ledger.MomentOf(rec).Compare(r.At) < 0 }

	return o.counts && !by.canceled && slices.ContainsFunc(o.state.Returns, isLater)
}

// isNewReturn reports whether rec is a return that no entry for a later record includes. Unlike
// hasSettled, it reads those records, because IDs order only the records of one slot.
func (ly *Loyalty) isNewReturn(by *ruleEarnings, rec *journal.Record) (bool, error) {
	if rec.Kind != journal.KindReturn {
		return false, nil
	}

	for _, id := range by.causes {
		cause, err := ly.record(id)
		if err != nil || ledger.MomentOf(rec).IsBefore(cause) {
			return false, err
		}
	}

	return true, nil
}

// pointsDue returns how many points an order retains under a rule by which it has earned before.
func (ly *Loyalty) pointsDue(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, isNewReturn bool) (int64, error) {
	if isReferral(by.newest.Rule) {
		return ly.refereeCreditDue(c, o, by)
	}
	if !o.reevaluates(&by.newest) {
		return o.due(&by.newest), nil
	}
	terms, err := ly.termsOf(c, o, by)
	if err != nil {
		return 0, err
	}
	points, exact, err := ly.pointsAfterReturns(ctx, c, o, terms.rule, &by.newest, terms.basis)
	if err != nil || exact || by.recalculated || by.canceled {
		return points, err
	}
	// An estimate must not overturn the result of an earlier return.
	if !isNewReturn && by.newest.Of-o.amount <= o.returned {
		return by.newest.Stands, nil
	}
	return min(points, by.newest.Stands), nil
}

// pointsAfterReturns returns the points that an order with returns retains. If the shop has also lowered
// its amount by more than the returns, that caps them in proportion.
func (ly *Loyalty) pointsAfterReturns(ctx context.Context, c *core.Call, o *earningOrder, rule *earningRule, entry *journal.Earned, basis *journal.Record) (points int64, exact bool, err error) {
	if o.amount == entry.Of {
		return ly.pointsOfKeptGoods(ctx, c, o, rule, entry, basis)
	}

	records := *o.ShopOrder
	if records.Sale, err = ly.orderState.WriteAsOf(c, o.ShopOrder, ledger.MomentOf(basis)); err != nil {
		return 0, false, err
	}

	asSold := &earningOrder{ShopOrder: &records, emptied: o.emptied}
	if err := ly.summarizeOrder(c, asSold); err != nil || asSold.amount != entry.Of {
		return o.due(entry), false, err
	}
	asSold.customer, asSold.counts = o.customer, o.counts

	points, exact, err = ly.pointsOfKeptGoods(ctx, c, asSold, rule, entry, basis)
	if isLowered := entry.Of-o.amount > o.returned; isLowered {
		points = min(points, o.due(entry))
	}

	return points, exact, err
}

// pointsOfKeptGoods evaluates a rule for the goods that the customer keeps. It scales the points earned at
// basis by the ratio of the rule's results with and without the returns, which preserves the tier
// of the purchase. exact is false if the original evaluation cannot be reproduced. rule may be nil.
func (ly *Loyalty) pointsOfKeptGoods(ctx context.Context, c *core.Call, o *earningOrder, rule *earningRule, entry *journal.Earned, basis *journal.Record) (points int64, exact bool, err error) {
	if rule == nil {
		return o.due(entry), false, nil
	}
	sold, whole, err := ly.pointsAsOf(ctx, c, rule, o, basis)
	if err != nil || whole == 0 {
		return o.due(entry), false, err
	}
	total, err := ly.earningTotal(c, o, basis)
	if err != nil {
		return 0, false, err
	}
	retained, err := ly.pointsOfOrder(ctx, c, rule, o.withoutReturns(sold, total), basis)
	points = rescale(entry.First, min(retained, whole), whole)
	switch {
	case rule.Loyalty.Type == wire.EarnFixed && o.emptied: // shipping alone earns no bonus
		points = 0
	case rule.Loyalty.CalculationType == wire.EarnByOrderMetadata: // a return does not update metadata
		points = min(points, o.due(entry))
	}
	return points, rule.isExact(), err
}

// earningTotal returns the order's total without the codes and cards of requests made after it
// earned, which do not lower its points.
func (ly *Loyalty) earningTotal(c *core.Call, o *earningOrder, basis *journal.Record) (int64, error) {
	triggers, err := ly.triggersOf(c, o, basis)
	if err != nil {
		return 0, err
	}
	at := ledger.MomentOf(basis)
	for _, t := range triggers { // a turn that earns the same points does not advance basis
		if (t.placed || t.reopens || t.rec.IsChanged()) && at.IsBefore(t.rec) {
			at = ledger.MomentOf(t.rec)
		}
	}
	earning := *o.AsRedeemed()
	later := slices.IndexFunc(earning.Redemptions, func(r orderstate.RedeemedOn) bool {
		_, isOpened := r.Rec.Opened() // adds no code, and has the order's returns

		return at.IsBefore(&r.Rec) && !isOpened
	})
	if later < 0 {
		return o.goods.total, nil
	}
	earning.Redemptions = earning.Redemptions[:later]
	state, err := earning.Ledger()
	if err != nil {
		return 0, err
	}
	return state.Totals().Net(), nil
}

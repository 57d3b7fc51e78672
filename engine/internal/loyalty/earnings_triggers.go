package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// An order is placed again when all its redemptions were rolled back and a new one uses its source
// ID. Earlier items and returns then no longer affect its points.

// earnTrigger is a record that makes an order earn: a redemption, or a payment (the first, after
// cancellation, or for changed items). Redemptions after the order is settled are not triggers.
type earnTrigger struct {
	rec *journal.Record
	// placed is set if rec placed the order, initially or again.
	placed bool
	// reopens is set if rec pays an order that was canceled, or whose redemptions were rolled back.
	reopens bool
	// purchase determines the rules and tier: rec, or for a change the purchase that it amends.
	purchase *journal.Record
}

// triggersOf returns the triggers since the order was last placed. They depend only on its records,
// which include rec.
func (ly *Loyalty) triggersOf(c *core.Call, o *earningOrder, rec *journal.Record) (triggers []earnTrigger, err error) {
	sales, err := ly.orderState.Writes(c, o.ShopOrder)
	if err != nil {
		return nil, err
	}
	if rec.Kind == journal.KindSale && !slices.ContainsFunc(sales, func(s *journal.Record) bool { return s.ID == rec.ID }) {
		sales = append(slices.Clone(sales), rec) // beyond the read limit
		slices.SortFunc(sales, func(a, b *journal.Record) int { return ledger.MomentOf(a).Compare(ledger.MomentOf(b)) })
	}
	var purchase *journal.Record
	add := func(t earnTrigger) {
		if purchase == nil || !orderstate.IsChange(t.rec) {
			purchase = t.rec
		}
		t.purchase = purchase
		triggers = append(triggers, t)
	}
	settled := slices.IndexFunc(sales, func(s *journal.Record) bool { return s.Counted().Settled })
	for i := range o.Redemptions {
		rec := &o.Redemptions[i].Rec
		if settled >= 0 && ledger.MomentOf(sales[settled]).IsBefore(rec) {
			break
		}
		if _, isOpened := rec.Opened(); isOpened { // Scrip added it, so it is no purchase
			continue
		}
		placed := o.state.IsPlacedAgain(ledger.MomentOf(rec))
		if placed {
			triggers = triggers[:0]
		}
		add(earnTrigger{rec: rec, placed: placed})
	}
	for i, s := range sales {
		if before := s.Before(); s.Uses > 0 && (before.Orders == 0 || before.Customer == coupon.ID{} || s.IsChanged()) {
			wasUndone := i > settled || o.state.IsPlacedAgain(ledger.MomentOf(s))
			add(earnTrigger{rec: s, reopens: wasUndone && !s.IsChanged()})
		}
	}
	return triggers, nil
}

// applyTriggers recalculates earnings if the order was since placed again, or paid with a different
// amount not explained by returns. cause is the last such trigger, or nil.
func (ly *Loyalty) applyTriggers(ctx context.Context, c *core.Call, o *earningOrder, by *ruleEarnings, triggers []earnTrigger) (cause *journal.Record, err error) {
	known := 0
	for i, t := range triggers {
		if slices.Contains(by.causes, t.rec.ID) {
			known = i + 1
		}
	}
	for _, t := range triggers[known:] {
		if t.rec.Kind != journal.KindSale && !t.placed {
			continue
		}
		then, err := ly.orderAsOf(c, o, t.rec)
		if err != nil {
			return nil, err
		}
		same := !t.placed && then.amount == by.newest.Of
		repriced, err := ly.isRepriced(c, o, then, by, t)
		if err != nil {
			return nil, err
		}
		restatesReturn := !t.placed && then.amount < by.newest.Of && then.mayRestateReturn(t.rec)
		if same && !repriced || restatesReturn {
			continue
		}
		before := *by
		if err := ly.recalculate(ctx, c, o, then, by, t); err != nil {
			return nil, err
		}
		if same && by.newest.First == before.newest.First { // changed, but earns the same
			*by = before
			continue
		}
		if by.recalculated {
			cause = t.rec
		}
	}
	return cause, nil
}

// mayRestateReturn reports whether a lower amount in rec can be due to the refunds of o, the order as of rec. That of a
// change never is, although it keeps earlier goodwill.
func (o *earningOrder) mayRestateReturn(rec *journal.Record) bool {
	return o.returned > 0 && !rec.IsChanged()
}

// isRepriced reports whether a trigger changed the order, reopened it with another total than it earned
// for, or paid a total that rollbacks have raised. then is the order as of t.
func (ly *Loyalty) isRepriced(c *core.Call, o, then *earningOrder, by *ruleEarnings, t earnTrigger) (bool, error) {
	if t.rec.IsChanged() {
		return true, nil
	}

	if !t.reopens && !then.state.HasRollbacks() {
		return false, nil
	}

	basis, err := ly.basisOf(c, o, by)
	if err != nil {
		return false, err
	}

	earnedFor, err := ly.orderAsOf(c, o, basis)
	if err != nil {
		return false, err
	}

	rise := then.goods.total - earnedFor.goods.total

	return rise > 0 || t.reopens && rise < 0, nil
}

// isEarlierPlacement reports whether a request ended before the order was placed again. That excludes
// orders already paid, whose items do not depend on the code.
func (ly *Loyalty) isEarlierPlacement(c *core.Call, o *earningOrder, endedAt ledger.Moment) (bool, error) {
	placesAgain := func(next ledger.Request) bool { return endedAt.Compare(next.At) <= 0 && o.state.IsPlacedAgain(next.At) }

	if endedAt == (ledger.Moment{}) || !slices.ContainsFunc(o.state.Requests, placesAgain) {
		return false, nil
	}

	sale, err := ly.orderState.WriteAsOf(c, o.ShopOrder, endedAt)

	return sale == nil || sale.Uses == 0, err
}

// orderAsOf returns the order as of rec, with the total that was paid before any returns.
func (ly *Loyalty) orderAsOf(c *core.Call, o *earningOrder, rec *journal.Record) (*earningOrder, error) {
	at := ledger.MomentOf(rec)
	sale, err := ly.orderState.WriteAsOf(c, o.ShopOrder, at)
	if err != nil {
		return nil, err
	}

	then := &earningOrder{ShopOrder: ly.orderState.OrderAsOf(o.ShopOrder, sale, at)}

	hasSameRecords := sale == o.Sale && len(then.Redemptions) == len(o.Redemptions)
	if hasSameRecords && o.returned == 0 && !o.state.HasRollbacks() {
		return o, nil
	}

	if err := ly.summarizeOrder(c, then); err != nil {
		return nil, err
	}
	then.customer = o.customer
	then.goods.total = max(then.goods.total-then.reversedByReturns(), 0)

	return then, nil
}

// purchaseAsOf returns the order for which the last trigger earns, and the record that describes it. A payment
// that lowers the amount after a return only restates that return, so the order before it counts, as in
// applyTriggers.
func (ly *Loyalty) purchaseAsOf(c *core.Call, o *earningOrder, triggers []earnTrigger) (then *earningOrder, basis *journal.Record, err error) {
	last := len(triggers) - 1
	basis = triggers[last].rec

	then, err = ly.orderAsOf(c, o, basis)
	if err != nil || last == 0 || !then.mayRestateReturn(basis) {
		return then, basis, err
	}

	earlier, earlierBasis, err := ly.purchaseAsOf(c, o, triggers[:last])
	if err != nil || then.amount < earlier.amount {
		return earlier, earlierBasis, err
	}

	return then, basis, nil
}

// basisOf returns the record that describes the order for which points were evaluated. It precedes
// by.evaluatedAt if that only restated a return.
func (ly *Loyalty) basisOf(c *core.Call, o *earningOrder, by *ruleEarnings) (*journal.Record, error) {
	trigger, err := ly.record(by.evaluatedAt)
	if err != nil {
		return nil, err
	}

	// A later change hides the returns before it.
	mayFollowReturn := len(o.state.Returns) > 0 || o.state.IsChangedSince(ledger.MomentOf(trigger))
	if !mayFollowReturn {
		return trigger, nil
	}

	triggers, err := ly.triggersOf(c, o, trigger)
	if err != nil {
		return nil, err
	}

	at := slices.IndexFunc(triggers, func(t earnTrigger) bool { return t.rec.ID == trigger.ID })
	if at < 0 {
		return trigger, nil
	}

	then, basis, err := ly.purchaseAsOf(c, o, triggers[:at+1])
	if err != nil || then.amount != by.newest.Of {
		return trigger, err
	}

	return basis, nil
}

package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// checkRetainedUsage preserves a code's usage if it deducts no more than before, and otherwise runs the
// usual checks. steps is the number of preceding steps; a declined card adds none.
func (h heldPricer) checkRetainedUsage(p *Verdict, steps int) {
	hasStep := len(h.cart.Stack.Steps()) > steps
	fitsUsage := hasStep && p.takesNoMore() && !p.recountsOrder()

	if h.change.IgnoresLimits || fitsUsage {
		keepUsage(p)

		return
	}

	limits := h.retainedLimits(p)
	if p.Held.InPoints() { // never grows
		h.keepUsageWithin(p, limits)

		return
	}

	examineGrowth(p, limits)

	if !p.Check.Refuses || isDeclinedAsRequested(p) {
		return
	}

	p.Facts.Evaluated = coupon.OK

	if h.keepsPrice(p, limits) {
		return
	}

	if hasStep {
		h.cart.Stack.Undo()
	}

	h.applyWithoutGrowth(p)
	h.keepUsageWithin(p, limits)
}

func (p *Verdict) takesNoMore() bool {
	fits := p.Use.Applied+p.Use.Gift <= p.Held.Remaining && p.Use.Units <= p.Held.Units

	return fits && p.isRetained() && p.Facts.Evaluated == coupon.OK
}

// hasCountedUse reports whether the order has used the code already. An imported redemption never counted.
func (p *Verdict) hasCountedUse() bool { return p.isRetained() && !p.Held.Imported }

// recountsOrder reports whether a budget must count the new amount of the order.
func (p *Verdict) recountsOrder() bool {
	return p.hasCountedUse() && (p.countsOrder(false) || p.Held.CountsOrder)
}

// isDeclinedAsRequested reports whether a card cannot pay what the request explicitly asks of it.
func isDeclinedAsRequested(p *Verdict) bool {
	asksMore := p.Requested.Gift.Credits.Set
	if p.Check.Outcome.OfPIN() {
		return asksMore || p.Requested.PIN != ""
	}

	return asksMore && p.Check.Outcome == coupon.GiftAmountExceeded
}

// limitState holds some of a code's limits with their counters.
type limitState struct {
	takes    []shard.Take
	counters []shard.MeterView
}

// retainedLimits returns the limits that a change checks again. A use is counted only once.
func (h heldPricer) retainedLimits(p *Verdict) (limits limitState) {
	isErased := p.Facts.Customer == coupon.ID{}
	hasHadAmount := p.Use.Applied+p.Use.Gift <= max(p.Held.Remaining, p.Held.Peak.Total)

	for i, take := range p.Usages {
		if countsUse := take.Measure == journal.MeasureUses || Enrolls(take.Measure); countsUse && p.hasCountedUse() {
			continue
		}

		// An erased customer has no counters, but the order keeps what it has had.
		if take.ByCustomer && isErased && hasHadAmount {
			continue
		}

		counter := p.Counters[i]
		counter.Used += h.limiter.pending(p, &take)
		take.Limit = p.Limits[i].Ceiling()

		// As sold, a full budget declines nothing that the order has already.
		if h.change.isAsSold() && p.isRetained() && !h.needsRoom(p, take.Measure) {
			take.Limit = CountOnly
		}

		limits.takes, limits.counters = append(limits.takes, take), append(limits.counters, counter)
	}

	return limits
}

// needsRoom reports whether a limit must have room for the change, which raises what it counts. The shop has
// already charged for a written order, so its amount only counts.
func (h heldPricer) needsRoom(p *Verdict, measure journal.Measure) bool {
	if measure != journal.MeasureOrder {
		return !p.takesNoMore()
	}

	return h.change.Written == nil && h.cart.Order.Amount > max(p.Held.Record.Order, h.change.Held.Order().Amount.Value)
}

// examineGrowth checks whether the code could be redeemed for its new amount now.
func examineGrowth(p *Verdict, limits limitState) {
	p.Use.Takes, p.FailedLimit = limits.takes, 0

	switch {
	case !p.Exists:
		p.Check = shard.Check{Outcome: coupon.NotFound, Refuses: true}
	case durationEnded(p):
		p.Check = shard.Check{Outcome: coupon.VoucherExpired, Refuses: true}
	default:
		if p.Closed && p.Facts.Evaluated == coupon.OK {
			p.Facts.Evaluated = coupon.VoucherNotActiveNow
		}

		p.Check, p.FailedLimit = shard.ExaminePart(&p.Look.View, &p.Facts, &p.Use, limits.counters, nil)
		p.FailedLimit = limitIndex(p, limits.takes, p.FailedLimit)
	}
}

// keepsPrice decides on a discount that could not be redeemed now, unless it must be capped.
func (h heldPricer) keepsPrice(p *Verdict, limits limitState) bool {
	switch {
	case p.Held.IsCard():
		return false
	case p.takesNoMore(): // only the order amount is counted again
	case restore(p, limits, h.restorable(p)):
		return true
	case p.granted != nil:
		p.granted.isUnfunded = true
	case !h.change.isAsSold():
		return p.isAlternative() // the decline leaves it out
	case p.Held.Imported, h.cart.cartChange().isExtendedBy(h.cart.LastStep()), raisesGifts(h.cart, p):
		return false
	}

	h.keepUsageWithin(p, limits) // SettleAsSold finds a redemption for the excess

	return true
}

// restorable returns what an offer may give the order after it has ended. Without a peak, it may spread its
// current amount over more of the old units, as it could while it ran.
func (h heldPricer) restorable(p *Verdict) int64 {
	hasTerms := h.change.Terms.IsRecorded()

	if p.Held.Peak.Total > 0 || !hasTerms || p.IsReported() || h.cart.cartChange().addsUnits() {
		return p.Held.Peak.Total
	}

	return p.Held.Remaining
}

// restore lets an offer that has ended give the order up to an amount, if its limits have room.
func restore(p *Verdict, limits limitState, amount int64) bool {
	if p.Held.Imported || amount == 0 || p.Use.Applied > amount {
		return false
	}

	if check, _ := shard.ExamineTakes(&p.Facts, &p.Use, limits.counters); check.Refuses {
		return false
	}

	p.Check, p.FailedLimit, p.IsRestored = shard.Check{}, 0, true
	p.Use.Keeps, p.Use.BasisMask, p.Use.BasisVersion = true, 0, 0

	return true
}

// applyWithoutGrowth applies a code for at most what it has deducted before.
func (h heldPricer) applyWithoutGrowth(p *Verdict) {
	p.isAtLimit = true

	if p.Held.IsCard() {
		h.payAtMost(p, p.Held.Remaining)

		return
	}

	discount, limit := limitToPreviousUnits(h.cart, p), p.Held.ceiling()
	isApplied := !p.IsReported() && capGifts(h.cart, p, discount, limit)

	if !isApplied && h.cart.Stack.DiscountAtMost(discount, limit, previousLineDiscounts(h.cart, p)) != coupon.OK {
		h.cart.Stack.Nothing(p.Discount)
	}

	if p.IsReported() && !h.cart.Stack.AsGiven(min(limit, p.Use.Applied), nil) {
		panic("M7: less than what was given does not fit the order")
	}

	p.fillStep(h.cart.LastStep())
}

// keepUsageWithin is keepUsage, except that the new order amount must fit a budget that counts it.
func (h heldPricer) keepUsageWithin(p *Verdict, limits limitState) {
	keepUsage(p)

	// As sold, a discount is checked once it has its final amount.
	awaitsGrant := h.change.isAsSold() && p.hasAccount() && (p.granted == nil || p.granted.isUnfunded)
	if awaitsGrant || !p.recountsOrder() {
		return
	}

	p.Use.Takes = limits.takes
	p.Check, p.FailedLimit = shard.ExamineTakes(&p.Facts, &p.Use, limits.counters)
	p.FailedLimit = limitIndex(p, limits.takes, p.FailedLimit)
}

// limitIndex maps a 1-based index in some to one in all of p's limits. 0 means none.
func limitIndex(p *Verdict, some []shard.Take, take uint8) uint8 {
	if take == 0 {
		return 0
	}

	one := some[take-1]

	return uint8(slices.IndexFunc(p.Usages, func(t shard.Take) bool { return t.Meter == one.Meter && t.Measure == one.Measure }) + 1)
}

// keepUsage preserves the code's counted usage regardless of its current state.
func keepUsage(p *Verdict) {
	p.Check, p.FailedLimit = shard.Check{}, 0
	p.Use.Keeps, p.Use.Takes, p.Use.BasisMask, p.Use.BasisVersion = true, nil, 0, 0

	if p.isAlternative() {
		return
	}

	p.Units.Counted = p.Held.Units != Uncounted
	if !p.Units.Counted {
		p.Use.Units = 0
	}
}

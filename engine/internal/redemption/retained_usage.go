package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// checkRetainedUsage preserves a code's usage if it deducts no more than before, and otherwise runs the
// usual checks. steps is the number of preceding steps; a declined card adds none.
func (ev *Evaluation) checkRetainedUsage(p *Part, steps int) {
	hasStep := len(ev.Stack.Steps()) > steps
	if ev.replaces.ignoresLimits || hasStep && p.takesNoMore() && !p.recountsOrder() {
		p.keepUsage()

		return
	}

	limits := ev.retainedLimits(p)
	if p.previous.inPoints() { // never grows
		ev.keepUsageWithin(p, limits)

		return
	}

	p.examineGrowth(limits)

	if !p.check.Refuses || p.isDeclinedAsRequested() {
		return
	}

	p.facts.Evaluated = coupon.OK

	if ev.keepsPrice(p, limits) {
		return
	}

	if hasStep {
		ev.Stack.Undo()
	}

	ev.applyWithoutGrowth(p)
	ev.keepUsageWithin(p, limits)
}

func (p *Part) takesNoMore() bool {
	fits := p.use.Applied+p.use.Gift <= p.previous.remaining && p.use.Units <= p.previous.units

	return fits && p.isRetained() && p.facts.Evaluated == coupon.OK
}

// hasCountedUse reports whether the order has used the code already. An imported redemption never counted.
func (p *Part) hasCountedUse() bool { return p.isRetained() && !p.previous.imported }

// recountsOrder reports whether a budget must count the new amount of the order.
func (p *Part) recountsOrder() bool {
	return p.hasCountedUse() && (p.countsOrder(false) || p.previous.countsOrder)
}

// isDeclinedAsRequested reports whether a card cannot pay what the request explicitly asks of it.
func (p *Part) isDeclinedAsRequested() bool {
	asksMore := p.requested.Gift.Credits.Set
	if p.check.Outcome.OfPIN() {
		return asksMore || p.requested.PIN != ""
	}

	return asksMore && p.check.Outcome == coupon.GiftAmountExceeded
}

// limitState holds some of a code's limits with their counters.
type limitState struct {
	takes    []shard.Take
	counters []shard.MeterView
}

// retainedLimits returns the limits that a change checks again. A use is counted only once.
func (ev *Evaluation) retainedLimits(p *Part) (limits limitState) {
	isErased := p.facts.Customer == coupon.ID{}
	hasHadAmount := p.use.Applied+p.use.Gift <= max(p.previous.remaining, p.previous.peak.total)

	for i, take := range p.usages {
		if countsUse := take.Measure == shard.MeasureUses || enrolls(take.Measure); countsUse && p.hasCountedUse() {
			continue
		}

		// An erased customer has no counters, but the order keeps what it has had.
		if take.ByCustomer && isErased && hasHadAmount {
			continue
		}

		counter := p.counters[i]
		counter.Used += ev.pendingUsage[take.MeterKey(p.Look.View.Campaign, p.facts.Customer)]
		take.Limit = p.limits[i].Ceiling()

		// As sold, a full budget declines nothing that the order has already.
		if ev.replaces.isAsSold() && p.isRetained() && !ev.exceedsHeld(p, take.Measure) {
			take.Limit = countOnly
		}

		limits.takes, limits.counters = append(limits.takes, take), append(limits.counters, counter)
	}

	return limits
}

// exceedsHeld reports whether the change raises what a limit counts.
func (ev *Evaluation) exceedsHeld(p *Part, measure shard.Measure) bool {
	if measure == shard.MeasureOrder {
		return ev.Cart.Order.Amount > max(p.previous.rec.Order, ev.replaces.Held.order().Amount.Value)
	}

	return !p.takesNoMore()
}

// examineGrowth checks whether the code could be redeemed for its new amount now.
func (p *Part) examineGrowth(limits limitState) {
	p.use.Takes, p.failedLimit = limits.takes, 0

	switch {
	case !p.exists:
		p.check = shard.Check{Outcome: coupon.NotFound, Refuses: true}
	case p.durationEnded():
		p.check = shard.Check{Outcome: coupon.VoucherExpired, Refuses: true}
	default:
		if p.closed && p.facts.Evaluated == coupon.OK {
			p.facts.Evaluated = coupon.VoucherNotActiveNow
		}

		p.check, p.failedLimit = shard.ExaminePart(&p.Look.View, &p.facts, &p.use, limits.counters, nil)
		p.failedLimit = p.limitIndex(limits.takes, p.failedLimit)
	}
}

// keepsPrice decides on a discount that could not be redeemed now, unless it must be capped.
func (ev *Evaluation) keepsPrice(p *Part, limits limitState) bool {
	switch {
	case p.previous.isCard():
		return false
	case p.takesNoMore(): // only the order amount is counted again
	case p.restore(limits):
		return true
	case p.granted != nil:
		p.granted.isUnfunded = true
	case !ev.replaces.isAsSold():
		return p.isAlternative() // the decline leaves it out
	case p.previous.imported || ev.cartChange().isExtendedBy(ev.lastStep()):
		return false
	}

	ev.keepUsageWithin(p, limits) // settleAsSold finds a redemption for the excess

	return true
}

// restore lets an offer that has ended give the order up to its peak, if its limits have room.
func (p *Part) restore(limits limitState) bool {
	if p.previous.imported || p.previous.peak.total == 0 || p.use.Applied > p.previous.peak.total {
		return false
	}

	if check, _ := shard.ExamineTakes(&p.facts, &p.use, limits.counters); check.Refuses {
		return false
	}

	p.check, p.failedLimit, p.isRestored = shard.Check{}, 0, true
	p.use.Keeps, p.use.BasisMask, p.use.BasisVersion = true, 0, 0

	return true
}

// applyWithoutGrowth applies a code for at most what it has deducted before.
func (ev *Evaluation) applyWithoutGrowth(p *Part) {
	p.previous.atLimit = true

	if p.previous.isCard() {
		ev.payAtMost(p, p.previous.remaining)

		return
	}

	limit := p.previous.remaining
	if !p.previous.imported {
		limit = max(limit, p.previous.peak.total)
	}

	if ev.Stack.DiscountAtMost(ev.limitToPreviousUnits(p), limit, ev.previousLineDiscounts(p)) != coupon.OK {
		ev.Stack.Nothing(p.discount)
	}

	if ev.req.Sold && !ev.Stack.AsGiven(min(limit, p.use.Applied), nil) {
		panic("M7: less than what was given does not fit the order")
	}

	p.fillStep(ev.lastStep())
}

// keepUsageWithin is keepUsage, except that the new order amount must fit a budget that counts it.
func (ev *Evaluation) keepUsageWithin(p *Part, limits limitState) {
	p.keepUsage()

	// As sold, a discount is checked once it has its final amount.
	awaitsGrant := ev.replaces.isAsSold() && p.hasAccount() && (p.granted == nil || p.granted.isUnfunded)
	if awaitsGrant || !p.recountsOrder() {
		return
	}

	p.use.Takes = limits.takes
	p.check, p.failedLimit = shard.ExamineTakes(&p.facts, &p.use, limits.counters)
	p.failedLimit = p.limitIndex(limits.takes, p.failedLimit)
}

// limitIndex maps a 1-based index in some to one in all of p's limits. 0 means none.
func (p *Part) limitIndex(some []shard.Take, take uint8) uint8 {
	if take == 0 {
		return 0
	}

	one := some[take-1]

	return uint8(slices.IndexFunc(p.usages, func(t shard.Take) bool { return t.Meter == one.Meter && t.Measure == one.Measure }) + 1)
}

// keepUsage preserves the code's counted usage regardless of its current state.
func (p *Part) keepUsage() {
	p.check, p.failedLimit = shard.Check{}, 0
	p.use.Keeps, p.use.Takes, p.use.BasisMask, p.use.BasisVersion = true, nil, 0, 0

	if p.isAlternative() {
		return
	}

	p.units.counted = p.previous.units != Uncounted
	if !p.units.counted {
		p.use.Units = 0
	}
}

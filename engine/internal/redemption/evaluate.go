package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// evaluate applies the input's codes to its order, each to what the preceding ones left. It commits
// nothing; the shard repeats the limit checks when it applies the command. Rules read customer
// profiles, segment totals and the order history on demand.
func evaluate(in *Input) *Evaluation {
	if ev := evaluateQuoted(in); ev != nil {
		return ev
	}
	if in.automatic.enabled {
		return evaluateAutomatic(in)
	}
	return evaluateNamed(in)
}

// evaluateNamed evaluates the codes that the request names, and resolves their conflicts.
func evaluateNamed(in *Input) *Evaluation {
	ev := evaluateWithout(in, nil)
	if len(ev.Parts) > 1 && ev.needsBestDeal() {
		return bestDeal(ev)
	}
	if len(ev.Parts) > 1 && ev.declinesReservedDeal() {
		return reservedDeal(ev)
	}
	return ev
}

// evaluateWithout leaves out the codes that have a wire.Skip key in skips, which is in request order.
func evaluateWithout(in *Input, skips []string) *Evaluation {
	ev := prepareEvaluation(in, skips)
	ev.sortParts()
	ev.applySorted()
	return ev
}

// prepareEvaluation returns an evaluation whose cart is ready for pricing.
func prepareEvaluation(in *Input, skips []string) *Evaluation {
	ev := NewEvaluation(in)
	for i, key := range skips {
		ev.Parts[i].skip, ev.Parts[i].displaced = key, key != ""
	}
	ev.Cart.Order.Expected = in.priorOrder.fixedCurrency
	ev.normalizeFreeItemLines()
	ev.Cart.Order.ByUnit = in.pricesByUnit()
	if ev.Cart.Order.ByUnit {
		ev.alignPriorSteps()
		ev.chooseTies()
	}
	ev.AttachProducts()
	if in.session.reserves() && in.openReservations >= in.session.maxOpen {
		ev.sessionLimit = &shard.Check{Outcome: coupon.LockedBySession, Scope: shard.ScopeSessions, Refuses: true,
			Actual: in.openReservations, Wanted: in.session.maxOpen}
	}
	ev.repeatOverLimitDeclines()
	return ev
}

// applySorted applies the codes in the order of ev.sorted.
func (ev *Evaluation) applySorted() {
	for !ev.evaluatePass(false) {
	}
	if len(ev.sorted) > 1 && slices.ContainsFunc(ev.sorted, func(p *Part) bool { return p.check.Refuses && !ev.isOmitted(p) }) {
		ev.evaluatePass(true)
	}
}

// evaluatePass evaluates each code once. It returns false after omitting a declined or ineffective code;
// the others must then be evaluated again.
//
// A code without effect is omitted even if it is exhausted, because it never reaches the log. To
// find such codes, a pass continues after a decline. Only the final pass skips the remaining codes,
// whose result is undetermined.
func (ev *Evaluation) evaluatePass(stopAtDecline bool) (done bool) {
	ev.countFreeUnits(nil)
	ev.Price()
	ev.replayPriorSteps()
	ev.chosen = ev.chosen[:0]
	clear(ev.pendingUsage)
	rules := ev.newFilter()
	failed := false
	for i, p := range ev.sorted {
		ev.recountAfterSales(i)
		if p.isQuotedDecline {
			ev.CaptureOrder(p) // rendering the decline evaluates its rules
		}
		if ev.isOmitted(p) {
			continue // by an earlier pass
		}
		p.skip = ""
		if isAdmitted := p.automatic || p.quoted != nil || ev.isOnOrder(p); !isAdmitted {
			p.skip = rules.skip(p)
		}
		if failed && p.skip == "" && p.previous == nil {
			p.skip = wire.SkipAfterRefusal
		}
		if p.skip != "" {
			p.check = shard.Check{}
			if len(ev.Parts) == 1 {
				ev.CaptureOrder(p) // the response may still describe its rules
			}
			continue
		}
		steps := len(ev.Stack.Steps())
		ev.evaluateCode(p)
		switch {
		case !p.check.Refuses:
			ev.chosen = append(ev.chosen, p)
		case p.isOptional():
			ev.Stack.Rewind(steps)
			ev.disqualify(p)
		case p.check.Outcome == coupon.NoEffect:
			p.skip = wire.SkipNoEffect
			return false
		case ev.partial:
			return false
		case p.check.Outcome != coupon.LockedBySession:
			failed = stopAtDecline // continue after a locked code, to find permanent declines
		}
	}
	return true
}

func (ev *Evaluation) isOmitted(p *Part) bool {
	return p.displaced || p.check.Refuses && (ev.partial || p.check.Outcome == coupon.NoEffect)
}

// evaluateCode computes the code's effect on the order and runs the shard's checks.
func (ev *Evaluation) evaluateCode(p *Part) {
	v, f := &p.Look.View, &p.facts
	p.use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: p.usages}
	p.use.BasisMask, p.use.BasisVersion = p.basis(domain.DefaultsOf(ev.Project))
	p.converted, p.units = false, unitGrant{}
	if p.previous != nil {
		ev.evaluateRetained(p)
		return
	}
	idle := false
	if p.exists {
		ev.markFreeUnits(p)
		ev.CaptureOrder(p)
		switch {
		case p.quoted != nil && p.quoted.step.Discount != nil:
			f.Evaluated = ev.applyQuoted(p)
		case v.InPoints():
			f.Evaluated = ev.applyLoyaltyCard(p)
		case v.IsGift:
			f.Evaluated = ev.applyGiftCard(p)
		default:
			f.Evaluated = ev.applyDiscount(p)
		}
		if f.Evaluated == coupon.OK && p.countsOrder(true) {
			f.Evaluated = ev.checkPriced()
		}
		if ev.assume.AnyOrder && dependsOnOrder(f.Evaluated) {
			f.Evaluated = coupon.OK
		} else if f.Evaluated == coupon.OK && p.use.Applied == 0 && p.use.GiftMax == 0 && ev.skipsNoEffect(p) {
			f.Evaluated, p.use.GiftAsked = coupon.NoEffect, 0 // the card is not needed
			idle = true
		}
		idle = idle || f.Evaluated == coupon.NoEffect && !v.IsGift // other offers have used its units
		ev.checkEligibility(p)
		if f.PIN != coupon.OK {
			ev.waivePINIfReserved(p)
		}
	}
	if ev.countOrder(p); ev.assume.AnyChannel && p.exists {
		ev.assumeMinCost(p, &p.use)
	}
	p.choosePeriods()
	ev.countOrderOnce(p)
	p.adjustedCounters = append(p.adjustedCounters[:0], p.counters...)
	for i := range p.usages {
		p.adjustedCounters[i].Used += ev.pendingUsage[p.usages[i].MeterKey(v.Campaign, f.Customer)]
	}
	if len(p.Rules) > 0 {
		if ev.evaluateRules(p); p.violation.outcome != coupon.OK {
			p.recordFailure(p.violation.outcome)
		}
	}
	p.check, p.failedLimit = shard.ExaminePart(v, f, &p.use, p.adjustedCounters, nil)
	ev.preferExhaustedLimit(p)
	if idle && len(ev.Parts) > 1 {
		// This overrides other declines: an omitted code never reaches the log, so the shard cannot
		// recheck them.
		p.check = shard.Check{Outcome: coupon.NoEffect, Refuses: true}
	}
	for i := 0; i < len(p.usages) && !ev.screening; i++ {
		ev.addUsage(p.usages[i].MeterKey(v.Campaign, f.Customer), p.usages[i].Cost(&p.use))
	}
}

// checkEligibility records the reasons to decline a code that do not depend on its amount.
func (ev *Evaluation) checkEligibility(p *Part) {
	if p.closed {
		p.recordFailure(coupon.VoucherNotActiveNow)
	}
	if p.missingIdentifier != "" || p.wrongStore || !p.pointsFit() {
		p.recordFailure(coupon.RedemptionRules)
	}
	if ev.isCancelled() || ev.paid.isLess {
		p.recordFailure(coupon.OrderRules)
	}
	if p.Look.View.Referral && ev.isSecondReferral(p) {
		p.recordFailure(coupon.QuantityExceeded)
	}
	if ev.isSelfReferral(p) {
		p.recordFailure(coupon.ReferrerRedeems)
	}
}

// skipsNoEffect reports whether the project omits a code that deducted nothing from a priced order. A free
// item has an effect at any price.
func (ev *Evaluation) skipsNoEffect(p *Part) bool {
	skips := ev.rules.NoEffectRule == wire.NoEffectSkip || p.automatic
	isPriced := !ev.assume.AnyOrder && ev.Cart.HasOrder && ev.priced == coupon.OK
	if !skips || !isPriced || p.Look.View.InPoints() {
		return false
	}
	if p.quoted != nil && p.quoted.required {
		return false
	}
	if ev.req.Sold && !p.Look.View.IsGift {
		return false // an offline sale has already used it
	}
	d, ok := ev.discountOf(p)
	return !ok || d.Kind != promo.Unit || ev.lacksShipping(p, ev.lastStep()) && !ev.quote
}

func dependsOnOrder(o coupon.Outcome) bool {
	return o == coupon.MissingOrder || o == coupon.MissingAmount || o == coupon.OrderRules || o == coupon.CurrencyMismatch
}

// addUsage records a code's usage of a limit for the codes that follow.
func (ev *Evaluation) addUsage(meter coupon.Hash, cost int64) {
	if ev.pendingUsage == nil {
		ev.pendingUsage = map[coupon.Hash]int64{}
	}
	ev.pendingUsage[meter] += cost
}

func (ev *Evaluation) applyDiscount(p *Part) coupon.Outcome {
	d, ok := ev.discountOf(p)
	switch {
	case !ok: // unknown discount: decline instead of consuming the code
		return coupon.ResourceNotFound
	case ev.priced != coupon.OK:
		return ev.priced
	case ev.Cart.HasOrder && (ev.Cart.IsForeign() || d.Currency != coupon.NoCurrency):
		if d, ok = ev.discountInOrderCurrency(p, d); !ok {
			return coupon.CurrencyMismatch
		}
	}
	if ev.screening {
		return ev.offerDiscount(p, d)
	}
	decline := ev.addStep(p, d)
	if decline == coupon.OK && ev.req.Sold {
		decline = ev.applyReportedAmount(p)
	}
	if decline == coupon.OK {
		step := ev.lastStep()
		p.use.Discount, p.use.Applied = step.Order, step.Taken()
	}
	return decline
}

func (ev *Evaluation) addStep(p *Part, d *promo.Discount) coupon.Outcome {
	if ev.isOnlyShown(p) {
		return ev.Stack.Try(d, p.selection.use)
	}

	return ev.Stack.Discount(ev.limitUnits(p, ev.withUse(p, d)))
}

// discountInOrderCurrency returns the discount in the order's currency. It returns false if there is no such
// amount, or if a budget in the project's currency would have to count it.
func (ev *Evaluation) discountInOrderCurrency(p *Part, d *promo.Discount) (*promo.Discount, bool) {
	one, ok := d.In(ev.Cart.Currency, ev.Cart.Home)
	if !ok || ev.Cart.Currency == orderlines.UnknownCurrency {
		return nil, false
	}
	p.converted, p.use.Foreign = one != d, ev.Cart.IsForeign()
	for i := range p.usages {
		if p.use.Foreign && p.usages[i].Measure == shard.MeasureDiscount && p.limits[i].Most != countOnly {
			return nil, false
		}
	}
	return one, true
}

// applyGiftCard pays from a gift card's unreserved balance. The shard decides whether that suffices.
func (ev *Evaluation) applyGiftCard(p *Part) coupon.Outcome {
	v, f := &p.Look.View, &p.facts
	if currency := p.requested.Gift.Currency; currency != "" && currency != coupon.Currency(v.Currency).String() || ev.mismatchesBudgetCurrency(p) {
		return coupon.CurrencyMismatch
	}
	if ev.forbidsCardPayment() {
		return coupon.OrderRules
	}
	g := promo.Gift{Balance: v.Balance - v.ReservedBalance}
	g.Credits, g.HasCredits = p.requested.Gift.Credits.Get()
	if ev.req.Sold {
		g.Credits, g.HasCredits = ev.offlineCredits(p), true
	}
	requested := g.Credits
	if coupon.CheckAmount(requested) == nil {
		// the excess need not be available; see shard.Facts.Needs
		g.Credits = min(requested, ev.Stack.GiftMaximum(g))
	}
	if ev.Cart.HasOrder {
		f.Currency = ev.Cart.Currency.Numeric()
	}
	maximum := ev.capAtReserved(p, &g)
	if p.maxPayment = ev.balanceDueFrom(p); p.maxPayment < ev.Stack.GiftMaximum(g) {
		if g.HasCredits || p.maxPayment == 0 {
			g.Credits, g.HasCredits = p.maxPayment, true
		} else {
			g.Balance = min(g.Balance, p.maxPayment)
		}
	}
	maximum = min(maximum, p.maxPayment)
	decline := ev.Stack.Gift(g)
	switch decline {
	case coupon.OK:
		p.use.Gift = ev.lastStep().Taken()
	case coupon.GiftAmountExceeded:
	default:
		return decline
	}
	p.use.GiftMax, p.use.GiftAsked = ev.Stack.GiftMaximum(g), requested
	if decline == coupon.OK {
		p.use.GiftMax = min(ev.lastStep().GiftMaximum, maximum)
	}
	return coupon.OK
}

// capAtReserved caps a card's payment at the amount that the session reserved, and returns the cap. The
// customer has already been charged the rest by other means. Order changes use difference_due
// instead.
func (ev *Evaluation) capAtReserved(p *Part, g *promo.Gift) int64 {
	v := &p.Look.View
	if ev.quote || ev.replaces != nil || g.HasCredits || v.OwnReservedBalance == 0 {
		return coupon.AmountMax
	}
	g.Balance = min(g.Balance, v.OwnReservedBalance)
	return v.OwnReservedBalance
}

func (ev *Evaluation) lastStep() *promo.Step {
	steps := ev.Stack.Steps()
	return &steps[len(steps)-1]
}

// Declined returns the check and code that decline the whole request, or nil. A lock by another
// session has the lowest priority, so that callers do not wait for a request that cannot succeed
// (P6).
func (ev *Evaluation) Declined() (*shard.Check, *Part) {
	if ev.req.Sold {
		if check, p := ev.offlineSaleDecline(); check != nil || ev.replaces != nil { // a change may leave the order without codes
			return check, p
		}
	}
	if p := ev.brokenQuote; p != nil {
		return &p.check, p
	}
	var worst, idle *Part
	for _, p := range ev.sorted {
		switch {
		case !p.check.Refuses, p.isOptional():
		case p.check.Outcome == coupon.NoEffect:
			if idle == nil {
				idle = p
			}
		case worst == nil || worst.check.Outcome == coupon.LockedBySession && p.check.Outcome != coupon.LockedBySession:
			worst = p
		}
	}
	isEmpty := len(ev.chosen) == 0 && !ev.acceptsNoOffer()
	switch {
	case worst != nil && (!ev.partial || isEmpty):
		return &worst.check, worst
	case idle != nil && isEmpty:
		return &idle.check, idle
	case ev.sessionLimit != nil:
		return ev.sessionLimit, ev.sorted[0]
	case isEmpty: // the stacking rules exclude every code
		return &shard.Check{Outcome: coupon.RedemptionRules, Refuses: true}, ev.sorted[0]
	}
	return nil, nil
}

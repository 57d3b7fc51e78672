package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// evaluate applies the input's codes to its order, each to what the preceding ones left. It reads
// no counters and writes no state; the shard repeats the limit checks when it applies the command.
func evaluate(in *input) *Evaluation {
	ev := newEvaluation(in)
	ev.cart.order.Expected = in.known.kept
	ev.countGiftLines()
	ev.lendLines()
	if in.session.reserves() && in.open >= in.session.most {
		ev.full = &shard.Check{Outcome: coupon.LockedBySession, Scope: shard.ScopeSessions, Refuses: true,
			Actual: in.open, Wanted: in.session.most}
	}
	ev.keepBeyond()
	ev.sort()
	for !ev.pass(false) {
	}
	if len(ev.sorted) > 1 && slices.ContainsFunc(ev.sorted, func(p *part) bool { return p.check.Refuses && !ev.isLeftOut(p) }) {
		ev.pass(true)
	}
	return ev
}

// pass evaluates each code once. It returns false after omitting a declined or ineffective code;
// the others must then be evaluated again.
//
// A code without effect is omitted even if it is exhausted, because it never reaches the log. To
// find such codes, a pass continues after a decline. Only the final pass skips the remaining codes,
// whose result is undetermined.
func (ev *Evaluation) pass(stops bool) (done bool) {
	ev.countGiven()
	ev.price()
	ev.repeatSteps()
	ev.chosen = ev.chosen[:0]
	clear(ev.asked)
	rules := ev.newFilter()
	failed := false
	for _, p := range ev.sorted {
		if ev.isLeftOut(p) {
			continue // by an earlier pass
		}
		p.skip = ""
		if !ev.isOnOrder(p) {
			p.skip = rules.skip(p)
		}
		if failed && p.skip == "" && p.was == nil {
			p.skip = wire.SkipAfterRefusal
		}
		if p.skip != "" {
			p.check = shard.Check{}
			if len(ev.Parts) == 1 {
				ev.beforeCode(p) // the response may still describe its rules
			}
			continue
		}
		ev.apply(p)
		switch {
		case !p.check.Refuses:
			ev.chosen = append(ev.chosen, p)
		case p.check.Outcome == coupon.NoEffect:
			p.skip = wire.SkipNoEffect
			return false
		case ev.partial:
			return false
		case p.check.Outcome != coupon.LockedBySession:
			failed = stops // continue after a locked code, to find permanent declines
		}
	}
	return true
}

func (ev *Evaluation) isLeftOut(p *part) bool {
	return p.check.Refuses && (ev.partial || p.check.Outcome == coupon.NoEffect)
}

// apply computes the code's effect on the order and runs the shard's checks.
func (ev *Evaluation) apply(p *part) {
	v, f := &p.Look.View, &p.facts
	p.use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: p.takes}
	p.use.BasisMask, p.use.BasisVersion = p.basis(DefaultsOf(ev.project))
	p.converted = false
	if p.was != nil {
		ev.applyAgain(p)
		return
	}
	idle := false
	if p.there {
		ev.lendGiven(p)
		ev.beforeCode(p)
		switch {
		case v.InPoints():
			f.Evaluated = ev.payPoints(p)
		case v.IsGift:
			f.Evaluated = ev.payCredits(p)
		default:
			f.Evaluated = ev.discount(p)
		}
		if f.Evaluated == coupon.OK && p.countsOrder(true) {
			f.Evaluated = ev.unpriced()
		}
		if ev.assume.AnyOrder && aboutOrder(f.Evaluated) {
			f.Evaluated = coupon.OK
		} else if f.Evaluated == coupon.OK && p.use.Applied == 0 && p.use.GiftMax == 0 && ev.isIdle(p) {
			f.Evaluated, p.use.GiftAsked = coupon.NoEffect, 0 // the card is not needed
			idle = true
		}
		ev.checkEligibility(p)
		if f.PIN != coupon.OK {
			ev.spareReserved(p)
		}
	}
	if ev.countOrder(p); ev.assume.AnyChannel && p.there {
		ev.supposeCost(p, &p.use)
	}
	p.choosePeriods()
	ev.countOnce(p)
	p.found = append(p.found[:0], p.meters...)
	for i := range p.takes {
		p.found[i].Used += ev.asked[p.takes[i].MeterKey(v.Campaign, f.Customer)]
	}
	if len(p.rules) > 0 {
		if ev.followRules(p); p.broken.refusal != coupon.OK {
			p.breaks(p.broken.refusal)
		}
	}
	p.check, p.take = shard.ExaminePart(v, f, &p.use, p.found, nil)
	if idle && len(ev.Parts) > 1 {
		// This overrides other declines: an omitted code never reaches the log, so the shard cannot
		// recheck them.
		p.check = shard.Check{Outcome: coupon.NoEffect, Refuses: true}
	}
	for i := range p.takes {
		ev.ask(p.takes[i].MeterKey(v.Campaign, f.Customer), p.takes[i].Cost(&p.use))
	}
}

// checkEligibility records the reasons to decline a code that do not depend on its amount.
func (ev *Evaluation) checkEligibility(p *part) {
	if p.closed {
		p.breaks(coupon.VoucherNotActiveNow)
	}
	if p.lacks != "" || p.elsewhere || !p.pointsFit() {
		p.breaks(coupon.RedemptionRules)
	}
	if ev.isCancelled() || ev.paid.isLess {
		p.breaks(coupon.OrderRules)
	}
	if p.Look.View.Referral && ev.isSecondReferral(p) {
		p.breaks(coupon.QuantityExceeded)
	}
	if ev.refersItself(p) {
		p.breaks(coupon.ReferrerRedeems)
	}
}

// isIdle reports whether the project omits a code that deducted nothing from a priced order. A free
// item has an effect at any price.
func (ev *Evaluation) isIdle(p *part) bool {
	if ev.rules.NoEffectRule != wire.NoEffectSkip || ev.assume.AnyOrder || !ev.cart.has || ev.priced != coupon.OK || p.Look.View.InPoints() {
		return false
	}
	if ev.req.Sold && !p.Look.View.IsGift {
		return false // an offline sale has already used it
	}
	d, ok := ev.discountOf(p)
	return !ok || d.Kind != promo.Unit || ev.lacksShipping(p, ev.lastStep()) && !ev.quote
}

func aboutOrder(o coupon.Outcome) bool {
	return o == coupon.MissingOrder || o == coupon.MissingAmount || o == coupon.OrderRules || o == coupon.CurrencyMismatch
}

// ask records a code's usage of a limit for the codes that follow.
func (ev *Evaluation) ask(meter coupon.Hash, cost int64) {
	if ev.asked == nil {
		ev.asked = map[coupon.Hash]int64{}
	}
	ev.asked[meter] += cost
}

func (ev *Evaluation) discount(p *part) coupon.Outcome {
	d, ok := ev.discountOf(p)
	switch {
	case !ok: // unknown discount: decline instead of consuming the code
		return coupon.ResourceNotFound
	case ev.priced != coupon.OK:
		return ev.priced
	case ev.cart.has && (ev.cart.isForeign() || d.Currency != coupon.NoCurrency):
		if d, ok = ev.inItsCurrency(p, d); !ok {
			return coupon.CurrencyMismatch
		}
	}
	refusal := ev.stack.Discount(d)
	if refusal == coupon.OK && ev.req.Sold {
		refusal = ev.asGiven(p)
	}
	if refusal == coupon.OK {
		step := ev.lastStep()
		p.use.Discount, p.use.Applied = step.Order, step.Taken()
	}
	return refusal
}

// inItsCurrency returns the discount in the order's currency. It returns false if there is no such
// amount, or if a budget in the project's currency would have to count it.
func (ev *Evaluation) inItsCurrency(p *part, d *promo.Discount) (*promo.Discount, bool) {
	one, ok := d.In(ev.cart.currency, ev.cart.home)
	if !ok || ev.cart.currency == unknownCurrency {
		return nil, false
	}
	p.converted, p.use.Foreign = one != d, ev.cart.isForeign()
	for i := range p.takes {
		if p.use.Foreign && p.takes[i].Measure == shard.MeasureDiscount && p.limits[i].Most != boundless {
			return nil, false
		}
	}
	return one, true
}

// payCredits pays from a gift card's unreserved balance. The shard decides whether that suffices.
func (ev *Evaluation) payCredits(p *part) coupon.Outcome {
	v, f := &p.Look.View, &p.facts
	if said := p.asked.Gift.Currency; said != "" && said != coupon.Currency(v.Currency).String() || ev.exceedsCurrency(p) {
		return coupon.CurrencyMismatch
	}
	if ev.takesNoCard() {
		return coupon.OrderRules
	}
	g := promo.Gift{Balance: v.Balance - v.ReservedBalance}
	g.Credits, g.HasCredits = p.asked.Gift.Credits.Get()
	if ev.req.Sold {
		g.Credits, g.HasCredits = p.soldCredits(), true
	}
	asked := g.Credits
	if coupon.CheckAmount(asked) == nil {
		// the excess need not be available; see shard.Facts.Needs
		g.Credits = min(asked, ev.stack.GiftMaximum(g))
	}
	if ev.cart.has {
		f.Currency = ev.cart.currency.Numeric()
	}
	most := ev.promised(p, &g)
	if p.left = ev.leftToPay(); p.left < ev.stack.GiftMaximum(g) {
		if g.HasCredits || p.left == 0 {
			g.Credits, g.HasCredits = p.left, true
		} else {
			g.Balance = min(g.Balance, p.left)
		}
	}
	most = min(most, p.left)
	refusal := ev.stack.Gift(g)
	switch refusal {
	case coupon.OK:
		p.use.Gift = ev.lastStep().Taken()
	case coupon.GiftAmountExceeded:
	default:
		return refusal
	}
	p.use.GiftMax, p.use.GiftAsked = ev.stack.GiftMaximum(g), asked
	if refusal == coupon.OK {
		p.use.GiftMax = min(ev.lastStep().GiftMaximum, most)
	}
	return coupon.OK
}

// promised caps a card's payment at the amount that the session reserved, and returns the cap. The
// customer has already been charged the rest by other means. Order changes use difference_due
// instead.
func (ev *Evaluation) promised(p *part, g *promo.Gift) int64 {
	v := &p.Look.View
	if ev.quote || ev.replaces != nil || g.HasCredits || v.OwnReservedBalance == 0 {
		return coupon.AmountMax
	}
	g.Balance = min(g.Balance, v.OwnReservedBalance)
	return v.OwnReservedBalance
}

func (ev *Evaluation) lastStep() *promo.Step {
	steps := ev.stack.Steps()
	return &steps[len(steps)-1]
}

// refused returns the check and code that decline the whole request, or nil. A lock by another
// session has the lowest priority, so that callers do not wait for a request that cannot succeed
// (P6).
func (ev *Evaluation) refused() (*shard.Check, *part) {
	if ev.req.Sold {
		if check, p := ev.stopsSale(); check != nil || ev.replaces != nil { // a change may leave the order without codes
			return check, p
		}
	}
	var worst, idle *part
	for _, p := range ev.sorted {
		switch {
		case !p.check.Refuses:
		case p.check.Outcome == coupon.NoEffect:
			if idle == nil {
				idle = p
			}
		case worst == nil || worst.check.Outcome == coupon.LockedBySession && p.check.Outcome != coupon.LockedBySession:
			worst = p
		}
	}
	switch {
	case worst != nil && (!ev.partial || len(ev.chosen) == 0):
		return &worst.check, worst
	case idle != nil && len(ev.chosen) == 0:
		return &idle.check, idle
	case ev.full != nil:
		return ev.full, ev.sorted[0]
	case len(ev.chosen) == 0: // the stacking rules exclude every code
		return &shard.Check{Outcome: coupon.RedemptionRules, Refuses: true}, ev.sorted[0]
	}
	return nil, nil
}

func (ev *Evaluation) someLeftOut() bool {
	for _, p := range ev.sorted {
		if p.check.Refuses {
			return true
		}
	}
	return false
}

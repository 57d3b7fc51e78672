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

// pass goes through all codes once. Where one is refused and may be left out, or takes nothing
// off, it returns false: those that were evaluated with it are to be evaluated again without it.
//
// What takes nothing off is left out whether it is used up or not, since the log does not hear of it and
// so cannot refuse it. To find it, codes behind a refusal are tried as well. In the last pass, which
// stops there, they are not: nobody can say yet whether they would be applied.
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
			failed = stops // of codes behind a locked one it is told when they can never pass
		}
	}
	return true
}

// isLeftOut reports a code that the others are evaluated without.
func (ev *Evaluation) isLeftOut(p *part) bool {
	return p.check.Refuses && (ev.partial || p.check.Outcome == coupon.NoEffect)
}

// apply asks what the code does to the order, and whether the shard would let it.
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
			f.Evaluated, p.use.GiftAsked = coupon.NoEffect, 0 // whatever the card has, it is not needed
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
		// Left out, whatever else would refuse it: the log does not hear of it, and could not say whether that has changed.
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

// isIdle reports a code that took nothing off an order with an amount, where the project does not
// want it to be used up for that. A free item has an effect whatever it costs.
func (ev *Evaluation) isIdle(p *part) bool {
	if ev.rules.NoEffectRule != wire.NoEffectSkip || ev.assume.AnyOrder || !ev.cart.has || ev.priced != coupon.OK || p.Look.View.InPoints() {
		return false
	}
	if ev.req.Sold && !p.Look.View.IsGift {
		return false // the shop says that it was used
	}
	d, ok := ev.discountOf(p)
	return !ok || d.Kind != promo.Unit || ev.lacksShipping(p, ev.lastStep()) && !ev.quote
}

// aboutOrder reports a refusal that another order would not get.
func aboutOrder(o coupon.Outcome) bool {
	return o == coupon.MissingOrder || o == coupon.MissingAmount || o == coupon.OrderRules || o == coupon.CurrencyMismatch
}

// ask notes what a code asks of a limit, for those behind it.
func (ev *Evaluation) ask(meter coupon.Hash, cost int64) {
	if ev.asked == nil {
		ev.asked = map[coupon.Hash]int64{}
	}
	ev.asked[meter] += cost
}

// discount takes off what the code gives.
func (ev *Evaluation) discount(p *part) coupon.Outcome {
	d, ok := ev.discountOf(p)
	switch {
	case !ok: // it gives nothing that we could name: refuse rather than use it up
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

// inItsCurrency is the discount as it is for the currency of the order. False: it has no amount in
// that, or a budget counts it, which is in the project's.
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

// payCredits pays with a gift card, from what sessions leave of its balance. Whether that
// is enough is the shard's to say.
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
		g.Credits = min(asked, ev.stack.GiftMaximum(g)) // the rest need not be free, see shard.Facts.Needs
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

// promised has a card that the session has reserved pay what it was reserved for and no
// more: what else the order costs, the customer has been asked to pay otherwise by now. It
// returns the most that the card may pay. A change of an order has difference_due for that.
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

// refused returns what refuses the request as a whole, and of which code; nil when nothing
// does. A refusal that only other sessions cause is told when there is no other: else the
// caller would wait for what never comes (P6).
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
	case len(ev.chosen) == 0: // the project's rules let none through
		return &shard.Check{Outcome: coupon.RedemptionRules, Refuses: true}, ev.sorted[0]
	}
	return nil, nil
}

// someLeftOut reports whether some codes are left out because they are refused.
func (ev *Evaluation) someLeftOut() bool {
	for _, p := range ev.sorted {
		if p.check.Refuses {
			return true
		}
	}
	return false
}

package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// evaluate applies the codes to the order, one after the other, each to what those
// before it left, and finds out what becomes of each. It decides nothing: the shard does,
// here for refusals from memory and in Apply for the rest.
func (r *Redemption) evaluate() {
	r.knowLines()
	r.cart.fill(r.project, r.order)
	r.cart.order.Expected = r.known.kept
	r.countGiftLines()
	r.lendLines()
	r.full = nil
	if r.session.reserves() && r.open >= r.session.most {
		r.full = &shard.Check{Outcome: coupon.LockedBySession, Scope: shard.ScopeSessions, Refuses: true,
			Actual: r.open, Wanted: r.session.most}
	}
	for i := range r.Parts {
		r.Parts[i].check = shard.Check{}
	}
	r.keepBeyond()
	r.sort()
	for !r.pass(false) {
	}
	if len(r.sorted) > 1 && slices.ContainsFunc(r.sorted, func(p *part) bool { return p.check.Refuses && !r.isLeftOut(p) }) {
		r.pass(true)
	}
}

// pass goes through all codes once. Where one is refused and may be left out, or takes nothing
// off, it returns false: those that were evaluated with it are to be evaluated again without it.
//
// What takes nothing off is left out whether it is used up or not, since the log does not hear of it and
// so cannot refuse it. To find it, codes behind a refusal are tried as well. In the last pass, which
// stops there, they are not: nobody can say yet whether they would be applied.
func (r *Redemption) pass(stops bool) (done bool) {
	r.countGiven()
	r.priced = r.stack.Start(r.cart.orNil())
	r.repeatSteps()
	r.chosen = r.chosen[:0]
	clear(r.asked)
	rules := r.newFilter()
	failed := false
	for _, p := range r.sorted {
		if r.isLeftOut(p) {
			continue // by an earlier pass
		}
		p.skip = ""
		if !r.isOnOrder(p) {
			p.skip = rules.skip(p)
		}
		if failed && p.skip == "" && p.was == nil {
			p.skip = wire.SkipAfterRefusal
		}
		if p.skip != "" {
			p.check = shard.Check{}
			if len(r.Parts) == 1 {
				r.beforeCode(p) // the response may still describe its rules
			}
			continue
		}
		r.apply(p)
		switch {
		case !p.check.Refuses:
			r.chosen = append(r.chosen, p)
		case p.check.Outcome == coupon.NoEffect:
			p.skip = wire.SkipNoEffect
			return false
		case r.partial:
			return false
		case p.check.Outcome != coupon.LockedBySession:
			failed = stops // of codes behind a locked one it is told when they can never pass
		}
	}
	return true
}

// isLeftOut reports a code that the others are evaluated without.
func (r *Redemption) isLeftOut(p *part) bool {
	return p.check.Refuses && (r.partial || p.check.Outcome == coupon.NoEffect)
}

// apply asks what the code does to the order, and whether the shard would let it.
func (r *Redemption) apply(p *part) {
	v, f := &p.Look.View, &p.facts
	p.use = shard.Part{Slot: v.Slot, Ordinal: v.Ordinal, Campaign: v.Campaign, Takes: p.takes}
	p.use.BasisMask, p.use.BasisVersion = p.basis(DefaultsOf(r.project))
	p.converted = false
	if p.was != nil {
		r.applyAgain(p)
		return
	}
	idle := false
	if p.there {
		r.lendGiven(p)
		r.beforeCode(p)
		switch {
		case v.InPoints():
			f.Evaluated = r.payPoints(p)
		case v.IsGift:
			f.Evaluated = r.payCredits(p)
		default:
			f.Evaluated = r.discount(p)
		}
		if f.Evaluated == coupon.OK && p.countsOrder(true) {
			f.Evaluated = r.unpriced()
		}
		if r.AnyOrder && aboutOrder(f.Evaluated) {
			f.Evaluated = coupon.OK
		} else if f.Evaluated == coupon.OK && p.use.Applied == 0 && p.use.GiftMax == 0 && r.isIdle(p) {
			f.Evaluated, p.use.GiftAsked = coupon.NoEffect, 0 // whatever the card has, it is not needed
			idle = true
		}
		r.checkEligibility(p)
		if f.PIN != coupon.OK {
			r.spareReserved(p)
		}
	}
	if r.countOrder(p); r.anySale && p.there {
		r.supposeCost(p, &p.use)
	}
	p.choosePeriods()
	r.countOnce(p)
	p.found = append(p.found[:0], p.meters...)
	for i := range p.takes {
		p.found[i].Used += r.asked[p.takes[i].MeterKey(v.Campaign, f.Customer)]
	}
	if len(p.rules) > 0 {
		if r.followRules(p); p.broken.refusal != coupon.OK {
			p.breaks(p.broken.refusal)
		}
	}
	p.check, p.take = shard.ExaminePart(v, f, &p.use, p.found, nil)
	if idle && len(r.Parts) > 1 {
		// Left out, whatever else would refuse it: the log does not hear of it, and could not say whether that has changed.
		p.check = shard.Check{Outcome: coupon.NoEffect, Refuses: true}
	}
	for i := range p.takes {
		r.ask(p.takes[i].MeterKey(v.Campaign, f.Customer), p.takes[i].Cost(&p.use))
	}
}

// checkEligibility records the reasons to decline a code that do not depend on its amount.
func (r *Redemption) checkEligibility(p *part) {
	if p.closed {
		p.breaks(coupon.VoucherNotActiveNow)
	}
	if p.lacks != "" || p.elsewhere || !p.pointsFit() {
		p.breaks(coupon.RedemptionRules)
	}
	if r.isCancelled() || r.paid.isLess {
		p.breaks(coupon.OrderRules)
	}
	if p.Look.View.Referral && r.isSecondReferral(p) {
		p.breaks(coupon.QuantityExceeded)
	}
	if r.refersItself(p) {
		p.breaks(coupon.ReferrerRedeems)
	}
}

// isIdle reports a code that took nothing off an order with an amount, where the project does not
// want it to be used up for that. A free item has an effect whatever it costs.
func (r *Redemption) isIdle(p *part) bool {
	if r.rules.NoEffectRule != wire.NoEffectSkip || r.AnyOrder || !r.cart.has || r.priced != coupon.OK || p.Look.View.InPoints() {
		return false
	}
	if r.isSold && !p.Look.View.IsGift {
		return false // the shop says that it was used
	}
	d, ok := r.discountOf(p)
	return !ok || d.Kind != promo.Unit || r.lacksShipping(p, r.lastStep()) && !r.validates
}

// aboutOrder reports a refusal that another order would not get.
func aboutOrder(o coupon.Outcome) bool {
	return o == coupon.MissingOrder || o == coupon.MissingAmount || o == coupon.OrderRules || o == coupon.CurrencyMismatch
}

// ask notes what a code asks of a limit, for those behind it.
func (r *Redemption) ask(meter coupon.Hash, cost int64) {
	if r.asked == nil {
		r.asked = map[coupon.Hash]int64{}
	}
	r.asked[meter] += cost
}

// discount takes off what the code gives.
func (r *Redemption) discount(p *part) coupon.Outcome {
	d, ok := r.discountOf(p)
	switch {
	case !ok: // it gives nothing that we could name: refuse rather than use it up
		return coupon.ResourceNotFound
	case r.priced != coupon.OK:
		return r.priced
	case r.cart.has && (r.cart.isForeign() || d.Currency != coupon.NoCurrency):
		if d, ok = r.inItsCurrency(p, d); !ok {
			return coupon.CurrencyMismatch
		}
	}
	refusal := r.stack.Discount(d)
	if refusal == coupon.OK && r.isSold {
		refusal = r.asGiven(p)
	}
	if refusal == coupon.OK {
		step := r.lastStep()
		p.use.Discount, p.use.Applied = step.Order, step.Taken()
	}
	return refusal
}

// inItsCurrency is the discount as it is for the currency of the order. False: it has no amount in
// that, or a budget counts it, which is in the project's.
func (r *Redemption) inItsCurrency(p *part, d *promo.Discount) (*promo.Discount, bool) {
	one, ok := d.In(r.cart.currency, r.cart.home)
	if !ok || r.cart.currency == unknownCurrency {
		return nil, false
	}
	p.converted, p.use.Foreign = one != d, r.cart.isForeign()
	for i := range p.takes {
		if p.use.Foreign && p.takes[i].Measure == shard.MeasureDiscount && p.limits[i].Most != boundless {
			return nil, false
		}
	}
	return one, true
}

// payCredits pays with a gift card, from what sessions leave of its balance. Whether that
// is enough is the shard's to say.
func (r *Redemption) payCredits(p *part) coupon.Outcome {
	v, f := &p.Look.View, &p.facts
	if said := p.asked.Gift.Currency; said != "" && said != coupon.Currency(v.Currency).String() || r.exceedsCurrency(p) {
		return coupon.CurrencyMismatch
	}
	if r.takesNoCard() {
		return coupon.OrderRules
	}
	g := promo.Gift{Balance: v.Balance - v.ReservedBalance}
	g.Credits, g.HasCredits = p.asked.Gift.Credits.Get()
	if r.isSold {
		g.Credits, g.HasCredits = p.soldCredits(), true
	}
	asked := g.Credits
	if coupon.CheckAmount(asked) == nil {
		g.Credits = min(asked, r.stack.GiftMaximum(g)) // the rest need not be free, see shard.Facts.Needs
	}
	if r.cart.has {
		f.Currency = r.cart.currency.Numeric()
	}
	most := r.promised(p, &g)
	if p.left = r.leftToPay(); p.left < r.stack.GiftMaximum(g) {
		if g.HasCredits || p.left == 0 {
			g.Credits, g.HasCredits = p.left, true
		} else {
			g.Balance = min(g.Balance, p.left)
		}
	}
	most = min(most, p.left)
	refusal := r.stack.Gift(g)
	switch refusal {
	case coupon.OK:
		p.use.Gift = r.lastStep().Taken()
	case coupon.GiftAmountExceeded:
	default:
		return refusal
	}
	p.use.GiftMax, p.use.GiftAsked = r.stack.GiftMaximum(g), asked
	if refusal == coupon.OK {
		p.use.GiftMax = min(r.lastStep().GiftMaximum, most)
	}
	return coupon.OK
}

// promised has a card that the session has reserved pay what it was reserved for and no
// more: what else the order costs, the customer has been asked to pay otherwise by now. It
// returns the most that the card may pay. A change of an order has difference_due for that.
func (r *Redemption) promised(p *part, g *promo.Gift) int64 {
	v := &p.Look.View
	if r.validates || r.replaces != nil || g.HasCredits || v.OwnReservedBalance == 0 {
		return coupon.AmountMax
	}
	g.Balance = min(g.Balance, v.OwnReservedBalance)
	return v.OwnReservedBalance
}

func (r *Redemption) lastStep() *promo.Step {
	steps := r.stack.Steps()
	return &steps[len(steps)-1]
}

// refused returns what refuses the request as a whole, and of which code; nil when nothing
// does. A refusal that only other sessions cause is told when there is no other: else the
// caller would wait for what never comes (P6).
func (r *Redemption) refused() (*shard.Check, *part) {
	if r.isSold {
		if check, p := r.stopsSale(); check != nil || r.replaces != nil { // a change may leave the order without codes
			return check, p
		}
	}
	var worst, idle *part
	for _, p := range r.sorted {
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
	case worst != nil && (!r.partial || len(r.chosen) == 0):
		return &worst.check, worst
	case idle != nil && len(r.chosen) == 0:
		return &idle.check, idle
	case r.full != nil:
		return r.full, r.sorted[0]
	case len(r.chosen) == 0: // the project's rules let none through
		return &shard.Check{Outcome: coupon.RedemptionRules, Refuses: true}, r.sorted[0]
	}
	return nil, nil
}

// someLeftOut reports whether some codes are left out because they are refused.
func (r *Redemption) someLeftOut() bool {
	for _, p := range r.sorted {
		if p.check.Refuses {
			return true
		}
	}
	return false
}

package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
)

// A code that stays on a changed order retains its original terms:
//
//   - Only conditions on the order are checked again. If one fails, the code deducts nothing but
//     stays used until a change removes it.
//   - If the code is expired, disabled, deleted or out of budget, its discount cannot grow. An
//     exchange at the same price is still free.
//   - A gift card pays no more than before, unless the request names it and supplies any required
//     PIN.

// leaveReplaced marks the retained codes and subtracts the order's usage from the loaded state.
func (ld *loader) leaveReplaced() {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		p.was = nil
		for k := range ld.replaces.was {
			w := &ld.replaces.was[k]
			back := w.rec.Applied + w.rec.Money() - w.left
			counted := slices.ContainsFunc(ld.replaces.was[:k], func(before usedCode) bool {
				return before.rec.Ref != (coupon.ID{}) && before.rec.Ref == w.rec.Ref && before.rec.Campaign == w.rec.Campaign
			})
			ld.leaveMeters(p, &w.rec, back, counted)
			if v := &p.Look.View; v.Found && w.isOf(v.Slot, v.Ordinal) {
				if ld.leaveCode(v, &w.rec, back); w.past && w.isCard() {
					v.Balance += w.left // only an order change refunds an imported payment
				}
				p.stay(w)
			}
		}
	}
}

// stay adds one of the order's earlier redemptions of the code.
func (p *redeemable) stay(w *usedCode) {
	if p.was != nil {
		p.was.left += w.left
		p.was.addLines(w.lines)
		p.was.ofOrder, p.was.past = p.was.ofOrder || w.ofOrder, p.was.past && w.past
		return
	}
	was := *w
	if p.was = &was; was.discount != nil {
		p.discount = was.discount
	} else if !was.isCard() { // orders without lines do not store the discount
		was.bound = p.campaign != nil && p.campaign.Updated > was.since || p.Look.View.Updated > was.since
	}
}

// addLines merges the line discounts of another redemption of the code.
func (w *usedCode) addLines(lines []lineOff) {
	w.lines = slices.Clone(w.lines)
	for _, l := range lines {
		same := slices.IndexFunc(w.lines, func(had lineOff) bool { return had.at == l.at && had.of.IsSame(l.of) })
		if same < 0 {
			w.lines = append(w.lines, l)
		} else {
			w.lines[same].off += l.off
		}
	}
}

// applyAgain is Evaluation.apply for a retained code.
func (ev *Evaluation) applyAgain(p *part) {
	ev.lendGiven(p)
	ev.beforeCode(p)
	p.broken = brokenRule{}
	steps := len(ev.stack.Steps())
	if p.use.Foreign = ev.cart.isForeign(); p.was.isCard() {
		ev.payAgain(p)
	} else {
		ev.discountAgain(p)
	}
	if o := p.facts.Evaluated; len(ev.stack.Steps()) == steps && (aboutOrder(o) || ev.req.Sold && o == coupon.InvalidAmount || ev.priced != coupon.OK) {
		p.check = shard.Check{Outcome: o, Refuses: true} // the order cannot be priced
		return
	}
	ev.countOrder(p)
	p.choosePeriods()
	ev.countOnce(p)
	ev.keepOrTakeMore(p, steps)
	for i := range p.use.Takes {
		ev.ask(p.use.Takes[i].MeterKey(p.Look.View.Campaign, p.facts.Customer), p.use.Takes[i].Cost(&p.use))
	}
}

func (ev *Evaluation) discountAgain(p *part) {
	if p.was.past {
		ev.discountAsInThePast(p)
	} else {
		ev.discountByTerms(p)
	}
	if ev.req.Sold {
		if p.facts.Evaluated = ev.asGiven(p); p.facts.Evaluated != coupon.OK {
			return
		}
	}
	p.fillStep(ev.lastStep())
}

func (ev *Evaluation) discountByTerms(p *part) {
	ev.followExchanges(p)
	ev.spareAdded(p)
	d, ok := ev.discountOf(p)
	if ok && d.Currency != coupon.NoCurrency {
		d, ok = d.In(ev.cart.currency, ev.cart.home)
	}
	most := int64(coupon.AmountMax)
	if p.was.bound {
		most = p.was.left
	}
	if !ok || !ev.meetsAgain(p) || ev.stack.DiscountAtMost(d, most, ev.offBefore(p)) != coupon.OK {
		ev.stack.Nothing(p.discount)
	}
}

func (p *part) fillStep(step *promo.Step) { p.use.Discount, p.use.Applied = step.Order, step.Taken() }

// payAgain repeats a card's payment, or recomputes it if the request names the card.
func (ev *Evaluation) payAgain(p *part) {
	if ev.replaces.req.Redeemables.Set || ev.takesNoCard() {
		p.facts.Evaluated = ev.payCredits(p)
		return
	}
	ev.payAtMost(p, p.was.left)
}

func (ev *Evaluation) payAtMost(p *part, most int64) {
	if p.facts.Evaluated = ev.stack.Gift(promo.Gift{Balance: most, Credits: most, HasCredits: true}); p.facts.Evaluated == coupon.OK {
		p.use.Gift = ev.lastStep().Taken()
	}
	p.use.GiftMax, p.use.GiftAsked = p.use.Gift, 0
}

// meetsAgain checks the order against the rules in effect at the original redemption.
func (ev *Evaluation) meetsAgain(p *part) bool {
	for i := range p.rules {
		rules := p.ruleOfThen(ev.E, &p.rules[i], p.was.since)
		if rules == nil {
			continue
		}
		q := ev.ruleRequest(p, &p.rules[i])
		q.Now, q.OrderAlone, q.Room = p.was.since, true, nil
		if refusal, _ := rules.Check(&q); refusal != coupon.OK {
			return false
		}
	}
	return true
}

// keepOrTakeMore preserves a code's usage if it deducts no more than before, and otherwise runs the
// usual checks. Its use is not counted again, except for an imported redemption, which never
// counted. steps is the number of preceding steps; a declined card adds none.
func (ev *Evaluation) keepOrTakeMore(p *part, steps int) {
	ofOrder := !p.was.past && (p.countsOrder(false) || p.was.ofOrder)
	hasStep := len(ev.stack.Steps()) > steps
	if took := p.use.Applied + p.use.Gift; hasStep && took <= p.was.left && !ofOrder && p.facts.Evaluated == coupon.OK {
		p.keep()
		return
	}
	var takes []shard.Take
	var found []shard.MeterView
	for i := range p.takes {
		if p.takes[i].Measure == shard.MeasureUses && !p.was.past {
			continue
		}
		one := p.meters[i]
		one.Used += ev.asked[p.takes[i].MeterKey(p.Look.View.Campaign, p.facts.Customer)]
		takes, found = append(takes, p.takes[i]), append(found, one)
		takes[len(takes)-1].Limit = p.limits[i].Most
	}
	p.use.Takes = takes
	switch {
	case !p.there:
		p.check = shard.Check{Outcome: coupon.NotFound, Refuses: true}
	case p.closed && p.facts.Evaluated == coupon.OK:
		p.facts.Evaluated = coupon.VoucherNotActiveNow
	}
	if !p.check.Refuses {
		p.check, p.take = shard.ExaminePart(&p.Look.View, &p.facts, &p.use, found, nil)
	}
	p.take = p.placeOf(takes, p.take)
	asksMore := p.asked.Gift.Credits.Set
	if !p.check.Refuses || p.check.Outcome == coupon.GiftAmountExceeded && asksMore || p.check.Outcome.OfPIN() && (asksMore || p.asked.PIN != "") {
		return
	}
	p.facts.Evaluated = coupon.OK
	if hasStep {
		ev.stack.Undo()
	}
	if p.was.isCard() {
		ev.payAtMost(p, p.was.left)
	} else {
		if ev.stack.DiscountAtMost(p.discount, p.was.left, ev.offBefore(p)) != coupon.OK {
			ev.stack.Nothing(p.discount)
		}
		if ev.req.Sold && !ev.stack.AsGiven(min(p.was.left, p.use.Applied), nil) {
			panic("M7: less than what was given does not fit the order")
		}
		p.fillStep(ev.lastStep())
	}
	if p.keep(); ofOrder { // the new order amount must fit the budget
		p.use.Takes = takes
		p.check, p.take = shard.ExamineTakes(&p.facts, &p.use, found)
		p.take = p.placeOf(takes, p.take)
	}
}

// placeOf maps a 1-based index in some to one in all of p's limits. 0 means none.
func (p *part) placeOf(some []shard.Take, take uint8) uint8 {
	if take == 0 {
		return 0
	}
	one := some[take-1]
	return uint8(slices.IndexFunc(p.takes, func(t shard.Take) bool { return t.Meter == one.Meter && t.Measure == one.Measure }) + 1)
}

// keep preserves the code's counted usage regardless of its current state.
func (p *part) keep() {
	p.check, p.take = shard.Check{}, 0
	p.use.Keeps, p.use.Takes, p.use.BasisMask, p.use.BasisVersion = true, nil, 0, 0
}

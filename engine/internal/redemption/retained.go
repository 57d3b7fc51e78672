package redemption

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
//   - If the code is expired, disabled, deleted or out of budget, its discount cannot grow, except as
//     in restore. An exchange at the same price is still free.
//   - A gift card pays no more than before, unless the request names it and supplies any required
//     PIN.

// excludeReplacedUsage marks the retained codes and subtracts the order's usage from the loaded state.
func (ld *loader) excludeReplacedUsage() {
	for i := range ld.Codes {
		p := &ld.Codes[i]
		p.previous = nil
		for k := range ld.replaces.previous {
			w := &ld.replaces.previous[k]
			back := w.rec.Applied + w.rec.Money() - w.remaining
			counted := slices.ContainsFunc(ld.replaces.previous[:k], func(before activeRedemption) bool {
				return before.rec.Ref != (coupon.ID{}) && before.rec.Ref == w.rec.Ref && before.rec.Campaign == w.rec.Campaign
			})
			ld.excludeFromLimits(p, &w.rec, back, w.units, counted)
			if v := &p.Look.View; v.Found && w.isOf(v.Slot, v.Ordinal) {
				if ld.excludeFromCode(v, &w.rec, back); w.imported && w.isCard() {
					v.Balance += w.remaining // only an order change refunds an imported payment
				}
				p.retain(w)
			}
		}
		ld.attachAlternative(p)
	}
}

// retain adds one of the order's earlier redemptions of the code.
func (p *loadedCode) retain(w *activeRedemption) {
	if p.previous != nil {
		p.previous.remaining += w.remaining
		p.previous.points += w.points
		p.previous.units = min(p.previous.units+w.units, Uncounted)
		p.previous.addLines(w.lines)
		p.previous.countsOrder, p.previous.imported = p.previous.countsOrder || w.countsOrder, p.previous.imported && w.imported
		return
	}
	was := *w
	if p.previous = &was; was.discount != nil {
		p.discount = was.discount
	} else if !was.isCard() { // up to v1.5.0, an order without lines may lack its discount
		was.capped = p.Campaign != nil && p.Campaign.Updated > was.since || p.Look.View.Updated > was.since
	}
}

// addLines merges the line discounts of another redemption of the code.
func (w *activeRedemption) addLines(lines []lineDiscount) {
	w.lines = slices.Clone(w.lines)
	for _, l := range lines {
		same := slices.IndexFunc(w.lines, func(had lineDiscount) bool { return had.at == l.at && had.of.IsSame(l.of) })
		if same < 0 {
			w.lines = append(w.lines, l)
		} else {
			w.lines[same].off += l.off
		}
	}
}

// evaluateRetained is Evaluation.evaluateCode for a retained code.
func (ev *Evaluation) evaluateRetained(p *Part) {
	ev.markFreeUnits(p)
	ev.CaptureOrder(p)
	p.violation, p.isRestored = ruleViolation{}, false
	steps := len(ev.Stack.Steps())
	p.use.Foreign = ev.Cart.IsForeign()
	switch {
	case p.previous.inPoints():
		p.facts.Evaluated = ev.reapplyPoints(p)
	case p.previous.isCard():
		ev.reapplyGiftCard(p)
	default:
		ev.reapplyDiscount(p)
	}
	if o := p.facts.Evaluated; len(ev.Stack.Steps()) == steps && (dependsOnOrder(o) || ev.req.Sold && o == coupon.InvalidAmount || ev.priced != coupon.OK) {
		p.check = shard.Check{Outcome: o, Refuses: true} // the order cannot be priced
		return
	}
	if p.isAlternative() && p.granted == nil && p.selection.offer.Discount == nil {
		p.check = shard.Check{Outcome: coupon.NoEffect, Refuses: true}
		return
	}
	ev.countOrder(p)
	p.choosePeriods()
	ev.countOrderOnce(p)
	ev.checkRetainedUsage(p, steps)
	for i := range p.use.Takes {
		ev.addUsage(p.use.Takes[i].MeterKey(p.Look.View.Campaign, p.facts.Customer), p.use.Takes[i].Cost(&p.use))
	}
}

func (ev *Evaluation) reapplyDiscount(p *Part) {
	switch {
	case p.granted != nil:
		ev.applyGranted(p)
	case p.previous.imported:
		ev.reapplyImportedDiscount(p)
	default:
		ev.discountByTerms(p)
	}
	if ev.req.Sold {
		if p.facts.Evaluated = ev.applyReportedAmount(p); p.facts.Evaluated != coupon.OK {
			return
		}
	}
	p.fillStep(ev.lastStep())
}

func (ev *Evaluation) discountByTerms(p *Part) {
	if !p.followSelection() {
		ev.Stack.Nothing(p.discount)
		return
	}
	ev.followExchanges(p)
	ev.excludeAddedLines(p)
	d, ok := ev.discountOf(p)
	if ok && d.Currency != coupon.NoCurrency {
		d, ok = d.In(ev.Cart.Currency, ev.Cart.Home)
	}
	maximum := int64(coupon.AmountMax)
	var had []int64 // costly to match, and needed only under a cap
	if p.previous.capped {
		maximum, had = p.previous.remaining, ev.previousLineDiscounts(p)
	}
	if ok && !ev.meetsOriginalRules(p) {
		ok = false
		ev.lapse(p)
	}
	if !ok || ev.Stack.DiscountAtMost(ev.limitUnits(p, d), maximum, had) != coupon.OK {
		ev.Stack.Nothing(p.discount)
		ok = false
	}
	p.hasLapsed = !ok || !ev.lastStep().StillApplies(p.previous.remaining)
}

func (p *Part) fillStep(step *promo.Step) { p.use.Discount, p.use.Applied = step.Order, step.Taken() }

// reapplyGiftCard repeats a card's payment, or recomputes it if the request names the card.
func (ev *Evaluation) reapplyGiftCard(p *Part) {
	if ev.replaces.Request.Redeemables.Set || ev.forbidsCardPayment() {
		p.facts.Evaluated = ev.applyGiftCard(p)
		return
	}
	ev.payAtMost(p, p.previous.remaining)
}

func (ev *Evaluation) payAtMost(p *Part, maximum int64) {
	maximum = min(maximum, ev.dueBesideOverLimit())

	if p.facts.Evaluated = ev.Stack.Gift(promo.Gift{Balance: maximum, Credits: maximum, HasCredits: true}); p.facts.Evaluated == coupon.OK {
		p.use.Gift = ev.lastStep().Taken()
	}
	p.use.GiftMax, p.use.GiftAsked = p.use.Gift, 0
}

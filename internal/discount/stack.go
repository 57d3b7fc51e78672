package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Stack applies codes to an order in the caller's sequence, each to the remaining total (M7). On an
// order of 1000:
//
//	10 % then 100 off: 100 and 100, leaving 800
//	100 off then 10 %: 100 and 90, leaving 810
//
// Call Start, apply the codes, then read Steps and Result. A declined code leaves the stack
// unchanged, so the caller may continue.
//
// A gift card payment is final only once the shard checks the balance. If the debit was lower than
// its step, rerun the stack with that amount as Credits and Balance; only the later steps are
// affected.
//
// A Stack is not safe for concurrent use. It references the order and discounts while in use, and
// does not allocate once its buffers have grown.
type Stack struct {
	order   *Order
	outcome coupon.Outcome // order-level decline, returned for every code
	result  Result
	steps   []Step
	lines   []Line // result.Lines before the current step
	runs    runState
	trials  []*discountInUse // by step; see Try
	used    []Item           // see storable
	names   lineNames

	hasShipping  Answer // Unknown until StageOf needs it
	hasOnlyGoods Answer // Unknown until goodsRuns needs it
	bids         Bids   // of the discount that is being applied
}

// Start resets the stack to an undiscounted order, which may be nil. If it returns InvalidAmount,
// MissingAmount or CurrencyMismatch, so does every code.
func (s *Stack) Start(o *Order) coupon.Outcome {
	s.order, s.runs.isRanked, s.hasShipping, s.hasOnlyGoods = o, false, Unknown, Unknown
	s.names.reset()

	return s.priceOrder()
}

// Restart is Start for the same order. It keeps what the stack has derived from the lines, so only
// their Given may have changed.
func (s *Stack) Restart() coupon.Outcome {
	if len(s.steps) == 0 {
		return s.outcome
	}

	return s.priceOrder()
}

// priceOrder removes all steps.
func (s *Stack) priceOrder() coupon.Outcome {
	s.outcome, s.steps, s.runs.valid = coupon.OK, s.steps[:0], false
	s.result.reset()

	if s.order != nil {
		s.outcome = s.order.price(&s.result)
	}

	if s.outcome != coupon.OK {
		s.result.reset()
	}

	return s.outcome
}

// Discount applies a validated discount. It returns OK or the first of MissingOrder, InvalidAmount,
// MissingAmount, CurrencyMismatch, OrderRules and NoEffect.
func (s *Stack) Discount(d *Discount) coupon.Outcome {
	switch {
	case s.outcome != coupon.OK:
		return s.outcome
	case s.order != nil:
		return s.discountByUnit(d.forShippingLines(s.order, &s.result))
	case d.NeedsOrder():
		return coupon.MissingOrder
	}

	s.Nothing(d)

	return coupon.OK
}

// Gift pays with a gift card. It declines like EvaluateGift.
func (s *Stack) Gift(g Gift) coupon.Outcome {
	if s.outcome != coupon.OK {
		return s.outcome
	}
	if outcome := g.check(s.order); outcome != coupon.OK {
		return outcome
	}

	// A card on its own is divided as ApplyGift does for its record, which has no shares.
	if s.byUnit() && slices.ContainsFunc(s.steps, func(step Step) bool { return step.Discount != nil }) {
		return s.giftByUnit(g)
	}

	before := s.begin()
	s.result.enableCardRounding(s.order)
	outcome := g.apply(&s.result)
	s.result.coin = 0
	return s.end(nil, &before, outcome)
}

// Repeat reapplies a step from another stack of the same order, capped at the remaining total. With
// sameLines it keeps the line allocation if that still fits. Otherwise it reallocates, starting
// with merchandise.
func (s *Stack) Repeat(step *Step, sameLines bool) {
	before := s.begin()
	if sameLines && step.padded(len(s.result.Lines)).replay(&s.result) {
		s.endAs(step, &before)
		if step.ByUnit { // its ties are already decided
			s.steps[len(s.steps)-1].TiesBySource = step.TiesBySource
		}
		return
	}
	s.restore(&before)
	before = s.begin()
	off := step.Taken()
	for i := range step.Units {
		off -= step.Units[i].Cost
	}
	s.result.GiftMaximum = off
	if d := step.Discount; d != nil && d.WasOfGoods() && d.Kind != Unit && off > 0 && s.order != nil {
		goods := Discount{Kind: Amount, AmountOff: off}
		goods.discountMerchandise(s.order, &s.result)
		off -= before.TotalAmount - s.result.TotalAmount
	}
	s.result.pay(min(off, s.result.TotalAmount))
	s.end(step.Discount, &before, coupon.OK)
}

// RepeatExactly is Repeat for a step that was priced on an equal order, after equal discounts. Its
// units therefore need no check.
func (s *Stack) RepeatExactly(step *Step) {
	isSameCart := s.byUnit() && step.ByUnit && step.Base == s.result.TotalAmount && len(step.Lines) == len(s.result.Lines)

	if isSameCart && len(step.Units) == 0 {
		before := s.begin()
		if step.replay(&s.result) {
			repeated := s.record(step.Discount, &before)
			repeated.allocation, repeated.TiesBySource = step.allocation, step.TiesBySource

			return
		}

		s.restore(&before)
	}

	s.Repeat(step, true)
}

// GiftMaximum returns the most a card may pay regardless of its balance, even if Gift would decline
// it.
func (s *Stack) GiftMaximum(g Gift) int64 { return g.maximum(&s.result) }

// Steps returns the applied steps in order. The stack owns them, and they are valid until Start.
func (s *Stack) Steps() []Step { return s.steps }

// Result returns the order after all steps. The stack owns it, and the next step modifies it.
func (s *Stack) Result() *Result { return &s.result }

// begin snapshots the result.
func (s *Stack) begin() Result {
	s.lines = append(s.lines[:0], s.result.Lines...)
	return s.result
}

// end records the step, or reverts it if declined.
func (s *Stack) end(d *Discount, before *Result, outcome coupon.Outcome) coupon.Outcome {
	if outcome != coupon.OK {
		s.restore(before)
		return outcome
	}
	s.endAs(&Step{Discount: d}, before)
	return coupon.OK
}

// endAs records a step with the discount of model and, as far as it fits, its allocation.
func (s *Stack) endAs(model *Step, before *Result) {
	planned := model.allocation
	if step := s.record(model.Discount, before); step.ByUnit {
		s.follow(step, planned, isWholeWhenCapped)
	}
}

// record appends the step that led from before to the current result.
func (s *Stack) record(d *Discount, before *Result) *Step {
	if len(s.steps) < cap(s.steps) {
		s.steps = s.steps[:len(s.steps)+1] // reuse the old step's slices
	} else {
		s.steps = append(s.steps, Step{})
	}
	s.runs.valid = s.runs.valid && s.runs.steps < len(s.steps)
	step := &s.steps[len(s.steps)-1]
	step.Discount, step.GiftMaximum = d, 0
	if d == nil {
		step.GiftMaximum = s.result.GiftMaximum
	}
	step.ByUnit, step.allocation = s.byUnit(), allocation{}
	step.TiesBySource = step.ByUnit && s.order.tiesBySource
	step.record(before, &s.result, s.lines)
	return step
}

// restore restores a snapshot, keeping grown buffers.
func (s *Stack) restore(before *Result) {
	r := &s.result
	added := r.Added[:len(before.Added)]
	for i := range added { // the step may have added units to them
		added[i].Quantity = s.lines[len(s.order.Items)+i].Quantity
	}
	before.Lines, before.Added = append(r.Lines[:0], s.lines...), added
	before.parts, before.remainders = r.parts, r.remainders
	*r = *before
}

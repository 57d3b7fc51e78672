package promo

import "github.com/scrip-engine/scrip/coupon"

// Stack applies several codes to one order, one after the other: each takes off
// what those before it left (M7). The caller decides their order.
//
//	percent 10, then amount 100, off 1000: 100 and 100, 800 are left
//	amount 100, then percent 10, off 1000: 100 and 90, 810 are left
//
// Start it, give it the codes, read Steps and Result. A code that is refused
// leaves the stack as it was, and the next may follow: the caller decides whether
// one refusal is the end of all.
//
// The payment of a gift card is final only when the shard has looked at its
// balance. If it was less than its step says, run the stack again, with that
// amount as the card's Credits and Balance: what comes before is the same, and
// what follows is computed from what was really left.
//
// A stack belongs to one goroutine. It reads the order and the discounts as long
// as it is used, and allocates nothing once it has been used for so much.
type Stack struct {
	order   *Order
	refusal coupon.Outcome // of the order: no code can help it
	result  Result
	steps   []Step
	lines   []Line // those of result as they were before the present step
}

// Start begins again with an order before any discount; nil is no order. Its
// refusals are InvalidAmount, MissingAmount and CurrencyMismatch. They are then
// those of every code, too: the currency that the order expects is expected for all.
func (s *Stack) Start(o *Order) coupon.Outcome {
	s.order, s.refusal, s.steps = o, coupon.OK, s.steps[:0]
	s.result.reset()
	if o != nil {
		s.refusal = o.price(&s.result)
	}
	if s.refusal != coupon.OK {
		s.result.reset()
	}
	return s.refusal
}

// Discount applies a discount that has passed Validate. Its refusals are those of
// Discount.Evaluate.
func (s *Stack) Discount(d *Discount) coupon.Outcome {
	switch {
	case s.refusal != coupon.OK:
		return s.refusal
	case s.order == nil && d.NeedsOrder():
		return coupon.MissingOrder
	}
	d = d.forOrder(s.order)
	before, refusal := s.begin(), coupon.OK
	if s.order != nil {
		s.result.earlier = s.steps
		refusal = d.apply(s.order, &s.result)
		s.result.earlier = nil
		if refusal == coupon.OK && s.result.TotalAmount < s.order.AlreadyPaid && s.result.Amount == before.Amount {
			s.takeBack(&before)
			before = s.begin()
			s.result.pay(max(before.TotalAmount-s.order.AlreadyPaid, 0))
		}
	}
	return s.end(d, &before, refusal)
}

// Gift pays with a gift card. Its refusals are those of EvaluateGift.
func (s *Stack) Gift(g Gift) coupon.Outcome {
	if s.refusal != coupon.OK {
		return s.refusal
	}
	if refusal := g.check(s.order); refusal != coupon.OK {
		return refusal
	}
	before := s.begin()
	s.result.startCard(s.order)
	refusal := g.apply(&s.result)
	s.result.coin = 0
	return s.end(nil, &before, refusal)
}

// Repeat does once more what a step did to the same order in another stack, where other steps came before it. It
// takes as much off, or what is left. With sameLines it takes off each line what it took off that then, if there
// is so much left of all of them; else each line has its share, and first the goods if the discount means them.
func (s *Stack) Repeat(step *Step, sameLines bool) {
	before := s.begin()
	if sameLines && step.padded(len(s.result.Lines)).replay(&s.result) {
		s.end(step.Discount, &before, coupon.OK)
		return
	}
	s.takeBack(&before)
	before = s.begin()
	off := step.Taken()
	for i := range step.Units {
		off -= step.Units[i].Cost
	}
	s.result.GiftMaximum = off
	if d := step.Discount; d != nil && d.OfGoods && d.Kind != Unit && off > 0 && s.order != nil {
		goods := Discount{Kind: Amount, AmountOff: off, OfGoods: true}
		goods.takeOffGoods(s.order, &s.result)
		off -= before.TotalAmount - s.result.TotalAmount
	}
	s.result.pay(min(off, s.result.TotalAmount))
	s.end(step.Discount, &before, coupon.OK)
}

// GiftMaximum is the most that a card may pay here, whatever it holds: also of one
// that Gift refuses because it holds too little.
func (s *Stack) GiftMaximum(g Gift) int64 { return g.maximum(&s.result) }

// Steps are what the codes did that were not refused, in their order. They and
// their slices are the stack's, until Start.
func (s *Stack) Steps() []Step { return s.steps }

// Result is the order after all steps. It is the stack's: it changes with the next
// step. One code alone gives what Evaluate or EvaluateGift gives.
func (s *Stack) Result() *Result { return &s.result }

// begin remembers the order as it is.
func (s *Stack) begin() Result {
	s.lines = append(s.lines[:0], s.result.Lines...)
	return s.result
}

// end records the step, unless it was refused.
func (s *Stack) end(d *Discount, before *Result, refusal coupon.Outcome) coupon.Outcome {
	if refusal != coupon.OK {
		s.takeBack(before)
		return refusal
	}
	if len(s.steps) < cap(s.steps) {
		s.steps = s.steps[:len(s.steps)+1] // with the slices of an earlier use
	} else {
		s.steps = append(s.steps, Step{})
	}
	step := &s.steps[len(s.steps)-1]
	step.Discount, step.GiftMaximum = d, 0
	if d == nil {
		step.GiftMaximum = s.result.GiftMaximum
	}
	step.record(before, &s.result, s.lines)
	return coupon.OK
}

// takeBack makes the result what it was, and keeps the memory that it has grown to.
func (s *Stack) takeBack(before *Result) {
	r := &s.result
	added := r.Added[:len(before.Added)]
	for i := range added { // the step may have added units to them
		added[i].Quantity = s.lines[len(s.order.Items)+i].Quantity
	}
	before.Lines, before.Added = append(r.Lines[:0], s.lines...), added
	before.parts, before.remainders = r.parts, r.remainders
	*r = *before
}

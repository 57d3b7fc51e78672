package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// An order that changes is computed again, with codes that it has had before. One that is sold already has what the shop gave.

// DiscountAtMost is Discount for a code that may take no more than most. had is what the code took off each line before:
// that goes first to the same lines, so that others, added at the full price, are refunded at it; what is more than that is
// shared.
func (s *Stack) DiscountAtMost(d *Discount, most int64, had []int64) coupon.Outcome {
	before := s.result
	refusal := s.Discount(d)
	if refusal != coupon.OK {
		return refusal
	}
	last := len(s.steps) - 1
	if s.steps[last].Taken() <= most {
		return coupon.OK
	}
	step := s.steps[last]
	step.Units = append([]StepUnits(nil), step.Units...)
	s.steps = s.steps[:last]
	s.takeBack(&before)
	r := &s.result
	step.Lines = r.shareAtMost(&step, most, had)
	if step.Items != 0 {
		step.Items = most
	} else {
		step.Order = most
	}
	before = s.begin()
	if !step.replay(r) {
		s.takeBack(&before)
		return coupon.InvalidAmount
	}
	return s.end(step.Discount, &before, coupon.OK)
}

// shareAtMost shares what a step may take at most.
func (r *Result) shareAtMost(step *Step, most int64, had []int64) []int64 {
	r.parts = r.parts[:0]
	rest, before := step.Taken(), int64(0)
	for i, off := range step.Lines {
		first := min(off, at(had, i))
		r.parts = append(r.parts, part{weight: first, cost: off})
		rest -= off
		before += first
	}
	r.parts = append(r.parts, part{cost: rest})
	r.split(min(most, before))
	if most > before {
		for i := range r.parts {
			r.parts[i].weight = r.parts[i].cost - r.parts[i].off
		}
		r.split(most - before)
	}
	return r.shares()[:len(step.Lines)]
}

// AsGiven has the last discount take off what a shop has given for it: amount, and of that lines[i] off line i. Without lines
// it is shared as the discount was, or over the goods where it is more. It adds nothing to the order. False: less is left of
// the order or of a line, and the discount is undone.
func (s *Stack) AsGiven(amount int64, lines []int64) bool {
	was := s.steps[len(s.steps)-1]
	adds := slices.ContainsFunc(was.Units, func(u StepUnits) bool { return u.Added > 0 })
	if !adds && was.Taken() == amount && (len(lines) == 0 || slices.Equal(was.Lines, lines)) {
		return true
	}
	s.Undo()
	r, step := &s.result, Step{Discount: was.Discount, Order: amount, Lines: lines}
	switch {
	case amount > r.TotalAmount:
		return false
	case len(lines) > 0:
	case adds || amount > was.Taken():
		s.Repeat(&step, false)
		return true
	default:
		step.Lines = r.shareAtMost(&was, amount, nil)
	}
	rest := amount
	for _, off := range step.Lines {
		rest -= off
	}
	if rest == 0 && was.Items != 0 {
		step.Order, step.Items = 0, amount
	}
	before := s.begin()
	if rest > r.unnamed() || !step.replay(r) {
		s.takeBack(&before)
		return false
	}
	return s.end(step.Discount, &before, coupon.OK) == coupon.OK
}

// Undo takes back what the last code did.
func (s *Stack) Undo() {
	s.steps = s.steps[:len(s.steps)-1]
	if Replay(s.order, s.steps, &s.result) != coupon.OK {
		panic("M7: the steps of a stack do not fit its order")
	}
}

// Nothing records that a code takes nothing off.
func (s *Stack) Nothing(d *Discount) {
	before := s.begin()
	s.end(d, &before, coupon.OK)
}

package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Reapplying codes to a changed order, and recording the discounts granted in an offline sale.

// DiscountAtMost is like Discount with a cap. had is the previous line allocation, which is filled
// first so that lines added at full price are refunded at full price. Any excess is shared.
func (s *Stack) DiscountAtMost(d *Discount, limit int64, had []int64) coupon.Outcome {
	before := s.result
	outcome := s.Discount(d)
	if outcome != coupon.OK {
		return outcome
	}
	last := len(s.steps) - 1
	if s.steps[last].Taken() <= limit {
		return coupon.OK
	}
	step := s.steps[last]
	step.Units = append([]StepUnits(nil), step.Units...)
	s.steps = s.steps[:last]
	s.restore(&before)
	r := &s.result
	step.Lines = r.allocateCapped(&step, limit, had)
	if step.Items != 0 {
		step.Items = limit
	} else {
		step.Order = limit
	}
	before = s.begin()
	if !step.replay(r) {
		s.restore(&before)
		return coupon.InvalidAmount
	}
	s.endAs(&step, &before)
	return coupon.OK
}

// allocateCapped allocates a capped step across its lines.
func (r *Result) allocateCapped(step *Step, limit int64, had []int64) []int64 {
	r.parts = r.parts[:0]
	rest, before := step.Taken(), int64(0)
	for i, off := range step.Lines {
		first := min(off, at(had, i))
		r.parts = append(r.parts, part{weight: first, cost: off})
		rest -= off
		before += first
	}
	r.parts = append(r.parts, part{cost: rest})
	r.allocate(min(limit, before))
	if limit > before {
		for i := range r.parts {
			r.parts[i].weight = r.parts[i].cost - r.parts[i].off
		}
		r.allocate(limit - before)
	}
	return r.shares()[:len(step.Lines)]
}

// AsGiven overrides the last discount with the amount a shop granted, of which lines[i] is on line
// i. Without lines, amount is allocated like the discount or, if larger, across the merchandise. No
// units are added. If the order or a line is too small, it undoes the discount and returns false.
func (s *Stack) AsGiven(amount int64, lines []int64) bool {
	previous := s.steps[len(s.steps)-1]
	adds := slices.ContainsFunc(previous.Units, func(u StepUnits) bool { return u.Added > 0 })
	if !adds && previous.Taken() == amount && (len(lines) == 0 || slices.Equal(previous.Lines, lines)) {
		return true
	}
	s.Undo()
	r, step := &s.result, Step{Discount: previous.Discount, Order: amount, Lines: lines}
	switch {
	case amount > r.TotalAmount:
		return false
	case len(lines) > 0:
	case adds || amount > previous.Taken():
		s.Repeat(&step, false)
		return true
	default:
		step.Lines = r.allocateCapped(&previous, amount, nil)
	}
	rest := amount
	for _, off := range step.Lines {
		rest -= off
	}
	if rest == 0 && previous.Items != 0 {
		step.Order, step.Items = 0, amount
	}
	before := s.begin()
	if rest > r.unitemized() || !step.replay(r) {
		s.restore(&before)
		return false
	}
	if given := s.record(step.Discount, &before); given.ByUnit {
		s.follow(given, previous.allocation, isWholeWhenReported)
	}
	return true
}

// Undo removes the last step.
func (s *Stack) Undo() {
	s.steps = s.steps[:len(s.steps)-1]
	if Replay(s.order, s.steps, &s.result) != coupon.OK {
		panic("M7: the steps of a stack do not fit its order")
	}
}

// Nothing records a step with no effect.
func (s *Stack) Nothing(d *Discount) {
	before := s.begin()
	s.end(d, &before, coupon.OK)
}

func (r *Result) shares() []int64 {
	out := make([]int64, len(r.parts))
	for i := range r.parts {
		out[i] = r.parts[i].off
	}
	return out
}

package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// Step is one code's effect on an order. The order and its steps determine the Result (M7), so they
// suffice to display or refund it.
type Step struct {
	Discount *Discount // nil for a gift card

	Base        int64 // remaining total before the step
	Order       int64 // order-level amount
	Items       int64 // item-level amount; exclusive with Order
	GiftMaximum int64 // see Result.GiftMaximum

	// Lines holds each line's share. The rest of Order is unitemized.
	Lines []int64
	Units []StepUnits // free units, in line order

	// TiesBySource is set if the step was priced after Order.BreakTiesBySource.
	TiesBySource bool

	// ByUnit is set if the step has an allocation; see Order.ByUnit.
	ByUnit     bool
	allocation allocation
}

// StepUnits records the units of one line that a step made free.
type StepUnits struct {
	Line  int   // index into Result.Lines
	Free  int64 // total units made free
	Added int64 // the part of Free that was added
	Cost  int64 // value of the added units, by which the line grew
	New   Item  // the item, if the step created the line; its quantity is Added
}

// Taken returns the step's total amount.
func (s *Step) Taken() int64 { return s.Order + s.Items }

func (s *Step) isOrderDiscount() bool { return s.Discount != nil && s.Order > 0 }

// record sets s to the difference between r and the snapshot in before and lines.
func (s *Step) record(before, r *Result, lines []Line) {
	s.Base = before.TotalAmount
	s.Order = r.AppliedDiscountAmount - before.AppliedDiscountAmount
	s.Items = r.ItemsAppliedDiscountAmount - before.ItemsAppliedDiscountAmount

	current := r.Lines
	amounts := slices.Grow(s.Lines[:0], len(current))[:len(current)]
	s.Lines, s.Units = amounts, s.Units[:0]

	existing, freed := min(len(lines), len(current)), int64(0)

	for i := range existing {
		line, previous := &current[i], &lines[i]

		amounts[i] = line.TotalDiscountAmount() - previous.TotalDiscountAmount()
		freed |= line.DiscountQuantity - previous.DiscountQuantity
	}

	for i := 0; freed != 0 && i < existing; i++ {
		if current[i].DiscountQuantity != lines[i].DiscountQuantity {
			s.recordUnits(r, i, &lines[i], false)
		}
	}

	for i := existing; i < len(current); i++ {
		amounts[i] = current[i].TotalDiscountAmount()

		if current[i].DiscountQuantity != 0 {
			s.recordUnits(r, i, new(Line), true)
		}
	}
}

// recordUnits adds the units of a line that have become free since previous.
func (s *Step) recordUnits(r *Result, index int, previous *Line, isNew bool) {
	line := &r.Lines[index]
	u := StepUnits{
		Line: index, Free: line.DiscountQuantity - previous.DiscountQuantity,
		Added: line.Quantity - previous.Quantity, Cost: line.Amount - previous.Amount,
	}

	if isNew {
		u.New = r.Added[index-(len(r.Lines)-len(r.Added))]
		u.New.Quantity = 0
	}

	s.Units = append(s.Units, u)
}

// Replay applies recorded steps to r without re-evaluating them, so results survive changes to the
// pricing rules. It returns InvalidAmount if the steps do not match the order, or the order's own
// decline.
func Replay(o *Order, steps []Step, r *Result) coupon.Outcome {
	r.reset()
	outcome := coupon.OK
	if o != nil {
		outcome = o.price(r)
	}
	for i := range steps {
		if outcome == coupon.OK && !steps[i].replay(r) {
			outcome = coupon.InvalidAmount
		}
	}
	if outcome != coupon.OK {
		r.reset()
	}
	return outcome
}

// Totals is Replay without the lines, for steps that are known to match the order.
func Totals(o *Order, steps []Step) Result {
	amount := o.Amount
	if !o.HasAmount {
		amount = 0

		for i := range o.Items {
			cost, _, _ := o.Items[i].amount()
			amount += cost
		}
	}

	var r Result
	r.start(o, amount)

	for i := range steps {
		for k := range steps[i].Units {
			r.Amount += steps[i].Units[k].Cost
		}

		r.addDiscount(steps[i].Order, steps[i].Items)
	}

	return r
}

// MovedStep is a step remapped to another order.
type MovedStep struct {
	Step
	Added []int // new indexes of the lines added by the original order's codes
}

// Moved remaps s from an order of ordered lines to one of now lines, including those added by other
// requests. added holds the new indexes of lines added by earlier steps, and same reports that the
// ordered lines match. It returns false if the step does not fit.
func (s *Step) Moved(ordered, now int, added []int, same bool) (m MovedStep, fits bool) {
	m = MovedStep{*s, slices.Clone(added)}
	if m.Units = slices.Clone(s.Units); !same && slices.ContainsFunc(s.Lines[:min(ordered, len(s.Lines))], func(off int64) bool { return off != 0 }) {
		return m, false
	}
	for i := range m.Units {
		u := &m.Units[i]
		switch k := u.Line - ordered; {
		case k < 0 && !same:
			return m, false
		case k == len(m.Added):
			m.Added = append(m.Added, now)
			now++
			fallthrough
		case k >= 0 && k < len(m.Added):
			u.Line = m.Added[k]
		case k > len(m.Added):
			return m, false
		}
	}
	m.Lines = make([]int64, now)
	for i, off := range s.Lines {
		switch k := i - ordered; {
		case off == 0:
		case k < 0:
			m.Lines[i] = off
		case k < len(m.Added):
			m.Lines[m.Added[k]] = off
		default:
			return m, false
		}
	}
	return m, true
}

// padded returns s with Lines zero-padded to at least the given length.
func (s *Step) padded(lines int) *Step {
	for i := range s.Units {
		lines = max(lines, s.Units[i].Line+1)
	}
	out := *s
	out.Lines = addSlices(make([]int64, lines), s.Lines)
	return &out
}

// replay applies s to r and reports whether it fits.
func (s *Step) replay(r *Result) bool {
	for i := range s.Units {
		if !s.Units[i].replay(r) {
			return false
		}
	}
	if len(s.Lines) != len(r.Lines) || s.Order != 0 && s.Items != 0 {
		return false
	}
	rest := s.Taken()
	for i, off := range s.Lines {
		line := &r.Lines[i]
		if rest -= off; off < 0 || off > line.TotalAmount() {
			return false
		}
		if s.Items != 0 {
			line.DiscountAmount += off
		} else {
			line.OrderShare += off
		}
	}
	if rest < 0 || s.Items != 0 && rest != 0 || r.HasOrder && s.Taken() > r.TotalAmount {
		return false
	}
	if s.Discount == nil {
		r.GiftMaximum = s.GiftMaximum
	}
	if !r.HasOrder {
		r.pay(s.Order)
		return s.Items == 0
	}
	r.UnitemisedDiscount += rest
	r.addDiscount(s.Order, s.Items)
	return true
}

func (u *StepUnits) replay(r *Result) bool {
	if u.Line == len(r.Lines) && r.HasOrder {
		r.Lines = append(r.Lines, Line{})
		r.Added = append(r.Added, u.New)
	}
	if u.Line < 0 || u.Line >= len(r.Lines) || u.Added < 0 || u.Free < u.Added || u.Cost < 0 {
		return false
	}
	line := &r.Lines[u.Line]
	if line.DiscountQuantity+u.Free > line.Quantity+u.Added || line.Quantity+u.Added > money.AmountMax || r.Amount+u.Cost > money.AmountMax {
		return false
	}
	if added := u.Line - (len(r.Lines) - len(r.Added)); added >= 0 {
		r.Added[added].Quantity += u.Added
	}
	line.Quantity += u.Added
	line.DiscountQuantity += u.Free
	line.Amount += u.Cost
	r.Amount += u.Cost
	r.addDiscount(0, 0)
	return true
}

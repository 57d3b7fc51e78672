package promo

import (
	"cmp"

	"github.com/scrip-engine/scrip/coupon"
)

// Policy determines how discounts are treated in a partial return.
//
// For example, a jacket (6000) and two shirts (2000 each) are sold, and the jacket is returned:
//
//	                           paid  Keep  Recompute
//	20 % off                   8000  4800  4800
//	1000 off                   9000  5400  6000  the shirts alone cost 3000
//	20 % off three paid units  8000  4800  4000  two shirts do not qualify
//	card paid 2500             7500  4500  6000  the card gets 1500, or nothing
type Policy uint8

const (
	// Keep refunds what the customer and each gift card actually paid for the returned units.
	Keep Policy = 1
	// Recompute re-evaluates the codes on the retained items and refunds the difference. A code
	// that no longer qualifies lapses, and its free units are charged unless also returned. The
	// refund is never negative.
	Recompute Policy = 2
)

// Sale is a paid order as recorded.
type Sale struct {
	Order    *Order
	Steps    []Step // in application order
	Refunded Refund // the sum of all earlier refunds; zero for none

	// Tax holds, per line, the part of the unitemized amount that is refunded with that line.
	Tax []int64

	// CardsLast makes Recompute apply the cards after all discounts, whatever their position.
	CardsLast bool

	// Meets reports whether the retained items, after earlier steps, meet a step's rules. Only
	// Recompute uses it; nil skips the check.
	Meets func(step int, retained *Goods) bool
}

// Refund is the result of one return, or the sum of several.
type Refund struct {
	Units []int64 // returned units per line, including added lines
	Rest  bool    // the unitemized amount, such as shipping, is refunded

	// Lines holds the customer's refund per line, followed by the unitemized amount.
	Lines []int64
	// Steps holds, per code, the gift card refund or the lapsed discount.
	Steps []int64

	// These are set only for a sale that was priced by unit.
	ledger        *ledger // the current prices, or nil if they are those of the sale
	retainedUnits []int64 // see Sale.RetainedUnits; not stored
}

// Total returns the amount refunded to the customer.
func (f *Refund) Total() (total int64) {
	for _, n := range f.Lines {
		total += n
	}
	return total
}

// Add adds a later refund of the same sale.
func (f *Refund) Add(later *Refund) {
	f.Units, f.Lines, f.Steps = addSlices(f.Units, later.Units), addSlices(f.Lines, later.Lines), addSlices(f.Steps, later.Steps)
	f.Rest = f.Rest || later.Rest
	f.ledger = cmp.Or(later.ledger, f.ledger)
}

// Left returns a line's returnable units, given the cumulative refund f and the sale's result.
func (f *Refund) Left(sold *Result, line int) int64 {
	return unitsOf(&sold.Lines[line]) - at(f.Units, line)
}

// IsAll reports whether the cumulative refund f covers the entire sale.
func (f *Refund) IsAll(sold *Result) bool {
	unitemized := sold.Amount
	for i := range sold.Lines {
		if f.Left(sold, i) > 0 {
			return false
		}
		unitemized -= sold.Lines[i].Amount
	}
	return f.Rest || unitemized <= 0
}

// Since returns f minus an earlier cumulative refund of the same sale.
func (f *Refund) Since(earlier *Refund) Refund {
	less := func(a, b []int64) []int64 {
		rest := append([]int64(nil), a...)
		for i := range rest {
			rest[i] -= at(b, i)
		}
		return rest
	}
	return Refund{Units: less(f.Units, earlier.Units), Rest: f.Rest && !earlier.Rest,
		Lines: less(f.Lines, earlier.Lines), Steps: less(f.Steps, earlier.Steps)}
}

// addSlices returns a + b elementwise, padding with zeros.
func addSlices(a, b []int64) []int64 {
	sum := make([]int64, max(len(a), len(b)))
	copy(sum, a)
	for i, n := range b {
		sum[i] += n
	}
	return sum
}

// Refund computes the refund for the given units per line and, if rest is set, the unitemized
// amount. It does not modify s. Once everything is returned, refunds add up to the amount paid, in
// any order and under any policies (M8). It returns InvalidRollback for excess units or a repeated
// rest, and InvalidAmount if the steps do not match the order.
func (s *Sale) Refund(units []int64, rest bool, policy Policy) (Refund, coupon.Outcome) {
	var sold Result
	if outcome := Replay(s.Order, s.Steps, &sold); outcome != coupon.OK {
		return Refund{}, outcome
	}
	if len(units) > len(sold.Lines) || rest && s.Refunded.Rest {
		return Refund{}, coupon.InvalidRollback
	}
	f := Refund{Units: addSlices(make([]int64, len(sold.Lines)), units), Rest: rest}
	for i, n := range f.Units {
		if n < 0 || n > s.Refunded.Left(&sold, i) {
			return Refund{}, coupon.InvalidRollback
		}
	}
	sold.coin, sold.rounds = s.coin(), true
	paid := sold.amountsDue()
	returned := Refund{Units: addSlices(s.Refunded.Units, f.Units), Rest: s.Refunded.Rest || rest}
	if kept, all := s.retainedUnitemized(&sold, &returned); kept == 0 && all > 0 && !returned.Rest {
		f.Rest, returned.Rest = true, true // it was all tax
	}
	if s.Order != nil && s.Order.ByUnit {
		s.refundByUnit(&f, &sold, &returned, paid, policy)
		return f, coupon.OK
	}
	var retained retainedAmounts
	if policy == Recompute && s.Order != nil {
		retained = s.recomputed(&sold, &returned, nil)
	} else {
		retained = s.prorateRetained(&sold, &returned)
		if !returned.IsAll(&sold) {
			before := s.prorateRetained(&sold, s.returnedBefore(&sold))
			s.adjustForEarlierReturns(&before, paid, &retained)
		}
	}
	s.roundRetained(paid, &retained)
	s.computeRefund(&f, paid, &retained)
	return f, coupon.OK
}

// retainedAmounts holds the amounts for retained items: the customer's payment per line, followed by the
// unitemized amount, and each code's share.
type retainedAmounts struct {
	lines, steps []int64
	units        []int64 // that each step with a unit limit discounts
	stack        *Stack  // the recomputed order, with the steps in their Sequence; may be nil
}

// computeRefund refunds the amount paid, less earlier refunds and the retained amounts. A line whose
// price rose reduces the others' refund.
//
// Earlier returns under another policy may have over-refunded. The excess is recovered from card
// refunds, last first, and then from the customer's, so that retained items stay paid for.
func (s *Sale) computeRefund(f *Refund, paid []int64, retained *retainedAmounts) {
	r := s.newAllocator()
	var total int64
	for i := range paid {
		off := paid[i] - at(s.Refunded.Lines, i) - retained.lines[i]
		total += off
		r.parts = append(r.parts, part{weight: max(0, off)})
	}
	owed := max(0, -total)
	f.Steps = make([]int64, len(s.Steps))
	for i := range s.Steps {
		off := s.Steps[i].Taken() - at(s.Refunded.Steps, i) - retained.steps[i]
		if f.Steps[i] = max(0, off); s.Steps[i].Discount == nil {
			owed += max(0, -off)
		}
	}
	for i := len(s.Steps) - 1; i >= 0; i-- {
		if s.Steps[i].Discount == nil {
			covered := min(owed, f.Steps[i])
			f.Steps[i] -= covered
			owed -= covered
		}
	}
	r.allocate(max(0, total-owed))
	f.Lines = r.shares()
	s.absorbShortfall(f, max(0, owed-max(0, total)))
}

// absorbShortfall leaves an uncollected shortfall in the discounts, so that budgets are not credited
// for value the shop still grants. v1.1.0 discounts lapse regardless.
func (s *Sale) absorbShortfall(f *Refund, unpaid int64) {
	for i := len(s.Steps) - 1; i >= 0; i-- {
		if d := s.Steps[i].Discount; d != nil && d.OfGoods {
			stays := min(unpaid, f.Steps[i])
			f.Steps[i] -= stays
			unpaid -= stays
		}
	}
}

// retainedUnitemized returns the part of the unitemized amount that is not returned, and all of it.
// Tax follows its line, and the remainder follows Rest.
func (s *Sale) retainedUnitemized(sold *Result, returned *Refund) (kept, all int64) {
	all = sold.InitialAmount
	for i := range sold.Lines {
		all -= sold.Lines[i].InitialAmount
	}
	all = max(all, 0)
	other := all
	for i := range sold.Lines {
		tax := min(max(at(s.Tax, i), 0), other)
		other -= tax
		kept += tax - partOf(tax, returned.Units[i], &sold.Lines[i])
	}
	if !returned.Rest {
		kept += other
	}
	return kept, all
}

// returnedBefore returns what earlier returns took back, with an entry for every line.
func (s *Sale) returnedBefore(sold *Result) *Refund {
	return &Refund{Units: addSlices(make([]int64, len(sold.Lines)), s.Refunded.Units), Rest: s.Refunded.Rest}
}

// adjustForEarlierReturns corrects the Keep amounts if earlier returns diverged from them through Recompute or
// cash rounding. It prorates what the customer and cards have actually paid.
func (s *Sale) adjustForEarlierReturns(before *retainedAmounts, owed []int64, retained *retainedAmounts) {
	same, paid := true, part{} // by the customer; the cards follow
	for i, one := range owed {
		rest := one - at(s.Refunded.Lines, i)
		same = same && rest == before.lines[i]
		paid.weight += rest
	}
	r := s.newAllocator()
	r.parts = append(r.parts, paid)
	for i := range s.Steps {
		rest := s.Steps[i].Taken() - at(s.Refunded.Steps, i)
		same = same && rest == before.steps[i]
		if s.Steps[i].Discount == nil {
			r.parts = append(r.parts, part{weight: rest})
		} else {
			r.parts = append(r.parts, part{})
		}
	}
	if same {
		return
	}
	var left int64
	for i := range r.parts {
		left += r.parts[i].weight
		r.parts[i].weight = max(r.parts[i].weight, 0) // a later code can cover more than the cash that was left
	}
	r.allocate(prorate(max(left, 0), s.paidOf(retained), s.paidOf(before)))
	for i := range s.Steps {
		if s.Steps[i].Discount == nil {
			retained.steps[i] = r.parts[i+1].off
		} else {
			retained.steps[i] = prorate(s.Steps[i].Taken()-at(s.Refunded.Steps, i), retained.steps[i], before.steps[i])
		}
	}
	s.spread(r.parts[0].off, retained.lines)
}

// paidOf returns the part of d paid by the customer and cards.
func (s *Sale) paidOf(d *retainedAmounts) (paid int64) {
	for _, n := range d.lines {
		paid += n
	}
	for i, n := range d.steps {
		if s.Steps[i].Discount == nil {
			paid += n
		}
	}
	return paid
}

// spread scales amounts to add up to whole. If all are zero, the last gets everything.
func (s *Sale) spread(whole int64, amounts []int64) {
	r := s.newAllocator()
	for _, n := range amounts {
		r.parts = append(r.parts, part{weight: n})
	}
	r.allocate(whole)
	for i := range amounts {
		amounts[i] = r.parts[i].off
		whole -= amounts[i]
	}
	amounts[len(amounts)-1] += whole
}

// prorate returns amount × after / before, rounded half up.
func prorate(amount, after, before int64) int64 {
	if after == before {
		return amount
	}
	share, ok := coupon.MulDivHalfUp(amount, after, before)
	if !ok {
		panic("M5: a part of a line exceeds the line")
	}
	return share
}

// partOf prorates a line amount to some of its units.
func partOf(amount, units int64, line *Line) int64 {
	part, ok := coupon.MulDivHalfUp(amount, units, unitsOf(line))
	if !ok {
		panic("M5: a part of a line exceeds the line")
	}
	return part
}

// unitsOf returns a line's returnable units. A quantity of 0 counts as 1.
func unitsOf(line *Line) int64 { return max(1, line.Quantity) }

// at returns list[i], or 0 past the end.
func at(list []int64, i int) int64 {
	if i < len(list) {
		return list[i]
	}
	return 0
}

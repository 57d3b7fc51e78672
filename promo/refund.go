package promo

import "github.com/scrip-engine/scrip/coupon"

// Policy says what becomes of the discounts when a part of an order comes back.
//
// A jacket for 6000 and two shirts for 2000 each were sold, and the jacket comes
// back. The customer gets
//
//	                                     paid   Keep   Recompute
//	with 20 % off                        8000   4800   4800
//	with 1000 off                        9000   5400   6000   the shirts alone cost 3000
//	with 20 % off for three paid units   8000   4800   4000   two shirts get nothing off
//	with a card that paid 2500           7500   4500   6000   and 1500 on the card, or nothing
type Policy uint8

const (
	// Keep leaves the discounts as they were computed: what was really paid for
	// the units that come back is refunded, and a gift card gets back what it paid
	// for them.
	Keep Policy = 1
	// Recompute evaluates the codes again for what the customer keeps, and refunds
	// the difference to what was paid. A code whose conditions are not met any more
	// gives nothing; free units that it gave are then paid for, unless they come
	// back too. The refund is never negative: nobody owes money for a return.
	Recompute Policy = 2
)

// Sale is an order that was paid for, as the record has it.
type Sale struct {
	Order    *Order
	Steps    []Step // of the codes, in their order
	Refunded Refund // the sum of all earlier refunds; zero for none

	// Meets says whether what the customer keeps meets the rules of a step's code, as those before it left it. Nil: nobody
	// asks. Only Recompute does.
	Meets func(step int, kept *Goods) bool
}

// Refund is what one return gives back, or the sum of several.
type Refund struct {
	Units []int64 // that came back, for each line: also of those that a code added
	Rest  bool    // what no line names came back, too: shipping that is refunded

	// Lines is the customer's money, for each line, and last for what no line names.
	Lines []int64
	// Steps is what each code took off and takes off no more: what goes back to a
	// gift card, or the part of a discount that lapsed.
	Steps []int64
}

// Total is the customer's money.
func (f *Refund) Total() (total int64) {
	for _, n := range f.Lines {
		total += n
	}
	return total
}

// Add adds a later refund of the same sale.
func (f *Refund) Add(later *Refund) {
	f.Units, f.Lines, f.Steps = added(f.Units, later.Units), added(f.Lines, later.Lines), added(f.Steps, later.Steps)
	f.Rest = f.Rest || later.Rest
}

// Left is how many units of a line can still come back, after a sum of refunds of the sale
// whose result is sold.
func (f *Refund) Left(sold *Result, line int) int64 {
	return unitsOf(&sold.Lines[line]) - at(f.Units, line)
}

// IsAll reports that nothing of the sale whose result is sold is left to come back.
func (f *Refund) IsAll(sold *Result) bool {
	unnamed := sold.Amount
	for i := range sold.Lines {
		if f.Left(sold, i) > 0 {
			return false
		}
		unnamed -= sold.Lines[i].Amount
	}
	return f.Rest || unnamed <= 0
}

// Since is what f has more than an earlier sum of refunds of the same sale.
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

// added gives a + b; the shorter ends in zeros.
func added(a, b []int64) []int64 {
	sum := make([]int64, max(len(a), len(b)))
	copy(sum, a)
	for i, n := range b {
		sum[i] += n
	}
	return sum
}

// Refund says what goes back when some units of each line do, and with rest what
// no line names. Once everything came back, all refunds together are what was
// paid, in whatever order and by whatever policies (M8). It changes nothing.
// InvalidRollback refuses more units than the customer has, and what no line names
// for a second time; InvalidAmount says that steps and order do not belong together.
func (s *Sale) Refund(units []int64, rest bool, policy Policy) (Refund, coupon.Outcome) {
	var sold Result
	if refusal := Replay(s.Order, s.Steps, &sold); refusal != coupon.OK {
		return Refund{}, refusal
	}
	if len(units) > len(sold.Lines) || rest && s.Refunded.Rest {
		return Refund{}, coupon.InvalidRollback
	}
	f := Refund{Units: added(make([]int64, len(sold.Lines)), units), Rest: rest}
	for i, n := range f.Units {
		if n < 0 || n > s.Refunded.Left(&sold, i) {
			return Refund{}, coupon.InvalidRollback
		}
	}
	sold.coin, sold.rounds = s.coin(), true
	paid := sold.owed()
	gone := Refund{Units: added(s.Refunded.Units, f.Units), Rest: s.Refunded.Rest || rest}
	var kept due
	if policy == Recompute && s.Order != nil {
		kept = s.recomputed(&sold, &gone)
	} else {
		kept = s.keeping(&sold, &gone)
		s.leaveOther(&sold, &gone, paid, &kept)
	}
	s.keepCoins(paid, &kept)
	s.giveBack(&f, paid, &kept)
	return f, coupon.OK
}

// due is what a customer has to have paid for what he keeps: for each line, and
// last for what no line names, and what each code takes off.
type due struct{ lines, steps []int64 }

// giveBack gives what was paid and not refunded yet, less what is due. A line that
// became dearer takes from the refund of the others.
//
// Earlier returns, by another policy, may have given the customer or a card more than
// this one would have left them. That is taken from what the cards get, the last one
// first, and then from the customer: or what is kept would not be paid for.
func (s *Sale) giveBack(f *Refund, paid []int64, kept *due) {
	r := s.shares()
	var total int64
	for i := range paid {
		off := paid[i] - at(s.Refunded.Lines, i) - kept.lines[i]
		total += off
		r.parts = append(r.parts, part{weight: max(0, off)})
	}
	owed := max(0, -total)
	f.Steps = make([]int64, len(s.Steps))
	for i := range s.Steps {
		off := s.Steps[i].Taken() - at(s.Refunded.Steps, i) - kept.steps[i]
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
	r.split(max(0, total-owed))
	f.Lines = r.shares()
	s.leaveUnpaid(f, max(0, owed-max(0, total)))
}

// leaveUnpaid has discounts keep what the customer would have to pay for what she keeps, and is not asked for: the shop
// still gives it, so no budget gets it back. Discounts of v1.1.0 lapse all the same.
func (s *Sale) leaveUnpaid(f *Refund, unpaid int64) {
	for i := len(s.Steps) - 1; i >= 0; i-- {
		if d := s.Steps[i].Discount; d != nil && d.OfGoods {
			stays := min(unpaid, f.Steps[i])
			f.Steps[i] -= stays
			unpaid -= stays
		}
	}
}

// keeping takes from each line, and from each code's share of it, the part that
// came back.
func (s *Sale) keeping(sold *Result, gone *Refund) due {
	kept := due{sold.owed(), make([]int64, len(s.Steps))}
	for i := range sold.Lines {
		kept.lines[i] -= partOf(kept.lines[i], gone.Units[i], &sold.Lines[i])
	}
	last := len(sold.Lines)
	if gone.Rest {
		kept.lines[last] = 0
	}
	for i := range s.Steps {
		step := &s.Steps[i]
		rest := step.Taken()
		for j, off := range step.Lines {
			rest -= off
			kept.steps[i] += off - partOf(off, gone.Units[j], &sold.Lines[j])
		}
		if !gone.Rest {
			kept.steps[i] += rest
		}
	}
	return kept
}

// leaveOther corrects what Keep leaves, after returns that left the customer another sum for what she had kept than Keep
// would have: by Recompute, or in whole coins. That sum is then what she and her cards paid for it, and what comes back has
// its part of it.
func (s *Sale) leaveOther(sold *Result, gone *Refund, owed []int64, kept *due) {
	if gone.IsAll(sold) {
		return
	}
	before := s.keeping(sold, &Refund{Units: added(make([]int64, len(sold.Lines)), s.Refunded.Units), Rest: s.Refunded.Rest})
	same, paid := true, part{} // by the customer; the cards follow
	for i, one := range owed {
		rest := one - at(s.Refunded.Lines, i)
		same = same && rest == before.lines[i]
		paid.weight += rest
	}
	r := s.shares()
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
	}
	r.split(shareKept(left, s.paidOf(kept), s.paidOf(&before)))
	for i := range s.Steps {
		if s.Steps[i].Discount == nil {
			kept.steps[i] = r.parts[i+1].off
		} else {
			kept.steps[i] = shareKept(s.Steps[i].Taken()-at(s.Refunded.Steps, i), kept.steps[i], before.steps[i])
		}
	}
	s.spread(r.parts[0].off, kept.lines)
}

// paidOf is what the customer and the cards paid of what is due.
func (s *Sale) paidOf(d *due) (paid int64) {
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

// spread has amounts add up to whole, in the proportions that they have; the last gets it where they have none.
func (s *Sale) spread(whole int64, amounts []int64) {
	r := s.shares()
	for _, n := range amounts {
		r.parts = append(r.parts, part{weight: n})
	}
	r.split(whole)
	for i := range amounts {
		amounts[i] = r.parts[i].off
		whole -= amounts[i]
	}
	amounts[len(amounts)-1] += whole
}

// shareKept is what of an amount falls on goods that are kept, where after of before does.
func shareKept(amount, after, before int64) int64 {
	if after == before {
		return amount
	}
	share, ok := coupon.MulDivHalfUp(amount, after, before)
	if !ok {
		panic("M5: a part of a line exceeds the line")
	}
	return share
}

// partOf is the part of an amount of a line that falls on some of its units.
func partOf(amount, units int64, line *Line) int64 {
	part, ok := coupon.MulDivHalfUp(amount, units, unitsOf(line))
	if !ok {
		panic("M5: a part of a line exceeds the line")
	}
	return part
}

// unitsOf is how many units of a line can come back. One that counts none comes
// back as a whole.
func unitsOf(line *Line) int64 { return max(1, line.Quantity) }

// at reads a list that ends in zeros.
func at(list []int64, i int) int64 {
	if i < len(list) {
		return list[i]
	}
	return 0
}

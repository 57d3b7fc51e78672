package discount

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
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

	// ReplacesDiscount is set if a discount's step was reduced, because a later code has taken its place.
	ReplacesDiscount bool
}

// Refund is the result of one return, or the sum of several.
type Refund struct {
	Units []int64 // returned portions per line, including added lines; see Item.Portions
	Rest  bool    // the unitemized amount, such as shipping, is refunded

	// Lines holds the customer's refund per line, followed by the unitemized amount.
	Lines []int64
	// Steps holds, per code, the gift card refund or the lapsed discount.
	Steps []int64

	// These are set only for a sale that was priced by unit.
	ledger        *owed.Ledger // the current prices, or nil if they are those of the sale
	retainedUnits []int64      // see Sale.RetainedUnits; not stored

	Unrefunded Unrefunded // not stored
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

// Refund computes the refund under Keep for the given units per line and, if rest is set, the unitemized
// amount. It does not modify s. Once everything is returned, refunds add up to the amount paid, in
// any order and under any policies (M8). It returns InvalidRollback for excess units or a repeated
// rest, and InvalidAmount if the steps do not match the order.
func (s *Sale) Refund(units []int64, rest bool) (Refund, coupon.Outcome) {
	return s.refund(units, rest, (*saleReturn).priceAsPaid)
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

// partOf prorates a line amount to some of its portions.
func partOf(amount, portions int64, line *Line) int64 {
	return owed.Prorate(amount, portions, unitsOf(line))
}

// unitsOf returns a line's returnable portions. A quantity of 0 counts as 1.
func unitsOf(line *Line) int64 { return max(1, line.Portions()) }

// at returns list[i], or 0 past the end.
func at(list []int64, i int) int64 {
	if i < len(list) {
		return list[i]
	}
	return 0
}

// amountsDue returns the amount due per line, followed by the unitemized amount. The sum is TotalAmount
// before any negative lines, even if the order amount is below its lines.
func (r *Result) amountsDue(coin int64) []int64 {
	weights := make([]int64, 0, len(r.Lines)+1)
	unitemized := r.Amount - r.UnitemisedDiscount

	for i := range r.Lines {
		weights = append(weights, r.Lines[i].TotalAmount())
		unitemized -= r.Lines[i].Amount
	}

	return owed.Divide(r.beforeCredit(), append(weights, max(unitemized, 0)), coin)
}

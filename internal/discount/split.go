package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// part is a line, or some of its units, in an allocation.
type part struct {
	line   int   // index into Result.Lines; len(Lines) for the unitemized amount
	units  int64 // discounted units
	cost   int64 // their remaining amount
	weight int64
	off    int64 // allocated discount
}

// remainder is the fractional part of a share.
type remainder struct {
	left int64 // of the same denominator for all parts
	part int   // index
}

// discountOrder allocates an order-level discount across lines by remaining amount. The unitemized
// amount (shipping, tax, omitted lines) acts as a last line, whose share is
// Result.UnitemisedDiscount.
//
// Since off ≤ remaining total ≤ sum of the parts, no share exceeds its part (M3).
func (r *Result) discountOrder(off int64) {
	r.addDiscount(off, 0)
	if len(r.Lines) == 0 {
		r.UnitemisedDiscount += off
		return
	}
	parts, named := r.parts[:0], int64(0)
	for i := range r.Lines {
		named += r.Lines[i].Amount
		parts = append(parts, part{line: i, weight: r.Lines[i].TotalAmount()})
	}
	r.parts = append(parts, part{line: len(r.Lines), weight: max(0, r.Amount-named) - r.UnitemisedDiscount})
	r.allocate(off)
	for i := range r.Lines {
		r.Lines[i].OrderShare += r.parts[i].off
	}
	r.UnitemisedDiscount += r.parts[len(r.Lines)].off
}

// allocate allocates total across the parts by weight, using largest remainder with ties in order.
// Shares add up to total (M2) unless all weights are zero. If total is at most the weight sum, no
// share exceeds its weight.
func (r *Result) allocate(total int64) {
	var weights int64
	for i := range r.parts {
		weights += r.parts[i].weight
	}
	if weights == 0 {
		return
	}
	coin := r.allocationUnit(total)
	total /= coin
	left := total
	r.remainders = r.remainders[:0]
	for i := range r.parts {
		p := &r.parts[i]
		share, rest := mustDiv(money.MulDiv(total, p.weight, weights))
		if rest > 0 {
			r.remainders = append(r.remainders, remainder{rest, i})
		}
		p.off += share * coin
		left -= share
	}
	// left is smaller than the number of remainders: their sum is left×weights,
	// and each is below weights.
	slices.SortFunc(r.remainders, func(a, b remainder) int {
		if c := cmp.Compare(b.left, a.left); c != 0 {
			return c
		}
		return cmp.Compare(a.part, b.part)
	})
	for _, rest := range r.remainders[:left] {
		r.parts[rest.part].off += coin
	}
}

// mustDiv unwraps a division that cannot overflow, since a share never exceeds the whole.
func mustDiv(quotient, rest int64, ok bool) (int64, int64) {
	if !ok {
		panic("M5: a share exceeds the whole")
	}
	return quotient, rest
}

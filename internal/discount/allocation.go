package discount

import (
	"iter"
	"sort"

	"github.com/scrip-engine/scrip/internal/discount/units"
)

// allocation records which units a step took. An order-level amount has no entries, since its line
// shares determine those of the units.
type allocation struct {
	discounted []share   // in order of position
	required   units.Set // met the purchase condition
	withheld   units.Set // left out only because of a unit limit

	// isSpread marks a step whose refunds follow its sets instead of its lines; see ledger_spread.go.
	isSpread bool
}

// share is a span of units that each got the same discount.
type share struct {
	units.Span
	off int64
}

// sharesOf sorts runs by position, and returns their discounts.
func sharesOf(runs units.Runs) (shares []share) {
	if len(runs) == 0 {
		return nil
	}

	shares = make([]share, 0, len(runs))

	for i := range runs.Sort(units.ByPosition) {
		run := &runs[i]
		if len(shares) > 0 {
			last := &shares[len(shares)-1]
			if last.Line == run.Line && last.End() == run.First && last.off == run.Off {
				last.Count += run.Count
				continue
			}
		}

		shares = append(shares, share{run.Span, run.Off})
	}

	return shares
}

// onLine returns the discounted units of one line.
func (a *allocation) onLine(line int) []share {
	if n := len(a.discounted); n == 0 || line < a.discounted[0].Line || line > a.discounted[n-1].Line {
		return nil
	}

	start := sort.Search(len(a.discounted), func(i int) bool { return a.discounted[i].Line >= line })

	end := start
	for end < len(a.discounted) && a.discounted[end].Line == line {
		end++
	}

	return a.discounted[start:end]
}

// involved returns the discounted and required units.
func (a *allocation) involved() units.Set {
	spans := make([]units.Span, len(a.discounted))
	for i := range spans {
		spans[i] = a.discounted[i].Span
	}

	return units.Union(spans, a.required)
}

// Involved returns the units that the step discounted or required.
func (s *Step) Involved() units.Set { return s.allocation.involved() }

// DiscountedUnits returns how many units of a line got the step's item discount, including those
// that it added. The step must be priced by unit.
func (s *Step) DiscountedUnits(line int) (count int64) {
	for _, u := range s.Units {
		if u.Line == line {
			return u.Free
		}
	}

	for _, one := range s.allocation.onLine(line) {
		count += one.Count
	}

	return count
}

// DiscountedLines yields the lines that have a share of the step or a discounted unit, in ascending order
// and with their DiscountedUnits.
func (s *Step) DiscountedLines() iter.Seq2[int, int64] {
	return func(yield func(line int, units int64) bool) {
		shares := s.allocation.discounted

		for line, amount := range s.Lines {
			for len(shares) > 0 && shares[0].Line < line {
				shares = shares[1:]
			}

			mayHaveUnits := len(s.Units) > 0 || len(shares) > 0 && shares[0].Line == line
			if amount <= 0 && !mayHaveUnits {
				continue
			}

			if count := s.DiscountedUnits(line); (count > 0 || amount > 0) && !yield(line, count) {
				return
			}
		}
	}
}

// PricedByUnit reports whether a recorded sale was priced by unit: it has a discount, and all of its
// discounts have an allocation.
func PricedByUnit(steps []Step) bool {
	found := false

	for i := range steps {
		if steps[i].Discount != nil && !steps[i].ByUnit {
			return false
		}
		found = found || steps[i].ByUnit
	}

	return found
}

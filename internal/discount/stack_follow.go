package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// follow computes the allocation of a step whose line amounts are given instead of evaluated: it was
// recorded, capped, or reported by a shop. The amounts go to the units
// that planned names as far as they fit, and otherwise to all units of their line. On a line that
// isWhole accepts, an amount that is just the planned discount of some units goes to those alone.
func (s *Stack) follow(step *Step, planned allocation, isWhole func(*Discount, *Item) bool) {
	step.allocation = allocation{required: planned.required, withheld: planned.withheld, isSpread: planned.isSpread}

	if step.isOrderLevel() {
		return
	}

	before, coin := s.runsAfter(len(s.steps)-1), s.coinFor(step.Base)
	amounts := step.onOrderedUnits()

	var discounted units.Runs

	for line := range before.Groups(units.SameLine) {
		index := line[0].Line

		shares := planned.onLine(index)
		if amounts[index] == 0 && len(shares)+len(step.Units) == 0 {
			continue
		}

		own := step.discountedOf(line, shares, amounts[index])
		if amounts[index] == 0 && own.Off() > 0 && len(step.Units) == 0 {
			continue // the line did not get its planned discount
		}

		if amounts[index] < own.Off() && isWhole(step.Discount, &s.order.Items[index]) {
			if some, isExact := step.Discount.fewestUnits(own, amounts[index]); isExact {
				own = some
			}
		}

		discounted = append(discounted, own.Scale(amounts[index], coin)...)
	}

	step.allocation.discounted = sharesOf(discounted)
}

// isWholeWhenCapped accepts sales, because a cap cannot change the sale price of a unit.
func isWholeWhenCapped(d *Discount, _ *Item) bool { return d.IsSale() }

// isWholeWhenReported requires a unit price, because a line's amount may include tax. Four shoes at
// 100.00 that sell for 80.00 plus 25% are reported as 480.00 with 80.00 off, just like two of four at 120.00.
func isWholeWhenReported(d *Discount, line *Item) bool {
	amount, _, _ := line.amount()
	listed, isInRange := money.MulAmount(line.Price, line.Quantity)
	hasUnitPrice := line.HasPrice && isInRange && listed == amount

	return hasUnitPrice && d != nil && d.IsPerUnit()
}

// fewestUnits returns the fewest units of one line whose planned discounts reach amount, and reports
// whether they have just that amount, apart from rounding. Units that a competitor has won come last.
//
//	of three shoes with 50.00 off each, 100.00 is exactly two, and 70.00 needs two
func (d *Discount) fewestUnits(planned units.Runs, amount int64) (fewest units.Runs, isExact bool) {
	claimed := d.claimedState()

	rounding := int64(1)
	if d.isSale {
		rounding = 0 // each unit is rounded on its own
	}

	candidates := planned.Where(func(run *units.Run) bool { return run.Off > 0 }).Sort(func(a, b units.Run) int {
		return cmp.Or(falseFirst(a.Is(claimed), b.Is(claimed)), cmp.Compare(b.Price, a.Price), cmp.Compare(b.Off, a.Off), units.ByPosition(a, b))
	})

	// Equal units can differ by a minor unit, so they count with their average.
	for equal := range candidates.Groups(func(a, b *units.Run) bool { return a.Price == b.Price }) {
		count, off := equal.Count(), equal.Off()
		if off < amount {
			fewest, amount = append(fewest, equal...), amount-off
			continue
		}

		needed := max(owed.Prorate(count, amount, off), 1)

		shortfall := amount - owed.Prorate(off, needed, count)
		if shortfall > rounding {
			needed++
		}

		return append(fewest, equal.First(needed).Spread(amount, 1)...), max(shortfall, -shortfall) <= rounding
	}

	return planned, false
}

// ConcentrateLast moves the amount of each line of the last step to the fewest units on which its
// discount could be that large. The others count as withheld by a unit limit. The step must be an item
// discount that was priced by unit.
func (s *Stack) ConcentrateLast() {
	step := s.steps[len(s.steps)-1]
	if len(step.Units) > 0 {
		return // it lists its free units
	}

	step.Lines = slices.Clone(step.Lines)
	s.Undo()

	full, _ := s.Bid(step.Discount).grant(s.Runs()) // a decline has no units
	planned := allocation{discounted: sharesOf(full.discounted)}

	var discounted units.Runs

	for line := range s.Runs().Groups(units.SameLine) {
		if index := line[0].Line; step.Lines[index] > 0 {
			own := step.discountedOf(line, planned.onLine(index), step.Lines[index])
			own, _ = step.Discount.fewestUnits(own, step.Lines[index])
			discounted = append(discounted, own...)
		}
	}

	step.allocation.discounted = sharesOf(discounted)
	step.allocation.withheld = full.discounted.NotIn(discounted.Set()).Set()

	s.Repeat(&step, true)
}

// discountedOf returns the units of one line that an item step discounts, each with the most that it
// may get in Off.
func (s *Step) discountedOf(line units.Runs, planned []share, amount int64) (runs units.Runs) {
	for _, one := range planned {
		for _, run := range line.In(units.Set{one.Span}) {
			run.Off = min(one.off, run.Price)
			runs = append(runs, run)
		}
	}

	if len(planned) > 0 {
		return runs
	}

	for _, u := range s.Units {
		if u.Line == line[0].Line {
			unfreed := line.Where(func(run *units.Run) bool { return !run.Is(units.Given) })
			return unfreed.Sort(giftOrder).First(u.Free-u.Added).Spread(money.AmountMax, 1)
		}
	}

	return line.Where(func(run *units.Run) bool { return amount > 0 && run.Price > 0 }).Spread(money.AmountMax, 1)
}

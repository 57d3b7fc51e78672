package promo

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/units"
)

// follow computes the allocation of a step whose line amounts are given instead of evaluated: it was
// recorded, capped, reported by a shop, or priced by an older evaluation. The amounts go to the units
// that planned names as far as they fit, and otherwise to all units of their line.
func (s *Stack) follow(step *Step, planned allocation) {
	step.allocation = allocation{required: planned.required, withheld: planned.withheld}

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

		if step.Discount.IsSale() && amounts[index] < own.Off() {
			own = soldOnSale(own, amounts[index])
		}

		discounted = append(discounted, own.Scale(amounts[index], coin)...)
	}

	step.allocation.discounted = sharesOf(discounted)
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
			return unfreed.Sort(giftOrder).First(u.Free-u.Added).Spread(coupon.AmountMax, 1)
		}
	}

	return line.Where(func(run *units.Run) bool { return amount > 0 && run.Price > 0 }).Spread(coupon.AmountMax, 1)
}

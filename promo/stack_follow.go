package promo

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/units"
)

// follow computes the runs after a step whose line amounts are given instead of evaluated: it was
// recorded, capped, reported by a shop, or priced by an older evaluation. The amounts go to the units
// that planned names as far as they fit, and otherwise to all units of their line.
func (s *Stack) follow(step *Step, planned allocation) {
	step.allocation = allocation{required: planned.required, withheld: planned.withheld}

	if step.Items == 0 && len(step.Units) == 0 {
		return // see runsAfter
	}

	last := len(s.steps) - 1
	before, coin := s.runsAfter(last), s.coinFor(step.Base)

	amounts := slices.Clone(step.Lines)
	for _, u := range step.Units {
		amounts[u.Line] -= u.Cost
	}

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

		own = own.Scale(amounts[index], coin)
		amounts[index] -= own.Off()
		discounted = append(discounted, own...)
	}

	step.allocation.discounted = sharesOf(discounted)
	s.advance(last, discounted)

	if slices.ContainsFunc(amounts, func(rest int64) bool { return rest > 0 }) {
		rest := step.deduct(spreadOverArticles(s.Runs(), amounts, coin), 0)
		s.runs.after[len(s.steps)] = s.Runs().AppendUpdated(nil, rest)
	}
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

// spreadOverArticles divides each line's amount among its units, and returns them in order of
// position. An order-level step therefore stores only the amounts of its lines.
func spreadOverArticles(runs units.Runs, amounts []int64, coin int64) units.Runs {
	spread := make(units.Runs, 0, len(runs))

	for article := range slices.Clone(runs).Sort(units.Compare).Groups(units.SameArticle) {
		var amount int64
		for i := range article {
			if article[i].First == 0 {
				amount += amounts[article[i].Line]
			}
		}

		for line := range article.Spread(amount, coin).Sort(units.ByPosition).Groups(units.SameLine) {
			if own := amounts[line[0].Line]; line.Off() != own {
				line = line.Spread(own, coin)
			}

			spread = append(spread, line...)
		}
	}

	return spread.Sort(units.ByPosition)
}

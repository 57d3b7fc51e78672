package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/units"
)

// advance applies a step to the current runs, which must be those before it.
func (s *Stack) advance(index int) {
	step := &s.steps[index]
	coin := s.coinFor(step.Base)

	var claim units.State
	if step.Discount.Use().Competes {
		claim = step.Discount.claimedState()
	}

	if step.isOrderLevel() {
		s.update(step.deduct(s.spreadOverLines(step.Lines, coin), 0))
		s.markRequired(index, claim)

		return
	}

	discounted := s.discountedRuns(step.allocation.discounted)
	unallocated := step.unallocated(discounted)

	s.update(step.deduct(discounted, claim|step.stateOfDiscounted()))
	s.markRequired(index, claim)

	if unallocated != nil {
		s.update(step.deduct(s.spreadOverLines(unallocated, coin), 0))
	}
}

// isOrderLevel reports whether the amounts of the lines alone determine those of the units.
func (s *Step) isOrderLevel() bool { return s.Items == 0 && len(s.Units) == 0 }

// update replaces some of the current units. changes must be in order of position.
func (s *Stack) update(changes units.Runs) {
	state := &s.runs
	state.current = state.current.Update(changes, &state.updatedLine)
	state.changes = changes[:0]
}

// discountedRuns returns the current units of the shares, each with its discount in Off.
func (s *Stack) discountedRuns(shares []share) units.Runs {
	remaining, found := s.runs.current, s.runs.changes

	for _, one := range shares {
		for len(remaining) > 0 && remaining[0].Precedes(one.Span) {
			remaining = remaining[1:]
		}

		for i := 0; i < len(remaining) && !one.Precedes(remaining[i].Span); i++ {
			found = append(found, remaining[i])

			run := &found[len(found)-1]
			first, end := max(run.First, one.First), min(run.End(), one.End())
			run.First, run.Count, run.Off = first, end-first, min(one.off, run.Price)
		}
	}

	return found
}

// unallocated returns the part of each line's amount that its discounted units cannot take, or nil if
// there is none. Only a step whose amounts were given has such a part; see follow.
func (s *Step) unallocated(discounted units.Runs) []int64 {
	if len(s.Units) == 0 && discounted.Off() == s.Taken() {
		return nil
	}

	amounts := s.onOrderedUnits()
	for _, run := range discounted {
		amounts[run.Line] -= run.Count * run.Off
	}

	if !slices.ContainsFunc(amounts, func(rest int64) bool { return rest > 0 }) {
		return nil
	}

	return amounts
}

// onOrderedUnits returns the amount of each line without the value of the units that the step added.
// Those come first, so a cap below their value leaves nothing for the others.
func (s *Step) onOrderedUnits() []int64 {
	amounts := slices.Clone(s.Lines)
	for _, u := range s.Units {
		amounts[u.Line] = max(amounts[u.Line]-u.Cost, 0)
	}

	return amounts
}

// markRequired marks the units that met the purchase condition of a step.
func (s *Stack) markRequired(index int, claim units.State) {
	set := s.steps[index].allocation.required
	if len(set) == 0 {
		return
	}

	required := s.runs.current.AppendIn(s.runs.changes, set)
	for i := range required {
		required[i].State |= claim
		required[i].RequiredBy = required[i].RequiredBy.With(index)
	}

	s.update(required)
}

// stateOfDiscounted returns the state that the step gives to the units that it discounts.
func (s *Step) stateOfDiscounted() units.State {
	switch {
	case len(s.Units) > 0:
		return units.Discounted | units.Given
	case s.Discount.IsSale():
		return units.OnSale
	case s.Discount != nil && s.Discount.Effect != ApplyToOrder:
		return units.Discounted
	}

	return 0
}

// deduct lowers the price of each run by its Off, in place. A payment makes nothing free.
func (s *Step) deduct(runs units.Runs, state units.State) units.Runs {
	for i := range runs {
		run := &runs[i]
		run.State |= state

		if s.Discount != nil && run.Off > 0 && run.Off == run.Price {
			run.State |= units.Waived
		}

		run.Price -= run.Off
		run.Off = 0
	}

	return runs
}

// spreadOverLines divides each line's amount among its current units, and returns them in order of
// position. An order-level step therefore stores only the amounts of its lines.
func (s *Stack) spreadOverLines(amounts []int64, coin int64) units.Runs {
	runs, ranks := s.runs.current, s.runs.ranks

	repeated := runs.Where(func(run *units.Run) bool { return ranks[run.Line].repeated })
	repeated = spreadOverArticles(repeated, amounts, coin)

	// Rounding splits at most one run of a line, so each line is divided in place.
	spread := slices.Grow(s.runs.changes, len(runs)+len(repeated)+len(ranks))

	for line := range runs.Groups(units.SameLine) {
		index := line[0].Line

		for len(repeated) > 0 && repeated[0].Line == index {
			spread, repeated = append(spread, repeated[0]), repeated[1:]
		}

		if !ranks[index].repeated {
			own := append(spread[len(spread):], line...).Spread(amounts[index], coin)
			if len(line) > 1 {
				own.Sort(units.ByPosition)
			}

			spread = append(spread, own...)
		}
	}

	return spread
}

// spreadOverArticles is spreadOverLines for articles that are on several lines. It reorders runs.
func spreadOverArticles(runs units.Runs, amounts []int64, coin int64) units.Runs {
	spread := make(units.Runs, 0, 2*len(runs))

	for article := range runs.Sort(units.Compare).Groups(units.SameArticle) {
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

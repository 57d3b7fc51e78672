package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/units"
)

// An order has one redemption of each promotion, but a change can give its units different terms. The use
// then states what some units save, and the discount's own terms apply to the others.

// WithSavings returns u with the saving of some units, in Run.Off. It replaces the savings that u has for
// those units. The discount must satisfy IsPerUnit.
func (u Use) WithSavings(savings units.Runs) Use {
	if len(savings) == 0 {
		return u
	}

	if u.savings != nil {
		savings = slices.Concat(u.savings.NotIn(savings.Set()), savings)
	}

	u.savings, u.matched = &savings, nil

	return u
}

// Split divides the runs of pool so that the use treats all units of a run alike.
func (u Use) Split(pool units.Runs) units.Runs {
	if len(u.Excluded) > 0 {
		pool = append(pool.In(u.Excluded), pool.NotIn(u.Excluded)...)
	}

	if u.savings == nil {
		return pool
	}

	split := pool.NotIn(u.savings.Set())
	for _, saving := range *u.savings {
		split = slices.Concat(split, pool.In(units.Set{saving.Span}))
	}

	return split
}

// Savings returns the units that a step has discounted, with the saving of each in Run.Off.
func (s *Step) Savings() units.Runs {
	runs := make(units.Runs, len(s.allocation.discounted))
	for i, one := range s.allocation.discounted {
		runs[i] = units.Run{Span: one.Span, Off: one.off}
	}

	return runs
}

// Savings returns the units of pool that the discount would reduce, with the saving of each in Run.Off.
func (b *Bid) Savings(pool units.Runs) units.Runs {
	b.stack.runs.grants.Reset()
	g, _ := b.grant(pool) // a decline has no units

	return g.discounted.Where(func(run *units.Run) bool { return run.Off > 0 })
}

func (b *Bid) matchSavings() {
	b.involved = slices.Clone(b.involved)

	for _, run := range *b.use.savings {
		if !b.Involves(run.Line) {
			b.involved = append(b.involved, run.Line)
		}

		b.lines[run.Line].isInvolved = true
	}

	slices.Sort(b.involved)
}

// stated returns the units of pool that have a stated saving.
func (b *Bid) stated(pool units.Runs) (found units.Runs) {
	for _, saving := range *b.use.savings {
		for _, run := range pool.In(units.Set{saving.Span}) {
			run.Off = min(saving.Off, b.stack.room(&run))
			found = append(found, run)
		}
	}

	return found
}

// byTerms returns the bid without its stated savings.
func (b *Bid) byTerms() *Bid {
	plain := *b
	plain.use.savings = nil

	return &plain
}

// grantSavings is grant for a use with stated savings. A unit limit keeps the largest savings, and
// among equal ones those that are stated.
func (b *Bid) grantSavings(pool units.Runs) grant {
	others, _ := b.byTerms().grant(pool.NotIn(b.use.savings.Set())) // a decline has no units
	discounted := slices.Concat(b.stated(b.available(pool)), others.discounted)

	if b.discount.limitsUnits {
		slices.SortStableFunc(discounted, func(x, y units.Run) int { return cmp.Compare(y.Off, x.Off) })
		discounted = discounted.First(b.discount.unitsMax)
	}

	return grant{discounted: discounted}
}

// savingWithStated is SavingOn for a use with stated savings.
func (b *Bid) savingWithStated(run units.Run) Saving {
	available := units.Runs{run}.NotIn(b.use.Excluded)
	saving := Saving{Amount: b.stated(available).Off()}

	for _, other := range available.NotIn(b.use.savings.Set()) {
		saving = saving.Plus(b.byTerms().SavingOn(other))
	}

	return saving
}

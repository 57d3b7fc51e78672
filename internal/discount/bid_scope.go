package discount

import (
	"cmp"
	"math"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// withinScope returns the units of runs that a validation rule's scope selects.
func (b *Bid) withinScope(scope *Scope, runs units.Runs) units.Runs {
	if !scope.selectsUnits() {
		return runs
	}

	items := b.stack.order.Items
	selected := runs.Where(func(run *units.Run) bool { return !scope.names(&items[run.Line]) }).Set()

	for i := range scope.Included {
		selection := &scope.Included[i]
		named := runs.Where(func(run *units.Run) bool { return anyMatches(selection.Of, &items[run.Line]) })
		selected = units.Union(selected, b.selectUnits(selection, named).Set())
	}

	return runs.In(selected)
}

// selectsUnits reports whether the scope can leave out some units of the lines that it includes.
func (s *Scope) selectsUnits() bool {
	return slices.ContainsFunc(s.Included, func(selection Selection) bool {
		return selection.Units > 0 || selection.LineUnits > 0 || selection.Order.picksOne()
	})
}

func (o SelectionOrder) picksOne() bool { return o == SelectCheapest || o == SelectDearest }

// selectUnits applies a selection's order and caps. It compares list or sale prices, and starts with
// the cheapest unless the selection asks otherwise.
func (b *Bid) selectUnits(selection *Selection, runs units.Runs) units.Runs {
	lines := b.stack.linesAtSalePrices()

	direction := 1
	if selection.Order == SelectDearest || selection.Order == SelectDearestFirst {
		direction = -1
	}

	runs.Sort(func(x, y units.Run) int {
		return cmp.Or(direction*comparePrices(&lines[x.Line], &lines[y.Line]), units.Compare(x, y))
	})

	var selected units.Runs

	taken := make([]int64, len(lines))
	for _, run := range runs {
		if selection.Order.picksOne() && run.Article != runs[0].Article {
			break
		}

		run.Count = min(run.Count, cmp.Or(selection.LineUnits, money.AmountMax)-taken[run.Line])
		taken[run.Line] += run.Count

		if run.Count > 0 {
			selected = append(selected, run)
		}
	}

	return selected.First(cmp.Or(selection.Units, math.MaxInt64))
}

package promo

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/units"
)

// runHistory holds the runs of a stack that prices by unit. Units that a discount adds have no
// price, and therefore no run.
//
// The runs of the undiscounted order and those after an order-level step follow from the lines, and
// often nothing reads them. They are computed on demand.
type runHistory struct {
	after    []units.Runs // after[n] lists the runs after n steps, in order of position
	computed int          // the leading entries of after that are current

	scratch units.Runs
	divider units.LineDivider
	ranked  []int  // line indexes in canonical order
	ranks   []rank // by line
}

// rank is the position of a line in canonical order; see units.Run.
type rank struct{ product, article int }

// byUnit reports whether the stack prices by unit.
func (s *Stack) byUnit() bool { return s.order != nil && s.order.ByUnit && s.outcome == coupon.OK }

// Runs returns the units after all steps, in order of position. The stack must price by unit, and
// owns the result.
func (s *Stack) Runs() units.Runs { return s.runsAfter(len(s.steps)) }

// runsAfter returns the units after n steps.
func (s *Stack) runsAfter(n int) units.Runs {
	if s.runs.computed == 0 {
		s.startRuns()
	}

	for s.runs.computed <= n {
		index := s.runs.computed - 1
		step := &s.steps[index]
		s.advance(index, spreadOverArticles(s.runs.after[index], step.Lines, s.coinFor(step.Base)))
	}

	return s.runs.after[n]
}

// resetRuns empties the runs after n steps, and returns their memory for the caller to fill.
func (s *Stack) resetRuns(n int) *units.Runs {
	if len(s.runs.after) == n {
		s.runs.after = append(s.runs.after, nil)
	}

	s.runs.computed = n + 1

	runs := &s.runs.after[n]
	*runs = (*runs)[:0]

	return runs
}

// coin returns the rounding unit of the next step; see coin.go.
func (s *Stack) coin() int64 { return s.coinFor(s.result.TotalAmount) }

// coinFor returns the rounding unit of a step that starts with the given total.
func (s *Stack) coinFor(total int64) int64 {
	if s.order.Coin > 1 && total%s.order.Coin == 0 {
		return s.order.Coin
	}

	return 1
}

// startRuns creates the runs of the undiscounted order.
func (s *Stack) startRuns() {
	coin := s.coin()
	if len(s.steps) > 0 {
		coin = s.coinFor(s.steps[0].Base)
	}

	runs := s.resetRuns(0)
	*runs = slices.Grow(*runs, len(s.order.Items))

	for line, position := range s.rankLines() {
		*runs = s.appendLine(*runs, line, position, coin)
	}
}

// rankLines returns the rank of each line.
func (s *Stack) rankLines() []rank {
	items, history := s.order.Items, &s.runs

	// A stack often restarts with the same order, for which the last result is already sorted.
	if len(history.ranked) != len(items) {
		history.ranks = append(history.ranks[:0], make([]rank, len(items))...)
		history.ranked = slices.Grow(history.ranked[:0], len(items))

		for line := range items {
			history.ranked = append(history.ranked, line)
		}
	}

	slices.SortFunc(history.ranked, s.compareArticles)

	var position rank

	for i, line := range history.ranked {
		switch {
		case i == 0:
		case compareNames(&items[history.ranked[i-1]], &items[line]) != 0:
			position.product++
			position.article++
		case s.compareArticles(history.ranked[i-1], line) != 0:
			position.article++
		}

		history.ranks[line] = position
	}

	return history.ranks
}

// attributed is implemented by a Known whose collections depend on more than a line's IDs and price.
type attributed interface{ Attributes() string }

// compareArticles orders two lines by everything that an offer can select them by.
func (s *Stack) compareArticles(a, b int) int {
	first, second := &s.order.Items[a], &s.order.Items[b]
	if order := compareNames(first, second); order != 0 {
		return order
	}

	listPrice := func(line *Line) *Line {
		return &Line{Amount: line.InitialAmount, Quantity: max(line.InitialQuantity, 1)}
	}
	if order := comparePrices(listPrice(&s.result.Lines[a]), listPrice(&s.result.Lines[b])); order != 0 {
		return order
	}

	return strings.Compare(first.attributes(), second.attributes())
}

func (it *Item) attributes() string {
	if known, ok := it.Known.(attributed); ok {
		return known.Attributes()
	}

	return ""
}

// appendLine appends the units of a line as ordered. An amount that does not divide evenly yields two
// prices, one coin apart.
func (s *Stack) appendLine(runs units.Runs, index int, position rank, coin int64) units.Runs {
	line := &s.result.Lines[index]
	amount, quantity := line.InitialAmount, max(line.InitialQuantity, 1)

	runs = append(runs, units.Run{})
	run := &runs[len(runs)-1]
	run.Line, run.Product, run.Article = index, position.product, position.article

	switch {
	case line.InitialQuantity == 0:
		run.State = units.Uncounted
	case amount == 0 && s.order.Items[index].isFree():
		run.State = units.ListedFree
	}

	run.Count, run.Price = quantity, amount/quantity
	if run.Count*run.Price == amount {
		return runs
	}

	if amount%coin != 0 {
		coin = 1
	}

	run.Count, run.Price = amount/coin%quantity, (amount/coin/quantity+1)*coin

	cheaper := *run
	cheaper.First, cheaper.Count, cheaper.Price = run.Count, quantity-run.Count, run.Price-coin

	return append(runs, cheaper)
}

// promised returns the units that are still to become free, where given reports how many units of a
// line all codes give away. The lines of an article are counted together.
func (s *Stack) promised(given func(line int) int64) (promised units.Runs) {
	var pending []int64 // by article

	runs := s.Runs()
	for i := range runs {
		if run := &runs[i]; run.First == 0 && given(run.Line) > 0 {
			pending = append(pending, make([]int64, len(s.order.Items)-len(pending))...)
			pending[run.Article] = sumUnits(pending[run.Article], given(run.Line))
		}
	}

	if pending == nil {
		return nil
	}

	for _, run := range runs {
		if run.Is(units.Given) {
			pending[run.Article] -= run.Count
		}
	}

	candidates := runs.Where(func(run *units.Run) bool {
		return pending[run.Article] > 0 && !run.Is(units.Given|units.Uncounted)
	})

	for _, run := range candidates.Sort(giftOrder) {
		run.Count = min(run.Count, pending[run.Article])
		pending[run.Article] -= run.Count

		if run.Count > 0 {
			promised = append(promised, run)
		}
	}

	return promised
}

// purchaseByUnit is Purchase for a stack that prices by unit. Units that offers have made free, or
// will, count toward neither a quantity nor an amount.
func (s *Stack) purchaseByUnit(g *Goods, given []int64) {
	s.Goods(g, nil)

	promised := s.promised(func(line int) int64 { return at(given, line) })

	free := s.Runs().NotIn(promised.Set()).Where(func(run *units.Run) bool {
		return run.Is(units.Given) || run.Is(units.Waived) && g.Items[run.Line].IsGoods()
	})
	free = append(free, promised...)

	for line := range free.Sort(units.ByPosition).Groups(units.SameLine) {
		item := &g.Items[line[0].Line]
		if item.Quantity == 0 {
			continue
		}

		listed, _, _ := item.amount()
		paid := item.Quantity - line.Count()
		item.Amount, item.Quantity = prorate(listed, paid, item.Quantity), paid

		if item.IsGoods() {
			g.Amount = max(g.Amount-listed+item.Amount, 0)
			g.Left = max(g.Left-line.Cost(), 0)
		}
	}
}

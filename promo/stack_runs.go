package promo

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/units"
)

// runHistory holds the runs of a stack that prices by unit. Units that a discount adds have no
// price, and therefore no run.
type runHistory struct {
	after   []units.Runs // after[n] lists the runs after n steps, in order of position
	scratch units.Runs
	ranked  []int // line indexes in canonical order
}

// byUnit reports whether the stack prices by unit.
func (s *Stack) byUnit() bool { return s.order != nil && s.order.ByUnit && s.outcome == coupon.OK }

// Runs returns the units after all steps, in order of position. The stack must price by unit, and
// owns the result.
func (s *Stack) Runs() units.Runs { return s.runs.after[len(s.steps)] }

// resetRuns empties the runs after the current step, and returns their memory.
func (s *Stack) resetRuns() *units.Runs {
	for len(s.runs.after) <= len(s.steps) {
		s.runs.after = append(s.runs.after, nil)
	}

	runs := &s.runs.after[len(s.steps)]
	*runs = (*runs)[:0]

	return runs
}

// coin returns the rounding unit of the next step; see coin.go.
func (s *Stack) coin() int64 {
	if s.order.Coin > 1 && s.result.TotalAmount%s.order.Coin == 0 {
		return s.order.Coin
	}

	return 1
}

// startRuns creates the runs of the undiscounted order.
func (s *Stack) startRuns() {
	items := s.order.Items

	ranked := s.runs.ranked[:0]
	for line := range items {
		ranked = append(ranked, line)
	}

	slices.SortFunc(ranked, s.compareArticles)
	s.runs.ranked = ranked

	runs := s.resetRuns()

	var run units.Run
	for i, line := range ranked {
		switch {
		case i == 0:
		case compareNames(&items[ranked[i-1]], &items[line]) != 0:
			run.Product++
			run.Article++
		case s.compareArticles(ranked[i-1], line) != 0:
			run.Article++
		}

		run.Line = line
		*runs = s.appendLine(*runs, run)
	}

	runs.Sort(units.ByPosition)
}

// attributed is implemented by a Known whose collections depend on more than a line's IDs and price.
type attributed interface{ Attributes() string }

// compareArticles orders two lines by everything that an offer can select them by.
func (s *Stack) compareArticles(a, b int) int {
	first, second := &s.order.Items[a], &s.order.Items[b]
	if order := compareNames(first, second); order != 0 {
		return order
	}

	listPrice := func(line *Line) *Line { return &Line{Amount: line.Amount, Quantity: unitsOf(line)} }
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

// appendLine appends the units of run.Line. An amount that does not divide evenly yields two prices,
// one coin apart.
func (s *Stack) appendLine(runs units.Runs, run units.Run) units.Runs {
	line := &s.result.Lines[run.Line]
	quantity := unitsOf(line)

	switch {
	case line.Quantity == 0:
		run.State = units.Uncounted
	case line.Amount == 0 && s.order.Items[run.Line].isFree():
		run.State = units.ListedFree
	}

	run.Count, run.Price = quantity, line.Amount/quantity
	if run.Count*run.Price == line.Amount {
		return append(runs, run)
	}

	coin := s.coin()
	if line.Amount%coin != 0 {
		coin = 1
	}

	dearer := run
	dearer.Count = line.Amount / coin % quantity
	dearer.Price = (line.Amount/coin/quantity + 1) * coin

	run.First, run.Count, run.Price = dearer.Count, quantity-dearer.Count, dearer.Price-coin

	return append(runs, dearer, run)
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

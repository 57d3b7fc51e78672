package discount

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/sys/slab"
)

// runState holds the runs of a stack that prices by unit. Units that a discount adds have no price, and
// therefore no run.
//
// The runs follow from the order and the steps, and often nothing reads them. They are computed on
// demand, and again from the start after a step was removed.
type runState struct {
	current units.Runs // in order of position
	steps   int        // that current includes
	valid   bool

	changes, updatedLine, scratch units.Runs
	grants                        slab.Slab[units.Run] // valid until the next discount is evaluated
	divider                       units.LineDivider

	ranked   []int  // line indexes in canonical order
	ranks    []rank // by line
	isRanked bool   // both are those of the current order
}

// rank is the position of a line in canonical order; see units.Run.
type rank struct {
	product, article int
	repeated         bool // another line has the same article
}

// byUnit reports whether the stack prices by unit.
func (s *Stack) byUnit() bool { return s.order != nil && !s.order.IsByLine && s.outcome == coupon.OK }

// Runs returns the units after all steps, in order of position. The stack must price by unit. It
// owns the result, which is valid until its steps change.
func (s *Stack) Runs() units.Runs { return s.runsAfter(len(s.steps)) }

// runsAfter returns the units after n steps. The result is valid until the next call for another n.
func (s *Stack) runsAfter(n int) units.Runs {
	if !s.runs.valid || s.runs.steps > n {
		s.startRuns()
	}

	for ; s.runs.steps < n; s.runs.steps++ {
		s.advance(s.runs.steps)
	}

	return s.runs.current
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

	if !s.runs.isRanked {
		s.rankLines()
	}

	runs := slices.Grow(s.runs.current[:0], len(s.order.Items))
	for line, position := range s.runs.ranks {
		runs = s.appendLine(runs, line, position, coin)
	}

	s.runs.current, s.runs.steps, s.runs.valid = runs, 0, true
}

// RankLike saves s from sorting its lines if other has sorted the same ones. It affects no result.
func (s *Stack) RankLike(other *Stack) {
	if state := &s.runs; !state.isRanked && other.runs.isRanked {
		state.ranked = append(state.ranked[:0], other.runs.ranked...)
		state.ranks = append(state.ranks[:0], other.runs.ranks...)
	}
}

// rankLines computes the rank of each line.
func (s *Stack) rankLines() {
	lines, state := len(s.order.Items), &s.runs
	state.isRanked = true

	// A stack often restarts with the same order, for which the last result is already sorted.
	if len(state.ranked) == lines && s.assignRanks() {
		return
	}

	state.ranks = slices.Grow(state.ranks[:0], lines)[:lines]
	state.ranked = appendRoughOrder(state.ranked[:0], s.order.Items)

	if !s.assignRanks() {
		slices.SortFunc(state.ranked, s.compareArticles)
		s.assignRanks()
	}
}

// assignRanks numbers the lines in the order of ranked. It returns false if that is not sorted.
func (s *Stack) assignRanks() bool {
	items, ranked, ranks := s.order.Items, s.runs.ranked, s.runs.ranks
	if len(ranked) > 0 {
		ranks[ranked[0]] = rank{}
	}

	for i := 1; i < len(ranked); i++ {
		line, previous := ranked[i], &ranks[ranked[i-1]]
		next := rank{product: previous.product + 1, article: previous.article + 1}

		order := compareNames(&items[ranked[i-1]], &items[line])
		if order == 0 {
			next.product, order = previous.product, s.compareArticles(ranked[i-1], line)
		}

		switch {
		case order > 0:
			return false
		case order == 0:
			previous.repeated = true
			next = *previous
		}

		ranks[line] = next
	}

	return true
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
	case amount < 0:
		run.State, amount = units.Uncounted, 0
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

// givenByOthers returns Item.Given of each line, or nil if no line has any.
func (s *Stack) givenByOthers() (given []int64) {
	items := s.order.Items

	for line := range items {
		if items[line].Given <= 0 {
			continue
		}

		if given == nil {
			given = make([]int64, len(items))
		}

		given[line] = items[line].Given
	}

	return given
}

// promised returns the units that are still to become free, where given has how many units of each
// line all codes give away. The lines of an article are counted together.
func (s *Stack) promised(given []int64) (promised units.Runs) {
	var (
		runs    units.Runs
		pending []int64 // by article
	)

	for line, count := range given[:min(len(given), len(s.order.Items))] {
		if count <= 0 {
			continue
		}

		if pending == nil {
			runs, pending = s.Runs(), make([]int64, len(s.order.Items))
		}

		article := s.runs.ranks[line].article
		pending[article] = sumUnits(pending[article], count)
	}

	var candidates units.Runs

	for i := range runs {
		switch run := &runs[i]; {
		case run.Is(units.Given):
			pending[run.Article] -= run.Count
		case pending[run.Article] > 0 && !run.Is(units.Uncounted):
			candidates = append(candidates, *run)
		}
	}

	for _, run := range candidates.Sort(giftOrder) {
		if run.Count = min(run.Count, pending[run.Article]); run.Count > 0 {
			pending[run.Article] -= run.Count
			promised = append(promised, run)
		}
	}

	return promised
}

// purchaseByUnit is Purchase at list prices. Units that offers have
// made free, or will, count toward neither a quantity nor an amount. It returns those.
func (s *Stack) purchaseByUnit(g *Goods, given []int64) (free units.Runs) {
	s.Goods(g, nil)

	if len(s.steps) == 0 && len(given) == 0 {
		return nil
	}

	free = s.freeRuns(given, units.Waived)

	for line := range free.Groups(units.SameLine) {
		item := &g.Items[line[0].Line]
		if item.Quantity == 0 {
			continue
		}

		listed, _, _ := item.amount()
		paid := item.Quantity - line.Count()
		item.Amount, item.Quantity = owed.Prorate(listed, paid, item.Quantity), paid

		if item.IsGoods() {
			g.Amount = max(g.Amount-listed+item.Amount, 0)
			g.Left = max(g.Left-line.Cost(), 0)
		}
	}

	return free
}

// freeRuns returns, in order of position, the units that are or will be given away, and the merchandise
// in one of the further states.
func (s *Stack) freeRuns(given []int64, further units.State) units.Runs {
	promised, runs := s.promised(given), s.Runs()

	var free units.Runs

	for i := range runs {
		if run := &runs[i]; run.Is(units.Given) || run.Is(further) && s.order.Items[run.Line].IsGoods() {
			free = append(free, *run)
		}
	}

	if len(free) == 0 {
		return promised.Sort(units.ByPosition)
	}

	return append(free.NotIn(promised.Set()), promised...).Sort(units.ByPosition)
}

package selection

import (
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/wire"
)

// An independent promotion, such as 20% off shoes, treats each unit on its own, so each unit simply
// gets its best one. The others, such as bundles, choose among the unclaimed units by their own rule,
// and their order matters. The gain of one of those is its saving less what independent promotions
// would have saved on the units that it claims. The search maximizes the sum of the gains.

// exactGroupMax is the size of a group up to which every ordered subset is tried: 64 trials for four.
const exactGroupMax = 4

// competition assigns the units of a cart to item promotions.
type competition struct {
	*selector

	reserved units.Set // for gifts
	lines    []lineState
	winners  map[unit]int // cache of winner, for lines with many promotions
}

// lineState lists the promotions that compete for a line.
type lineState struct {
	isWanted    bool
	independent []int // oldest first
}

// uncachedMax is the number of promotions that are compared faster than a winner is looked up.
const uncachedMax = 4

// unit identifies the first unit of a run.
type unit struct {
	line   int
	number int64
}

// sequence is an order in which promotions claim their units.
type sequence struct {
	offers  []int
	claimed []units.Span
	gain    discount.Saving
}

// compete returns the winning item promotions in order of application, and sets the reasons of the
// others. The reserved units take no part.
func (s *selector) compete(offers []int, reserved units.Set, lost []string) (picks []Pick) {
	if len(offers) == 0 {
		return nil
	}

	c := &competition{selector: s, reserved: reserved, lines: s.work.lines.Make(len(s.cart.Result().Lines))}
	pool, others := c.wantedUnits(offers), s.work.indexes.Empty(len(offers))

	for _, i := range offers {
		lost[i] = wire.LostOutbid

		if s.entries[i].bid.IsIndependent() {
			pool = c.addIndependent(i, pool)
			continue
		}

		others = append(others, i)

		if s.entries[i].alone.Saving > s.offers[i].Budget {
			lost[i] = wire.LostExhausted // unless it wins fewer units
		}
	}

	for _, i := range others {
		if s.isSale(i) {
			c.yieldToBetterSales(i, pool)
		}
	}

	var claimed []units.Span

	picks = s.work.picks.Empty(len(offers))

	for _, g := range c.groups(others, pool) {
		best := c.search(&g)
		claimed = append(claimed, best.claimed...)

		for _, i := range best.offers {
			use := s.use(i)
			use.Excluded = units.Union(s.entries[i].bid.Use().Excluded, reserved)
			picks = append(picks, Pick{Offer: i, Use: use})
		}
	}

	return c.fill(picks, c.without(pool, units.Union(claimed)), lost)
}

// wantedUnits returns the free units of the lines that any of the promotions matches.
func (c *competition) wantedUnits(offers []int) units.Runs {
	matches := 0

	for _, i := range offers {
		for _, line := range c.entries[i].bid.Lines() {
			c.lines[line].isWanted = true
			matches++
		}
	}

	runs := c.without(c.cart.Runs(), c.reserved)

	return runs.AppendWhere(c.work.runs.Empty(min(matches, len(runs))), func(run *units.Run) bool {
		return c.lines[run.Line].isWanted && !run.Is(units.Claimed|units.Uncounted)
	})
}

// without is Runs.NotIn.
func (c *competition) without(runs units.Runs, set units.Set) units.Runs {
	if len(set) == 0 {
		return runs
	}

	return runs.AppendNotIn(c.work.runs.Empty(len(runs)), set)
}

// addIndependent enters a promotion for its lines. It returns the pool split so that the promotion
// applies to each run entirely or not at all.
func (c *competition) addIndependent(offer int, pool units.Runs) units.Runs {
	for _, line := range c.entries[offer].bid.Lines() {
		state := &c.lines[line]
		if state.independent == nil {
			state.independent = c.work.indexes.Empty(uncachedMax)
		}

		state.independent = append(state.independent, offer)
	}

	return c.use(offer).Split(pool)
}

// winner returns the independent promotion with the largest unrounded saving on a run, or -1. The
// oldest wins a tie.
func (c *competition) winner(run units.Run) int {
	if len(c.lines[run.Line].independent) <= uncachedMax {
		return c.findWinner(run)
	}

	if c.winners == nil {
		c.winners = map[unit]int{}
	}

	key := unit{run.Line, run.First}

	best, isKnown := c.winners[key]
	if !isKnown {
		best = c.findWinner(run)
		c.winners[key] = best
	}

	return best
}

func (c *competition) findWinner(run units.Run) int {
	best, most := -1, discount.Saving{}

	for _, i := range c.lines[run.Line].independent {
		if saving := c.entries[i].bid.SavingOn(run); saving.Compare(most) > 0 {
			best, most = i, saving
		}
	}

	return best
}

// fill gives each unit its best independent promotion, and appends those to picks. If what one wins
// exceeds its budget, its units go to the next best.
func (c *competition) fill(picks []Pick, pool units.Runs, lost []string) []Pick {
	won := c.work.pools.Make(len(c.offers))

	for len(pool) > 0 && !c.work.isCancelled() {
		for _, run := range pool {
			winner := c.winner(run)
			if winner < 0 {
				continue
			}

			if won[winner] == nil {
				won[winner] = c.work.runs.Empty(len(c.entries[winner].bid.Lines()))
			}

			won[winner] = append(won[winner], run)
		}

		pool = nil

		for i := range won {
			if len(won[i]) > 0 && c.exceedsBudget(i, won[i]) {
				lost[i] = wire.LostExhausted
				pool = append(pool, won[i]...)
				c.withdraw(i)
				won[i] = nil
			}
		}
	}

	for i := range won {
		if len(won[i]) > 0 {
			use := c.use(i)
			use.Excluded = c.unitsLost(i, won[i])
			picks = append(picks, Pick{Offer: i, Use: use})
		}
	}

	return picks
}

// unitsLost returns the units that an independent promotion matches and has not won.
func (c *competition) unitsLost(offer int, won units.Runs) units.Set {
	bid := c.entries[offer].bid

	matching := c.cart.Runs().AppendWhere(c.work.runs.Empty(len(bid.Lines())), func(run *units.Run) bool { return bid.Involves(run.Line) })
	if matching.Count() == won.Count() {
		return nil
	}

	return c.without(matching, won.Set()).Set()
}

func (c *competition) exceedsBudget(offer int, won units.Runs) bool {
	budget := c.offers[offer].Budget
	if c.entries[offer].alone.Saving <= budget {
		return false
	}

	claim, _ := c.claim(offer, won) // an independent promotion has no condition

	return claim.Saving > budget
}

// withdraw removes an independent promotion from the competition.
func (c *competition) withdraw(offer int) {
	for _, line := range c.entries[offer].bid.Lines() {
		state := &c.lines[line]
		if position, found := slices.BinarySearch(state.independent, offer); found {
			state.independent = slices.Delete(state.independent, position, position+1)
		}
	}

	maps.DeleteFunc(c.winners, func(_ unit, winner int) bool { return winner == offer })
}

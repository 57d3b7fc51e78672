package selection

import (
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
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

	reserved    units.Set    // for gifts
	independent [][]int      // by line, oldest first
	winners     map[unit]int // cache of winner
}

// unit identifies the first unit of a run.
type unit struct {
	line   int
	number int64
}

// sequence is an order in which promotions claim their units.
type sequence struct {
	offers  []int
	claimed []units.Span
	gain    promo.Saving
}

// compete returns the winning item promotions in order of application, and sets the reasons of the
// others. The reserved units take no part.
func (s *selector) compete(offers []int, reserved units.Set, lost []string) (picks []Pick) {
	if len(offers) == 0 {
		return nil
	}

	c := &competition{selector: s, reserved: reserved, independent: make([][]int, len(s.cart.Result().Lines)), winners: map[unit]int{}}

	pool := s.cart.Runs().NotIn(reserved).Where(func(run *units.Run) bool {
		isWanted := slices.ContainsFunc(offers, func(i int) bool { return s.bids[i].Involves(run.Line) })
		return isWanted && !run.Is(units.Claimed|units.Uncounted)
	})

	var others []int

	for _, i := range offers {
		lost[i] = wire.LostOutbid

		if s.bids[i].IsIndependent() {
			pool = c.addIndependent(i, pool)
			continue
		}

		others = append(others, i)

		if s.alone[i].Saving > s.offers[i].Budget {
			lost[i] = wire.LostExhausted // unless it wins fewer units
		}
	}

	var claimed []units.Span

	picks = make([]Pick, 0, min(len(offers), len(pool)))

	for _, g := range c.groups(others, pool) {
		best := c.search(g)
		claimed = append(claimed, best.claimed...)

		for _, i := range best.offers {
			use := s.use(i)
			use.Excluded = units.Union(use.Excluded, reserved)
			picks = append(picks, Pick{Offer: i, Use: use})
		}
	}

	return c.fill(picks, pool.NotIn(units.Union(claimed)), lost)
}

// addIndependent enters a promotion for its lines. It returns the pool split so that the promotion
// applies to each run entirely or not at all.
func (c *competition) addIndependent(offer int, pool units.Runs) units.Runs {
	for line := range c.independent {
		if c.bids[offer].Involves(line) {
			c.independent[line] = append(c.independent[line], offer)
		}
	}

	excluded := c.use(offer).Excluded
	if len(excluded) == 0 {
		return pool
	}

	return append(pool.In(excluded), pool.NotIn(excluded)...)
}

// winner returns the independent promotion with the largest unrounded saving on a run, or -1. The
// oldest wins a tie.
func (c *competition) winner(run units.Run) int {
	if len(c.independent[run.Line]) == 0 {
		return -1
	}

	key := unit{run.Line, run.First}
	if known, ok := c.winners[key]; ok {
		return known
	}

	best, most := -1, promo.Saving{}

	for _, i := range c.independent[run.Line] {
		if saving := c.bids[i].SavingOn(run); saving.Compare(most) > 0 {
			best, most = i, saving
		}
	}

	c.winners[key] = best

	return best
}

// fill gives each unit its best independent promotion, and appends those to picks. If what one wins
// exceeds its budget, its units go to the next best.
func (c *competition) fill(picks []Pick, pool units.Runs, lost []string) []Pick {
	won := make([]units.Runs, len(c.offers))

	for len(pool) > 0 && !c.work.isCancelled() {
		for _, run := range pool {
			if winner := c.winner(run); winner >= 0 {
				won[winner] = append(won[winner], run)
			}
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
	matching := c.cart.Runs().Where(func(run *units.Run) bool { return c.bids[offer].Involves(run.Line) })
	if matching.Count() == won.Count() {
		return nil
	}

	return matching.NotIn(won.Set()).Set()
}

func (c *competition) exceedsBudget(offer int, won units.Runs) bool {
	budget := c.offers[offer].Budget
	if c.alone[offer].Saving <= budget {
		return false
	}

	claim, _ := c.claim(offer, won) // an independent promotion has no condition

	return claim.Saving > budget
}

// withdraw removes an independent promotion from the competition.
func (c *competition) withdraw(offer int) {
	for line := range c.independent {
		if position, found := slices.BinarySearch(c.independent[line], offer); found {
			c.independent[line] = slices.Delete(c.independent[line], position, position+1)
		}
	}

	maps.DeleteFunc(c.winners, func(_ unit, winner int) bool { return winner == offer })
}

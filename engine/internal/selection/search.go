package selection

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
)

// group is a set of promotions that are connected by shared units.
type group struct {
	offers []int // oldest first
	pool   units.Runs
}

// groups partitions the promotions that are not independent.
func (c *competition) groups(offers []int, pool units.Runs) (groups []*group) {
	if len(offers) == 0 {
		return nil
	}

	// Each promotion points to an older one of its group, and the oldest to itself.
	older := make([]int, len(c.offers))
	oldest := func(i int) int {
		for older[i] != i {
			older[i] = older[older[i]]
			i = older[i]
		}

		return i
	}

	firstOnLine := slices.Repeat([]int{-1}, len(c.independent))

	for _, i := range offers {
		older[i] = i

		for line, first := range firstOnLine {
			switch {
			case !c.bids[i].Involves(line):
			case first < 0:
				firstOnLine[line] = i
			default:
				a, b := oldest(first), oldest(i)
				older[max(a, b)] = min(a, b)
			}
		}
	}

	byOldest := map[int]*group{}

	for _, i := range offers {
		if oldest(i) == i {
			byOldest[i] = new(group)
			groups = append(groups, byOldest[i])
		}

		g := byOldest[oldest(i)]
		g.offers = append(g.offers, i)
	}

	for _, run := range pool {
		if first := firstOnLine[run.Line]; first >= 0 {
			g := byOldest[oldest(first)]
			g.pool = append(g.pool, run)
		}
	}

	return groups
}

// search returns the best sequence that it finds for a group. Groups share no lines, so the exact
// searches of a cart together cost no more than 64 evaluations of it.
func (c *competition) search(g *group) sequence {
	if len(g.offers) <= exactGroupMax {
		return c.searchExactly(sequence{}, g.offers, g.pool)
	}

	return c.searchGreedily(g)
}

// searchExactly returns the best continuation of prefix. Shorter sequences and older promotions win
// ties.
func (c *competition) searchExactly(prefix sequence, offers []int, pool units.Runs) sequence {
	best := prefix

	for _, i := range offers {
		if slices.Contains(prefix.offers, i) {
			continue
		}

		move, ok := c.try(i, pool)
		if !ok {
			continue
		}

		found := c.searchExactly(prefix.then(move), offers, pool.NotIn(move.Units))

		// A free item of unknown price gains nothing, but is better than none.
		order := found.gain.Compare(best.gain)
		if order > 0 || order == 0 && move.Saving == 0 && len(found.offers) > len(best.offers) {
			best = found
		}
	}

	return best
}

// searchGreedily tries two orders: by gain, which starts with the best single promotion, and by gain
// per claimed unit.
func (c *competition) searchGreedily(g *group) sequence {
	var moves []move

	for _, i := range g.offers {
		if first, ok := c.tryFirst(i, g.pool); ok && first.isWorthwhile() {
			moves = append(moves, first)
		}
	}

	slices.SortStableFunc(moves, func(a, b move) int { return b.gain.Compare(a.gain) })
	best := c.takeInOrder(moves, g.pool)

	slices.SortStableFunc(moves, func(a, b move) int { return cmp.Compare(b.gain.Amount/b.size, a.gain.Amount/a.size) })
	if denser := c.takeInOrder(moves, g.pool); denser.gain.Compare(best.gain) > 0 {
		return denser
	}

	return best
}

// takeInOrder adds each promotion that still gains on the units that the earlier ones leave.
func (c *competition) takeInOrder(moves []move, pool units.Runs) (taken sequence) {
	for i, next := range moves {
		ok := true

		if i > 0 {
			if c.work.isSpent() {
				break
			}

			next, ok = c.try(next.offer, pool)
		}

		if ok && next.isWorthwhile() {
			taken, pool = taken.then(next), pool.NotIn(next.Units)
		}
	}

	return taken
}

// move is the effect of adding one promotion to a sequence.
type move struct {
	promo.Claim
	offer int
	gain  promo.Saving
	size  int64 // claimed units, and at least 1
}

func (m *move) isWorthwhile() bool {
	order := m.gain.Compare(promo.Saving{})

	return order > 0 || order == 0 && m.Saving == 0
}

func (s sequence) then(m move) sequence {
	return sequence{
		offers:  append(slices.Clip(s.offers), m.offer),
		claimed: append(slices.Clip(s.claimed), m.Units...),
		gain:    s.gain.Plus(m.gain),
	}
}

// try evaluates a promotion on pool. It returns false if it has no effect or exceeds its budget.
func (c *competition) try(offer int, pool units.Runs) (move, bool) {
	if c.work.isCancelled() {
		return move{}, false
	}

	claim, _ := c.claim(offer, pool) // a decline has no effect

	return c.moveOf(offer, claim, pool)
}

// tryFirst is try for the whole pool of a group. It reuses the promotion's result on its own, unless
// gifts have taken some of its lines' units.
func (c *competition) tryFirst(offer int, pool units.Runs) (move, bool) {
	if slices.ContainsFunc(c.reserved, func(span units.Span) bool { return c.bids[offer].Involves(span.Line) }) {
		return c.try(offer, pool)
	}

	return c.moveOf(offer, c.alone[offer], pool)
}

func (c *competition) moveOf(offer int, claim promo.Claim, pool units.Runs) (move, bool) {
	if !claim.HasEffect() || claim.Saving > c.offers[offer].Budget {
		return move{}, false
	}

	claimed := pool.In(claim.Units)
	m := move{Claim: claim, offer: offer, gain: promo.Saving{Amount: claim.Saving}, size: max(claimed.Count(), 1)}

	for _, run := range claimed {
		if winner := c.winner(run); winner >= 0 {
			m.gain = m.gain.Minus(c.bids[winner].SavingOn(run))
		}
	}

	return m, true
}

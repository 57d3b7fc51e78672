package selection

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// group is a set of promotions that are connected by shared units.
type group struct {
	offers []int // oldest first
	pool   units.Runs
}

// groups partitions the promotions that are not independent.
func (c *competition) groups(offers []int, pool units.Runs) (groups []group) {
	if len(offers) == 0 {
		return nil
	}

	// Each promotion points to an older one of its group, and the oldest to itself.
	older := c.work.indexes.Make(len(c.offers))
	oldest := func(i int) int {
		for older[i] != i {
			older[i] = older[older[i]]
			i = older[i]
		}

		return i
	}

	firstOnLine := slices.Repeat([]int{-1}, len(c.lines))

	for _, i := range offers {
		older[i] = i

		for _, line := range c.entries[i].bid.Lines() {
			if firstOnLine[line] < 0 {
				firstOnLine[line] = i
			}

			a, b := oldest(firstOnLine[line]), oldest(i)
			older[max(a, b)] = min(a, b)
		}
	}

	groups = make([]group, 0, len(offers))
	positions := c.work.indexes.Make(len(c.offers)) // of each group, by its oldest promotion

	for _, i := range offers {
		if oldest(i) == i {
			positions[i] = len(groups)
			groups = append(groups, group{c.work.indexes.Empty(exactGroupMax), c.work.runs.Empty(1 + len(c.entries[i].bid.Lines()))})
		}

		g := &groups[positions[oldest(i)]]
		g.offers = append(g.offers, i)
	}

	for _, run := range pool {
		if first := firstOnLine[run.Line]; first >= 0 {
			g := &groups[positions[oldest(first)]]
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

		move, ok := c.tryAfter(prefix, i, pool)
		if !ok {
			continue
		}

		found := prefix.then(move)
		if len(found.offers) < len(offers) {
			found = c.searchExactly(found, offers, c.without(pool, move.Units))
		}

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
			taken, pool = taken.then(next), c.without(pool, next.Units)
		}
	}

	return taken
}

// move is the effect of adding one promotion to a sequence.
type move struct {
	discount.Claim
	offer int
	gain  discount.Saving
	size  int64 // claimed units, and at least 1
}

func (m *move) isWorthwhile() bool {
	order := m.gain.Compare(discount.Saving{})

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

// tryAfter is try for the pool that prefix leaves.
func (c *competition) tryAfter(prefix sequence, offer int, pool units.Runs) (move, bool) {
	if len(prefix.offers) > 0 || len(c.reserved) > 0 {
		return c.try(offer, pool)
	}

	c.work.spendOn(c.entries[offer].alone, pool) // the count affects prices, so it ignores the shortcut

	return c.moveOf(offer, c.entries[offer].alone, pool)
}

// tryFirst is try for the whole pool of a group. It reuses the promotion's result on its own, unless
// gifts have taken some of its lines' units.
func (c *competition) tryFirst(offer int, pool units.Runs) (move, bool) {
	if slices.ContainsFunc(c.reserved, func(span units.Span) bool { return c.entries[offer].bid.Involves(span.Line) }) {
		return c.try(offer, pool)
	}

	return c.moveOf(offer, c.entries[offer].alone, pool)
}

func (c *competition) moveOf(offer int, claim discount.Claim, pool units.Runs) (move, bool) {
	if !claim.HasEffect() || claim.Saving > c.offers[offer].Budget {
		return move{}, false
	}

	claimed := pool.AppendIn(c.work.runs.Empty(len(claim.Units)), claim.Units)
	m := move{Claim: claim, offer: offer, gain: discount.Saving{Amount: claim.Saving}, size: max(claimed.Count(), 1)}

	for _, run := range claimed {
		if winner := c.winner(run); winner >= 0 {
			m.gain = m.gain.Minus(c.entries[winner].bid.SavingOn(run))
		}
	}

	return m, true
}

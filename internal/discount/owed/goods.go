package owed

// Line is a line of purchased units.
type Line struct {
	Count int64
	Value int64 // that a discount on the whole order applies to; 0 for shipping and fees

	// Measure is that of a measured line, which has one unit, or else 0.
	Measure int64

	// Article is the index of the order's first line whose units are interchangeable with these.
	Article int
}

// Move takes units from a line of an order to a line of the changed order.
type Move struct {
	From, To int
	Count    int64
}

// Goods relates the lines of an order before and after a change. Units without a move are removed or
// added.
type Goods struct {
	Before, After []Line
	Moves         []Move
}

// Pair moves as many of the remaining units as it can between lines that match, in order.
func (g *Goods) Pair(matches func(from, to int) bool) {
	removed, added := g.Removed(), g.Added()

	open := 0 // the lines before it have no units left

	for from := range removed {
		for open < len(added) && added[open] <= 0 {
			open++
		}

		for to := open; to < len(added) && removed[from] > 0; to++ {
			count := min(removed[from], added[to])
			if count <= 0 || !matches(from, to) {
				continue
			}

			g.Moves = append(g.Moves, Move{From: from, To: to, Count: count})
			removed[from] -= count
			added[to] -= count
		}
	}
}

// PairInPlace is Pair for lines that have the same position.
func (g *Goods) PairInPlace(matches func(from, to int) bool) {
	removed, added := g.Removed(), g.Added()

	for line := range min(len(removed), len(added)) {
		if count := min(removed[line], added[line]); count > 0 && matches(line, line) {
			g.Moves = append(g.Moves, Move{From: line, To: line, Count: count})
		}
	}
}

// Removed returns the removed units of each line before the change.
func (g *Goods) Removed() []int64 {
	removed := counts(g.Before)
	for _, move := range g.Moves {
		removed[move.From] -= move.Count
	}

	return removed
}

// Added returns the added units of each line after the change.
func (g *Goods) Added() []int64 {
	added := counts(g.After)
	for _, move := range g.Moves {
		added[move.To] -= move.Count
	}

	return added
}

// Carry moves an amount per line along with the units. The share of removed units or measure is dropped.
func (g *Goods) Carry(amounts []int64) []int64 {
	portions := make([]Portion, len(g.Before))
	for line := range portions {
		portions[line] = Portion{Amount: at(amounts, line), Of: g.Before[line].Count}
	}

	carried := make([]int64, len(g.After))
	for _, move := range g.Moves {
		share := portions[move.From].Take(move.Count)
		if before, after := g.Before[move.From].Measure, g.After[move.To].Measure; after < before {
			share = Prorate(share, after, before)
		}

		carried[move.To] += share
	}

	return carried
}

// onAdded returns the share of the added units in an amount per line.
func (g *Goods) onAdded(amounts []int64) []int64 {
	shares := g.Added()

	for line, count := range shares {
		if count > 0 {
			shares[line] = Prorate(amounts[line], count, g.After[line].Count)
		}
	}

	return shares
}

func counts(lines []Line) []int64 {
	all := make([]int64, len(lines))
	for i := range lines {
		all[i] = lines[i].Count
	}

	return all
}

func values(lines []Line) []int64 {
	all := make([]int64, len(lines))
	for i := range lines {
		all[i] = lines[i].Value
	}

	return all
}

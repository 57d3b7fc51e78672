package discount

import (
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// OnLines returns an item step of an order with the lines from as a step of the same order with the
// lines to, which may be split, merged, reordered or extended. It leaves out the units that the step
// added. It returns false if the step has no allocation, or if some of its units are gone.
func (s *Step) OnLines(from, to []Item) (Step, bool) {
	if !s.ByUnit || s.Discount == nil || s.Order != 0 {
		return Step{}, false
	}

	layout := matchLayouts(from, to)
	moved := Step{Discount: s.Discount, ByUnit: true, TiesBySource: s.TiesBySource, Lines: make([]int64, len(to))}

	var discounted units.Runs
	for _, one := range s.allocation.discounted {
		for _, span := range layout.move(one.Span) {
			discounted = append(discounted, units.Run{Span: span, Off: one.off})
		}
	}

	moved.Items = discounted.Off()
	moved.allocation = allocation{
		discounted: sharesOf(discounted),
		required:   layout.move(s.allocation.required...),
		withheld:   layout.move(s.allocation.withheld...),
		isSpread:   s.allocation.isSpread,
	}

	for line := range discounted.Groups(units.SameLine) {
		moved.Lines[line[0].Line] = line.Off()

		if len(s.Units) > 0 {
			moved.Units = append(moved.Units, StepUnits{Line: line[0].Line, Free: line.Count()})
		}
	}

	ordered := s.Items
	for _, u := range s.Units {
		ordered -= u.Cost
	}

	return moved, moved.Items == ordered
}

// SharesOnLines is OnLines for an order-level discount: the share of each line follows its units.
func (s *Step) SharesOnLines(from, to []Item) (Step, bool) {
	if !s.ByUnit || s.Discount == nil || s.Order == 0 {
		return Step{}, false
	}

	moved := Step{Discount: s.Discount, ByUnit: true, TiesBySource: s.TiesBySource, Order: s.Order, Lines: make([]int64, len(to))}

	for line, spans := range matchLayouts(from, to) {
		share := owed.Portion{Amount: at(s.Lines, line), Of: from[line].Quantity}
		for _, span := range spans {
			moved.Lines[span.Line] += share.Take(span.Count)
		}
	}

	return moved, owed.Sum(moved.Lines) == owed.Sum(s.Lines)
}

// layout lists, for each line of an order, the new positions of its units.
type layout [][]units.Span

// matchLayouts pairs the units that have the same product and price, in order.
func matchLayouts(from, to []Item) layout {
	matched := make(layout, len(from))
	used := make([]int64, len(to))

	for i := range from {
		left := from[i].Quantity

		for k := 0; k < len(to) && left > 0; k++ {
			count := min(left, to[k].Quantity-used[k])
			if count <= 0 || !from[i].IsSame(&to[k]) || !from[i].IsAtPriceOf(&to[k]) {
				continue
			}

			matched[i] = append(matched[i], units.Span{Line: k, First: used[k], Count: count})
			used[k] += count
			left -= count
		}
	}

	return matched
}

// move returns the new positions of the units that still exist.
func (l layout) move(spans ...units.Span) units.Set {
	var moved []units.Span

	for _, span := range spans {
		if span.Line >= len(l) {
			continue
		}

		var offset int64
		for _, target := range l[span.Line] {
			first, end := max(span.First-offset, 0), min(span.End()-offset, target.Count)
			if first < end {
				moved = append(moved, units.Span{Line: target.Line, First: target.First + first, Count: end - first})
			}

			offset += target.Count
		}
	}

	return units.Union(moved)
}

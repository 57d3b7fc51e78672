package discount

import (
	"cmp"
	"iter"
	"slices"
)

// LineIndex finds the lines of a product without comparing it with every line.
type LineIndex struct {
	items []Item
	first map[string]int // line + 1, by leadingID
	next  []int          // line + 1 of the next one with the same leadingID, or 0
}

// IndexLines returns the index of items, which must not change while it is in use.
func IndexLines(items []Item) LineIndex {
	x := LineIndex{items: items, first: make(map[string]int, len(items)), next: make([]int, len(items))}

	for line := range slices.Backward(x.next) {
		id := items[line].leadingID()
		x.next[line], x.first[id] = x.first[id], line+1
	}

	return x
}

// Same yields in ascending order the lines for which Item.IsSame holds.
func (x LineIndex) Same(product *Item) iter.Seq[int] {
	return func(yield func(int) bool) {
		for line := x.first[product.leadingID()] - 1; line >= 0; line = x.next[line] - 1 {
			if x.items[line].IsSame(product) && !yield(line) {
				return
			}
		}
	}
}

// leadingID is equal for any two lines that are the same product.
func (it *Item) leadingID() string { return cmp.Or(it.SourceID, it.SKUID, it.ProductID) }

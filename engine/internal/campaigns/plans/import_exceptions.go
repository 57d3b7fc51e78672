package plans

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// Within a list that takes precedence, a row is an exception to the more general rows that it overlaps: "everything 20%
// off, but the mug stays at its regular price", or "6.00, but 8.00 in the north".

// breadth classifies the products of a row, from the most general.
type breadth int

const (
	allProducts breadth = iota
	collections
	severalProducts
	oneProduct
	oneSKU
)

// specificity orders rows by their products, then by whether they name stores, and then by their start.
type specificity struct {
	breadth   breadth
	hasStores int
	start     int64
}

func compareSpecificity(a, b specificity) int {
	return cmp.Or(cmp.Compare(a.breadth, b.breadth), cmp.Compare(a.hasStores, b.hasStores), cmp.Compare(a.start, b.start))
}

func (s *shop) specificityOf(row *extent) specificity {
	t := &row.edit.after
	of := specificity{hasStores: min(len(t.Stores), 1), start: t.Start}

	switch {
	case len(s.targetsOf(t)) == 0:
		of.breadth = allProducts
	case row.items == nil:
		of.breadth = collections
	case len(row.items) > 1:
		of.breadth = severalProducts
	case row.items[0].Kind == catalog.DocumentProduct:
		of.breadth = oneProduct
	default:
		of.breadth = oneSKU
	}

	return of
}

// placeExceptions sets the catalog.Listing.Place of the rows that overlap. The others keep one rank, which spares a cart
// the comparison.
func (s *shop) placeExceptions(own *extentIndex) {
	rows := without(own.all, func(row *extent) bool { return !own.hasOverlap(row) })

	levels := make([]specificity, len(rows))
	for i, row := range rows {
		levels[i] = s.specificityOf(row)
	}

	distinct := slices.Compact(slices.SortedFunc(slices.Values(levels), compareSpecificity))

	for i, row := range rows {
		place, _ := slices.BinarySearchFunc(distinct, levels[i], compareSpecificity)
		row.edit.after.Listing.Place = uint16(place) // a file has fewer rows
	}
}

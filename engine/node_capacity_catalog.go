package engine

// objectBytes is the size of one catalog object.
type objectBytes struct {
	heap     int64 // with its indexes and its compiled form
	snapshot int64
}

// catalogHeadroomPercent is the garbage that the Go runtime may hold besides the catalog. It is twice the
// part that has pointers; see machine.Memory.HeapLimit.
const catalogHeadroomPercent = 130

// catalogBytes uses the sizes of the reference retailer's objects; see docs/operations/capacity.md.
func catalogBytes(q *CapacityQuestion) (total objectBytes) {
	for _, kind := range []struct {
		count int64
		each  objectBytes
	}{
		{q.Products, objectBytes{heap: 800, snapshot: 250}},
		{q.LivePromotions, objectBytes{heap: 6000, snapshot: 1250}},
		{q.EndedPromotions, objectBytes{heap: 2000, snapshot: 1250}},
	} {
		total.heap += kind.count * kind.each.heap
		total.snapshot += kind.count * kind.each.snapshot
	}

	return total
}

package engine

// objectBytes is the size of one catalog object.
type objectBytes struct {
	heap     int64 // with its indexes and its compiled form
	snapshot int64
}

// catalogBytes uses the sizes of the reference retailer's objects; see docs/operations/capacity.md.
func catalogBytes(q *CapacityQuestion) (total objectBytes) {
	for _, kind := range []struct {
		count int64
		each  objectBytes
	}{
		{q.Products, objectBytes{heap: 800, snapshot: 260}},
		{q.LivePromotions, objectBytes{heap: 6000, snapshot: 800}},
		{q.EndedPromotions, objectBytes{heap: 1450, snapshot: 800}},
	} {
		total.heap += kind.count * kind.each.heap
		total.snapshot += kind.count * kind.each.snapshot
	}

	return total
}

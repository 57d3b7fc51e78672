package promo

// targetFilter rules out most of the lines that a list of targets does not match, without comparing
// each line with each target. It has one bit for each ID of the targets.
type targetFilter [4]uint64

// newTargetFilter returns false if the targets can match a line that has none of their IDs and no
// catalog data.
func newTargetFilter(targets []Target) (f targetFilter, ok bool) {
	for i := range targets {
		t := &targets[i]
		if t.SourceID == unnamedLines || t.isPositional() {
			return f, false
		}

		f.add(t.ID)
		f.add(t.SourceID)
	}

	return f, len(targets) > 0
}

// excludes reports whether the line certainly matches no target.
func (f *targetFilter) excludes(it *Item) bool {
	matchesByIDOnly := it.Known == nil && it.Role != RoleShipping

	return matchesByIDOnly && !f.has(it.SourceID) && !f.has(it.ProductID) && !f.has(it.SKUID)
}

func (f *targetFilter) add(id string) {
	if id != "" {
		bit := bitOfID(id)
		f[bit/64] |= 1 << (bit % 64)
	}
}

func (f *targetFilter) has(id string) bool {
	if id == "" {
		return false
	}

	bit := bitOfID(id)

	return f[bit/64]&(1<<(bit%64)) != 0
}

// bitOfID hashes the last and the middle byte of a nonempty ID.
func bitOfID(id string) uint8 { return id[len(id)-1] + 23*id[len(id)/2] }

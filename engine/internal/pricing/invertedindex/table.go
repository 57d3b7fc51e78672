package invertedindex

import (
	"cmp"
	"slices"
)

// tablePages keeps a lookup within a few cache lines, and a page cheap to copy.
const tablePages = 256

// Table maps keys to IDs. To fit a pair in 8 bytes it keeps only the lower half of the key, so
// callers must verify what they find.
type Table struct {
	pages [][]uint64 // sorted pairs; nil until the first is added
	owned []bool     // the pages that no other table has; nil if even the list of pages is shared
	pairs int

	filter   keyFilter
	filtered int // keys added to the filter, including those removed since
}

// NewTable returns an empty table.
func NewTable() Table { return Table{filter: newKeyFilter(0)} }

// Fork returns a copy to modify. The original may only be read from then on.
func (t *Table) Fork() Table {
	next := *t
	next.owned = nil

	return next
}

// Len returns the number of pairs.
func (t *Table) Len() int { return t.pairs }

func pairOf(k Key, id uint32) uint64 { return uint64(k)<<32 | uint64(id) }

// ownPage returns the page of a key for modifying.
func (t *Table) ownPage(k Key) *[]uint64 {
	if t.owned == nil {
		shared := t.pages
		t.pages, t.owned = make([][]uint64, tablePages), make([]bool, tablePages)
		copy(t.pages, shared)
	}

	page := &t.pages[k%tablePages]
	if !t.owned[k%tablePages] {
		*page, t.owned[k%tablePages] = slices.Clone(*page), true
	}

	return page
}

// Add posts an ID under each key.
func (t *Table) Add(keys []Key, id uint32) {
	for _, k := range keys {
		page := t.ownPage(k)

		if i, found := slices.BinarySearch(*page, pairOf(k, id)); !found {
			*page = slices.Insert(*page, i, pairOf(k, id))
			t.pairs++
		}

		t.filter.add(k)
	}

	t.filtered += len(keys)
	if t.filtered > t.filter.capacity() {
		t.rebuildFilter()
	}
}

func (t *Table) rebuildFilter() {
	t.filter, t.filtered = newKeyFilter(2*t.pairs), t.pairs

	for _, page := range t.pages {
		for _, pair := range page {
			t.filter.add(Key(pair >> 32))
		}
	}
}

// Remove reverses Add.
func (t *Table) Remove(keys []Key, id uint32) {
	for _, k := range keys {
		page := t.ownPage(k)

		if i, found := slices.BinarySearch(*page, pairOf(k, id)); found {
			*page = slices.Delete(*page, i, i+1)
			t.pairs--
		}
	}
}

// from returns the rest of a page, starting with the pairs of a key.
func (t *Table) from(k Key) []uint64 {
	if t.pairs == 0 || !t.filter.mayHave(k) {
		return nil
	}

	page := t.pages[k%tablePages]
	start, _ := slices.BinarySearch(page, pairOf(k, 0))

	return page[start:]
}

// AppendIDs appends the IDs under each key.
func (t *Table) AppendIDs(dst []uint32, keys ...Key) []uint32 {
	for _, k := range keys {
		for _, pair := range t.from(k) {
			if pair != pairOf(k, uint32(pair)) {
				break
			}

			dst = append(dst, uint32(pair))
		}
	}

	return dst
}

// Has reports whether any ID is under a key.
func (t *Table) Has(k Key) bool { return t.count(k, 1) > 0 }

// count returns the number of IDs under a key, up to limit.
func (t *Table) count(k Key, limit int) (n int) {
	pairs := t.from(k)
	for n < min(limit, len(pairs)) && pairs[n] == pairOf(k, uint32(pairs[n])) {
		n++
	}

	return n
}

// Rarest returns the need under which to post an object. Any of them is correct. The least used one
// keeps thousands of offers from piling up under a product that they all need.
func (t *Table) Rarest(needs []Need) Need {
	const countMax = 64

	if len(needs) == 0 {
		return Need{Always}
	}

	usage := func(n Need) (most int) {
		for _, k := range n {
			most = max(most, t.count(k, countMax))
		}

		return most
	}

	return slices.MinFunc(needs, func(a, b Need) int { return cmp.Compare(usage(a), usage(b)) })
}

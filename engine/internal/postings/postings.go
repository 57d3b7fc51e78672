package postings

import (
	"cmp"
	"math"
	"slices"

	"github.com/RaduBerinde/btreemap"
)

// NewTree returns an empty tree.
func NewTree[K, V any](compare func(a, b K) int) *btreemap.BTreeMap[K, V] {
	const degree = 32

	return btreemap.New[K, V](degree, compare)
}

// ForkTree returns a copy-on-write copy of a tree that is no longer modified. Clone writes to its
// receiver, so it gets a private one.
func ForkTree[K, V any](tree *btreemap.BTreeMap[K, V]) *btreemap.BTreeMap[K, V] {
	private := *tree

	return private.Clone()
}

// Table maps keys to IDs. To fit a pair in 8 bytes it keeps only the lower half of the key, so
// callers must verify what they find.
type Table struct {
	pairs *btreemap.BTreeMap[uint64, struct{}]

	filter   keyFilter
	filtered int // keys added to the filter, including those removed since
}

// NewTable returns an empty table.
func NewTable() Table {
	return Table{pairs: NewTree[uint64, struct{}](cmp.Compare[uint64]), filter: newKeyFilter(0)}
}

// Fork returns a copy to modify. The original may only be read from then on.
func (t *Table) Fork() Table {
	return Table{pairs: ForkTree(t.pairs), filter: t.filter, filtered: t.filtered}
}

// Len returns the number of pairs.
func (t *Table) Len() int { return t.pairs.Len() }

func pairOf(k Key, id uint32) uint64 { return uint64(k)<<32 | uint64(id) }

// Add posts an ID under each key.
func (t *Table) Add(keys []Key, id uint32) {
	for _, k := range keys {
		t.pairs.ReplaceOrInsert(pairOf(k, id), struct{}{})
		t.filter.add(k)
	}

	t.filtered += len(keys)
	if t.filtered > t.filter.capacity() {
		t.rebuildFilter()
	}
}

func (t *Table) rebuildFilter() {
	t.filter, t.filtered = newKeyFilter(2*t.pairs.Len()), t.pairs.Len()

	for pair := range t.pairs.Ascend(btreemap.Min[uint64](), btreemap.Max[uint64]()) {
		t.filter.add(Key(pair >> 32))
	}
}

// Remove reverses Add.
func (t *Table) Remove(keys []Key, id uint32) {
	for _, k := range keys {
		t.pairs.Delete(pairOf(k, id))
	}
}

func (t *Table) each(k Key, yield func(id uint32) bool) {
	first, last := btreemap.GE(pairOf(k, 0)), btreemap.LE(pairOf(k, math.MaxUint32))

	t.pairs.AscendFunc(first, last, func(pair uint64, _ struct{}) bool { return yield(uint32(pair)) })
}

// AppendIDs appends the IDs under each key.
func (t *Table) AppendIDs(dst []uint32, keys ...Key) []uint32 {
	for _, k := range keys {
		if !t.filter.mayHave(k) {
			continue
		}

		t.each(k, func(id uint32) bool {
			dst = append(dst, id)
			return true
		})
	}

	return dst
}

// Has reports whether any ID is under a key.
func (t *Table) Has(k Key) bool { return t.count(k, 1) > 0 }

// count returns the number of IDs under a key, up to limit.
func (t *Table) count(k Key, limit int) (n int) {
	if !t.filter.mayHave(k) {
		return 0
	}

	t.each(k, func(uint32) bool {
		n++
		return n < limit
	})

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

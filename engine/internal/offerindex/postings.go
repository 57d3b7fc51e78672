package offerindex

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"github.com/RaduBerinde/btreemap"
	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/promo"
)

// key is the hash of a promo.LineKey. A collision can only add a candidate.
type key uint64

const (
	everyCart    key = iota + 1 // for offers and collections without needs
	noEffectCart                // a cart on which offers without effect apply
	anyField                    // something tests a field of lines
)

func keyOf(k promo.LineKey) key {
	const oddMultiplier = 0x9e3779b97f4a7c15

	return key(xxhash.Sum64String(k.Field)*oddMultiplier + xxhash.Sum64String(k.Value))
}

func nameKey(name string) key { return keyOf(promo.LineKey{Value: name}) }

// need is a hashed promo.LineNeed.
type need []key

// hashNeeds also returns the keys under which to register the fields that the needs test.
func hashNeeds(lineNeeds []promo.LineNeed) (needs []need, fields []key) {
	for _, lineNeed := range lineNeeds {
		hashed := make(need, 0, len(lineNeed))

		for _, k := range lineNeed {
			hashed = append(hashed, keyOf(k))
			if k.Field != "" {
				fields = append(fields, anyField, nameKey(k.Field))
			}
		}

		needs = append(needs, distinct(hashed))
	}

	return needs, distinct(fields)
}

func distinct[S ~[]E, E cmp.Ordered](values S) S {
	slices.Sort(values)

	return slices.Compact(values)
}

const treeDegree = 32

// fork returns a copy-on-write copy of a tree that is no longer modified. Clone writes to its
// receiver, so it gets a private one.
func fork[K, V any](tree *btreemap.BTreeMap[K, V]) *btreemap.BTreeMap[K, V] {
	private := *tree

	return private.Clone()
}

// postings maps keys to IDs. To fit a pair in 8 bytes it keeps only the lower half of the key, so
// callers must verify what they find.
type postings struct {
	pairs *btreemap.BTreeMap[uint64, struct{}]

	filter   keyFilter
	filtered int // keys added to the filter, including those removed since
}

func newPostings() postings {
	return postings{pairs: btreemap.New[uint64, struct{}](treeDegree, cmp.Compare[uint64]), filter: newKeyFilter(0)}
}

func (p postings) fork() postings {
	p.pairs = fork(p.pairs)

	return p
}

func pairOf(k key, id uint32) uint64 { return uint64(k)<<32 | uint64(id) }

func (p *postings) add(keys []key, id uint32) {
	for _, k := range keys {
		p.pairs.ReplaceOrInsert(pairOf(k, id), struct{}{})
		p.filter.add(k)
	}

	p.filtered += len(keys)
	if p.filtered > p.filter.capacity() {
		p.rebuildFilter()
	}
}

func (p *postings) rebuildFilter() {
	p.filter, p.filtered = newKeyFilter(2*p.pairs.Len()), p.pairs.Len()

	for pair := range p.pairs.Ascend(btreemap.Min[uint64](), btreemap.Max[uint64]()) {
		p.filter.add(key(pair >> 32))
	}
}

func (p postings) remove(keys []key, id uint32) {
	for _, k := range keys {
		p.pairs.Delete(pairOf(k, id))
	}
}

func (p postings) of(k key) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		if !p.filter.mayHave(k) {
			return
		}

		first, last := btreemap.GE(pairOf(k, 0)), btreemap.LE(pairOf(k, math.MaxUint32))
		p.pairs.AscendFunc(first, last, func(pair uint64, _ struct{}) bool { return yield(uint32(pair)) })
	}
}

// count returns the number of IDs under a key, up to limit.
func (p postings) count(k key, limit int) (n int) {
	for range p.of(k) {
		n++
		if n == limit {
			break
		}
	}

	return n
}

// rarest returns the need under which to post an object. Any of them is correct. The least used one
// keeps thousands of offers from piling up under a product that they all need.
func (p postings) rarest(needs []need) need {
	const countMax = 64

	if len(needs) == 0 {
		return need{everyCart}
	}

	usage := func(n need) (most int) {
		for _, k := range n {
			most = max(most, p.count(k, countMax))
		}

		return most
	}

	return slices.MinFunc(needs, func(a, b need) int { return cmp.Compare(usage(a), usage(b)) })
}

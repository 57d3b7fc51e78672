package offerindex

import (
	"iter"
	"slices"

	"github.com/RaduBerinde/btreemap"
)

// Query selects offers. Results are unexpired, and ordered by campaign and hierarchy.
type Query struct {
	Kinds []Kind
	// NoEffect includes offers that would apply without discounting anything.
	NoEffect bool
	// NearMisses includes offers with a minimum amount whose discount matches no line, unless they
	// are on a Ladder. Offers that miss only their minimum are always included.
	NearMisses bool
	// CreatedAt, if nonzero, includes the offers created in that millisecond, for paging.
	CreatedAt int64
}

// Match returns the offers that may apply to a cart.
func (ix *Index) Match(lines []Line, q Query) []*Entry {
	if ix.entries.Len() == 0 {
		return nil
	}

	cart := ix.keysOf(lines)
	if q.NoEffect {
		cart[noEffectCart] = true
	}

	var found []*Entry
	for _, kind := range q.Kinds {
		found = ix.appendPosted(found, ix.matching[kind], cart)
	}

	found = slices.DeleteFunc(found, func(e *Entry) bool { return !cart.meets(e.discountNeeds) })

	if q.NearMisses {
		found = ix.appendPosted(found, ix.near, cart)
	}

	if q.CreatedAt != 0 {
		for _, e := range ix.eachEntry() {
			if _, created := e.identity(); created == q.CreatedAt {
				found = append(found, e)
			}
		}
	}

	return ix.arrange(found, q.Kinds)
}

// All returns the offers of some kinds, whatever they need.
func (ix *Index) All(wanted []Kind) []*Entry {
	var found []*Entry
	for _, e := range ix.eachEntry() {
		if slices.Contains(wanted, e.kind) {
			found = append(found, e)
		}
	}

	return ix.arrange(found, wanted)
}

func (ix *Index) eachEntry() iter.Seq2[uint32, *Entry] {
	return ix.entries.Ascend(btreemap.Min[uint32](), btreemap.Max[uint32]())
}

// appendPosted appends the entries under the cart's keys whose rules the cart may meet.
func (ix *Index) appendPosted(found []*Entry, p postings, cart cartKeys) []*Entry {
	ids := make([]uint32, 0, len(cart))
	for k := range cart {
		ids = slices.AppendSeq(ids, p.of(k))
	}

	found = slices.Grow(found, len(ids))

	for _, id := range distinct(ids) {
		if _, e, _ := ix.entries.Get(id); cart.meets(e.ruleNeeds) {
			found = append(found, e)
		}
	}

	return found
}

func (ix *Index) arrange(found []*Entry, wanted []Kind) []*Entry {
	found = slices.DeleteFunc(found, func(e *Entry) bool {
		return e.isExpired(ix.view.Time()) || !slices.Contains(wanted, e.kind)
	})
	slices.SortFunc(found, compareEntries)

	return slices.Compact(found)
}

package offerindex

import (
	"iter"
	"slices"

	"github.com/RaduBerinde/btreemap"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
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

// Match returns the offers that may apply to a cart. The result is valid until s is used again.
func (ix *Index) Match(s *Search, lines []productindex.Line, q Query) []*Entry {
	if ix.entries.Len() == 0 {
		return nil
	}

	s.Reset()
	s.setCart(ix, lines, q.NoEffect)

	found := s.found
	for _, kind := range q.Kinds {
		found = ix.appendPosted(found, &ix.matching[kind], s)
	}

	found = slices.DeleteFunc(found, func(e *Entry) bool { return !s.meets(e.discountNeeds) })

	if q.NearMisses {
		found = ix.appendPosted(found, &ix.near, s)
	}

	if q.CreatedAt != 0 {
		for _, e := range ix.eachEntry() {
			if _, created := e.identity(); created == q.CreatedAt {
				found = append(found, e)
			}
		}
	}

	s.found = ix.arrange(found, q.Kinds)

	return s.found
}

// HasSales reports whether any sale is running or scheduled.
func (ix *Index) HasSales() bool { return ix.sales > 0 }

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
func (ix *Index) appendPosted(found []*Entry, table *invertedindex.Table, s *Search) []*Entry {
	if table.Len() == 0 {
		return found
	}

	s.ids = invertedindex.Distinct(table.AppendIDs(s.ids[:0], s.keys...))

	return slices.DeleteFunc(ix.appendEntries(found, s.ids), func(e *Entry) bool { return !s.meets(e.ruleNeeds) })
}

func (ix *Index) arrange(found []*Entry, wanted []Kind) []*Entry {
	found = slices.DeleteFunc(found, func(e *Entry) bool { return !slices.Contains(wanted, e.kind) })
	slices.SortFunc(found, compareEntries)

	return slices.Compact(found)
}

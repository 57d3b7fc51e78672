package offerindex

import (
	"math/bits"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/invertedindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
)

// Search holds the memory of Index.Match. The zero value is ready for use.
type Search struct {
	keys  []invertedindex.Key // of the cart, distinct
	slots []invertedindex.Key // the same as a hash set, with 0 for an empty slot

	ids   []uint32
	found []*Entry
}

// Reset drops the references to the last result.
func (s *Search) Reset() {
	clear(s.found)
	s.found = s.found[:0]
}

func (s *Search) setCart(ix *Index, lines []productindex.Line, noEffect bool) {
	keys := append(s.keys[:0], invertedindex.Always)
	if noEffect {
		keys = append(keys, invertedindex.NoEffect)
	}

	rulesTestFields := ix.links.Has(invertedindex.AnyField)

	for i := range lines {
		keys = lines[i].AppendNameKeys(keys)

		if rulesTestFields {
			keys = lines[i].AppendMetadataKeys(keys, &ix.links)
		}
	}

	// The set is at most half full.
	s.slots = append(s.slots[:0], make([]invertedindex.Key, 2<<bits.Len(uint(len(keys))))...)
	s.keys = keys[:0]

	for _, k := range keys {
		if slot := s.slotOf(k); *slot == 0 {
			*slot = k
			s.keys = append(s.keys, k)
		}
	}
}

// slotOf returns the slot that has a key, or else the empty one where it belongs.
func (s *Search) slotOf(k invertedindex.Key) *invertedindex.Key {
	for i := uint(k); ; i++ {
		if slot := &s.slots[i&uint(len(s.slots)-1)]; *slot == k || *slot == 0 {
			return slot
		}
	}
}

func (s *Search) meets(needs []invertedindex.Need) bool {
	for _, need := range needs {
		if !slices.ContainsFunc(need, func(k invertedindex.Key) bool { return *s.slotOf(k) == k }) {
			return false
		}
	}

	return true
}

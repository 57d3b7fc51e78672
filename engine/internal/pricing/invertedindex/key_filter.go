package invertedindex

import (
	"math/bits"
	"sync/atomic"
)

// keyFilter rules out most keys that have no postings, at the cost of one memory access instead of a
// search. Bits are only ever set, so forks share a filter and read it while another one adds.
type keyFilter []atomic.Uint64

// filterBitsPerKey keeps the false positives of a full filter near 6%.
const filterBitsPerKey = 16

// newKeyFilter returns a filter with room for more than the given number of keys.
func newKeyFilter(keys int) keyFilter {
	return make(keyFilter, 1<<bits.Len(uint(keys*filterBitsPerKey/64)))
}

func (f keyFilter) capacity() int { return len(f) * 64 / filterBitsPerKey }

// locate uses only the lower half of the key, like Table.
func (f keyFilter) locate(k Key) (word *atomic.Uint64, bit uint64) {
	return &f[uint32(k)/64&uint32(len(f)-1)], 1 << (k % 64)
}

func (f keyFilter) add(k Key) {
	word, bit := f.locate(k)
	word.Or(bit)
}

func (f keyFilter) mayHave(k Key) bool {
	word, bit := f.locate(k)

	return word.Load()&bit != 0
}

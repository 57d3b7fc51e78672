package listindex

import (
	"iter"
	"math/bits"
)

const wordBits = 64

// Set is a set of ordinals. The zero value is empty.
type Set []uint64

// Add adds an ordinal.
func (s *Set) Add(ordinal uint32) {
	word := int(ordinal / wordBits)
	if word >= len(*s) {
		*s = append(*s, make(Set, word+1-len(*s))...)
	}

	(*s)[word] |= 1 << (ordinal % wordBits)
}

// Has reports whether the set contains an ordinal.
func (s Set) Has(ordinal uint32) bool {
	word := int(ordinal / wordBits)

	return word < len(s) && s[word]&(1<<(ordinal%wordBits)) != 0
}

// Len returns the number of ordinals.
func (s Set) Len() (n int) {
	for _, word := range s {
		n += bits.OnesCount64(word)
	}

	return n
}

// All iterates in ascending order.
func (s Set) All() iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		for i, word := range s {
			for ; word != 0; word &= word - 1 {
				if !yield(uint32(i*wordBits + bits.TrailingZeros64(word))) {
					return
				}
			}
		}
	}
}

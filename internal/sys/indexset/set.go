package indexset

import "github.com/scrip-engine/scrip/internal/coupon/ordersize"

const wordBits = 64

// Set holds indexes below ordersize.RedemptionsMax. The zero value is empty.
type Set [(ordersize.RedemptionsMax + wordBits - 1) / wordBits]uint64

// Add adds i, which must be in range.
func (s *Set) Add(i int) { s[i/wordBits] |= 1 << (i % wordBits) }

// Has reports whether i was added.
func (s *Set) Has(i int) bool { return i/wordBits < len(s) && s[i/wordBits]&(1<<(i%wordBits)) != 0 }

// IsEmpty reports whether nothing was added.
func (s *Set) IsEmpty() bool { return *s == Set{} }

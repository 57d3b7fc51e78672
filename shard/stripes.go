package shard

import "math/bits"

// stripeSet is a set of stripes locked together, so that a multi-slot command is atomic for readers
// (P1).
//
// Only Apply holds more than one stripe, so their order does not matter. meta is always locked
// after them.
type stripeSet [stripesCount / 64]uint64

func (b *stripeSet) add(slot uint16) {
	i := slot % stripesCount
	b[i/64] |= 1 << (i % 64)
}

func (s *Shard) lockAll(b *stripeSet) { b.each(func(i int) { s.stripes[i].mu.Lock() }) }

func (s *Shard) unlockAll(b *stripeSet) { b.each(func(i int) { s.stripes[i].mu.Unlock() }) }

func (b *stripeSet) each(f func(i int)) {
	for word, rest := range b {
		for ; rest != 0; rest &= rest - 1 {
			f(word*64 + bits.TrailingZeros64(rest))
		}
	}
}

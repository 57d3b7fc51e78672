package shard

import (
	"runtime"

	"github.com/scrip-engine/scrip/coupon"
)

// BloomFilter receives the keys of new codes. Add runs on the goroutine of Apply or Restore before
// readers can find the codes (S7). It must not retain keys.
type BloomFilter interface{ Add(keys ...uint64) }

// BloomKey returns the part of a code's hash that the shard stores and a filter may use: 12 slot
// bits and 28 index bits.
func BloomKey(h coupon.Hash) uint64 { return uint64(h.Slot())<<hashBits | short(h.Lo) }

// addToBloomFilter adds codes before they are issued. Failed ones become false positives.
func (s *Shard) addToBloomFilter(codes []NewCode) {
	s.bloomKeys = s.bloomKeys[:0]
	for i := range codes {
		s.bloomKeys = append(s.bloomKeys, BloomKey(codes[i].Hash))
	}
	s.flushBloomKeys()
}

// flushBloomKeys adds the codes in bloomKeys to the filter, if there is one (S7).
func (s *Shard) flushBloomKeys() {
	if s.cfg.BloomFilter != nil && len(s.bloomKeys) > 0 {
		s.cfg.BloomFilter.Add(s.bloomKeys...)
	}
}

// BloomKeys calls yield with the key of every indexed code until it returns false, for rebuilding a
// filter. Concurrently issued codes may be missed, but are passed to Add. Each slot is scanned
// under its stripe, about 0.1 ms for 24,000 codes.
func (s *Shard) BloomKeys(yield func(key uint64) bool) {
	// Wait for the current entry, which may have added codes to the old filter without issuing them
	// yet.
	s.BetweenEntries(func() {})
	for slot := range s.slots {
		if !s.slotKeys(uint16(slot), yield) {
			return
		}
		runtime.Gosched() // yield to redemptions while unlocked
	}
}

func (s *Shard) slotKeys(slot uint16, yield func(key uint64) bool) bool {
	p := s.rlock(slot)
	defer p.mu.RUnlock()
	x := &s.slots[slot].codeIndex
	more := true
	for i := 0; i < len(x.dir) && more; i += 1 << (x.depth - x.dir[i].depth) {
		x.each(s.arenaOf(slot), &x.dir[i], func(e uint64) {
			more = more && yield(uint64(slot)<<hashBits|e>>x.valueBits())
		})
	}
	return more
}

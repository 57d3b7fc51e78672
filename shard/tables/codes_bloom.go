package tables

import (
	"runtime"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// BloomFilter receives the keys of new codes. Add runs on the goroutine of Apply or Restore before
// readers can find the codes (S7). It must not retain keys.
type BloomFilter interface{ Add(keys ...uint64) }

// BloomKey returns the part of a code's hash that the shard stores and a filter may use: 12 slot
// bits and 28 index bits.
func BloomKey(h coupon.Hash) uint64 { return uint64(h.Slot())<<hashBits | short(h.Lo) }

// AddToFilter adds codes to the Bloom filter before they are issued. Failed ones become false positives.
func (t *Codes) AddToFilter(codes ...NewCode) {
	for i := range codes {
		t.filterKeys = append(t.filterKeys, BloomKey(codes[i].Hash))
	}

	t.flushFilterKeys()
}

func (t *Codes) flushFilterKeys() {
	if t.filter != nil && len(t.filterKeys) > 0 {
		t.filter.Add(t.filterKeys...)
	}

	t.filterKeys = t.filterKeys[:0]
}

// ScanBloomKeys calls yield with the key of every indexed code until it returns false. It opens its
// own views.
func (t *Codes) ScanBloomKeys(yield func(key uint64) bool) {
	// The current entry may have added codes to the old filter without issuing them yet.
	t.locks.awaitEntry()

	for slot := range uint16(coupon.Slots) {
		if !t.slotKeys(slot, yield) {
			return
		}

		runtime.Gosched() // yield to redemptions while unlocked
	}
}

func (t *Codes) slotKeys(slot uint16, yield func(key uint64) bool) (more bool) {
	defer t.locks.viewSlot(slot).Close()

	s := &t.slots[slot]
	more = true

	s.index.entries(s.arena, func(hash, _ uint64) {
		more = more && yield(uint64(slot)<<hashBits|hash)
	})

	return more
}

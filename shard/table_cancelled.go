package shard

import (
	"math/bits"
	"sync/atomic"
)

// Redemptions on cancelled orders are declined. So that other orders can skip the lookup in the
// views, a bit marks each bucket of table_newest.go that ever held a cancelled order. Bits are
// never cleared, even if the order is paid later. Snapshots store them, because the order's record
// is archived after a day.

type cancelledBuckets struct {
	some atomic.Bool
	bits [conflictBuckets / 32]atomic.Uint32
}

func (c *cancelledBuckets) note(rec *Record) {
	if rec.IsCancelled() {
		c.set(orderBucket(rec.Project, rec.OrderName()))
	}
}

func (c *cancelledBuckets) set(place uint64) {
	c.bits[place/32].Or(1 << (place % 32))
	c.some.Store(true)
}

func (c *cancelledBuckets) reset() {
	c.some.Store(false)
	for i := range c.bits {
		c.bits[i].Store(0)
	}
}

// list returns the set buckets in order.
func (c *cancelledBuckets) list() (indexes []uint16) {
	if !c.some.Load() {
		return nil
	}
	for i := range c.bits {
		for word := c.bits[i].Load(); word != 0; word &= word - 1 {
			indexes = append(indexes, uint16(i*32+bits.TrailingZeros32(word)))
		}
	}
	return indexes
}

func (snap *Snapshot) writeCancelled(w *snapshotWriter) {
	w.u32(uint32(len(snap.cancelled)))
	for _, place := range snap.cancelled {
		w.u16(place)
	}
}

// readCancelled reads the section added in version 3. Older snapshots recover only the
// cancellations still in the journal.
func (s *Shard) readCancelled(r *snapshotReader) {
	n, next := r.u32(), uint32(0)
	for ; n > 0 && r.err == nil; n-- {
		place := r.u16()
		if uint32(place) < next {
			r.fail("cancelled orders")
			return
		}
		s.cancelled.set(uint64(place))
		next = uint32(place) + 1
	}
}

// HasCancelled reports whether any order was ever cancelled.
func (s *Shard) HasCancelled() bool { return s.cancelled.some.Load() }

// MaybeCancelled reports whether an order may be cancelled, and returns an upper bound on the
// sequence of its last update.
func (s *Shard) MaybeCancelled(project uint32, name []byte) (seq uint64, maybe bool) {
	place := orderBucket(project, name)
	return s.newest[place].Load(), s.cancelled.bits[place/32].Load()&(1<<(place%32)) != 0
}

package tables

import (
	"math/bits"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/journal"
)

// Redemptions on cancelled orders are declined. So that other orders can skip the lookup in the
// views, a bit marks each bucket of conflicts.go that ever held a cancelled order. Bits are
// never cleared, even if the order is paid later. Snapshots store them, because the order's record
// is archived after a day.

type cancelledBuckets struct {
	some atomic.Bool
	bits [conflictBuckets / 32]atomic.Uint32
}

func (c *cancelledBuckets) note(rec *journal.Record) {
	if rec.IsCancelled() {
		c.set(OrderBucket(rec.Project, rec.OrderName()))
	}
}

func (c *cancelledBuckets) set(place uint64) {
	c.bits[place/32].Or(1 << (place % 32))
	c.some.Store(true)
}

// HasCancelled reports whether any order was ever cancelled.
func (t *Conflicts) HasCancelled() bool { return t.cancelled.some.Load() }

// MaybeCancelled returns OfOrder, and whether the order may be cancelled.
func (t *Conflicts) MaybeCancelled(project uint32, name []byte) (seq uint64, maybe bool) {
	bucket := OrderBucket(project, name)
	return t.newest[bucket].Load(), t.cancelled.bits[bucket/32].Load()&(1<<(bucket%32)) != 0
}

// bucketList is the snapshot section of cancelledBuckets.
type bucketList []uint16

// list returns the set buckets in order.
func (c *cancelledBuckets) list() (indexes bucketList) {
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

func (l bucketList) write(w *snapshotWriter) {
	w.u32(uint32(len(l)))

	for _, bucket := range l {
		w.u16(bucket)
	}
}

// read reads the section added in version 3. Older snapshots recover only the cancellations still in
// the journal.
func (c *cancelledBuckets) read(r *snapshotReader) {
	next := uint64(0)

	for n := r.u32(); n > 0 && r.err == nil; n-- {
		bucket := uint64(r.u16())
		if bucket < next {
			r.fail("cancelled orders")
			return
		}

		c.set(bucket)
		next = bucket + 1
	}
}

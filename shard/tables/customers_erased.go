package tables

import (
	"encoding/binary"
	"sort"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Erase removes the profiles, keys and identifiers of all IDs of a customer. The rows remain as
// tombstones.
func (t *Customers) Erase(customer coupon.ID) {
	ids, now := t.IDs(customer), t.clock.Now()

	for _, id := range ids {
		c, s := t.ByID(id), &t.slots[id.Slot]
		row := t.dropProfile(c)

		s.index.remove(s.arena, row.source().Lo, uint64(c.ordinal))
		clear(row[:16]) // the primary identifier
		row.setFlags(row.flags() | customerErased)
		row.setUpdated(now)

		t.eraseNames(id)
	}

	t.locks.holdShared()

	for _, id := range ids {
		t.addErasure(Forgotten{ID: id, Stamp: now})
	}
}

// TombstoneProject returns the project of an erased customer, or 0 if id has no row.
func (t *Customers) TombstoneProject(id coupon.ID) uint32 {
	s := &t.slots[id.Slot]

	ordinal := uint32(sort.Search(int(s.rows.n), func(i int) bool { return uint32(s.row(uint32(i)).seq()) >= eventNumber(id) }))
	if ordinal == s.rows.n || s.row(ordinal).seq() != id.Seq {
		return 0
	}

	return s.row(ordinal).project()
}

// erasureRowBytes holds an ID and a time. The table lets readers list erasures without scanning
// the history.
const erasureRowBytes = 16

// Forgotten is an erased customer and the replicated time of the erasure.
type Forgotten struct {
	ID    coupon.ID
	Stamp int64
}

func (t *Customers) addErasure(erasure Forgotten) {
	_, row := t.erasures.add(t.common, erasureRowBytes)
	binary.LittleEndian.PutUint64(row, codec.PackID(erasure.ID))
	binary.LittleEndian.PutUint64(row[8:], uint64(erasure.Stamp))

	t.rowBytes += erasureRowBytes
}

// Erasures returns the number of erased IDs.
func (t *Customers) Erasures() uint32 { return t.erasures.n }

// Erasure returns the i-th of the Erasures, in time order.
func (t *Customers) Erasure(i uint32) Forgotten {
	row := t.erasures.at(t.common, i, erasureRowBytes)
	return Forgotten{ID: codec.UnpackID(binary.LittleEndian.Uint64(row)), Stamp: int64(binary.LittleEndian.Uint64(row[8:]))}
}

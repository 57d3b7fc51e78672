package tables

import (
	"encoding/binary"
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// Merge merges a customer into another, whose profile already includes their data. Both IDs must be
// canonical. The old row remains, marked as merged.
func (t *Customers) Merge(from, into CustomerRef) {
	merged, survivor := t.dropProfile(from), t.edit(into)

	flags := survivor.flags() | merged.flags()&customerEmail
	if !merged.guest() {
		flags |= customerAccount
	}

	survivor.setFlags(flags)
	merged.setFlags(merged.flags() | customerMerged)
	merged.touch(t.clock.Now())

	t.locks.holdShared()
	t.addMerge(from.ID(), into.ID())
}

// mergeRowBytes holds the merged ID and the surviving ID.
const mergeRowBytes = 16

func (t *Customers) addMerge(from, into coupon.ID) {
	_, row := t.merges.add(t.common, mergeRowBytes)
	binary.LittleEndian.PutUint64(row, codec.PackID(from))
	binary.LittleEndian.PutUint64(row[8:], codec.PackID(into))

	t.rowBytes += mergeBytes
	t.mergedIDs.join(t.common, from, into)
}

func (t *Customers) mergeAt(i uint32) (from, into coupon.ID) {
	row := t.merges.at(t.common, i, mergeRowBytes)
	return codec.UnpackID(binary.LittleEndian.Uint64(row)), codec.UnpackID(binary.LittleEndian.Uint64(row[8:]))
}

// Canonical returns the surviving ID after all merges. It is safe for concurrent use.
func (t *Customers) Canonical(id coupon.ID) coupon.ID {
	if t.mergedIDs.count.Load() == 0 {
		return id
	}

	return t.mergedIDs.canonical(t.common, id)
}

// Same reports whether two IDs belong to one customer. It is safe for concurrent use, and resolves
// both under one lock, so that a merge cannot separate them.
func (t *Customers) Same(a, b coupon.ID) bool {
	merged := &t.mergedIDs
	if a == b || merged.count.Load() == 0 {
		return a == b
	}

	merged.mu.RLock()
	defer merged.mu.RUnlock()

	return merged.canonicalLocked(t.common, a) == merged.canonicalLocked(t.common, b)
}

// IDs returns all IDs of a customer, starting with the given one. It is safe for concurrent use. It
// must stay inlinable, so that the single-ID case does not allocate.
func (t *Customers) IDs(customer coupon.ID) []coupon.ID {
	if ids := t.mergedIDs.all(t.common, customer); ids != nil {
		return ids
	}

	return []coupon.ID{customer}
}

// mergedIDs groups the IDs of merged customers. A merge moves no counters: they stay where
// rollbacks expect them, and reads sum over all IDs. Its cost is thus independent of past activity.
//
// It is derived from the append-only merge list. Each customer's IDs form a ring.
type mergedIDs struct {
	count atomic.Uint32 // number of rows; readers skip mu while it is 0
	mu    sync.RWMutex  // locked last; guards the fields below
	rows  rows          // mergedIDRow
	index index         // id -> row
}

// mergedIDRow is one ID of a merged customer, 20 bytes:
//
//	0 id u64   8 canonical id u64   16 next row of the ring u32
type mergedIDRow []byte

const mergedIDRowBytes = 20

func (k mergedIDRow) id() uint64            { return binary.LittleEndian.Uint64(k) }
func (k mergedIDRow) canonical() uint64     { return binary.LittleEndian.Uint64(k[8:]) }
func (k mergedIDRow) next() uint32          { return binary.LittleEndian.Uint32(k[16:]) }
func (k mergedIDRow) setID(v uint64)        { binary.LittleEndian.PutUint64(k, v) }
func (k mergedIDRow) setCanonical(v uint64) { binary.LittleEndian.PutUint64(k[8:], v) }
func (k mergedIDRow) setNext(v uint32)      { binary.LittleEndian.PutUint32(k[16:], v) }

func (k *mergedIDs) at(a *arena.Arena, i uint32) mergedIDRow {
	return k.rows.at(a, i, mergedIDRowBytes)
}

func (k *mergedIDs) find(a *arena.Arena, id uint64) (uint32, bool) {
	v, ok := k.index.find(a, codec.SeqHash(id), func(v uint64) bool { return k.at(a, uint32(v)).id() == id })
	return uint32(v), ok
}

// join merges two customers, given their canonical IDs.
func (k *mergedIDs) join(a *arena.Arena, from, into coupon.ID) {
	k.mu.Lock()
	defer k.mu.Unlock()
	f, i := k.row(a, codec.PackID(from)), k.row(a, codec.PackID(into))

	for at := f; ; {
		row := k.at(a, at)
		row.setCanonical(codec.PackID(into))

		if at = row.next(); at == f {
			break
		}
	}

	entry, other := k.at(a, f), k.at(a, i)
	next := entry.next() // swapping successors joins the rings
	entry.setNext(other.next())
	other.setNext(next)
	k.count.Store(k.rows.n)
}

// row finds the row of an id, or makes one that is alone in its ring.
func (k *mergedIDs) row(a *arena.Arena, id uint64) uint32 {
	if i, ok := k.find(a, id); ok {
		return i
	}

	i, b := k.rows.add(a, mergedIDRowBytes)
	row := mergedIDRow(b)
	row.setID(id)
	row.setCanonical(id)
	row.setNext(i)
	k.index.add(a, codec.SeqHash(id), uint64(i))

	return i
}

func (k *mergedIDs) canonical(a *arena.Arena, id coupon.ID) coupon.ID {
	k.mu.RLock()
	defer k.mu.RUnlock()

	return k.canonicalLocked(a, id)
}

// canonicalLocked is mergedIDs.canonical with mu held.
func (k *mergedIDs) canonicalLocked(a *arena.Arena, id coupon.ID) coupon.ID {
	if i, ok := k.find(a, codec.PackID(id)); ok {
		return codec.UnpackID(k.at(a, i).canonical())
	}

	return id
}

// all returns the ids of a customer who has several, else nil.
func (k *mergedIDs) all(a *arena.Arena, id coupon.ID) (ids []coupon.ID) {
	if k.count.Load() == 0 {
		return nil
	}

	k.mu.RLock()
	defer k.mu.RUnlock()
	first, ok := k.find(a, codec.PackID(id))

	if !ok {
		return nil
	}

	for at := first; ; {
		row := k.at(a, at)
		ids = append(ids, codec.UnpackID(row.id()))

		if at = row.next(); at == first {
			return ids
		}
	}
}

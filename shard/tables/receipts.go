package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// The journal record of a change is its idempotency receipt (P3). A single-use code without an
// extra block points to it from its row; all others use the slot's receipt index. Receipts expire
// by replicated time, whether or not they are still indexed.
//
// A multi-code order is indexed by the text of its first requested code, which may be created or
// deleted between retries. If that code exists, it gets a second entry, so that the key cannot also
// redeem it alone.

// Receipts indexes the journal by idempotency key, order and reversed redemption. An entry is in the
// slot of its record. Snapshots store only the position of the sweep, and a restore rebuilds the rest.
type Receipts struct {
	locks   *locks
	clock   *Clock
	journal *Journal
	codes   *Codes // for the receipts that are held in a code's row

	bytes   int64 // of the entries by order; a record's own cost covers the others
	cursors sweepCursors
	slots   [coupon.Slots]receiptSlot
}

type receiptSlot struct {
	arena     *arena.Arena
	keys      index // (anchor, key) or (code, order) -> journal sequence
	reversals index // redemption's sequence -> journal sequence of its newest rollback or return
}

// NoAnchor is the anchor of a key that is scoped only by its slot.
const NoAnchor = 0

func (t *Receipts) open(locks *locks, memory *memory, clock *Clock, journal *Journal, codes *Codes) {
	t.locks, t.clock, t.journal, t.codes = locks, clock, journal, codes
	t.cursors = sweepCursors{1, 1}

	for i := range t.slots {
		s := &t.slots[i]
		s.arena = memory.ofSlot(i)
		s.keys.wide, s.reversals.wide = true, true
	}
}

// edit returns a slot for a change.
func (t *Receipts) edit(slot uint16) *receiptSlot {
	t.locks.holdSlot(slot)
	return &t.slots[slot]
}

// IsLive reports whether the record's key is unexpired at now.
func IsLive(now int64, f journal.Encoded) bool {
	retention := int64(coupon.KeyMemoryMillis)
	if f.Flags()&journal.RecordMinted != 0 {
		retention = coupon.MintedKeyMillis
	}

	return now < f.Stamp()+retention
}

// Matches reports whether f, which may be nil, is the live receipt for (kind, key). A full rollback
// releases a derived key.
func (t *Receipts) Matches(now int64, f journal.Encoded, kind journal.Kind, key coupon.Hash) bool {
	if f == nil || journal.KeyKind(f.Kind()) != journal.KeyKind(kind) || f.Key() != key || !IsLive(now, f) {
		return false
	}

	return f.Flags()&journal.RecordDerived == 0 || !t.isRolledBack(f.ID())
}

// Find returns the live receipt for (kind, anchor, key) in a slot, or nil.
func (t *Receipts) Find(kind journal.Kind, slot uint16, anchor uint64, key coupon.Hash) journal.Encoded {
	return t.findAt(t.clock.Now(), kind, slot, anchor, key)
}

func (t *Receipts) findAt(now int64, kind journal.Kind, slot uint16, anchor uint64, key coupon.Hash) journal.Encoded {
	if key.IsZero() {
		return nil
	}

	return t.search(slot, journal.ReceiptHash(key, anchor), func(f journal.Encoded) bool {
		return t.Matches(now, f, kind, key) && f.AnchoredAt(anchor)
	})
}

// search returns the first record under a hash that matches, or nil.
func (t *Receipts) search(slot uint16, hash uint64, matches func(journal.Encoded) bool) (found journal.Encoded) {
	s := &t.slots[slot]

	s.keys.find(s.arena, hash, func(seq uint64) bool {
		if f := t.journal.Get(seq); f != nil && matches(f) {
			found = f
		}

		return found != nil
	})

	return found
}

// Add indexes f if it is a live receipt, so a key has at most one.
func (t *Receipts) Add(f journal.Encoded) {
	key := f.Key()
	if key.IsZero() || !t.Matches(t.clock.Now(), f, f.Kind(), key) {
		return
	}

	s := t.edit(f.ID().Slot)
	name, anchor := f.Named(), f.Anchor()

	if name != 0 {
		s.keys.add(s.arena, journal.ReceiptHash(key, name), f.Seq())
	}

	if name == 0 || anchor != uint64(journal.NoCode) {
		s.keys.add(s.arena, journal.ReceiptHash(key, anchor), f.Seq())
	}
}

// removeKey undoes Add.
func (t *Receipts) removeKey(f journal.Encoded) {
	key := f.Key()
	if key.IsZero() {
		return
	}

	s := t.edit(f.ID().Slot)
	s.keys.remove(s.arena, journal.ReceiptHash(key, f.Anchor()), f.Seq())

	if name := f.Named(); name != 0 {
		s.keys.remove(s.arena, journal.ReceiptHash(key, name), f.Seq())
	}
}

// AddClaim makes f the only claim for its key, so that a restored shard finds the same one (S1).
func (t *Receipts) AddClaim(f journal.Encoded) {
	if old := t.Find(journal.KindClaim, f.ID().Slot, NoAnchor, f.Key()); old != nil {
		t.removeKey(old)
	}

	t.Add(f)
}

// AddMessage indexes a queue message until its record is archived.
func (t *Receipts) AddMessage(f journal.Encoded) {
	s := t.edit(f.ID().Slot)
	s.keys.add(s.arena, journal.ReceiptHash(f.Key(), NoAnchor), f.Seq())
}

// Message returns the record of a queue message, or nil.
func (t *Receipts) Message(slot uint16, key coupon.Hash) journal.Encoded {
	return t.search(slot, journal.ReceiptHash(key, NoAnchor), func(f journal.Encoded) bool {
		return f.Kind() == journal.KindMessage && f.Key() == key
	})
}

// Remove removes the oldest record from all indexes, when it is archived.
func (t *Receipts) Remove(f journal.Encoded) {
	t.removeKey(f)
	t.removeOrder(f)
	t.removeReversal(f)

	for i := range t.cursors {
		t.cursors[i] = max(t.cursors[i], f.Seq()+1)
	}
}

// reindex adds a restored record to the indexes.
func (t *Receipts) reindex(rec *journal.Record, f journal.Encoded) {
	switch rec.ReversalKind() {
	case journal.KindRollback:
		t.AddRollback(rec)
		t.Add(f)
	case journal.KindReturn:
		t.AddReversal(rec)
		t.Add(f)
	case journal.KindRedeem:
		code := t.codes.At(rec.ID.Slot, rec.Ordinal)
		if isInRow := !code.HasExtra() && code.row.lastUse() == rec.Seq; !isInRow {
			t.addOrder(code, rec)
			t.Add(f)
		}
	case journal.KindCreate:
		if code := t.codes.At(rec.ID.Slot, rec.Ordinal); code.IsGone() { // otherwise it is found by its code
			t.addCreation(code)
		}
	case journal.KindClaim:
		t.AddClaim(f)
	case journal.KindMessage:
		t.AddMessage(f)
	case journal.KindForget, journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindBalance, journal.KindPending, journal.KindCustomer, journal.KindOrder,
		journal.KindOrderRollback, journal.KindPublish, journal.KindSale, journal.KindHappening:
		t.Add(f)
	}
}

func (t *Receipts) measureSlot(slot uint16, m *Tables) {
	s := &t.slots[slot]
	m.Indexes += int64(s.keys.bytes) + int64(s.reversals.bytes)
}

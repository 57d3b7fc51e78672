package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// NewestReversal returns the newest rollback or return of a record, or nil.
func (t *Receipts) NewestReversal(kind journal.Kind, of coupon.ID) (found journal.Encoded) {
	s := &t.slots[of.Slot]

	s.reversals.find(s.arena, codec.SeqHash(of.Seq), func(seq uint64) bool {
		if f := t.journal.Get(seq); f.ReversalKind() == kind && f.Anchor() == codec.PackID(of) {
			found = f
		}

		return found != nil
	})

	return found
}

// ReversedSince reports whether a rollback or return of a record in memory follows the record seen.
func (t *Receipts) ReversedSince(kind journal.Kind, of coupon.ID, seen uint64) bool {
	f := t.NewestReversal(kind, of)
	return f != nil && f.Seq() > seen
}

// isRolledBack reports whether a redemption has a final rollback in memory.
func (t *Receipts) isRolledBack(redemption coupon.ID) bool {
	rollback := t.NewestReversal(journal.KindRollback, redemption)
	return rollback != nil && rollback.Flags()&journal.RecordEnd != 0
}

// AddReversal makes rec the newest of its kind for the record that it reverses.
func (t *Receipts) AddReversal(rec *journal.Record) {
	s, hash := t.edit(rec.Ref.Slot), codec.SeqHash(rec.Ref.Seq)

	if old := t.NewestReversal(rec.Kind, rec.Ref); old != nil {
		s.reversals.remove(s.arena, hash, old.Seq())
	}

	s.reversals.add(s.arena, hash, rec.Seq)
}

// AddRollback is AddReversal for a rollback. A final one releases the redemption's derived key and
// its order.
func (t *Receipts) AddRollback(rec *journal.Record) {
	t.AddReversal(rec)

	redemption := t.journal.ByID(rec.Ref)
	if redemption == nil || rec.Flags&journal.RecordEnd == 0 {
		return
	}

	t.releaseKey(redemption)

	if !rec.IsPast() {
		t.removeOrder(redemption)
	}
}

// releaseKey releases the derived key of a fully rolled-back redemption. An order's key is released
// with its last child.
func (t *Receipts) releaseKey(f journal.Encoded) {
	if f.Flags()&journal.RecordChild == 0 {
		if f.Flags()&journal.RecordDerived != 0 {
			t.removeKey(f)
		}

		return
	}

	var child, order journal.Record
	if journal.DecodeRecord(f, &child) != nil {
		return
	}

	parent := t.journal.ByID(child.Ref)
	if parent == nil || parent.Flags()&journal.RecordDerived == 0 || journal.DecodeRecord(parent, &order) != nil {
		return
	}

	isActive := func(id coupon.ID) bool { return !t.isRolledBack(id) }
	if !slices.ContainsFunc(journal.Children(nil, &order), isActive) {
		t.removeKey(parent)
	}
}

func (t *Receipts) removeReversal(f journal.Encoded) {
	if kind := f.ReversalKind(); kind == journal.KindRollback || kind == journal.KindReturn {
		s := t.edit(f.ID().Slot)
		s.reversals.remove(s.arena, codec.SeqHash(codec.UnpackID(f.Anchor()).Seq), f.Seq())
	}
}

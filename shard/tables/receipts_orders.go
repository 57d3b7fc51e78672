package tables

import (
	"bytes"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// A redemption with an order number is found by its code and that number until it is rolled back. A
// single-use code without an extra block points to its last redemption. Other codes have an entry in
// the slot's receipt index.

func orderHash(ordinal uint32, source []byte) uint64 {
	return xxhash.Sum64(source) ^ codec.SeqHash(uint64(ordinal)|1<<40)
}

// OfOrder returns the code's active redemption for an order, or nil. If past is set, rolled-back
// historical redemptions also match, so that they are not imported twice.
func (t *Receipts) OfOrder(code Code, source []byte, past bool) (oldest journal.Encoded) {
	if len(source) == 0 {
		return nil
	}

	if !code.HasExtra() {
		if !code.row.has(flagUsed) {
			return nil
		}

		if f := t.journal.Get(code.row.lastUse()); t.isActiveFor(f, code, source, past) {
			return f
		}

		return nil
	}

	// Choosing the oldest keeps the result independent of index order.
	t.search(code.place.Slot, orderHash(code.place.Ordinal, source), func(f journal.Encoded) bool {
		isOlder := oldest == nil || f.Seq() < oldest.Seq()
		if isOlder && t.isActiveFor(f, code, source, past) {
			oldest = f
		}

		return false
	})

	return oldest
}

func (t *Receipts) isActiveFor(f journal.Encoded, code Code, source []byte, past bool) bool {
	var rec journal.Record
	if f == nil || f.Kind() != journal.KindRedeem || journal.DecodeRecord(f, &rec) != nil {
		return false
	}

	if rec.Ordinal != code.place.Ordinal || !bytes.Equal(rec.OrderNumber(), source) {
		return false
	}

	return !t.isRolledBack(rec.ID) || past && rec.IsPast()
}

// addOrder indexes a code's redemption by its order.
func (t *Receipts) addOrder(code Code, rec *journal.Record) {
	source := rec.OrderNumber()
	if len(source) == 0 || !code.HasExtra() {
		return
	}

	s := t.edit(rec.ID.Slot)
	s.keys.add(s.arena, orderHash(rec.Ordinal, source), rec.Seq)
	t.bytes += orderIndexCost(rec)
}

// removeOrder undoes addOrder.
func (t *Receipts) removeOrder(f journal.Encoded) {
	if f.Kind() != journal.KindRedeem || f.Flags()&(journal.RecordOrder|journal.RecordDerived) == 0 {
		return
	}

	var rec journal.Record
	if journal.DecodeRecord(f, &rec) != nil {
		return
	}

	source := rec.OrderNumber()
	if len(source) == 0 || !t.codes.At(rec.ID.Slot, rec.Ordinal).HasExtra() {
		return
	}

	if s := t.edit(rec.ID.Slot); s.keys.remove(s.arena, orderHash(rec.Ordinal, source), rec.Seq) {
		t.bytes -= orderIndexCost(&rec)
	}
}

// orderIndexCost returns the budget cost of r's order index entry. It is 0 for commands that predate
// FlagOrder, which must replay unchanged (S1).
func orderIndexCost(r *journal.Record) int64 {
	if r.Flags&journal.RecordOrder == 0 {
		return 0
	}

	return orderIndexBytes
}

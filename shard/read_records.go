package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// These methods return copies of in-memory records. Archived records are in the history.

// LastSeq returns the sequence of the newest record.
func (s *Shard) LastSeq() uint64 { return s.tables.Journal.Committed() }

// Record reads a record by sequence. It returns false if it is missing or archived. If its command
// is still being applied, Record waits for the end of that command.
func (s *Shard) Record(seq uint64, rec *journal.Record) bool { return s.tables.Journal.Copy(seq, rec) }

// AppendEncoded appends the encoded record seq to dst, or nothing if it is not in memory. An
// archived record remains available until it is durable in the history.
func (s *Shard) AppendEncoded(dst []byte, seq uint64) []byte {
	return s.tables.Journal.AppendEncoded(dst, seq)
}

// RecordsOf appends the sequences of in-memory records of the given kinds following after. The scan
// is bounded and ends at upTo.
func (s *Shard) RecordsOf(dst []uint64, after uint64, kinds ...journal.Kind) (found []uint64, upTo uint64) {
	return s.tables.Journal.RecordsOf(dst, after, kinds)
}

// Event reads a record by ID. It returns false if it is missing or archived.
func (s *Shard) Event(id coupon.ID, rec *journal.Record) bool {
	defer s.tables.ViewSlot(id.Slot).Close()
	return s.tables.Journal.ByID(id).CopyTo(rec)
}

// NewestReversal reads the newest rollback or return of a redemption or order. It returns false if
// there is none in memory.
func (s *Shard) NewestReversal(kind journal.Kind, of coupon.ID, rec *journal.Record) bool {
	defer s.tables.ViewSlot(of.Slot).Close()
	return of.Slot < coupon.Slots && s.tables.Receipts.NewestReversal(kind, of).CopyTo(rec)
}

// Message reads the in-memory record of a message and reports whether it exists.
func (s *Shard) Message(slot uint16, key coupon.Hash, rec *journal.Record) bool {
	if slot >= coupon.Slots || key.IsZero() {
		return false
	}

	defer s.tables.ViewSlot(slot).Close()

	return s.tables.Receipts.Message(slot, key).CopyTo(rec)
}

// ReversalReceipt reads the receipt of a rollback or return.
func (s *Shard) ReversalReceipt(kind journal.Kind, of coupon.ID, key coupon.Hash, rec *journal.Record) bool {
	return s.copyReceipt(kind, of.Slot, codec.PackID(of), key, rec)
}

// OrderReceipt reads the receipt of a multi-code order by Order.Name and reports whether it exists.
func (s *Shard) OrderReceipt(slot uint16, name uint64, key coupon.Hash, rec *journal.Record) bool {
	return s.copyReceipt(journal.KindOrder, slot, name, key, rec)
}

// CustomerReceipt reads the receipt of a KindCustomer or KindForget command. Receipts survive
// erasure.
func (s *Shard) CustomerReceipt(slot uint16, kind journal.Kind, key coupon.Hash, rec *journal.Record) bool {
	return s.copyReceipt(kind, slot, tables.NoAnchor, key, rec)
}

// Claimed reads the claim for key into rec and reports whether it exists.
func (s *Shard) Claimed(slot uint16, key coupon.Hash, rec *journal.Record) bool {
	return s.copyReceipt(journal.KindClaim, slot, tables.NoAnchor, key, rec)
}

func (s *Shard) copyReceipt(kind journal.Kind, slot uint16, anchor uint64, key coupon.Hash, rec *journal.Record) bool {
	if slot >= coupon.Slots || key.IsZero() {
		return false
	}

	defer s.tables.ViewSlot(slot).Close()

	return s.tables.Receipts.Find(kind, slot, anchor, key).CopyTo(rec)
}

// Generation returns the generation of new IDs, which is 0 before the first restore.
func (s *Shard) Generation() uint16 { return s.tables.Journal.Generation() }

// GenerationOf returns the generation in which id was assigned.
func GenerationOf(id coupon.ID) uint16 { return uint16(id.Seq >> 32) }

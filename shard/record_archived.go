package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// What is asked of archived records: the ways by which the history finds one, and what
// of it a command brings along.

// archivedBytesMax bounds a record without its lines and what the request put into its
// details.
const archivedBytesMax = 256 + TakesMax*takenBytes + coupon.RedeemablesMax*childBytes + lotsBytesMax

// AppendArchived appends the record as a command brings it along: without lines, and of
// the details only what the shard wrote there to give things back.
func AppendArchived(dst []byte, rec *Record) []byte {
	short := *rec
	short.Lines, short.Details = nil, nil
	for _, tag := range [...]Tag{TagTakes, TagChildren, TagLots, TagPast} {
		short.Details = AppendDetail(short.Details, tag, DetailOf(rec.Details, tag))
	}
	return appendRecord(dst, &short)
}

// verifyArchived reports whether what a rollback brings along is about its redemption.
func (r *Rollback) verifyArchived() error {
	var rec Record
	if len(r.Archived) > 0 {
		if err := DecodeRecord(r.Archived, &rec); err != nil {
			return err
		}
		if rec.Kind != KindRedeem || rec.ID != r.Redemption {
			return fmt.Errorf("archived record of a redemption: %w", ErrFormat)
		}
	}
	if len(r.Back) > 0 {
		if err := DecodeRecord(r.Back, &rec); err != nil {
			return err
		}
		if rec.Kind != KindRollback || rec.Ref != r.Redemption || len(r.Archived) == 0 {
			return fmt.Errorf("archived record of a rollback: %w", ErrFormat)
		}
	}
	return nil
}

// Traces are the ways to a record in the history besides its sequence.
type Traces struct {
	Seq   uint64
	Stamp int64
	ID    coupon.ID
	// Receipt places the record under its key, as ReceiptTrace does; Back a rollback
	// under its redemption, as ReversalTrace does. Zero: not at all.
	Receipt, Back uint64
	// Named is the second receipt trace of an order of several codes, or zero.
	Named uint64
}

// IsRecord reports whether bytes are as long as they say, so that TracesOf can read
// them.
func IsRecord(b []byte) bool {
	var rec Record
	return DecodeRecord(b, &rec) == nil
}

// TracesOf reads the traces of an encoded record of the journal.
func TracesOf(encoded []byte) Traces {
	f := front(encoded)
	t := Traces{Seq: f.seq(), Stamp: f.stamp(), ID: f.id()}
	if key := f.key(); !key.IsZero() {
		t.Receipt = ReceiptTrace(f.kind(), t.ID.Slot, f.anchor(), key)
		if name := f.named(); name != 0 {
			t.Named = ReceiptTrace(KindOrder, t.ID.Slot, name, key)
		}
	}
	if f.kind() == KindRollback || f.kind() == KindReturn {
		t.Back = ReversalTrace(f.kind(), unpackID(f.anchor()))
	}
	return t
}

// ReceiptTrace is where the records of a key are: never 0. The anchor is the code's
// ordinal, or the packed id of a rollback's redemption.
func ReceiptTrace(kind Kind, slot uint16, anchor uint64, key coupon.Hash) uint64 {
	return seqHash(receiptHash(key, anchor)^uint64(slot)<<32^uint64(keyKind(kind))<<48) | 1
}

// ReversalTrace is where the rollbacks of a redemption are, or the returned goods of what was
// sold (KindReturn): never 0.
func ReversalTrace(kind Kind, of coupon.ID) uint64 {
	if kind == KindReturn {
		return seqHash(packID(of)^1<<62) | 1
	}
	return seqHash(packID(of)^1<<63) | 1
}

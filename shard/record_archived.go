package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// archivedBytesMax bounds the output of AppendArchived. A parent has no lots, which leaves room for
// ordersize.RedemptionsMax children.
const archivedBytesMax = 256 + TakesMax*usageBytes + coupon.RedeemablesMax*childBytes + lotsBytesMax

// AppendArchived appends rec for inclusion in a command, without lines and with only the details
// needed for a rollback.
func AppendArchived(dst []byte, rec *Record) []byte {
	short := *rec
	short.Lines, short.Details = nil, nil

	// Apply must decide as it would with the record in memory, so this lists every tag that it reads.
	needed := [...]Tag{
		TagOrderSource, // guards a return that spans several requests
		TagTakes,
		TagChildren,
		TagLots,
		TagPast,
		TagAdded,    // excluded from the order amount that limits get back
		TagUnquoted, // likewise
		TagUnits,
		TagAutomatic,
	}
	for _, tag := range needed {
		short.Details = AppendDetail(short.Details, tag, DetailOf(rec.Details, tag))
	}

	return appendRecord(dst, &short)
}

// verifyArchived checks that the attached records belong to the redemption.
func (r *Rollback) verifyArchived() error { return r.verifyAttached(KindRedeem, KindRollback) }

func (r *Rollback) verifyAttached(redemption, rollback Kind) error {
	var rec Record
	if len(r.Archived) > 0 {
		if err := DecodeRecord(r.Archived, &rec); err != nil {
			return err
		}
		if rec.Kind != redemption || rec.ID != r.Redemption {
			return fmt.Errorf("archived record of a redemption: %w", ErrFormat)
		}
	}
	if len(r.Back) > 0 {
		if err := DecodeRecord(r.Back, &rec); err != nil {
			return err
		}
		if rec.Kind != rollback || rec.Ref != r.Redemption || len(r.Archived) == 0 {
			return fmt.Errorf("archived record of a rollback: %w", ErrFormat)
		}
	}
	return nil
}

// Traces holds the keys by which the history indexes a record.
type Traces struct {
	Seq   uint64
	Stamp int64
	ID    coupon.ID
	// Receipt is the ReceiptTrace and Back the ReversalTrace. Zero means not indexed.
	Receipt, Back uint64
	// Named is the second receipt trace of an order of several codes, or zero.
	Named uint64
}

// IsRecord reports whether b is a valid record, as TracesOf requires.
func IsRecord(b []byte) bool {
	var rec Record
	return DecodeRecord(b, &rec) == nil
}

// TracesOf returns the index keys of an encoded record.
func TracesOf(encoded []byte) Traces {
	f := encodedRecord(encoded)
	t := Traces{Seq: f.seq(), Stamp: f.stamp(), ID: f.id()}
	if key := f.key(); !key.IsZero() {
		t.Receipt = ReceiptTrace(f.kind(), t.ID.Slot, f.anchor(), key)
		if name := f.named(); name != 0 {
			t.Named = ReceiptTrace(KindOrder, t.ID.Slot, name, key)
		}
	}
	if kind := f.reversalKind(); kind == KindRollback || kind == KindReturn {
		t.Back = ReversalTrace(f.kind(), unpackID(f.anchor()))
	}
	return t
}

// ReceiptTrace returns the nonzero history index key of a receipt. anchor is the code's ordinal, or
// the packed ID of a rollback's redemption.
func ReceiptTrace(kind Kind, slot uint16, anchor uint64, key coupon.Hash) uint64 {
	return seqHash(receiptHash(key, anchor)^uint64(slot)<<32^uint64(keyKind(kind))<<48) | 1
}

// ReversalTrace returns the nonzero history index key for the rollbacks or returns of a record.
func ReversalTrace(kind Kind, of coupon.ID) uint64 {
	if kind == KindReturn {
		return seqHash(packID(of)^1<<62) | 1
	}
	return seqHash(packID(of)^1<<63) | 1
}

package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// ArchivedBytesMax bounds the output of AppendArchived. A parent has no lots, which leaves room for
// ordersize.RedemptionsMax children.
const ArchivedBytesMax = 256 + TakesMax*UsageBytes + coupon.RedeemablesMax*childBytes + LotsBytesMax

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

	return Append(dst, &short)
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
	f := Encoded(encoded)
	t := Traces{Seq: f.Seq(), Stamp: f.Stamp(), ID: f.ID()}
	if key := f.Key(); !key.IsZero() {
		t.Receipt = ReceiptTrace(f.Kind(), t.ID.Slot, f.Anchor(), key)
		if name := f.Named(); name != 0 {
			t.Named = ReceiptTrace(KindOrder, t.ID.Slot, name, key)
		}
	}
	if kind := f.ReversalKind(); kind == KindRollback || kind == KindReturn {
		t.Back = ReversalTrace(f.Kind(), codec.UnpackID(f.Anchor()))
	}
	return t
}

// ReceiptTrace returns the nonzero history index key of a receipt. anchor is the code's ordinal, or
// the packed ID of a rollback's redemption.
func ReceiptTrace(kind Kind, slot uint16, anchor uint64, key coupon.Hash) uint64 {
	return codec.SeqHash(ReceiptHash(key, anchor)^uint64(slot)<<32^uint64(KeyKind(kind))<<48) | 1
}

// ReversalTrace returns the nonzero history index key for the rollbacks or returns of a record.
func ReversalTrace(kind Kind, of coupon.ID) uint64 {
	if kind == KindReturn {
		return codec.SeqHash(codec.PackID(of)^1<<62) | 1
	}
	return codec.SeqHash(codec.PackID(of)^1<<63) | 1
}

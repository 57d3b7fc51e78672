package render

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Lines are the decoded order lines of a record. The records of an order usually repeat the same
// lines, which a request then decodes once and never encodes.
type Lines struct {
	Items []wire.OrderItem // shared; do not modify

	size               int    // as stored JSON, in bytes
	details, decrypted []byte // of the record
}

// ReadLines decodes the lines of a record, with the strings that domain.Record has decrypted.
func ReadLines(rec *shard.Record) (*Lines, error) {
	items, size, err := decodeLines(rec)

	return &Lines{Items: items, size: size, details: rec.Details, decrypted: rec.Decrypted}, err
}

// WrittenLines is ReadLines for the request that has encoded items, in size bytes, for an unencrypted record.
func WrittenLines(rec *shard.Record, items []wire.OrderItem, size int) *Lines {
	if len(items) == 0 {
		return &Lines{details: rec.Details}
	}

	return &Lines{Items: slices.Clip(items), size: size, details: rec.Details}
}

// StoredItems is ReadLines for a caller that may modify the lines.
func StoredItems(rec *shard.Record) ([]wire.OrderItem, error) {
	items, _, err := decodeLines(rec)

	return items, err
}

func decodeLines(rec *shard.Record) (items []wire.OrderItem, size int, err error) {
	stored := shard.CopyDetail(nil, rec.Details, shard.TagItems) // the details may be in a pooled buffer
	if len(stored) == 0 {
		return nil, 0, nil
	}

	items, err = wire.DecodeRecordItems(stored, shard.DetailOf(rec.Decrypted, shard.TagItems))

	return items, len(stored), err
}

// AreStoredIn reports whether rec has the same lines, byte for byte. l may be nil.
func (l *Lines) AreStoredIn(rec *shard.Record) bool {
	return l != nil && l.size > 0 && haveEqualLines(l.details, rec.Details) && haveEqualLines(l.decrypted, rec.Decrypted)
}

// haveEqualLines compares the lines of two encoded details without decompressing them.
func haveEqualLines(a, b []byte) bool {
	first, isFirstPacked := packedLines(a)
	second, isSecondPacked := packedLines(b)

	return isFirstPacked == isSecondPacked && bytes.Equal(first, second)
}

func packedLines(details []byte) (lines []byte, isPacked bool) {
	shard.AnyField(details, func(tag shard.Tag, value []byte, packed bool) bool {
		if tag == shard.TagItems {
			lines, isPacked = value, packed
		}

		return tag == shard.TagItems
	})

	return lines, isPacked
}

// Are reports whether items is l.Items itself, not a copy or a part. l may be nil.
func (l *Lines) Are(items []wire.OrderItem) bool {
	return l != nil && len(items) > 0 && len(items) == len(l.Items) && &items[0] == &l.Items[0]
}

// Field returns the lines as an encoded field of a record's details, and their size as JSON. It returns nil if
// the record stores their strings separately.
func (l *Lines) Field() (field []byte, size int) {
	if shard.HasField(l.decrypted, shard.TagItems) {
		return nil, 0
	}

	isOther := func(tag shard.Tag) bool { return tag != shard.TagItems }

	return shard.ChangeDetails(l.details, isOther, func(shard.Tag, []byte) []byte { return nil }), l.size
}

// Steps is ReadSteps for the parent record that has these lines.
func (l *Lines) Steps(parent *shard.Record, children []shard.Record) (OrderSteps, error) {
	return readStepsWith(nil, parent, children, l.Items)
}

// Order is OrderFor for the parent or single redemption that has these lines.
func (l *Lines) Order(s *StoredOrder) (*wire.OrderCalculated, error) {
	if s.Parent.Kind != shard.KindOrder {
		return renderOrderWith(nil, s.Parent, l.Items), nil
	}

	return s.RenderFinal()
}

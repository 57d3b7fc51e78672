package render

import (
	"bytes"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Lines are the decoded order lines of a record. The records of an order usually repeat the same
// lines, which a request then decodes once and never encodes.
type Lines struct {
	Items []wire.OrderItem // shared; do not modify
	Size  int              // as JSON, in bytes

	details []byte // of the record
}

// ReadLines decodes the lines of a record.
func ReadLines(rec *shard.Record) (lines *Lines, err error) {
	raw := shard.DetailOf(rec.Details, shard.TagItems)
	lines = &Lines{Size: len(raw), details: rec.Details}

	if raw != nil {
		lines.Items, err = wire.DecodeItems(raw)
	}

	return lines, err
}

// AreStoredIn reports whether rec has the same lines, byte for byte. l may be nil.
func (l *Lines) AreStoredIn(rec *shard.Record) bool {
	if l == nil {
		return false
	}

	return shard.AnyField(l.details, func(tag shard.Tag, own []byte, ownPacked bool) bool {
		return tag == shard.TagItems && shard.AnyField(rec.Details, func(tag shard.Tag, other []byte, packed bool) bool {
			return tag == shard.TagItems && packed == ownPacked && bytes.Equal(own, other)
		})
	})
}

// Are reports whether items is l.Items itself, not a copy or a part. l may be nil.
func (l *Lines) Are(items []wire.OrderItem) bool {
	return l != nil && len(items) > 0 && len(items) == len(l.Items) && &items[0] == &l.Items[0]
}

// Field returns the lines as an encoded field of a record's details.
func (l *Lines) Field() []byte {
	isOther := func(tag shard.Tag) bool { return tag != shard.TagItems }

	return shard.ChangeDetails(l.details, isOther, func(shard.Tag, []byte) []byte { return nil })
}

// Steps is ReadSteps for the parent record that has these lines.
func (l *Lines) Steps(parent *shard.Record, children []shard.Record) (OrderSteps, error) {
	steps, err := ReadSteps(&Buffer{Lines: l.Items}, parent, children)
	steps.buffer = nil

	return steps, err
}

// Order is OrderFor for the parent or single redemption that has these lines.
func (l *Lines) Order(s *StoredOrder) (*wire.OrderCalculated, error) {
	if s.Parent.Kind != shard.KindOrder {
		return renderOrderWith(nil, s.Parent, l.Items), nil
	}

	return s.RenderFinal()
}

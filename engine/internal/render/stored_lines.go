package render

import (
	"bytes"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

var errUnresolvedLines = errors.New("the record refers to lines that were not read")

// Lines are the decoded order lines of a record. The records of an order usually have the same
// lines, which a request then decodes once and never encodes.
type Lines struct {
	Items []wire.OrderItem // shared; do not modify

	Holder   coupon.ID // the record that stores them
	Customer coupon.ID // whose erasure removes their strings
	BytesMax int       // an upper bound of their size as JSON

	details, decrypted []byte // of the record
}

// WrittenLines is ReadLines for a caller that has the items, which take at most size bytes as JSON.
func WrittenLines(rec *journal.Record, items []wire.OrderItem, size int) *Lines {
	l := &Lines{Holder: rec.ID, Customer: rec.Customer, details: rec.Details, decrypted: rec.Decrypted}

	if len(items) > 0 {
		l.Items, l.BytesMax = slices.Clip(items), size
	}

	if holder, refers := rec.LinesOf(); refers {
		l.Holder = holder
	}

	return l
}

// StoredItems is ReadLines for a caller that may modify the lines.
func StoredItems(rec *journal.Record) ([]wire.OrderItem, error) {
	items, _, err := decodeLines(nil, rec)

	return items, err
}

func decodeLines(buffer []wire.OrderItem, rec *journal.Record) (items []wire.OrderItem, size int, err error) {
	stored := journal.CopyDetail(nil, rec.Details, journal.TagItems) // the details may be in a pooled buffer
	if len(stored) == 0 {
		if _, refers := rec.LinesOf(); refers {
			return nil, 0, errUnresolvedLines
		}

		return nil, 0, nil
	}

	metadata := journal.DetailOf(rec.Decrypted, journal.TagItems)
	items, err = wire.DecodeRecordItems(buffer, stored, metadata)

	return items, len(stored) + len(metadata), err
}

// AreStoredIn reports whether rec has the same lines, byte for byte. l may be nil.
func (l *Lines) AreStoredIn(rec *journal.Record) bool {
	return l != nil && len(l.Items) > 0 && haveEqualLines(l.details, rec.Details) && haveEqualLines(l.decrypted, rec.Decrypted)
}

// haveEqualLines compares the lines of two encoded details without decompressing them.
func haveEqualLines(a, b []byte) bool {
	first, isFirstPacked := packedLines(a)
	second, isSecondPacked := packedLines(b)

	return isFirstPacked == isSecondPacked && bytes.Equal(first, second)
}

func packedLines(details []byte) (lines []byte, isPacked bool) {
	journal.AnyField(details, func(tag journal.Tag, value []byte, packed bool) bool {
		if tag == journal.TagItems {
			lines, isPacked = value, packed
		}

		return tag == journal.TagItems
	})

	return lines, isPacked
}

// Are reports whether items is l.Items itself, not a copy or a part. l may be nil.
func (l *Lines) Are(items []wire.OrderItem) bool {
	return l != nil && len(items) > 0 && len(items) == len(l.Items) && &items[0] == &l.Items[0]
}

// Steps is ReadSteps for the parent record that has these lines. It decodes the children's steps
// unless they are given.
func (l *Lines) Steps(m *OrderMemory, parent *journal.Record, children []journal.Record, steps []discount.Step) (s OrderSteps, err error) {
	if steps == nil || len(steps) != len(children) {
		if steps, err = decodeSteps(children); err != nil {
			return s, err
		}
	}

	s = orderWithSteps(nil, parent, children, l.Items, steps)
	s.Order.Items = m.cartOf(l.Items)

	return s, nil
}

// Order is OrderFor for the parent or single redemption that has these lines.
func (l *Lines) Order(s *StoredOrder) (*wire.OrderCalculated, error) {
	if s.Parent.Kind != journal.KindOrder {
		return renderOrderWith(nil, s.Parent, l.Items), nil
	}

	return s.RenderFinal()
}

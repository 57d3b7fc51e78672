package wire

import (
	"bytes"
	"slices"

	"github.com/go-faster/jx"
)

// Journal records store orders permanently as request JSON. This file defines that format.

// AppendItems appends the lines of an order as a JSON array.
func AppendItems(dst []byte, items []OrderItem) []byte {
	w := writer{buf: append(dst, '[')}
	for i := range items {
		w.comma()
		items[i].append(&w)
	}
	w.closeList()
	return w.buf
}

// DecodeItems decodes the output of AppendItems. It does not retain stored.
func DecodeItems(stored []byte) ([]OrderItem, error) {
	var r reader
	if err := r.start(slices.Concat([]byte(`{"items":`), stored, []byte("}"))); err != nil {
		return nil, err
	}
	o := Order{Items: itemsFor(nil, stored)}
	var space []byte
	if err := r.finish(o.decode(&r, &space)); err != nil {
		return nil, err
	}
	return o.Items, nil
}

// itemsFor returns an empty slice with room for the stored lines.
func itemsFor(buffer []OrderItem, stored []byte) []OrderItem {
	return slices.Grow(buffer[:0], min(bytes.Count(stored, []byte("},{"))+1, OrderItemsMax))
}

// DecodeRecordItems is DecodeItems for the lines of a journal record, whose encoding and depth were checked
// when they were written. If metadata is not nil, it is a JSON array with an object or null for each line,
// and an object replaces the line's metadata. The result aliases all arguments; buffer may be nil.
func DecodeRecordItems(buffer []OrderItem, stored, metadata []byte) ([]OrderItem, error) {
	r := reader{d: scanner{buf: stored}, body: stored, ownsBody: true}
	o := Order{Items: itemsFor(buffer, stored)}

	var space []byte

	err := r.finish(o.decodeItems(&r, &space))
	if err == nil && len(r.amounts) > 0 {
		err = o.resolveLineAmounts(&r)
	}

	if err == nil && metadata != nil {
		r = reader{d: scanner{buf: metadata}, body: metadata, ownsBody: true}
		err = r.finish(r.lineMetadata(o.Items, &space))
	}

	if err != nil {
		return nil, err
	}

	return o.Items, nil
}

// lineMetadata reads an array of metadata into the lines.
func (r *reader) lineMetadata(items []OrderItem, space *[]byte) *FieldError {
	if got := r.d.Next(); got != jx.Array {
		return r.wrongType("an array", got)
	}

	elements := r.d.iterate()

	for i := 0; elements.Next(); i++ {
		if i < len(items) && r.d.Next() != jx.Null {
			if err := r.raw(&items[i].Metadata, space); err != nil {
				return err
			}
		} else if r.d.Skip() != nil {
			return syntaxErr()
		}
	}

	if elements.failed {
		return syntaxErr()
	}

	return nil
}

// SizeBound returns an upper bound on the size of the order as JSON, at a tenth of the cost of encoding it.
func (o *Order) SizeBound() int {
	const (
		escapedBytesMax = len(`\u0000`) // of one byte of a string
		syntaxBytesMax  = 768           // the keys and numbers of the order, or of a line with its product and SKU
	)

	text := len(o.ID) + len(o.SourceID) + len(o.Status) + len(o.Currency)
	metadata := len(o.Metadata)

	for i := range o.Items {
		line := &o.Items[i]

		text += len(line.SourceID) + len(line.ProductID) + len(line.SKUID) + len(line.RelatedObject)
		text += line.Product.textBytes() + line.SKU.textBytes()
		metadata += len(line.Metadata) + len(line.Product.Metadata) + len(line.SKU.Metadata)
	}

	return syntaxBytesMax*(1+len(o.Items)) + escapedBytesMax*text + metadata
}

func (p *ItemProduct) textBytes() int { return len(p.ID) + len(p.SourceID) + len(p.Name) + len(p.SKU) }

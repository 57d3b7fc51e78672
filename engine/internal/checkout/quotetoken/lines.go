package quotetoken

import (
	"encoding/binary"
	"fmt"
	"slices"
	"unsafe"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/wire"
)

// The lines are most of a request. As JSON they would take four times the space, and as much time.
//
//	lines: count, then for each line a u32 with a bit for each field that is set, and those fields

// AppendLines encodes the lines of a decoded request.
func AppendLines(dst []byte, lines []wire.OrderItem) []byte {
	w := lineWriter{buf: appendNumbers(dst, int64(len(lines)))}

	for i := range lines {
		start := len(w.buf)
		w.buf, w.present, w.next = binary.LittleEndian.AppendUint32(w.buf, 0), 0, 1

		w.line(&lines[i])
		binary.LittleEndian.PutUint32(w.buf[start:], w.present)
	}

	return w.buf
}

// DecodeLines decodes the token's lines into the memory of dst. Their texts alias the token.
func (c *Contents) DecodeLines(dst []wire.OrderItem) ([]wire.OrderItem, error) {
	r := lineReader{Reader: binread.New(c.Lines)}

	count := r.Count(coupon.OrderItemsMax)
	lines := slices.Grow(dst[:0], count)[:count]
	clear(lines)

	for i := range lines {
		r.present = r.U32()
		r.line(&lines[i])
	}

	if fault := r.End(); fault != "" {
		return nil, fmt.Errorf("decode the lines of a quote token: %s", fault)
	}

	return lines, nil
}

type lineWriter struct {
	buf           []byte
	present, next uint32 // the bits of the fields that are set, and that of the next field
}

func (w *lineWriter) line(line *wire.OrderItem) {
	w.text(line.SourceID)
	w.text(line.ProductID)
	w.text(line.SKUID)
	w.text(line.RelatedObject)
	w.text(asText(line.Metadata))

	// This is the order of numbersOf, whose array would cost more than the encoding.
	w.optional(&line.Quantity)
	w.optional(&line.Price)
	w.optional(&line.Amount)
	w.optional(&line.ExclusiveTaxAmount)
	w.optional(&line.ReturnedQuantity)
	w.optional(&line.InitialQuantity)
	w.optional(&line.InitialAmount)
	w.optional(&line.DiscountQuantity)
	w.optional(&line.DiscountAmount)

	w.number(int64(line.Measure), line.Measure != 0)

	for _, product := range [...]*wire.ItemProduct{&line.Product, &line.SKU} {
		if isEmpty(product) {
			w.next <<= productFields
		} else {
			w.product(product)
		}
	}
}

const productFields = 8

// isEmpty is ItemProduct.IsZero without the copy.
func isEmpty(product *wire.ItemProduct) bool {
	textBytes := len(product.ID) + len(product.SourceID) + len(product.Name) + len(product.SKU) + len(product.Metadata)

	return textBytes == 0 && !product.Price.Set && !product.Override.Set
}

func (w *lineWriter) product(product *wire.ItemProduct) {
	w.text(product.ID)
	w.text(product.SourceID)
	w.text(product.Name)
	w.text(product.SKU)
	w.text(asText(product.Metadata))
	w.number(product.Price.Value, product.Price.Set)
	w.number(0, product.Override.Set)
	w.number(0, product.Override.Value)
}

func (w *lineWriter) text(text string) {
	if text != "" {
		w.buf, w.present = appendText(w.buf, text), w.present|w.next
	}

	w.next <<= 1
}

func (w *lineWriter) number(value int64, isSet bool) {
	if isSet {
		w.put(value)
	}

	w.next <<= 1
}

func (w *lineWriter) optional(number *wire.Opt[int64]) {
	if number.Set {
		w.put(number.Value)
	}

	w.next <<= 1
}

func (w *lineWriter) put(value int64) {
	w.buf, w.present = binary.AppendVarint(w.buf, value), w.present|w.next
}

type lineReader struct {
	binread.Reader

	present uint32 // the bits of the unread fields
}

func (r *lineReader) line(line *wire.OrderItem) {
	r.text(&line.SourceID)
	r.text(&line.ProductID)
	r.text(&line.SKUID)
	r.text(&line.RelatedObject)
	r.metadata(&line.Metadata)

	for _, number := range numbersOf(line) {
		r.number(number)
	}

	if r.has() {
		line.Measure = wire.Measure(r.Varint())
	}

	for _, product := range [...]*wire.ItemProduct{&line.Product, &line.SKU} {
		if r.present == 0 {
			return
		}

		r.text(&product.ID)
		r.text(&product.SourceID)
		r.text(&product.Name)
		r.text(&product.SKU)
		r.metadata(&product.Metadata)
		r.number(&product.Price)

		var isSet, overrides wire.Opt[int64]

		r.number(&isSet)
		r.number(&overrides)
		product.Override = wire.Opt[bool]{Value: overrides.Set, Set: isSet.Set}
	}
}

// has advances to the next field, and reports whether it is set.
func (r *lineReader) has() bool {
	isSet := r.present&1 != 0
	r.present >>= 1

	return isSet
}

func (r *lineReader) text(into *string) {
	if r.has() {
		*into = asText(r.Bytes(r.Len()))
	}
}

func (r *lineReader) metadata(into *wire.Raw) {
	if r.has() {
		*into = r.Bytes(r.Len())
	}
}

func (r *lineReader) number(into *wire.Opt[int64]) {
	if r.has() {
		*into = wire.Some(r.Varint())
	}
}

const lineNumbers = 9

func numbersOf(line *wire.OrderItem) [lineNumbers]*wire.Opt[int64] {
	return [...]*wire.Opt[int64]{
		&line.Quantity, &line.Price, &line.Amount, &line.ExclusiveTaxAmount, &line.ReturnedQuantity,
		&line.InitialQuantity, &line.InitialAmount, &line.DiscountQuantity, &line.DiscountAmount,
	}
}

// asText returns a string that shares the memory of b.
func asText(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

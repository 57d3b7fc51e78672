package wire

import "strings"

// Lines are most of a checkout's body, and nearly all of their fields are short strings and small
// integers without white space. This file reads those directly. It stops at anything else, valid or
// not, so the general decoder alone defines the rules and errors.

// decodePlainFields reads the leading plain fields of an object, whose opening brace f has consumed.
func decodePlainFields(f *fields, decodeField func(text string) (index uint, size int)) {
	if f.err != nil {
		return
	}

	s := &f.r.d

	for rest := alias(s.buf[s.pos:]); ; rest = rest[1:] {
		index, size := decodeField(rest)
		if size == 0 || f.seen&(1<<index) != 0 {
			return
		}

		rest = rest[size:]
		s.pos, f.it.started = len(s.buf)-len(rest), true
		f.seen |= 1 << index

		if !strings.HasPrefix(rest, ",") {
			return
		}
	}
}

// decodePlainField returns the index in itemFields and the size of the field that text starts with.
// The size is 0 if the field is not plain.
func (t *OrderItem) decodePlainField(text string) (index uint, size int) {
	const (
		sourceID  = `"source_id":"`
		productID = `"product_id":"`
		skuID     = `"sku_id":"`
		isProduct = `"related_object":"product"`
		isSKU     = `"related_object":"sku"`
		quantity  = `"quantity":`
		price     = `"price":`
		amount    = `"amount":`
	)

	switch {
	case strings.HasPrefix(text, sourceID):
		return 0, plainID(&t.SourceID, text, len(sourceID))
	case strings.HasPrefix(text, productID):
		return 1, plainID(&t.ProductID, text, len(productID))
	case strings.HasPrefix(text, skuID):
		return 2, plainID(&t.SKUID, text, len(skuID))
	case strings.HasPrefix(text, quantity):
		return 4, plainAmount(&t.Quantity, text, len(quantity))
	case strings.HasPrefix(text, price):
		return 7, plainAmount(&t.Price, text, len(price))
	case strings.HasPrefix(text, amount):
		return 8, plainAmount(&t.Amount, text, len(amount))
	case strings.HasPrefix(text, isProduct):
		t.RelatedObject = "product"
		return 3, len(isProduct)
	case strings.HasPrefix(text, isSKU):
		t.RelatedObject = "sku"
		return 3, len(isSKU)
	}

	return 0, 0
}

// decodePlainField is OrderItem.decodePlainField for productFields.
func (p *ItemProduct) decodePlainField(text string) (index uint, size int) {
	const (
		id       = `"id":"`
		sourceID = `"source_id":"`
		name     = `"name":"`
		sku      = `"sku":"`
	)

	switch {
	case strings.HasPrefix(text, id):
		return 0, plainID(&p.ID, text, len(id))
	case strings.HasPrefix(text, sourceID):
		return 1, plainID(&p.SourceID, text, len(sourceID))
	case strings.HasPrefix(text, name):
		return 2, plainID(&p.Name, text, len(name))
	case strings.HasPrefix(text, sku):
		return 3, plainID(&p.SKU, text, len(sku))
	}

	return 0, 0
}

// plainID reads an ID without escapes from start, and returns the position after its closing quote,
// or 0.
func plainID(dst *string, text string, start int) (end int) {
	for i := start; i < min(len(text), start+IDBytesMax+1); i++ {
		switch c := text[i]; {
		case c == '"':
			*dst = text[start:i]
			return i + 1
		case c < ' ' || c == '\\':
			return 0
		}
	}

	return 0
}

// plainAmount reads a positive integer from start, and returns the position after it, or 0.
func plainAmount(dst *Opt[int64], text string, start int) (end int) {
	const digitsMax = 15

	var value int64

	for end = start; end < len(text) && text[end]-'0' <= 9; end++ {
		value = 10*value + int64(text[end]-'0')
	}

	isComplete := end < len(text) && (text[end] == ',' || text[end] == '}')
	if !isComplete || end == start || end-start > digitsMax || text[start] == '0' {
		return 0
	}

	*dst = Some(value)

	return end
}

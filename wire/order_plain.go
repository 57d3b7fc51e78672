package wire

// Lines are most of a checkout's body, and nearly all of their fields are short strings and small
// integers without white space. This file reads those directly. It stops at anything else, valid or
// not, so the general decoder alone defines the rules and errors.

// plainFields is an object whose fields can be plain.
type plainFields interface {
	// decodePlainValue reads the value that text starts with. It returns the index of the key among the
	// object's fields, and the size of the value, which is 0 if it is not plain.
	decodePlainValue(key, text string) (index uint, size int)
}

// decodePlainFields reads the leading plain fields of an object, whose opening brace f has consumed.
func decodePlainFields(f *fields, into plainFields) {
	if f.err != nil {
		return
	}

	s := &f.r.d
	text, seen := alias(s.buf), f.seen

	for at := s.pos; at < len(text) && text[at] == '"'; at++ {
		rest := text[at+1:]

		keySize := plainPrefixSize(rest)
		if keySize+1 >= len(rest) || rest[keySize] != '"' || rest[keySize+1] != ':' {
			break
		}

		index, size := into.decodePlainValue(rest[:keySize], rest[keySize+2:])

		field := uint64(1) << (index % 64)
		if size == 0 || seen&field != 0 {
			break
		}

		at += keySize + len(`"":`) + size
		s.pos, seen = at, seen|field

		if at == len(text) || text[at] != ',' {
			break
		}
	}

	f.it.started, f.seen = seen != f.seen, seen
}

func (t *OrderItem) decodePlainValue(key, text string) (index uint, size int) {
	switch key {
	case "source_id":
		return 0, plainID(&t.SourceID, text)
	case "product_id":
		return 1, plainID(&t.ProductID, text)
	case "sku_id":
		return 2, plainID(&t.SKUID, text)
	case "related_object":
		return 3, plainRelatedObject(&t.RelatedObject, text)
	case "quantity":
		return 4, plainAmount(&t.Quantity, text)
	case "price":
		return 7, plainAmount(&t.Price, text)
	case "amount":
		return 8, plainAmount(&t.Amount, text)
	}

	return 0, 0
}

func (p *ItemProduct) decodePlainValue(key, text string) (index uint, size int) {
	switch key {
	case "id":
		return 0, plainID(&p.ID, text)
	case "source_id":
		return 1, plainID(&p.SourceID, text)
	case "name":
		return 2, plainID(&p.Name, text)
	case "sku":
		return 3, plainID(&p.SKU, text)
	}

	return 0, 0
}

// plainID reads an ID without escapes, and returns its size with the quotes, or 0.
func plainID(dst *string, text string) (size int) {
	if text == "" || text[0] != '"' {
		return 0
	}

	text = text[1:]

	for i := plainPrefixSize(text); i < len(text) && i <= IDBytesMax; i++ {
		switch c := text[i]; {
		case c == '"':
			*dst = text[:i]
			return i + len(`""`)
		case c < ' ' || c == '\\':
			return 0
		}
	}

	return 0
}

func plainRelatedObject(dst *string, text string) (size int) {
	const product, sku = `"product"`, `"sku"`

	switch {
	case len(text) >= len(product) && text[:len(product)] == product:
		*dst = "product"
		return len(product)
	case len(text) >= len(sku) && text[:len(sku)] == sku:
		*dst = "sku"
		return len(sku)
	}

	return 0
}

// plainAmount reads a positive integer, and returns its size, or 0.
func plainAmount(dst *Opt[int64], text string) (end int) {
	const digitsMax = 15

	var value int64

	for ; end < len(text) && text[end]-'0' <= 9; end++ {
		value = 10*value + int64(text[end]-'0')
	}

	isComplete := end < len(text) && (text[end] == ',' || text[end] == '}')
	if !isComplete || end == 0 || end > digitsMax || text[0] == '0' {
		return 0
	}

	*dst = Some(value)

	return end
}

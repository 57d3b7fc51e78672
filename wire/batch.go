package wire

// BatchResponse is the answer of POST /v1/redemptions/batch: one result for
// each item, in order.
type BatchResponse struct {
	Results []BatchResult `json:"results"`
}

// BatchResult is the status that the item would have had alone, and either the
// redemption or the error.
type BatchResult struct {
	Status     int         `json:"status"`
	Redemption *Redemption `json:"redemption,omitempty"`
	Error      *Error      `json:"error,omitempty"`
}

// AppendJSON appends the answer.
func (a *BatchResponse) AppendJSON(dst []byte) []byte { return a.append(dst, false) }

// AppendMinimal appends what "Prefer: return=minimal" asks for.
func (a *BatchResponse) AppendMinimal(dst []byte) []byte { return a.append(dst, true) }

func (a *BatchResponse) append(dst []byte, minimal bool) []byte {
	w := writer{buf: dst}
	w.open()
	w.openList("results")
	return a.appendResults(w, minimal)
}

// AppendMore appends more results to an answer that was written before.
func (a *BatchResponse) AppendMore(dst []byte, minimal bool) []byte {
	return a.appendResults(writer{buf: dst[:len(dst)-len("]}")]}, minimal)
}

func (a *BatchResponse) appendResults(w writer, minimal bool) []byte {
	for i := range a.Results {
		v := &a.Results[i]
		w.comma()
		w.open()
		w.int("status", int64(v.Status))
		switch {
		case v.Redemption == nil:
		case minimal:
			w.name("redemption")
			v.Redemption.appendMinimal(&w)
		default:
			w.name("redemption")
			v.Redemption.append(&w)
		}
		if v.Error != nil {
			w.name("error")
			w.buf = v.Error.AppendJSON(w.buf)
		}
		w.close()
	}
	w.closeList()
	w.close()
	return w.buf
}

// BatchRequest is the body of POST /v1/redemptions/batch. Its items stand
// alone: one that cannot be read has its own error and spoils no other.
//
// One value can be decoded into again and again and keeps its memory; it must not be
// copied after Decode.
type BatchRequest struct {
	Redemptions []BatchItem

	spans [][]byte // of the items in the body
	next  int      // the first of them that is not decoded yet
}

// BatchItem is one redeem body with its key, or what is wrong with it.
type BatchItem struct {
	RedeemRequest
	// Invalid is set when this item could not be read; then the rest is not.
	Invalid *FieldError
}

var batchFields = fieldNames{"redemptions"}

// Decode reads a batch. The error is a *FieldError and concerns the batch as a
// whole: no JSON, no list, too many items. The items alias body.
func (b *BatchRequest) Decode(body []byte) error {
	err := b.Begin(body)
	if err == nil {
		b.Next(len(body))
	}
	return err
}

// Begin is Decode for who takes the items a part at a time, by Next: decoded, the lines of
// their orders take many times of what they take in the body.
func (b *BatchRequest) Begin(body []byte) error {
	b.Redemptions, b.spans, b.next = b.Redemptions[:0], b.spans[:0], 0
	var r reader
	if err := r.start(body); err != nil {
		return err
	}
	f := r.object(batchFields)
	for f.next() {
		list := r.array(BatchMax)
		for list.next() {
			r.d.Next() // moves over white space, so that the span begins with the value
			span, err := r.d.Raw()
			if err != nil {
				list.done(syntaxErr())
				continue
			}
			b.spans = append(b.spans, span)
		}
		f.done(list.err)
	}
	if err := r.finish(f.err); err != nil {
		return err
	}
	if len(b.spans) == 0 {
		return fieldErr(KeyInvalidPayload, "redemptions", "must have at least one item")
	}
	return nil
}

// Next puts the items that follow into Redemptions: at least one, and as many as have size
// bytes together. False: there are no more.
func (b *BatchRequest) Next(size int) bool {
	first := b.next
	for b.next < len(b.spans) && (b.next == first || len(b.spans[b.next]) <= size) {
		size -= len(b.spans[b.next])
		b.next++
	}
	n := b.next - first
	if cap(b.Redemptions) < n {
		b.Redemptions = make([]BatchItem, n)
	}
	b.Redemptions = b.Redemptions[:n]
	for i := range b.Redemptions {
		b.Redemptions[i].decodeItem(first+i, b.spans[first+i])
	}
	return n > 0
}

// Left is the part of the items that Next has not brought yet, in bytes.
func (b *BatchRequest) Left() (n int) {
	for _, span := range b.spans[b.next:] {
		n += len(span)
	}
	return n
}

// A batch keeps memory for so much from one request to the next, since more is rare (P10). An
// item takes about a kilobyte, and four more at these bounds.
const (
	batchKeptMax   = 256
	batchKeptLines = 8 // of an item's order
	batchKeptBytes = 1 << 10
)

// Reset empties b: nothing of the body is held any more.
func (b *BatchRequest) Reset() {
	if cap(b.Redemptions) > batchKeptMax {
		*b = BatchRequest{}
		return
	}
	b.Redemptions = b.Redemptions[:cap(b.Redemptions)] // an earlier part may have had more
	for i := range b.Redemptions {
		it := &b.Redemptions[i]
		if cap(it.order.Items) > batchKeptLines || cap(it.space) > batchKeptBytes || cap(it.Redeemables) > batchKeptLines {
			*it = BatchItem{}
		}
		it.Reset()
		it.Invalid = nil
	}
	clear(b.spans)
	b.Redemptions, b.spans, b.next = b.Redemptions[:0], b.spans[:0], 0
}

func (it *BatchItem) decodeItem(i int, span []byte) {
	it.Invalid = nil
	if err := it.RedeemRequest.Decode(span); err != nil {
		//nolint:errorlint // Decode's contract names the type
		it.Invalid = under("redemptions"+indexed(i), err.(*FieldError))
		return
	}
	if Unkeyed(it.IdempotencyKey) {
		it.IdempotencyKey = ""
	}
	if !ValidKey(it.IdempotencyKey) && it.IdempotencyKey != "" {
		it.Invalid = fieldErr(KeyInvalidIdempotencyKey, "redemptions"+indexed(i)+".idempotency_key",
			"must have 1 to %d printable characters", KeyCharsMax)
	}
}

// AppendJSON appends the batch as a client sends it.
func (b *BatchRequest) AppendJSON(dst []byte) []byte {
	w := writer{buf: dst}
	w.open()
	w.openList("redemptions")
	for i := range b.Redemptions {
		w.comma()
		b.Redemptions[i].append(&w)
	}
	w.closeList()
	w.close()
	return w.buf
}

// ValidKey reports whether s may be an idempotency key: 1 to KeyCharsMax
// characters without control characters.
func ValidKey(s string) bool {
	chars := 0
	for _, c := range s {
		if c < ' ' || c == 0x7f || c == '\uFFFD' {
			return false
		}
		chars++
	}
	return chars > 0 && chars <= KeyCharsMax
}

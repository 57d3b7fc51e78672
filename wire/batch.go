package wire

// BatchResponse is the response to POST /v1/redemptions/batch, with one result per item, in order.
type BatchResponse struct {
	Results []BatchResult `json:"results"`
}

// BatchResult holds an item's HTTP status and its redemption or error.
type BatchResult struct {
	Status     int         `json:"status"`
	Redemption *Redemption `json:"redemption,omitempty"`
	Error      *Error      `json:"error,omitempty"`
}

// AppendJSON appends the JSON encoding to dst.
func (a *BatchResponse) AppendJSON(dst []byte) []byte { return a.append(dst, false) }

// AppendMinimal appends the encoding for "Prefer: return=minimal".
func (a *BatchResponse) AppendMinimal(dst []byte) []byte { return a.append(dst, true) }

func (a *BatchResponse) append(dst []byte, minimal bool) []byte {
	w := writer{buf: dst}
	w.open()
	w.openList("results")
	return a.appendResults(w, minimal)
}

// AppendMore adds the results to the response already encoded in dst.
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

// BatchRequest is the body of POST /v1/redemptions/batch. An invalid item does not affect the
// others.
//
// A BatchRequest reuses its memory across calls to Decode and must not be copied afterwards.
type BatchRequest struct {
	Redemptions []BatchItem

	spans [][]byte // raw items, aliasing the body
	next  int      // first undecoded span

	ignored []IgnoredField
}

// BatchItem is one redemption request of a batch, or its decoding error.
type BatchItem struct {
	RedeemRequest
	// Invalid is set if the item failed to decode. The other fields are then unset.
	Invalid *FieldError
}

var batchFields = fieldNames{"redemptions"}

// Decode decodes a batch. The items alias body. An error is a *FieldError for the whole batch:
// invalid JSON, a missing list or too many items.
func (b *BatchRequest) Decode(body []byte) error {
	err := b.Begin(body)
	if err == nil {
		b.Next(len(body))
	}
	return err
}

// Begin starts incremental decoding with Next. This bounds memory, since decoded order lines are
// many times larger than their JSON.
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
			r.d.Next() // skip leading white space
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
	if f.skippedDry {
		return errNoDryRun()
	}
	if len(b.spans) == 0 {
		return fieldErr(KeyInvalidPayload, "redemptions", "must have at least one item")
	}
	b.ignored = r.ignoredFields(nil)
	return nil
}

// Next decodes up to size bytes of items, and at least one, into Redemptions. It returns false when
// none remain.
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

// Left returns the size in bytes of the undecoded items.
func (b *BatchRequest) Left() (n int) {
	for _, span := range b.spans[b.next:] {
		n += len(span)
	}
	return n
}

// Limits on memory retained between requests (P10). An item takes about 1 KB, plus 4 KB at these
// limits.
const (
	batchRetainedItems = 256
	batchRetainedLines = 8 // order lines per item
	batchRetainedBytes = 1 << 10
)

// Reset clears b and drops all references to the body.
func (b *BatchRequest) Reset() {
	if cap(b.Redemptions) > batchRetainedItems {
		*b = BatchRequest{}
		return
	}
	b.Redemptions = b.Redemptions[:cap(b.Redemptions)] // an earlier chunk may have been longer
	for i := range b.Redemptions {
		it := &b.Redemptions[i]
		if cap(it.order.Items) > batchRetainedLines || cap(it.space) > batchRetainedBytes || cap(it.Redeemables) > batchRetainedLines {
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
		it.Invalid = PrefixField("redemptions"+IndexPath(i), err.(*FieldError))
		return
	}
	if Unkeyed(it.IdempotencyKey) {
		it.IdempotencyKey = ""
	}
	if !ValidKey(it.IdempotencyKey) && it.IdempotencyKey != "" {
		it.Invalid = fieldErr(KeyInvalidIdempotencyKey, "redemptions"+IndexPath(i)+".idempotency_key",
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

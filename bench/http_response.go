package bench

import (
	"bytes"
	"errors"
	"fmt"
	"strconv"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/wire"
)

var (
	endOfHeader      = []byte("\r\n\r\n")
	contentLength    = []byte("\nContent-Length: ")
	closing          = []byte("\nConnection: close")
	successField     = []byte(`"result":"SUCCESS"`)
	validField       = []byte(`"valid":true`)
	invalidField     = []byte(`"valid":false`)
	unknownField     = []byte(`"outcome":"unknown"`)
	listField        = []byte(`"object":"list"`)
	idField          = []byte(`"id":"`)
	keyField         = []byte(`"key":"`)
	amountField      = []byte(`"gift":{"amount":`)
	itemField        = []byte(`{"status":`)
	reasonUnknown    = []byte("outcome_unknown")
	reasonUnreadable = []byte("unreadable answer")
)

var errNoHTTP = errors.New("not an HTTP/1.1 response with a Content-Length")

// ParseReply parses one response. Canonical header names take the fast path.
func (h *HTTP) ParseReply(in []byte, r *Reply) (int, error) {
	end := bytes.Index(in, endOfHeader)
	if end < 0 {
		return 0, nil
	}
	head := in[:end+2]
	if len(head) < 12 || string(head[:9]) != "HTTP/1.1 " {
		return 0, errNoHTTP
	}
	status, ok := decimal(head[9:12])
	if !ok {
		return 0, errNoHTTP
	}
	length, err := bodyLength(head, status)
	if err != nil {
		return 0, err
	}
	if length > responseBytesMax {
		return 0, fmt.Errorf("response of %d bytes", length)
	}
	size := end + len(endOfHeader) + length
	if len(in) < size {
		return 0, nil
	}
	r.Status, r.Body = status, in[end+len(endOfHeader):size]
	r.Close = bytes.Contains(head, closing) || bytes.Contains(head, []byte("\nconnection: close"))
	return size, nil
}

func bodyLength(head []byte, status int) (int, error) {
	at := bytes.Index(head, contentLength)
	if at < 0 {
		at = bytes.Index(bytes.ToLower(head), bytes.ToLower(contentLength))
	}
	if at < 0 {
		if status == 204 {
			return 0, nil
		}
		return 0, errNoHTTP
	}
	text := head[at+len(contentLength):]
	n, ok := decimal(text[:max(0, bytes.IndexByte(text, '\r'))])
	if !ok {
		return 0, errNoHTTP
	}
	return n, nil
}

// decimal reads digits without allocating.
func decimal(text []byte) (n int, ok bool) {
	if len(text) == 0 || len(text) > 9 {
		return 0, false
	}
	for _, c := range text {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = 10*n + int(c-'0')
	}
	return n, true
}

// Judge classifies a response (B3).
func (h *HTTP) Judge(op *Op, r *Reply, v *Verdict) {
	switch {
	case r.Status == 200 && op.Kind == Batch:
		h.classifyBatch(op, r.Body, v)
	case r.Status != 200:
		h.classifyError(op.Kind, r, v)
	case op.Kind == Validate && bytes.Contains(r.Body, invalidField):
		v.Class, v.Name = Refused, valueAfter(r.Body, keyField)
	case op.Kind == Validate && bytes.Contains(r.Body, validField):
	case (op.Kind == Redeem || op.Kind == Guess) && h.classifyRedemption(r.Body, 0, v):
	case op.Kind == Rollback && bytes.Contains(r.Body, successField):
	case (op.Kind == ListFirst || op.Kind == ListDeep || op.Kind == Qualify) && bytes.Contains(r.Body, listField) && bytes.Contains(r.Body, idField):
	default:
		v.markUnknown(op.Kind, string(reasonUnreadable))
	}
}

// classifyRedemption relies on the redemption's ID being the first in the body.
func (h *HTTP) classifyRedemption(body []byte, item int, v *Verdict) bool {
	id := valueAfter(body, idField)
	if len(id) == 0 || !bytes.Contains(body, successField) {
		return false
	}
	v.ID = id
	v.IDs, v.Items = append(v.IDs, xxhash.Sum64(id)), append(v.Items, item)
	if !h.shape.Credits {
		return true
	}
	if at := bytes.Index(body, amountField); at >= 0 {
		digits := body[at+len(amountField):]
		n, err := strconv.ParseInt(string(digits[:max(0, bytes.IndexByte(digits, '}'))]), 10, 64)
		if err != nil {
			return false
		}
		v.Amount = n
	}
	return true
}

func (h *HTTP) classifyBatch(op *Op, body []byte, v *Verdict) {
	var none []byte
	items := 0
	for at := nextItem(body); at >= 0; items++ {
		item := body[at:]
		next := nextItem(item)
		if body = item; next >= 0 {
			item = item[:next]
		}
		at = next
		switch {
		case bytes.HasPrefix(item, []byte("200")) && h.classifyRedemption(item, items, v):
		case bytes.Contains(item, unknownField), bytes.HasPrefix(item, []byte("200")):
			v.LostItems = append(v.LostItems, items)
			none = reasonUnknown
		default:
			v.Refusals++
			none = valueAfter(item, keyField)
		}
	}
	v.Name = none
	if items != op.Count {
		v.markUnknown(op.Kind, string(reasonUnreadable))
	}
}

// nextItem returns the offset of the next numeric status, or -1. Order statuses are strings.
func nextItem(body []byte) int {
	for from := 0; ; {
		at := bytes.Index(body[from:], itemField)
		if at < 0 {
			return -1
		}
		from += at + len(itemField)
		if from < len(body) && body[from] >= '0' && body[from] <= '9' {
			return from
		}
	}
}

func (h *HTTP) classifyError(k Kind, r *Reply, v *Verdict) {
	key := valueAfter(r.Body, keyField)
	switch {
	case len(key) == 0:
		v.markUnknown(k, "status "+strconv.Itoa(r.Status))
	case bytes.Contains(r.Body, unknownField):
		v.markUnknown(k, string(key))
	default:
		v.Class, v.Name = h.classOf(key), key
	}
}

// classOf caches classOfKey to avoid allocating.
func (h *HTTP) classOf(key []byte) Class {
	class, known := h.errors[string(key)]
	if !known {
		class = classOfKey(string(key))
		if len(h.errors) < namesMax {
			h.errors[string(key)] = class
		}
	}
	return class
}

// classOfKey classifies an error whose request had no effect.
func classOfKey(key string) Class {
	info, known := wire.Lookup(key)
	switch {
	case known && info.Family == wire.FamilyRefusal:
		return Refused
	case known && info.Family == wire.FamilyRetry:
		return Shed
	}
	return Failed
}

// valueAfter returns the string after field, which must not contain quotes.
func valueAfter(body, field []byte) []byte {
	at := bytes.Index(body, field)
	if at < 0 {
		return nil
	}
	text := body[at+len(field):]
	return text[:max(0, bytes.IndexByte(text, '"'))]
}

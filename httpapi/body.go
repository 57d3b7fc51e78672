package httpapi

import (
	"bytes"
	"fmt"
	"io"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

type bodyKind uint8

const (
	bodyNone        bodyKind = iota // a body is only checked for a dry run flag
	bodyJSON                        // empty means {}
	bodyForm                        // OAuth form
	bodyUploadCSV                   // a file, raw or in a form; read by the handler
	bodyUploadArray                 // a JSON array; read by the handler
)

// upload reports whether the handler reads the body.
func (k bodyKind) upload() bool { return k == bodyUploadCSV || k == bodyUploadArray }

// contentTypes lists the content types of each kind. Errors recommend the first one.
var contentTypes = [...][]string{
	bodyNone:        nil,
	bodyJSON:        {"application/json"},
	bodyForm:        {"application/x-www-form-urlencoded"},
	bodyUploadCSV:   {"multipart/form-data", "text/csv"},
	bodyUploadArray: {"application/json"},
}

// byteOrderMark is written by some editors and Windows programs in front of UTF-8.
const byteOrderMark = "\uFEFF"

// loadBody checks the content type and reads the body, except for uploads.
func (x *exchange) loadBody() error {
	kind := x.route.body
	if kind == bodyNone {
		return nil
	}
	if emptyBody(&x.http.Request.Header) && kind == bodyJSON {
		x.body = []byte("{}")
		return nil
	}
	if _, err := x.contentType(); err != nil {
		return err
	}
	if kind.upload() {
		return nil
	}
	body, err := x.readBody(x.http.Request.Header.ContentLength(), x.bodyLimit())
	if err != nil {
		return err
	}
	x.received = len(body)
	if kind == bodyJSON {
		body = bytes.TrimPrefix(body, []byte(byteOrderMark))
		if len(bytes.TrimSpace(body)) == 0 {
			body = []byte("{}")
		}
	}
	x.body = body
	return nil
}

// contentType returns the route's matching content type. Compression is rejected to rule out
// decompression bombs.
func (x *exchange) contentType() (string, error) {
	h := &x.http.Request.Header
	if encoding := h.ContentEncoding(); len(encoding) > 0 && !bytes.EqualFold(encoding, []byte("identity")) {
		return "", rejectField(wire.KeyUnsupportedMediaType, "Content-Encoding", "A compressed body is not supported")
	}
	known := contentTypes[x.route.body]
	media, _, _ := bytes.Cut(h.ContentType(), []byte(";"))
	media = bytes.TrimSpace(media)
	for _, want := range known {
		if bytes.EqualFold(media, []byte(want)) {
			return want, nil
		}
	}
	return "", rejectField(wire.KeyUnsupportedMediaType, "Content-Type", "Content-Type must be "+known[0])
}

// bodyLimit returns the size of the largest body that the caller may send.
func (x *exchange) bodyLimit() int {
	if x.route.takesQuote && (x.call.Caller.May(staff.Sold, staff.Change) || x.call.Caller.MayWriteOrders()) {
		return quotedBodyBytesMax
	}

	return x.route.limit
}

// readBody copies the body out of the connection (H1).
func (x *exchange) readBody(length, limit int) ([]byte, error) {
	if length > limit {
		return nil, tooLarge(limit)
	}
	if x.fast != nil && x.route.redeems { // the engine keeps no part of a redemption request
		x.bodyBuffer = append(x.bodyBuffer[:0], x.fastBody...)
		return x.bodyBuffer, nil
	}
	if x.fast != nil {
		return append([]byte(nil), x.fastBody...), nil
	}
	in := x.http.RequestBodyStream()
	if in == nil {
		return nil, nil
	}
	chunked := length < 0
	if chunked {
		length = limit // the real length is known at the end
	}
	if err := x.reserve(length); err != nil {
		return nil, err
	}
	body, err := fill(in, length, chunked)
	if err != nil {
		x.bodyDone = true // the rest will not arrive
		x.http.SetConnectionClose()
		if x.server.isDraining() {
			return nil, reject(wire.KeyDraining, "") // the server interrupted the read
		}
		return nil, bodyError(err)
	}
	if len(body) > limit {
		return nil, tooLarge(limit)
	}
	x.bodyDone = true
	return body, nil
}

// fill reads length bytes, or up to length+1 if chunked.
func fill(in io.Reader, length int, chunked bool) ([]byte, error) {
	if chunked {
		return io.ReadAll(io.LimitReader(in, int64(length)+1))
	}
	body := make([]byte, length)
	_, err := io.ReadFull(in, body)
	return body, err
}

// reserve counts a large body against Limits.BodyBytesInFlight.
func (x *exchange) reserve(n int) error {
	if n <= smallBodyBytes {
		return nil
	}
	x.reserved = int64(n)
	if x.server.bodyBytes.Add(x.reserved) > x.server.limits.BodyBytesInFlight {
		return reject(wire.KeyCapacity, "Too many large requests at once")
	}
	return nil
}

func tooLarge(limit int) *wire.Error {
	return reject(wire.KeyPayloadTooLarge, fmt.Sprintf("The limit is %d bytes", limit))
}

func emptyBody(h *fasthttp.RequestHeader) bool {
	n := h.ContentLength()
	return n == 0 || n == lengthNotSent
}

package httpapi

import (
	"bufio"
	"bytes"
	"slices"

	"github.com/valyala/fasthttp"
)

// requestBufferBytes is the largest request that the fast path serves, header and body. An
// order of a hundred lines fits.
const requestBufferBytes = 16 << 10

// requestBuffer is the fast path's scratch space. There is about one per CPU, regardless of
// connections, so it stays in cache.
type requestBuffer struct {
	in   [requestBufferBytes]byte
	src  bytes.Reader
	br   *bufio.Reader
	ctx  fasthttp.RequestCtx
	uri  fasthttp.URI // scratch for isValidHost
	host []byte       // the last valid Host header
	out  []byte       // encoded response
}

func (s *Server) getBuffer() *requestBuffer {
	if b, ok := s.buffers.Get().(*requestBuffer); ok {
		return b
	}
	b := new(requestBuffer)
	b.br = bufio.NewReaderSize(&b.src, headerBytesMax)
	b.ctx.Init(&fasthttp.Request{}, nil, fasthttpLog{s.log})
	b.resetResponse()
	return b
}

func (s *Server) putBuffer(b *requestBuffer) { s.buffers.Put(b) }

func (b *requestBuffer) resetResponse() {
	b.ctx.Response.Reset()
	b.ctx.Response.Header.SetNoDefaultContentType(true)
}

// frame describes the extent and route of a buffered request.
type frame struct {
	partial bool   // the rest may still arrive
	route   *route // nil: fasthttp serves it
	id      []byte // the route's path parameter
	head    int    // bytes of the header
	end     int    // bytes of header and body
	bounded bool   // end is known
}

// length is how much of the connection fasthttp gets.
func (f *frame) length() int64 {
	if !f.bounded {
		return untilClosed
	}
	return int64(f.end)
}

// parse reads the header of the request that begins at b.in[0]; n bytes have arrived.
func (b *requestBuffer) parse(s *Server, n int) (f frame) {
	if !headerEnds(b.in[:n]) {
		f.partial = n < headerBytesMax
		return f
	}
	b.src.Reset(b.in[:n])
	b.br.Reset(&b.src)
	h := &b.ctx.Request.Header
	if err := h.Read(b.br); err != nil {
		return f // fasthttp reports the error
	}
	f.head = n - b.src.Len() - b.br.Buffered()
	length := h.ContentLength()
	if length == lengthNotSent {
		length = 0 // such a request ends with its header
	}
	f.end = f.head + length
	// The length is -1 for chunks, and the sum overflows for the largest length.
	f.bounded = f.end >= f.head && h.IsHTTP11() && !h.ConnectionClose() && !h.ConnectionUpgrade() &&
		len(canonicalHeader(h, fasthttp.HeaderExpect)) == 0 && (length == 0 || !h.IsGet() && !h.IsHead())
	if f.bounded && length > 0 && f.end <= len(b.in) {
		f.route, f.id = s.fastRoutes.find(h)
		if f.route != nil && !b.isValidHost(h.Host()) {
			f.route = nil // fasthttp rejects the Host
		}
		f.partial = f.route != nil && f.end > n
	}
	return f
}

// isValidHost reports whether fasthttp would accept a Host header.
func (b *requestBuffer) isValidHost(host []byte) bool {
	if len(host) > 0 && bytes.Equal(host, b.host) {
		return true
	}
	if bytes.IndexByte(host, '@') >= 0 || b.uri.Parse(host, []byte("/")) != nil {
		return false
	}
	b.host = append(b.host[:0], host...)
	return true
}

// lengthNotSent is fasthttp's ContentLength of a message that announces no body.
const lengthNotSent = -2

// headerEnds reports whether b has an empty line, which ends a header. It also accepts an
// empty line at the very beginning; fasthttp then decides.
func headerEnds(b []byte) bool {
	for {
		i := bytes.IndexByte(b, '\n')
		if i < 0 || i+1 >= len(b) {
			return false
		}
		b = b[i+1:]
		if b[0] == '\n' || b[0] == '\r' && len(b) > 1 && b[1] == '\n' {
			return true
		}
	}
}

// encode writes the whole response to b.out.
func (b *requestBuffer) encode() { b.out = append(b.encodeHeader(), b.ctx.Response.Body()...) }

// encodeHeader returns the response header, with spare capacity for the body.
func (b *requestBuffer) encodeHeader() []byte {
	r := &b.ctx.Response
	n := len(r.Body())
	r.Header.SetContentLength(n)
	b.out = slices.Grow(r.Header.AppendBytes(b.out[:0]), n)
	return b.out
}

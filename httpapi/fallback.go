package httpapi

import (
	"io"
	"net"
	"time"
)

// untilClosed is the length that hands the rest of a connection to fasthttp.
const untilClosed = -1

// fallbackConn exposes one request, or the rest of a connection, to fasthttp when the fast path
// cannot serve it.
type fallbackConn struct {
	*timedConn
	received []byte // bytes the fast path already read
	left     int64  // remaining request bytes, or untilClosed
	err      error  // if non-nil, returned after received
	returned bool   // fasthttp tried to read the next request
	last     bool   // requestsPerConnMax was reached
}

// Read returns EOF at the end of the request, so the fast path can resume there.
func (f *fallbackConn) Read(p []byte) (n int, err error) {
	if f.left == 0 {
		f.returned = true
		return 0, io.EOF
	}
	if f.left > 0 {
		p = p[:min(int64(len(p)), f.left)]
	}
	switch {
	case len(f.received) > 0:
		n = copy(p, f.received)
		f.received = f.received[n:]
	case f.err != nil:
		return 0, f.err
	default:
		n, err = f.timedConn.Read(p)
	}
	if f.left > 0 {
		f.left -= int64(n)
	}
	return n, err
}

// Close closes the connection, unless the fast path continues with it.
func (f *fallbackConn) Close() error {
	if f.returned {
		return nil
	}
	return f.timedConn.Close()
}

// detach prevents a return to the fast path. The caller must close the connection.
func (f *fallbackConn) detach() { f.left = untilClosed }

// isLastRequest reports whether c closes after this response. fasthttp sees requests singly and
// cannot count them.
func isLastRequest(c net.Conn) bool {
	f, ok := c.(*fallbackConn)
	return ok && f.last
}

// fallBack passes the buffered request to fasthttp and reports whether the fast path resumes. No
// response may be pending.
func (c *fastConn) fallBack() bool {
	c.served++
	c.fastInRow = 0
	f := &fallbackConn{timedConn: c.timedConn, received: c.received, left: c.fallbackBytes, err: c.readError, last: c.served >= requestsPerConnMax}
	var rest []byte
	if f.left >= 0 && f.left < int64(len(f.received)) {
		f.received, rest = f.received[:f.left], f.received[f.left:]
	}
	_ = c.server.http.ServeConn(f) // already reported to the client, or the connection is gone
	if f.left == untilClosed || !f.returned {
		return false // closed or detached
	}
	c.received, c.readError = rest, nil
	_ = c.SetWriteDeadline(time.Time{}) // clear fasthttp's deadline for the next response
	c.waitUntil(time.Now().Add(c.server.limits.IdleTimeout))
	return true
}

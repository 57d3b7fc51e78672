package httpapi

import (
	"bufio"
	"context"
	"io"
	"net"
	"time"

	"github.com/valyala/fasthttp"
)

// Bounds of a lingering close.
const (
	// lingerTime covers a worldwide round trip.
	lingerTime = 5 * time.Second
	// lingerBytesMax limits the input discarded while lingering.
	lingerBytesMax = 64 << 20
	// lingeringMax bounds connections in this state; beyond it they are closed at once.
	lingeringMax = 64
	// drainedByServer is how much unread body fasthttp discards itself to reuse a connection.
	drainedByServer = 256 << 10
)

// lingerIfUnread ensures delivery of a response sent before the body was read. Closing with unread
// input sends a TCP reset, which discards the response and looks like a network failure. So it
// half-closes and drains input for a while (RFC 9112, 9.6).
func (x *exchange) lingerIfUnread() {
	length := x.http.Request.Header.ContentLength()
	if x.fast != nil || x.bodyDone || x.http.RequestBodyStream() == nil || length >= 0 && length-x.received <= drainedByServer {
		return
	}
	s, half := x.server, x.http.Conn()
	if s.lingering.Add(1) > lingeringMax {
		s.lingering.Add(-1)
		x.http.SetConnectionClose()
		return
	}
	// fasthttp closes immediately after Connection: close, so write the response here. ctx stays
	// valid until the hijack handler returns.
	if f, ok := half.(*fallbackConn); ok {
		f.detach()
	}
	ctx := x.http
	ctx.HijackSetNoResponse(true)
	ctx.Hijack(func(c net.Conn) {
		defer s.lingering.Add(-1)
		defer context.AfterFunc(s.base, func() { _ = half.Close() })()
		// Best effort; fasthttp closes the connection afterwards.
		_ = linger(c, half, &ctx.Response)
	})
}

// linger writes the final response, half-closes, and discards input until EOF or lingerTime.
func linger(c, half net.Conn, last *fasthttp.Response) error {
	if err := c.SetDeadline(time.Now().Add(lingerTime)); err != nil {
		return err
	}
	last.SetConnectionClose()
	w := bufio.NewWriterSize(c, writeBufferBytes)
	if err := last.Write(w); err != nil {
		return err
	}
	if err := w.Flush(); err != nil {
		return err
	}
	if tcp, ok := half.(interface{ CloseWrite() error }); ok {
		if err := tcp.CloseWrite(); err != nil {
			return err
		}
	}
	_, err := io.CopyN(io.Discard, c, lingerBytesMax)
	return err
}

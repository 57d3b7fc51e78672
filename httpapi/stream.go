package httpapi

import (
	"bufio"
	"context"
	"errors"
	"net"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// stream is a response written after its handler returns. It must not reference the exchange.
type stream struct {
	server    *Server
	ctx       context.Context
	cancel    context.CancelFunc
	call      engine.Call
	route     string
	conn      net.Conn
	download  bool // see download.go
	bytesSent func(n int)
	// gone is set by writers when the client disconnects or stalls, and read after they exit.
	gone bool
}

// startStream streams the output of write until the client disconnects, life elapses or base is
// canceled.
func (x *exchange) startStream(base context.Context, life time.Duration, contentType string,
	write func(st *stream, w *bufio.Writer) error,
) error {
	return x.stream(base, life, contentType, false, write)
}

func (x *exchange) stream(base context.Context, life time.Duration, contentType string, download bool,
	write func(st *stream, w *bufio.Writer) error,
) error {
	s := x.server
	if x.http.IsHead() {
		x.http.Response.Header.SetContentType(contentType)
		return nil
	}
	if err := x.endRequest(nil); err != nil { // the status cannot change once streaming starts
		return err
	}
	if err := s.acquireStream(x.call.Caller.Key); err != nil {
		return err
	}
	if download {
		if err := s.acquireDownload(x.call.Caller.Key); err != nil {
			s.releaseStream(x.call.Caller.Key)
			return err
		}
	}
	// The writer extends the deadline per write; fasthttp's would cover the whole response.
	if err := x.http.SetWriteDeadline(time.Now().Add(s.limits.StallTimeout)); err != nil {
		s.releaseStreams(x.call.Caller.Key, download)
		return err
	}
	st := &stream{server: s, call: x.call, route: x.route.name, conn: x.http.Conn(), download: download}
	st.ctx, st.cancel = context.WithTimeout(s.engine.ContinueRequest(base, x.ctx), life)
	sent := x.route.metrics.sentCounter()
	st.bytesSent = func(n int) { sent.Add(float64(n)) }
	s.metrics.streams.Inc()
	s.writers.Add(1)
	x.http.Response.Header.SetContentType(contentType)
	if !x.http.Request.Header.IsHTTP11() {
		x.streamUntilClosed(st, write)
		return nil
	}
	x.http.Response.ImmediateHeaderFlush = true
	x.http.SetBodyStreamWriter(func(w *bufio.Writer) { st.run(w, write) })
	return nil
}

// streams counts open streams, in total and per API key.
type streams struct {
	mu     sync.Mutex
	open   int64          // guarded by mu
	perKey map[uint32]int // guarded by mu
}

func (s *streams) acquire(key uint32, limit int64, ofKey int, name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.open >= limit:
		return reject(wire.KeyCapacity, "Too many "+name+" are open")
	case s.perKey[key] >= ofKey:
		return reject(wire.KeyCapacity, "Too many "+name+" of this key are open")
	}
	s.open++
	s.perKey[key]++
	return nil
}

func (s *streams) release(key uint32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open--
	if s.perKey[key]--; s.perKey[key] == 0 {
		delete(s.perKey, key)
	}
}

func (s *Server) acquireStream(key uint32) error {
	return s.streams.acquire(key, s.limits.Streams, s.limits.StreamsPerKey, "streams")
}

func (s *Server) releaseStream(key uint32) { s.streams.release(key) }

func (s *Server) releaseStreams(key uint32, download bool) {
	if download {
		s.downloads.release(key)
	}
	s.releaseStream(key)
}

// run calls write. fasthttp neither recovers its panics nor signals truncation, so run recovers and
// resets the connection on failure (H5, H6).
func (st *stream) run(w *bufio.Writer, write func(*stream, *bufio.Writer) error) {
	s := st.server
	defer st.release()
	whole := false
	defer func() {
		if cause := recover(); cause != nil {
			_ = s.recovered(st.call.RequestID, st.route, cause) // too late for an error response
		}
		if !whole {
			st.abort()
		}
	}()
	err := write(st, w)
	if err == nil {
		err = st.sent(w.Flush())
	}
	whole = err == nil
	switch {
	case whole || errors.Is(err, context.Canceled):
	case st.gone: // normal for event streams
		s.log.Debug("stream client disconnected", "request_id", st.call.RequestID, "route", st.route, "error", err)
	default:
		s.log.Warn("stream ended early", "request_id", st.call.RequestID, "route", st.route, "error", err)
	}
}

func (st *stream) release() {
	st.cancel()
	st.server.releaseStreams(st.call.Caller.Key, st.download)
	st.server.metrics.streams.Dec()
	st.server.writers.Done()
}

// streamUntilClosed serves HTTP/1.0 clients, such as many proxies, with a close-delimited body (RFC
// 9112, 6.3).
func (x *exchange) streamUntilClosed(st *stream, write func(*stream, *bufio.Writer) error) {
	if f, ok := st.conn.(*fallbackConn); ok {
		f.detach()
	}
	ctx := x.http
	ctx.SetConnectionClose()
	ctx.HijackSetNoResponse(true)
	// fasthttp silently skips the hijack handler if the connection fails first.
	begins := context.AfterFunc(st.ctx, st.release)
	ctx.Hijack(func(net.Conn) { // fasthttp closes the connection after it
		if !begins() {
			st.abort()
			return
		}
		st.linger(0) // if the process is killed, reset rather than signal a clean end
		defer st.linger(-1)
		st.run(bufio.NewWriterSize(st.conn, writeBufferBytes), func(st *stream, w *bufio.Writer) error {
			p := progressWriter{st, w}
			if _, err := p.Write(ctx.Response.Header.Header()); err != nil {
				return err
			}
			if err := p.flush(); err != nil {
				return err
			}
			return write(st, w)
		})
	})
}

// abort resets the connection, since a clean close could look like a complete response (H6).
func (st *stream) abort() {
	st.linger(0)
	_ = st.conn.Close()
}

// linger sets SO_LINGER: 0 resets on close, -1 closes gracefully.
func (st *stream) linger(seconds int) {
	if tcp, ok := st.conn.(interface{ SetLinger(seconds int) error }); ok {
		_ = tcp.SetLinger(seconds) // it fails where the connection has ended
	}
}

// sent notes the result of a write to the client.
func (st *stream) sent(err error) error {
	if err != nil {
		st.gone = true
		st.cancel()
	}
	return err
}

// progressWriter extends the deadline by StallTimeout on each write and cancels the stream on failure.
type progressWriter struct {
	st *stream
	w  *bufio.Writer
}

func (p *progressWriter) Write(b []byte) (int, error) {
	if err := p.st.ctx.Err(); err != nil {
		return 0, err
	}
	// fasthttp's goroutine does the write itself, and keeps the connection until this writer
	// has ended.
	if err := p.st.sent(p.st.conn.SetWriteDeadline(time.Now().Add(p.st.server.limits.StallTimeout))); err != nil {
		return 0, err
	}
	n, err := p.w.Write(b)
	p.st.bytesSent(n)
	return n, p.st.sent(err)
}

func (p *progressWriter) flush() error { return p.st.sent(p.w.Flush()) }

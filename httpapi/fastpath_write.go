package httpapi

import (
	"errors"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/sys/prefetch"
)

// errPending signals an asynchronous result. Ownership of the exchange passes to the goroutine that
// calls complete.
var errPending = errors.New("the result is pending")

// serveRequest serves the buffered request. The response may be sent after it returns.
func (c *fastConn) serveRequest(buf *requestBuffer, f *frame) {
	c.served++
	c.fastInRow++
	c.responseState.Store(responsePending)
	c.waitUntil(time.Time{})
	buf.resetResponse()
	x := c.server.begin(f.route, &buf.ctx)
	x.fast, x.fastBody, x.fastID = c, buf.in[f.head:f.end], string(f.id)
	err := x.run()
	if err == errPending {
		return
	}
	if err != nil {
		x.fail(err)
	}
	c.finish(buf, x)
}

// Prefetch loads the memory that Answered needs. The engine calls it before rendering the response.
func (x *exchange) Prefetch() {
	prefetch.Value(x)
	prefetch.Slice(x.body)
	prefetch.Value(&x.pair.out)
	prefetch.Slice(x.pair.out.Redemptions[:cap(x.pair.out.Redemptions)])
	if x.fast != nil {
		prefetch.Value(x.fast)
	}
}

// Answered implements engine.Answered. It completes a pending redemption.
func (x *exchange) Answered(result error) {
	x.complete(func(x *exchange) error {
		if errors.Is(result, engine.ErrPanic) {
			panic(result)
		}

		return x.finishRedeem(result)
	})
}

// runBlocking runs the rest of a request that waits for the log, without delaying other connections.
func (x *exchange) runBlocking(rest handler) error {
	if x.fast == nil || !x.fast.sharesReader() {
		return rest(x)
	}

	x.server.blocking.Go(func() { x.complete(rest) })

	return errPending
}

// complete runs the rest of a pending request and responds. On the fast path, the request's header is
// no longer available.
func (x *exchange) complete(rest handler) {
	if x.fast == nil {
		x.result <- x.runPending(rest)
		return
	}

	c, s := x.fast, x.server
	defer c.recoverResponse()

	buf := s.getBuffer()
	buf.resetResponse()
	x.http = &buf.ctx
	if err := x.runPending(rest); err != nil {
		x.fail(err)
	}

	c.finish(buf, x)
	s.putBuffer(buf)
}

// BorrowsResponse declares that Answered does not retain the response.
func (*exchange) BorrowsResponse() {}

func (x *exchange) runPending(rest handler) (err error) {
	defer x.recoverPanic(&err)

	return rest(x)
}

// finish completes x and sends its response. It must not block: the goroutine also delivers other
// clients' results.
func (c *fastConn) finish(buf *requestBuffer, x *exchange) {
	if c.served >= requestsPerConnMax {
		buf.ctx.SetConnectionClose()
	}
	if x.errorKey == "" {
		setCommonHeaders(&buf.ctx.Response.Header, x.call.RequestID)
	}
	idle := x.finish().Add(c.server.limits.IdleTimeout)
	last := buf.ctx.Response.ConnectionClose()
	c.server.end(x)
	head, body := buf.encodeHeader(), buf.ctx.Response.Body()
	if !c.writer.mu.TryLock() { // the previous response is still being written
		out := slices.Concat(head, body)
		go func() {
			c.writer.mu.Lock()
			c.send(out, nil, idle, last)
		}()
		return
	}
	c.send(head, body, idle, last)
}

// send writes the pending response. The caller holds the write lock, which is released when the
// write completes.
//
// The reader may resume earlier, so the next request does not wait for a wakeup. The lock keeps
// responses in order.
func (c *fastConn) send(head, body []byte, idle time.Time, last bool) {
	c.waitUntil(idle)
	if last {
		c.closing.Store(true) // before the reader may continue
	}
	awaited := c.responseState.Swap(responseNone) == responseAwaited
	switch {
	case c.writer.closed:
		c.writer.mu.Unlock()
	case c.sharesReader() && !c.server.loops.noIOUring && len(head)+len(body) <= batchedWriteBytes:
		c.loop.writes.add(c, head, body, last)
	default:
		rest, err := c.write(append(head, body...))
		c.afterWrite(rest, err, last)
	}
	if awaited {
		c.responded <- struct{}{}
	}
}

// afterWrite handles a write that left rest unsent. The caller holds the write lock, which is
// released when the write completes.
func (c *fastConn) afterWrite(rest []byte, err error, last bool) {
	if err == nil && len(rest) > 0 {
		go c.writeRest(append([]byte(nil), rest...), last)
		return
	}
	if err != nil || last {
		c.closeSoon()
	}
	c.writer.mu.Unlock()
}

// closeSoon stops serving and wakes the reader to close the connection. Close blocks until reading
// stops, so the responding goroutine, which may be the reader, must not call it.
func (c *fastConn) closeSoon() {
	c.closing.Store(true)
	closeRead(c.timedConn)
}

// responseWriter serializes a connection's writes.
type responseWriter struct {
	mu      sync.Mutex
	closed  bool // mu guards this and the fields below
	out     []byte
	err     error
	onWrite func(fd uintptr) bool // the method write, bound once
}

// write tries once.
func (a *responseWriter) write(fd uintptr) bool {
	n, err := writeFD(fd, a.out)
	a.out, a.err = a.out[max(n, 0):], fatalSocketError(err)
	return true
}

// fatalSocketError filters out EAGAIN and EINTR.
func fatalSocketError(err error) error {
	if errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EINTR) {
		return nil
	}
	return err
}

// write writes without blocking and returns the unsent bytes. The caller holds the write lock.
func (c *fastConn) write(b []byte) (rest []byte, err error) {
	a := &c.writer
	a.out, a.err = b, nil
	err = c.raw.Write(a.onWrite)
	rest, a.out = a.out, nil
	return rest, errors.Join(err, a.err)
}

// writeRest finishes writing to a slow client and releases the write lock.
func (c *fastConn) writeRest(b []byte, last bool) {
	defer c.writer.mu.Unlock()
	_ = c.SetWriteDeadline(time.Now().Add(c.server.limits.WriteTimeout)) // fails if it is closed
	_, err := c.TCPConn.Write(b)
	if err != nil || last {
		c.closeSoon()
		return
	}
	_ = c.SetWriteDeadline(time.Time{})
}

// recoverResponse closes the connection after a panic while responding, leaving the outcome unknown
// to the client (H5).
func (c *fastConn) recoverResponse() {
	if cause := recover(); cause != nil {
		_ = c.server.recovered("", "fastpath", cause) // logged; no response is possible
		c.closeSoon()
		if c.responseState.Swap(responseNone) == responseAwaited {
			c.responded <- struct{}{}
		}
	}
}

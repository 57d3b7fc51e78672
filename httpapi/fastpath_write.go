package httpapi

import (
	"errors"
	"sync"
	"syscall"
	"time"

	"github.com/scrip-engine/scrip/engine"
)

// errPending is what a handler returns when the engine will bring the result later. It is
// no error: from then on the exchange belongs to the goroutine that calls Answered.
var errPending = errors.New("the result is pending")

// serveRequest serves the request in the buffer. Its answer is sent when serveRequest
// returns, or later.
func (c *fastConn) serveRequest(buf *requestBuffer, f *frame) {
	c.served++
	c.fastInRow++
	c.answerState.Store(answerDue)
	c.waitUntil(time.Time{})
	buf.resetResponse()
	x := c.server.begin(f.route, &buf.ctx)
	x.fast, x.fastBody = c, buf.in[f.head:f.end]
	err := x.run()
	if err == errPending {
		return
	}
	if err != nil {
		x.fail(err)
	}
	c.finish(buf, x)
}

// Answered implements engine.Answered: it is the second half of an exchange whose handler
// returned errPending.
func (x *exchange) Answered(err error) {
	c, s := x.fast, x.server
	defer c.recoverAnswer()
	buf := s.getBuffer()
	buf.resetResponse()
	x.http = &buf.ctx
	if err := x.runPending(err); err != nil {
		x.fail(err)
	}
	c.finish(buf, x)
	s.putBuffer(buf)
}

// BorrowsResponse tells the engine that Answered keeps no part of the response.
func (*exchange) BorrowsResponse() {}

// runPending is the part of run that follows the engine's result.
func (x *exchange) runPending(result error) (err error) {
	defer x.recoverPanic(&err)
	if errors.Is(result, engine.ErrPanic) {
		panic(result)
	}
	setCommonHeaders(&x.http.Response.Header, x.call.RequestID)
	return x.redeemed(result)
}

// finish ends the exchange and sends its answer. It does not block: the goroutine may have
// the answers of other clients to bring.
func (c *fastConn) finish(buf *requestBuffer, x *exchange) {
	if c.served >= requestsPerConnMax {
		buf.ctx.SetConnectionClose()
	}
	idle := x.finish().Add(c.server.limits.IdleTimeout)
	last := buf.ctx.Response.ConnectionClose()
	c.server.end(x)
	buf.encode()
	if !c.answer.mu.TryLock() { // the client is slow to read the answer before
		out := append([]byte(nil), buf.out...)
		go func() {
			c.answer.mu.Lock()
			c.send(out, idle, last)
		}()
		return
	}
	c.send(buf.out, idle, last)
}

// send sends the answer that is due. The caller holds the lock; it is released when the
// answer is written.
//
// The reader may continue before that. A client that has its answer sends the next request
// at once, and should not have to wait until the reader wakes up. Whatever the reader writes
// comes after this answer.
func (c *fastConn) send(out []byte, idle time.Time, last bool) {
	c.waitUntil(idle)
	if last {
		c.closing.Store(true) // before the reader may continue
	}
	awaited := c.answerState.Swap(answerNone) == answerAwaited
	switch {
	case c.answer.closed:
		c.answer.mu.Unlock()
	case c.loop != nil && len(out) <= batchedWriteBytes:
		c.loop.writes.add(c, out, last)
	default:
		rest, err := c.write(out)
		c.afterWrite(rest, err, last)
	}
	if awaited {
		c.answered <- struct{}{}
	}
}

// afterWrite continues when the socket has taken the answer or a part of it; rest is what
// it has not taken. The caller holds the lock; it is released when the answer is written.
func (c *fastConn) afterWrite(rest []byte, err error, last bool) {
	if err == nil && len(rest) > 0 {
		go c.writeRest(append([]byte(nil), rest...), last)
		return
	}
	if err != nil || last {
		c.closeSoon()
	}
	c.answer.mu.Unlock()
}

// closeSoon ends the connection: nothing more is served, and the reader wakes up and closes
// it. The goroutine that answers must not close it, because closing waits until nobody reads,
// and that goroutine may be the reader itself, or the reader may be busy with a request.
func (c *fastConn) closeSoon() {
	c.closing.Store(true)
	closeRead(c.timedConn)
}

// answerWriter writes the answers of a connection, one at a time.
type answerWriter struct {
	mu      sync.Mutex
	closed  bool // guarded by mu, like those below
	out     []byte
	err     error
	onWrite func(fd uintptr) bool // the method write, bound once
}

// write tries once.
func (a *answerWriter) write(fd uintptr) bool {
	n, err := writeFD(fd, a.out)
	a.out, a.err = a.out[max(n, 0):], fatalSocketError(err)
	return true
}

// fatalSocketError returns err if the socket will take nothing more. A socket that is only
// full, or a call that was interrupted, is no error.
func fatalSocketError(err error) error {
	if errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EINTR) {
		return nil
	}
	return err
}

// write writes as much as the connection takes at once, and returns the rest. The caller
// holds the lock.
func (c *fastConn) write(b []byte) (rest []byte, err error) {
	a := &c.answer
	a.out, a.err = b, nil
	err = c.raw.Write(a.onWrite)
	rest, a.out = a.out, nil
	return rest, errors.Join(err, a.err)
}

// writeRest writes the rest of an answer to a client that is slow to read it, and releases
// the lock.
func (c *fastConn) writeRest(b []byte, last bool) {
	defer c.answer.mu.Unlock()
	_ = c.SetWriteDeadline(time.Now().Add(c.server.limits.WriteTimeout)) // fails if it is closed
	_, err := c.TCPConn.Write(b)
	if err != nil || last {
		c.closeSoon()
		return
	}
	_ = c.SetWriteDeadline(time.Time{})
}

// recoverAnswer closes a connection whose answer could not be written: the client does not
// know the outcome (H5).
func (c *fastConn) recoverAnswer() {
	if cause := recover(); cause != nil {
		_ = c.server.recovered("", "fastpath", cause) // there is nobody to tell
		c.closeSoon()
		if c.answerState.Swap(answerNone) == answerAwaited {
			c.answered <- struct{}{}
		}
	}
}

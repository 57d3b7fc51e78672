package httpapi

import (
	"errors"
	"io"
	"os"
	"sync/atomic"
	"syscall"
	"time"
)

// The fast path serves the requests that checkouts send without a goroutine that waits.
//
// A goroutine that waits for the disk keeps a deep stack, a parsed header and two buffers.
// With hundreds of them every step of a request begins in a cold cache, which at the
// highest load costs more than the step itself. So the fast path reads and decodes a
// request in memory that another request has just used, and gives the redemption to the
// engine. The goroutine that brings the result writes the answer.
//
// It serves plain requests only: a POST to one of fastRoutes, complete, small, with a
// Content-Length. fasthttp serves everything else from the same bytes (fallback.go), one
// request at a time where its end is known. Both use the same parser of headers, the same
// handlers and the same limits.

// fastConn is a connection that the fast path reads. One goroutine at a time reads it, its
// reader. Any goroutine may write the answer, one at a time.
type fastConn struct {
	*timedConn
	server    *Server
	fd        int // for the event loop
	raw       syscall.RawConn
	onRead    func(fd uintptr) bool // the method readable, bound once
	loop      *eventLoop            // nil: there is none
	loopState atomic.Uint32

	// Only the reader uses these.
	received   []byte // bytes that were read and are not served yet
	pieces     int    // how often received was parsed and found to be half a request
	forOther   int64  // how many bytes fallBack gives to fasthttp
	exit       exit
	readError  error
	served     int   // requests
	fastInRow  int   // requests for the fast path, one after the other
	noLoop     bool  // the event loop could not take it
	lastRead   int64 // eventLoops.reads at the last read
	lastReadAt time.Time
	readToEnd  bool // the end of input may follow what is read next

	answerState atomic.Uint32
	closing     atomic.Bool   // nothing more is served, see closeSoon
	answered    chan struct{} // one place; tells a reader that has asked for it
	answer      answerWriter
}

// exit says why the reader left the poll.
type exit uint8

const (
	exitNone     exit = iota // it has not, or only to begin again
	exitClose                // the connection has ended, or must end
	exitAwait                // there is more to read, but an answer is due first
	exitFallBack             // fasthttp has to serve what was read
	exitJoinLoop             // the event loop may read from now on
	exitPanicked             // a request panicked
)

// States of a connection's answer. At most one request of a connection is served at a time.
const (
	answerNone    = iota // no answer is due
	answerDue            // a request is being served
	answerAwaited        // and the reader waits for its answer
)

// newFastConn makes a connection ready for the fast path. It returns nil if the fast path
// cannot read the connection.
func (s *Server) newFastConn(conn *timedConn) *fastConn {
	raw, err := conn.TCPConn.SyscallConn()
	if err != nil || !canPoll {
		return nil
	}
	c := &fastConn{timedConn: conn, server: s, raw: raw, answered: make(chan struct{}, 1)}
	if raw.Control(func(fd uintptr) { c.fd = int(fd) }) != nil {
		return nil // it is closed
	}
	c.onRead, c.answer.onWrite, c.loop = c.readable, c.answer.write, s.loopOf(c.fd)
	conn.fast.Store(c)
	c.waitUntil(time.Now().Add(s.limits.ReadTimeout))
	return c
}

// run serves the connection until it ends or the event loop takes it.
func (c *fastConn) run() {
	if c.serve() {
		c.server.conns.remove(c.timedConn)
	}
}

// serve reads the connection. It returns true when the connection has ended and no request
// of it is being served. If it returns false, another goroutine continues.
func (c *fastConn) serve() (ended bool) {
	defer c.recoverReader()
	for {
		switch c.exit {
		case exitNone:
		case exitAwait:
			<-c.answered
		case exitJoinLoop:
			if c.loop.add(c) {
				c.leaveLoopIfLate()
				return false
			}
			c.noLoop = true
		case exitPanicked:
			c.abort()
			return false
		default:
			if !c.closeOrFallBack() {
				return true
			}
		}
		c.exit = exitClose
		if err := c.raw.Read(c.onRead); err != nil {
			c.readError = err // a deadline
		}
	}
}

// closeOrFallBack closes the connection, or has fasthttp serve a request of it. It returns
// whether the reader continues.
func (c *fastConn) closeOrFallBack() bool {
	if c.exit == exitClose && len(c.received) > 0 {
		c.exit, c.forOther = exitFallBack, untilClosed // fasthttp answers half a request with an error
	}
	c.awaitAnswer() // answers are sent in the order of their requests
	if c.exit == exitClose || c.closing.Load() {
		_ = c.Close() // everything was written, or could not be
		return false
	}
	return c.fallBack() // if not, fasthttp has closed it, or another goroutine will
}

// waitUntil limits how long the reader waits; the zero time is for ever. Setting a deadline
// fails only on a closed connection, and reading reports that too.
func (c *fastConn) waitUntil(t time.Time) { _ = c.SetReadDeadline(t) }

// awaitAnswer returns when no answer is due and none is being written.
func (c *fastConn) awaitAnswer() {
	if c.answerState.CompareAndSwap(answerDue, answerAwaited) {
		<-c.answered
	}
	c.answer.mu.Lock()
	defer c.answer.mu.Unlock()
}

// readable is called when there may be something to read. It returns false to be called
// again when there is more.
//
// The poll reports edges. A read that got less than it had room for has emptied the socket,
// and whatever arrives later is a new edge, see epoll(7). There is one exception: if the end
// of input arrives together with a request, both are the same edge. So readable reads until
// nothing is left in three cases: for the first request of a connection, which may be its
// only one, after the event loop, and when the server stops. A client that closes its side
// with a later request gets its answer, and its connection is closed after IdleTimeout.
// If the buffer is full, readable begins again with the rest.
func (c *fastConn) readable(fd uintptr) bool {
	buf := c.server.getBuffer()
	defer c.server.putBuffer(buf)
	for full := true; full; {
		if c.mustPause() {
			return true
		}
		n, err := buf.fill(fd, copy(buf.in[:], c.received), c.served == 0 || c.readToEnd || c.server.conns.stopping.Load())
		if c.readError = err; err != nil && err != io.EOF {
			return true
		}
		full = n == len(buf.in)
		if c.serveReceived(buf, n) || err == io.EOF {
			return true
		}
	}
	if c.readToEnd = false; c.mayJoinLoop() {
		c.exit = exitJoinLoop
		return true
	}
	return false
}

// mayJoinLoop reports whether the event loop should read the next request. Batching pays only if
// many connections are busy, which shows in the requests served since this connection's last one.
func (c *fastConn) mayJoinLoop() bool {
	loops := &c.server.loops
	if c.loop == nil || c.noLoop {
		return false
	}
	reads, now := loops.reads.Add(1), time.Now()
	others, elapsed := reads-c.lastRead-1, now.Sub(c.lastReadAt)
	c.lastRead, c.lastReadAt = reads, now
	busy := c.server.serving.Load() >= loops.joinAmong || others >= loops.joinAmong && elapsed < time.Duration(others)*joinInterval
	return busy && c.fastInRow >= loops.joinAfter && len(c.received) == 0
}

// fill reads behind the first n bytes of the buffer, and returns how many there are then.
// io.EOF comes after the last bytes. It is looked for only if toEnd is set.
func (b *requestBuffer) fill(fd uintptr, n int, toEnd bool) (int, error) {
	for n < len(b.in) {
		got, err := readFD(fd, b.in[n:])
		switch {
		case errors.Is(err, syscall.EAGAIN):
			return n, nil
		case errors.Is(err, syscall.EINTR):
		case err != nil:
			return n, os.NewSyscallError("read", err)
		case got == 0:
			return n, io.EOF
		default:
			n += got
			if !toEnd && n < len(b.in) {
				return n, nil
			}
		}
	}
	return n, nil
}

// serveReceived serves the requests in the first n bytes of the buffer. It returns whether
// the reader has to leave the poll.
func (c *fastConn) serveReceived(buf *requestBuffer, n int) bool {
	if n > 0 && c.served == 0 && buf.in[0] == beginOfTLS {
		c.received, c.forOther, c.readError = append(c.received[:0], buf.in[:n]...), untilClosed, io.EOF
		c.exit = exitFallBack // more of it would make no request: the answer need not wait
		return true
	}
	for n > 0 {
		f := buf.parse(c.server, n)
		if f.partial && n < len(buf.in) && c.pieces < piecesMax {
			c.keepPartial(buf.in[:n])
			return false
		}
		if f.partial || f.route == nil {
			c.received, c.forOther, c.pieces = append(c.received[:0], buf.in[:n]...), f.length(), 0
			c.exit = exitFallBack
			return true
		}
		c.received, c.pieces = append(c.received[:0], buf.in[f.end:n]...), 0
		c.serveRequest(buf, &f)
		if len(c.received) > 0 && c.mustPause() {
			return true // the poll does not report received bytes again
		}
		n = copy(buf.in[:], c.received)
	}
	c.received = nil
	return c.closing.Load()
}

// mustPause reports whether the reader has to leave the poll before it takes another
// request, because an answer is due or the connection is closing.
func (c *fastConn) mustPause() bool {
	if c.answerState.CompareAndSwap(answerDue, answerAwaited) {
		c.exit = exitAwait
		return true
	}
	return c.closing.Load()
}

// beginOfTLS is the first byte of a client that expects TLS.
const beginOfTLS = 0x16

// piecesMax is in how many pieces a request may arrive before fasthttp collects it. The
// fast path parses the header again with each piece.
const piecesMax = 4

// keepPartial keeps half a request. A request has ReadTimeout from its first byte on.
func (c *fastConn) keepPartial(half []byte) {
	if c.pieces == 0 {
		c.waitUntil(time.Now().Add(c.server.limits.ReadTimeout))
	}
	c.pieces++
	c.received = append(c.received[:0], half...)
}

// recoverReader closes the connection of a reader that panicked.
func (c *fastConn) recoverReader() {
	if cause := recover(); cause != nil {
		_ = c.server.recovered("", "fastpath", cause) // there is nobody to tell
		c.abort()
	}
}

// abort closes the connection although an answer may be due, which is then dropped. An
// answer that is being written holds the lock, at most until WriteTimeout.
func (c *fastConn) abort() {
	go func() {
		c.answer.mu.Lock()
		defer c.answer.mu.Unlock()
		c.answer.closed = true
		_ = c.Close()
		c.server.conns.remove(c.timedConn)
	}()
}

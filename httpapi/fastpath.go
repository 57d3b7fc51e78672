package httpapi

import (
	"errors"
	"io"
	"os"
	"sync/atomic"
	"syscall"
	"time"
)

// The fast path serves checkout requests without parking a goroutine on each.
//
// A goroutine waiting for the disk pins a deep stack, a parsed header and two buffers. With
// hundreds of them, cache misses dominate. The fast path instead decodes into recently used memory
// and submits asynchronously; the goroutine that delivers the result writes the response.
//
// It handles only small, complete requests to fastRoutes with a Content-Length. The rest goes to
// fasthttp (fallback.go), one request at a time if the length is known. Both share the header
// parser, handlers and limits.

// fastConn is a fast-path connection. It has one reader goroutine at a time. Any goroutine may
// write, one at a time.
type fastConn struct {
	*timedConn
	server    *Server
	fd        int // for the event loop
	raw       syscall.RawConn
	onRead    func(fd uintptr) bool // the method readable, bound once
	loop      *eventLoop            // may be nil
	loopState atomic.Uint32

	// Only the reader uses these.
	received      []byte // bytes that were read and are not served yet
	fragments     int    // parses that found received incomplete
	fallbackBytes int64  // how many bytes fallBack gives to fasthttp
	exit          exit
	readError     error
	served        int   // requests
	fastInRow     int   // consecutive fast-path requests
	noLoop        bool  // the event loop could not take it
	lastRead      int64 // eventLoops.reads at the last read
	lastReadAt    time.Time
	readToEnd     bool // EOF may follow the next read

	responseState atomic.Uint32
	closing       atomic.Bool   // nothing more is served, see closeSoon
	responded     chan struct{} // capacity 1; wakes a waiting reader
	writer        responseWriter
}

// exit is the reason the reader stopped polling.
type exit uint8

const (
	exitNone     exit = iota // keep polling
	exitClose                // the connection has ended, or must end
	exitAwait                // wait for the pending response before reading on
	exitFallBack             // hand over to fasthttp
	exitJoinLoop             // hand over to the event loop
	exitPanicked             // a request panicked
)

// Response states. A connection has at most one request in flight.
const (
	responseNone    = iota
	responsePending // a request is being served
	responseAwaited // pending, and the reader is waiting
)

// newFastConn returns nil if the fast path cannot read conn.
func (s *Server) newFastConn(conn *timedConn) *fastConn {
	raw, err := conn.TCPConn.SyscallConn()
	if err != nil || !canPoll {
		return nil
	}
	c := &fastConn{timedConn: conn, server: s, raw: raw, responded: make(chan struct{}, 1)}
	if raw.Control(func(fd uintptr) { c.fd = int(fd) }) != nil {
		return nil // it is closed
	}
	c.onRead, c.writer.onWrite, c.loop = c.readable, c.writer.write, s.loopOf(c.fd)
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
			<-c.responded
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
		c.exit, c.fallbackBytes = exitFallBack, untilClosed // fasthttp rejects the partial request
	}
	c.awaitResponse() // preserve response order
	if c.exit == exitClose || c.closing.Load() {
		_ = c.Close() // everything was written, or could not be
		return false
	}
	return c.fallBack() // if not, fasthttp has closed it, or another goroutine will
}

// waitUntil sets the read deadline. That fails only on a closed connection, which the next read
// reports.
func (c *fastConn) waitUntil(t time.Time) { _ = c.SetReadDeadline(t) }

// awaitResponse blocks until no response is pending or being written.
func (c *fastConn) awaitResponse() {
	if c.responseState.CompareAndSwap(responsePending, responseAwaited) {
		<-c.responded
	}
	c.writer.mu.Lock()
	defer c.writer.mu.Unlock()
}

// readable is the poll callback. It returns false to wait for more data.
//
// Polling is edge-triggered: a short read drains the socket, and later data raises a new edge (see
// epoll(7)). But EOF can share an edge with a request, so it reads until EAGAIN for a connection's
// first request, after leaving the event loop, and during shutdown. A client that half-closes with
// a later request gets its response and is closed after IdleTimeout.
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

// fill reads into the buffer at offset n and returns the new length. It continues after a short
// read, to detect io.EOF, only if toEnd is set.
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
	if n > 0 && c.served == 0 && buf.in[0] == tlsHandshakeByte {
		c.received, c.fallbackBytes, c.readError = append(c.received[:0], buf.in[:n]...), untilClosed, io.EOF
		c.exit = exitFallBack // not HTTP; reject without waiting for more
		return true
	}
	for n > 0 {
		f := buf.parse(c.server, n)
		if f.partial && n < len(buf.in) && c.fragments < fragmentsMax {
			c.keepPartial(buf.in[:n])
			return false
		}
		if f.partial || f.route == nil {
			c.received, c.fallbackBytes, c.fragments = append(c.received[:0], buf.in[:n]...), f.length(), 0
			c.exit = exitFallBack
			return true
		}
		c.received, c.fragments = append(c.received[:0], buf.in[f.end:n]...), 0
		c.serveRequest(buf, &f)
		if len(c.received) > 0 && c.mustPause() {
			return true // the poll does not report received bytes again
		}
		n = copy(buf.in[:], c.received)
	}
	c.received = nil
	return c.closing.Load()
}

// mustPause reports whether the reader must stop polling because a response is pending or c is
// closing.
func (c *fastConn) mustPause() bool {
	if c.responseState.CompareAndSwap(responsePending, responseAwaited) {
		c.exit = exitAwait
		return true
	}
	return c.closing.Load()
}

// tlsHandshakeByte is the first byte of a TLS handshake.
const tlsHandshakeByte = 0x16

// fragmentsMax limits fragments per request before falling back, since each one reparses the header.
const fragmentsMax = 4

// keepPartial buffers a partial request. ReadTimeout runs from its first byte.
func (c *fastConn) keepPartial(half []byte) {
	if c.fragments == 0 {
		c.waitUntil(time.Now().Add(c.server.limits.ReadTimeout))
	}
	c.fragments++
	c.received = append(c.received[:0], half...)
}

// recoverReader closes the connection of a reader that panicked.
func (c *fastConn) recoverReader() {
	if cause := recover(); cause != nil {
		_ = c.server.recovered("", "fastpath", cause) // logged; no response is possible
		c.abort()
	}
}

// abort closes the connection and drops any pending response. A write in progress delays it by at
// most WriteTimeout.
func (c *fastConn) abort() {
	go func() {
		c.writer.mu.Lock()
		defer c.writer.mu.Unlock()
		c.writer.closed = true
		_ = c.Close()
		c.server.conns.remove(c.timedConn)
	}()
}

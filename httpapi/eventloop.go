package httpapi

import (
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/httpapi/internal/uring"
	"github.com/scrip-engine/scrip/internal/sys/workerpool"
)

// eventLoop batches socket I/O across connections. With hundreds of clients, read and write system
// calls cost as much as the handler and evict CPU caches. One io_uring call reads up to
// readBatchMax requests or sends a batch of responses.
//
// A connection joins after joinAfter consecutive fast-path requests while the server is busy, and
// gives up its goroutine. It returns to its own reader on anything unusual: a pipelined or
// fasthttp request, EOF or a deadline.
//
// Without io_uring, the loop makes ordinary system calls. Without epoll, every connection keeps its
// reader.
type eventLoop struct {
	server  *Server
	epoll   *epoll
	ring    batchIO                   // used by read only
	ready   [epollEventsMax]*fastConn // used by read only
	writes  writeBatcher
	batches sync.Pool       // *readBatch
	workers workerpool.Pool // serves batches
	spread  atomic.Int32    // upcoming batches to serve with one goroutine per request
	running sync.WaitGroup

	mu    sync.Mutex
	conns map[int]*fastConn // guarded by mu; by file descriptor, which stays open meanwhile
}

const (
	// readBatchMax is the number of requests read together and served sequentially. The last waits
	// about 100 µs if no handler blocks.
	readBatchMax = 16
	// spreadAfter is the delay before a second goroutine helps with a batch. If that stalls too,
	// spreadBatches batches use one goroutine per request.
	spreadAfter   = 2 * time.Millisecond
	spreadBatches = 64
	// batchedReadBytes fits every request of the fast path.
	batchedReadBytes = requestBufferBytes
	// joinAfter excludes clients that often leave the fast path.
	joinAfter = 8
	// joinAmong is the minimum number of in-flight requests that makes batching worthwhile.
	joinAmong = 8
	// joinInterval is the longest mean gap between requests at which the server counts as busy. It
	// covers declines and validations, which finish too quickly to accumulate in flight.
	joinInterval = 500 * time.Microsecond
	// epollEventsMax is how many ready connections epoll reports at once.
	epollEventsMax = 256
	// I/O takes a quarter of a redemption's time.
	processorsPerLoop = 4
)

// Values of fastConn.loopState.
const (
	loopOutside    = iota // the connection has a reader of its own
	loopIdle              // the loop waits for its next request
	loopServing           // its request is being read and served
	loopMoreToRead        // serving, and more data has arrived
)

// readySocket is a socket that is readable or closed.
type readySocket struct {
	fd    int
	ended bool
}

// eventLoops holds a server's loops, started on the first connection.
type eventLoops struct {
	off           bool // every connection keeps its reader
	noIOUring     bool
	joinAfter     int
	joinAmong     int64
	spreadAfter   time.Duration
	spreadBatches int32

	reads atomic.Int64 // on all fast connections

	start, stop sync.Once
	all         []*eventLoop
}

// loopOf returns the event loop that a connection may join, or nil.
func (s *Server) loopOf(fd int) *eventLoop {
	s.loops.start.Do(s.startLoops)
	if len(s.loops.all) == 0 {
		return nil
	}
	return s.loops.all[fd%len(s.loops.all)]
}

func (s *Server) startLoops() {
	if s.loops.off {
		return
	}
	for range (runtime.GOMAXPROCS(0) + processorsPerLoop - 1) / processorsPerLoop {
		l, err := s.newEventLoop()
		if err != nil {
			s.log.Info("epoll is not available: using unbatched I/O, which needs slightly more CPU", "error", err)
			return
		}
		s.loops.all = append(s.loops.all, l)
	}
}

func (s *Server) newEventLoop() (*eventLoop, error) {
	l := &eventLoop{server: s, conns: make(map[int]*fastConn)}
	l.batches.New = func() any { return newReadBatch(l) }
	var err error
	if l.epoll, err = newEpoll(); err != nil {
		return nil, err
	}
	l.ring = s.newBatchIO()
	l.writes.open(s.newBatchIO())
	l.running.Go(func() { l.epoll.run(l.read) })
	l.running.Go(l.writes.run)
	return l, nil
}

// close stops a loop, which must have no connections.
func (l *eventLoop) close() error {
	err := l.epoll.close()
	l.writes.stop()
	l.running.Wait()
	l.workers.Close()
	return errors.Join(err, l.ring.Close(), l.writes.ring.Close())
}

// stopLoops must be called only after the last connection has closed.
func (s *Server) stopLoops() {
	s.loops.start.Do(func() {})
	s.loops.stop.Do(func() {
		for _, l := range s.loops.all {
			if err := l.close(); err != nil {
				s.log.Warn("an event loop did not close properly", "error", err)
			}
		}
	})
}

// add takes c over from its reader. If it returns true, the reader must not touch c any more.
func (l *eventLoop) add(c *fastConn) bool {
	l.mu.Lock()
	defer l.mu.Unlock() // hides c from read until it is registered
	if l.epoll.add(c.fd) != nil {
		return false // the system's limit of watched sockets is reached
	}
	l.conns[c.fd] = c
	c.loopState.Store(loopIdle)
	return true
}

func (l *eventLoop) remove(c *fastConn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.conns, c.fd)
	_ = l.epoll.remove(c.fd) // cannot fail: the descriptor is open and was added
}

// sharesReader reports whether other connections wait for the goroutine that serves c's request.
func (c *fastConn) sharesReader() bool { return c.loopState.Load() != loopOutside }

// claim reports whether the loop acquired exclusive ownership of c for reading.
func (c *fastConn) claim(ended bool) bool {
	for {
		switch c.loopState.Load() {
		case loopIdle:
			if ended {
				c.leaveIdleLoop()
				return false
			}
			if c.loopState.CompareAndSwap(loopIdle, loopServing) {
				return true
			}
		case loopServing:
			if c.loopState.CompareAndSwap(loopServing, loopMoreToRead) {
				return false
			}
		default:
			return false
		}
	}
}

// serveRead serves what the loop has read. Then c waits for its next request, or leaves the
// loop.
func (c *fastConn) serveRead(buf *requestBuffer, op *uring.Op) {
	defer func() {
		if cause := recover(); cause != nil {
			_ = c.server.recovered("", "fastpath", cause) // logged; no response is possible
			c.leaveLoop(exitPanicked)
		}
	}()
	if op.Err != nil || op.N == 0 || op.N == len(op.Buf) || c.responseState.Load() != responseNone || c.closing.Load() {
		c.received = append(c.received, op.Buf[:op.N]...)
		if op.N > 0 && c.fragments == 0 && c.responseState.Load() == responseNone {
			c.waitUntil(time.Now().Add(c.server.limits.ReadTimeout)) // as in keepPartial
		}
		c.leaveLoop(exitNone)
		return
	}
	c.exit = exitClose
	n := copy(buf.in[:], c.received) // the start of a partial request
	n += copy(buf.in[n:], op.Buf[:op.N])
	if c.serveReceived(buf, n) {
		c.leaveLoop(c.exit)
		return
	}

	if !c.loopState.CompareAndSwap(loopServing, loopIdle) {
		c.loop.rearm(c)
	}
	c.leaveLoopIfLate()
}

// rearm makes c idle, and has epoll repeat the event that arrived while c was being served.
func (l *eventLoop) rearm(c *fastConn) {
	l.mu.Lock()
	defer l.mu.Unlock() // blocks remove, so the descriptor stays open

	c.loopState.Store(loopIdle)
	_ = l.epoll.rearm(c.fd) // cannot fail: the descriptor is open and was added
}

// leaveLoop hands c to a new reader, which resumes at exit. The loop may have consumed the EOF
// event, which epoll does not repeat.
func (c *fastConn) leaveLoop(exit exit) {
	c.loopState.Store(loopOutside)
	c.loop.remove(c)
	c.exit, c.fastInRow, c.readToEnd = exit, 0, true
	go c.run()
}

// leaveIdleLoop is leaveLoop for a goroutine that has not claimed c. It does nothing if a
// request of c is being served, or if c has left already.
func (c *fastConn) leaveIdleLoop() {
	if c.loopState.CompareAndSwap(loopIdle, loopOutside) {
		c.leaveLoop(exitNone)
	}
}

// leaveLoopIfLate returns c to its reader if its deadline expired while it was joining the loop.
func (c *fastConn) leaveLoopIfLate() {
	if c.reading.at.Load() == deadlineEnforced {
		c.leaveIdleLoop()
	}
}

package httpapi

import (
	"errors"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/internal/crew"
	"github.com/scrip-engine/scrip/internal/uring"
)

// eventLoop reads the requests of many connections together, and sends their answers
// together. Reading a request and sending an answer are system calls. With hundreds of
// clients they cost as much as all that happens between them, and the processor's caches
// are cold after each. Here one call of io_uring reads up to readBatchMax requests, or
// sends as many answers (internal/uring).
//
// A connection joins the loop after joinAfter requests in a row for the fast path, if other
// requests are being served at that time. In the loop it has no goroutine. It leaves the
// loop at anything unusual: half a request, a request for fasthttp, a request that arrives
// before the last answer was sent, the end of the connection, a deadline. Its own reader
// then continues at the same place. So the loop handles the usual case only.
//
// Where io_uring is not available there is no event loop, and every connection keeps its
// reader.
type eventLoop struct {
	server  *Server
	epoll   *epoll
	ring    *uring.Ring               // used by read only
	ready   [epollEventsMax]*fastConn // used by read only
	writes  writeBatcher
	batches sync.Pool    // *readBatch
	crew    crew.Crew    // serves them
	spread  atomic.Int32 // so many of the next batches get a goroutine for each request
	running sync.WaitGroup

	mu    sync.Mutex
	conns map[int]*fastConn // guarded by mu; by file descriptor, which stays open meanwhile
}

const (
	// readBatchMax is how many requests are read together, and then served one after the
	// other. The last one waits for the others, some 100 µs if no handler waits.
	readBatchMax = 16
	// spreadAfter is how long a batch may take before another goroutine helps with it. If that
	// is held up for as long, spreadBatches batches are served by a goroutine for each request.
	spreadAfter   = 2 * time.Millisecond
	spreadBatches = 64
	// batchedReadBytes fits a redemption of one code with all that a shop says of the order.
	batchedReadBytes = 4 << 10
	// joinAfter keeps out a client that often sends other requests.
	joinAfter = 8
	// joinAmong is how many requests must be in flight for a connection to join. With fewer
	// there is little to read together.
	joinAmong = 8
	// joinInterval is the longest mean gap between requests at which the server counts as busy. It
	// covers declines and validations, which finish too quickly to accumulate in flight.
	joinInterval = 500 * time.Microsecond
	// epollEventsMax is how many ready connections epoll reports at once.
	epollEventsMax = 256
	// processorsPerLoop: reading and sending take a quarter of the time of a redemption.
	processorsPerLoop = 4
)

// States of a connection towards the event loop.
const (
	loopOutside    = iota // the connection has a reader of its own
	loopIdle              // the loop waits for its next request
	loopServing           // its request is being read and served
	loopMoreToRead        // and more has arrived meanwhile
)

// readySocket has something to read, or has ended.
type readySocket struct {
	fd    int
	ended bool
}

// eventLoops are those of a server. They start with its first connection.
type eventLoops struct {
	off           bool // io_uring is not to be used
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
			s.log.Info("io_uring is not available: using unbatched I/O, which needs slightly more CPU", "error", err)
			return
		}
		s.loops.all = append(s.loops.all, l)
	}
}

func (s *Server) newEventLoop() (*eventLoop, error) {
	l := &eventLoop{server: s, conns: make(map[int]*fastConn)}
	l.batches.New = func() any { return newReadBatch(l) }
	var err error
	if l.ring, err = uring.New(); err != nil {
		return nil, err
	}
	if l.epoll, err = newEpoll(); err != nil {
		return nil, errors.Join(err, l.ring.Close())
	}
	if err := l.writes.open(); err != nil {
		return nil, errors.Join(err, l.epoll.close(), l.ring.Close())
	}
	l.running.Go(func() { l.epoll.run(l.read) })
	l.running.Go(l.writes.run)
	return l, nil
}

// close ends a loop that has no connection any more.
func (l *eventLoop) close() error {
	err := l.epoll.close()
	l.writes.stop()
	l.running.Wait()
	l.crew.Close()
	return errors.Join(err, l.ring.Close(), l.writes.ring.Close())
}

// stopLoops ends the event loops. All connections have ended, and no new one may come.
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
	defer l.mu.Unlock() // read waits for it, so it does not see c before this is done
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

// claim reports whether the loop is to read c now. If so, nobody else touches c.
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
			_ = c.server.recovered("", "fastpath", cause) // there is nobody to tell
			c.leaveLoop(exitPanicked)
		}
	}()
	if op.Err != nil || op.N == 0 || op.N == len(op.Buf) || c.answerState.Load() != answerNone || c.closing.Load() {
		c.received = append(c.received[:0], op.Buf[:op.N]...)
		if op.N > 0 && c.answerState.Load() == answerNone {
			c.waitUntil(time.Now().Add(c.server.limits.ReadTimeout)) // as in keepPartial
		}
		c.leaveLoop(exitNone)
		return
	}
	c.exit = exitClose
	switch {
	case c.serveReceived(buf, copy(buf.in[:], op.Buf[:op.N])):
		c.leaveLoop(c.exit)
	case len(c.received) == 0 && c.loopState.CompareAndSwap(loopServing, loopIdle):
		c.leaveLoopIfLate()
	default:
		c.leaveLoop(exitNone)
	}
}

// leaveLoop gives c back to a reader of its own, which continues with exit. The loop may
// have been told of the end of input, which epoll does not report to the reader again.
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

// leaveLoopIfLate is for a deadline that passed while c was on its way into the loop. The
// reader then handles it.
func (c *fastConn) leaveLoopIfLate() {
	if c.reading.at.Load() == deadlineEnforced {
		c.leaveIdleLoop()
	}
}

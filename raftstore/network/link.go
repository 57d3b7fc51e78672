package network

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/cenkalti/backoff/v7"
)

// link is the connection to one peer (N3), dialed by either side. One goroutine owns and writes it,
// and another reads.
type link struct {
	t          *TCP
	ctx        context.Context // canceled by Close or Forget
	cancel     context.CancelFunc
	node       string
	persistent bool // stay connected while idle

	out     chan Frame
	queued  atomic.Int64 // bytes of the bodies in out
	offered chan *conn   // dialed by the peer
	broken  chan *conn   // reported by the reader
	// down is the end of the reconnect backoff in Unix ns, or 0 while connected.
	down   atomic.Int64
	reason atomic.Pointer[error] // why the last attempt failed
	// connectedIncarnation is 0 while disconnected.
	connectedIncarnation atomic.Uint64

	// Owned by run.
	current     *conn
	incarnation uint64                     // last seen
	delays      backoff.ExponentialBackOff // between failed dials
	buf         []byte
}

type conn struct {
	net.Conn
	raw         net.Conn
	dialer      string // the dialing node
	incarnation uint64
	since       time.Time
	unheard     atomic.Int64 // first send since the last receive, Unix ns
}

// Link limits.
const (
	queueFramesMax = 1024
	queueBytesMax  = 4 * BodyBytesMax
	// writeBytes is the amount batched per system call.
	writeBytes = 64 << 10
	// silenceMax is how long a peer may stay silent while frames are sent to it. TCP alone would
	// take 15 minutes to give up.
	silenceMax = 3 * time.Second
	// raceTime is the window in which two connections count as a simultaneous dial.
	raceTime = 2 * time.Second
	retryMin = 20 * time.Millisecond
	retryMax = time.Second
)

func (t *TCP) link(node string) (*link, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.linkLocked(node)
}

func (t *TCP) linkLocked(node string) (*link, error) {
	switch l := t.links[node]; {
	case t.closed || t.receiver == nil:
		return nil, ErrClosed
	case l != nil:
		return l, nil
	case len(t.links) >= linksMax && !t.evictLinkLocked():
		return nil, fmt.Errorf("%w: there are %d others", ErrUnreachable, linksMax)
	}
	_, keep := t.cfg.Peers[node]
	ctx, cancel := context.WithCancel(t.ctx)
	l := &link{t: t, ctx: ctx, cancel: cancel, node: node, persistent: keep, out: make(chan Frame, queueFramesMax), offered: make(chan *conn), broken: make(chan *conn)}
	l.delays = backoff.ExponentialBackOff{InitialInterval: retryMin, Multiplier: 2, MaxInterval: retryMax}
	t.links[node] = l
	t.loops.Go(l.run)
	return l, nil
}

// evictLinkLocked evicts one link to a disconnected non-member.
func (t *TCP) evictLinkLocked() bool {
	for node, l := range t.links {
		if t.names[node] == "" && l.connectedIncarnation.Load() == 0 {
			l.cancel()
			delete(t.links, node)
			return true
		}
	}
	return false
}

// Send implements Network.
func (t *TCP) Send(node string, f Frame) error {
	l, err := t.link(node)
	if err != nil {
		return err
	}
	if until := l.down.Load(); until > time.Now().UnixNano() {
		return *l.reason.Load()
	}
	if l.queued.Load() > queueBytesMax {
		return ErrQueueFull
	}
	select {
	case l.out <- f:
		l.queued.Add(int64(len(f.Body)))
		return nil
	default:
		return ErrQueueFull
	}
}

// Failure returns the error of the last connection attempt to node, or nil.
func (t *TCP) Failure(node string) error {
	t.mu.Lock()
	l := t.links[node]
	t.mu.Unlock()
	if l == nil || l.reason.Load() == nil {
		return nil
	}
	return *l.reason.Load()
}

// offer passes an inbound connection to run.
func (l *link) offer(c *conn) {
	select {
	case l.offered <- c:
	case <-l.ctx.Done():
		l.t.drop(c.raw)
	}
}

func (l *link) run() {
	ticker := time.NewTicker(retryMax)
	defer ticker.Stop()
	defer func() {
		if l.current != nil {
			l.t.drop(l.current.raw)
		}
	}()
	if l.persistent {
		l.connect()
	}
	for {
		select {
		case <-l.ctx.Done():
			return
		case <-ticker.C:
			if l.persistent && l.current == nil {
				l.connect()
			}
		case c := <-l.offered:
			l.adopt(c)
		case c := <-l.broken:
			if c == l.current {
				l.reconnect()
			}
		case f := <-l.out:
			l.write(f)
		}
	}
}

// adopt adopts a new connection. After a simultaneous dial, both sides keep the one dialed by
// the smaller node ID.
func (l *link) adopt(c *conn) {
	old := l.current
	if old != nil && old.incarnation == c.incarnation && old.dialer < c.dialer && time.Since(old.since) < raceTime {
		l.t.drop(c.raw)
		return
	}
	if old != nil {
		l.t.drop(old.raw)
		l.t.receiver.Lost(l.node, false, ErrBroken)
	}
	if l.incarnation != 0 && l.incarnation != c.incarnation {
		l.t.receiver.Lost(l.node, true, ErrBroken)
	}
	l.current, l.incarnation = c, c.incarnation
	l.delays.Reset()
	l.connectedIncarnation.Store(c.incarnation)
	l.down.Store(0)
	l.reason.Store(nil)
	l.t.loops.Go(func() { l.read(c) })
}

func (l *link) read(c *conn) {
	r := bufio.NewReaderSize(c, writeBytes)
	for {
		f, err := ReadFrame(r)
		if err != nil {
			if errors.Is(err, ErrCorrupt) {
				l.t.warn("received corrupt data from a node", l.node, err)
			}
			select {
			case l.broken <- c:
			case <-l.ctx.Done():
			}
			return
		}
		c.unheard.Store(0)
		l.t.receiver.Receive(l.node, f)
	}
}

// reconnect drops the connection and redials at once; ECONNREFUSED reveals that the peer has exited.
func (l *link) reconnect() {
	l.t.drop(l.current.raw)
	l.current = nil
	l.connectedIncarnation.Store(0)
	l.t.receiver.Lost(l.node, false, ErrBroken)
	l.connect()
}

func (l *link) connect() bool {
	ctx, cancel := context.WithTimeout(l.ctx, handshakeTimeout)
	defer cancel()
	c, raw, h, err := l.t.dial(ctx, l.node, forFrames)
	if err == nil {
		l.adopt(&conn{Conn: c, raw: raw, dialer: l.t.me().Node, incarnation: h.incarnation, since: time.Now()})
		return true
	}
	if l.ctx.Err() != nil {
		return false
	}
	l.reason.Store(&err)
	l.down.Store(time.Now().Add(l.delays.NextBackOff()).UnixNano())
	l.t.warn("no connection to a node", l.node, err)
	l.t.receiver.Lost(l.node, errors.Is(err, syscall.ECONNREFUSED), err)
	return false
}

// write sends f along with other queued frames.
func (l *link) write(f Frame) {
	l.buf = l.buf[:0]
	for more := true; more; {
		l.queued.Add(-int64(len(f.Body)))
		l.buf = AppendFrame(l.buf, f)
		more = len(l.buf) < writeBytes
		if more {
			select {
			case f = <-l.out:
			default:
				more = false
			}
		}
	}
	switch {
	case l.current != nil:
	case l.down.Load() > time.Now().UnixNano(): // went down after Send checked
		l.t.receiver.Lost(l.node, false, *l.reason.Load())
		return
	case !l.connect():
		return
	}
	now := time.Now()
	if since := l.current.unheard.Load(); since == 0 {
		l.current.unheard.Store(now.UnixNano())
	} else if now.Sub(time.Unix(0, since)) > silenceMax {
		l.reconnect()
		return
	}
	err := l.current.SetWriteDeadline(now.Add(silenceMax))
	if err == nil {
		_, err = l.current.Write(l.buf)
	}
	if err != nil {
		l.reconnect()
	}
	if cap(l.buf) > 4*writeBytes {
		l.buf = nil
	}
}

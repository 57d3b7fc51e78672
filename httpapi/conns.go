package httpapi

import (
	"net"
	"net/netip"
	"sync"
	"sync/atomic"

	"github.com/valyala/fasthttp"
)

// conns tracks open connections to enforce total and per-client limits and to close them at
// shutdown.
//
// fasthttp's own limits wrap connections, which prevents half-close (linger.go). Its shutdown also
// waits five seconds for a first byte and ReadTimeout for the rest of a request.
type conns struct {
	max, maxPerClient int
	stopping          atomic.Bool

	mu        sync.Mutex
	open      map[net.Conn]netip.Addr // mu guards this and the fields below
	perClient map[netip.Addr]int
	probes    map[net.Conn]struct{} // subset of open admitted over the limits
	closed    bool                  // no more may be added
	drained   chan struct{}         // closed once adding is disabled and open is empty
}

func newConns(limit, mostOfClient int) *conns {
	return &conns{
		max: limit, maxPerClient: mostOfClient, drained: make(chan struct{}),
		open: make(map[net.Conn]netip.Addr), perClient: make(map[netip.Addr]int), probes: make(map[net.Conn]struct{}),
	}
}

// add registers conn if allowed. tooMany names the exceeded limit, if any.
func (c *conns) add(conn net.Conn) (ok bool, tooMany string) {
	client := clientOf(conn)
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.closed:
		return false, ""
	case len(c.open) >= c.max:
		return false, "all clients"
	case c.perClient[client] >= c.maxPerClient:
		return false, "one client"
	}
	c.open[conn] = client
	c.perClient[client]++
	return true, ""
}

// addProbe admits up to probesMax connections over the limits.
func (c *conns) addProbe(conn net.Conn) bool {
	client := clientOf(conn)
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed || len(c.probes) >= probesMax {
		return false
	}
	c.probes[conn] = struct{}{}
	c.open[conn] = client
	c.perClient[client]++
	return true
}

// remove unregisters conn. It is idempotent.
func (c *conns) remove(conn net.Conn) {
	c.mu.Lock()
	defer c.mu.Unlock()
	client, ok := c.open[conn]
	if !ok {
		return
	}
	delete(c.open, conn)
	delete(c.probes, conn)
	if c.perClient[client]--; c.perClient[client] == 0 {
		delete(c.perClient, client)
	}
	if c.closed && len(c.open) == 0 {
		close(c.drained)
	}
}

// rejectNew rejects new connections and returns a channel that closes when none remain.
func (c *conns) rejectNew() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed && len(c.open) == 0 {
		close(c.drained)
	}
	c.closed = true
	return c.drained
}

// track is fasthttp's ConnState.
func (c *conns) track(conn net.Conn, state fasthttp.ConnState) {
	switch state {
	case fasthttp.StateNew:
		if ok, _ := c.add(conn); !ok {
			_ = conn.Close() // fasthttp then finds it closed
		}
		c.closeReadIfStopping(conn)
	case fasthttp.StateActive:
		if t := trackedOf(conn); t != nil {
			t.active.Store(true)
		}
	case fasthttp.StateIdle:
		if t := trackedOf(conn); t != nil {
			t.serving.Store(false)
			t.active.Store(false)
		}
		c.closeReadIfStopping(conn)
	case fasthttp.StateClosed, fasthttp.StateHijacked:
		if t := trackedOf(conn); t != nil {
			t.active.Store(false)
		}
		c.remove(conn)
	}
}

// stop ends connections that are idle or partway through reading a request, which has had no
// effect. Others end after their response, in closeReadIfStopping. That path clears serving before
// reading stopping, and stop sets stopping before reading serving, so one of them always ends the
// connection.
func (c *conns) stop() {
	c.stopping.Store(true)
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.open {
		if t := trackedOf(conn); t != nil && !t.serving.Load() {
			closeRead(conn)
		}
	}
}

func (c *conns) closeReadIfStopping(conn net.Conn) {
	if c.stopping.Load() {
		closeRead(conn)
	}
}

// closeAll shuts down both directions of every connection, ignoring errors. It avoids Close, which
// could block on a stuck fast-path request.
func (c *conns) closeAll() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.open {
		t := trackedOf(conn)
		if t == nil {
			_ = conn.Close()
			continue
		}
		_ = t.CloseRead()
		_ = t.CloseWrite()
	}
}

// trackedConn is a TCP connection with request state.
type trackedConn struct {
	*net.TCPConn
	// serving is set once a request is fully read or its handler starts reading the rest, and
	// cleared when fasthttp has the response.
	serving atomic.Bool
	// active is set from the first request byte fasthttp reads until the response is sent.
	active atomic.Bool
	// last closes the connection after the next response.
	last atomic.Bool
	// prompt means the next request is read on arrival, unless the process stalls.
	prompt atomic.Bool
}

// trackedOf returns the connection's tracked part if it came from listener, or nil.
func trackedOf(c net.Conn) *trackedConn {
	switch c := c.(type) {
	case *trackedConn:
		return c
	case *timedConn:
		return &c.trackedConn
	case *fallbackConn:
		return &c.trackedConn
	case *opsConn:
		return c.raw
	case *tlsConn:
		return &c.raw.trackedConn
	}
	return nil
}

// markServing makes shutdown wait for the request on c.
func markServing(c net.Conn) {
	if t := trackedOf(c); t != nil {
		t.serving.Store(true)
	}
}

// closeRead wakes readers of c with EOF. The write side stays open for a buffered response, or the
// error for a partial request. Non-TCP connections are left to fasthttp.
func closeRead(c net.Conn) {
	if t := trackedOf(c); t != nil {
		_ = t.CloseRead() // fails if the connection is closed already
	}
}

// clientOf returns the key for per-client limits: an IPv4 address or an IPv6 /64 (one household).
// Non-TCP connections share one key.
func clientOf(conn net.Conn) netip.Addr {
	tcp, ok := conn.RemoteAddr().(*net.TCPAddr)
	if !ok {
		return netip.Addr{}
	}
	addr := tcp.AddrPort().Addr().Unmap().WithZone("")
	if addr.Is6() {
		if net64, err := addr.Prefix(64); err == nil {
			return net64.Addr()
		}
	}
	return addr
}

package httpapi

import (
	"context"
	"fmt"
	"net"
	"time"
)

// Graceful shutdown has three phases, so that every request gets an actionable response:
//
//   - MoveClients closes each connection after its next response, so clients reconnect.
//   - Drain rejects new requests and those waiting for memory, and finishes the rest. The engine
//     can then close.
//   - Shutdown closes connections and listeners.
//
// Shutdown alone suffices, but new connections are refused while it runs.
const (
	phaseServing int32 = iota
	phaseMoving
	phaseDraining
)

const drainPollInterval = 5 * time.Millisecond

// MoveClients closes each open connection after its next response. Layer 4 load balancers, as in
// Kubernetes, reroute clients only when they reconnect.
func (s *Server) MoveClients() {
	s.conns.mu.Lock()
	defer s.conns.mu.Unlock()
	for conn := range s.conns.open {
		if t := trackedOf(conn); t != nil {
			t.last.Store(true)
		}
	}
	s.shutdownPhase.CompareAndSwap(phaseServing, phaseMoving)
}

func (x *exchange) endsConnection() bool { return x.server.endsConnection(x.tracked(), x.http.Conn()) }

func (s *Server) endsConnection(t *trackedConn, conn net.Conn) bool {
	switch s.shutdownPhase.Load() {
	case phaseDraining:
		return true
	case phaseMoving:
		if t != nil && t.last.Load() {
			return true
		}
	}
	return s.conns.stopping.Load() || isLastRequest(conn)
}

// Drain rejects new requests and waits for those in flight. If ctx is done first, it cancels them
// and closes their connections, like Shutdown.
func (s *Server) Drain(ctx context.Context) error {
	s.shutdownPhase.Store(phaseDraining) // requests mark their connection busy before loading this, so none is missed
	s.endStream()
	ticker := time.NewTicker(drainPollInterval)
	defer ticker.Stop()
	for s.conns.busy() {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			s.cancel()
			s.conns.closeAll()
			return fmt.Errorf("httpapi: drain: %w", ctx.Err())
		}
	}
	s.writers.Wait()
	return nil
}

// isDraining reports whether the server is aborting partially received requests.
func (s *Server) isDraining() bool {
	return s.shutdownPhase.Load() == phaseDraining || s.conns.stopping.Load()
}

// busy reports whether any request is in flight. It aborts partially received ones.
func (c *conns) busy() (is bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.open {
		t := trackedOf(conn)
		if t == nil {
			continue // left to Shutdown
		}
		if t.active.Load() {
			if is = true; !t.serving.Load() {
				closeRead(conn)
			}
		}
		if timed, ok := conn.(*timedConn); ok {
			if fast := timed.fast.Load(); fast != nil && fast.responseState.Load() != responseNone {
				is = true
			}
		}
	}
	return is
}

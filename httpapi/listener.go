package httpapi

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"sync"
	"time"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/internal/sys/loglimit"
)

// acceptBackoff is the backoff after an accept error, usually a brief shortage of file descriptors.
const acceptBackoff = 20 * time.Millisecond

// listener returns tracked connections and retries accept errors, so a connection flood cannot end
// the process. Close is idempotent.
type listener struct {
	net.Listener
	timed  bool                    // deadlines of the connections are swept, see timeouts.go
	over   func(net.Conn) net.Conn // optional protocol wrapper
	log    *slog.Logger
	failed loglimit.Lines
	once   sync.Once
	closed chan struct{}
	err    error
}

func newListener(ln net.Listener, log *slog.Logger) *listener {
	return &listener{Listener: ln, log: log, closed: make(chan struct{})}
}

// Accept fails only when the listener is closed.
func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err == nil && l.over != nil {
			return l.over(l.wrap(c)), nil
		}
		if err == nil {
			return l.wrap(c), nil
		}
		if errors.Is(err, net.ErrClosed) || errors.Is(err, os.ErrDeadlineExceeded) {
			return nil, net.ErrClosed
		}
		if left, due := l.failed.Due("accept", time.Now()); due {
			l.log.Warn("temporarily unable to accept connections", "address", l.Addr().String(), "error", err, "times", left+1)
		}
		select {
		case <-time.After(acceptBackoff):
		case <-l.closed:
			return nil, net.ErrClosed
		}
	}
}

func (l *listener) wrap(c net.Conn) net.Conn {
	tcp, ok := c.(*net.TCPConn)
	switch {
	case !ok:
		return c
	case l.timed:
		return &timedConn{trackedConn: trackedConn{TCPConn: tcp}}
	}
	return &trackedConn{TCPConn: tcp}
}

// Shutdown grace periods: to accept backlogged connections that the kernel would reset, then to
// respond to them.
const (
	acceptGrace   = 10 * time.Millisecond
	responseGrace = 5 * acceptGrace
)

// endSoon makes Accept fail after acceptGrace.
func (l *listener) endSoon() {
	if tcp, ok := l.Listener.(*net.TCPListener); ok && tcp.SetDeadline(time.Now().Add(acceptGrace)) == nil {
		return
	}
	_ = l.Close() // the accept loop reports the error
}

func (l *listener) Close() error {
	l.once.Do(func() {
		close(l.closed)
		l.err = l.Listener.Close()
	})
	return l.err
}

// serveUntil serves ln until stop is done. It closes ln itself, since Serve would hang if Shutdown
// ran before fasthttp registered the listener.
func serveUntil(stop context.Context, server *fasthttp.Server, ln net.Listener, wrap func(net.Conn) net.Conn, log *slog.Logger) error {
	once := newListener(ln, log)
	once.over = wrap
	defer context.AfterFunc(stop, func() { _ = once.Close() })() // fasthttp's own close reports the error
	return server.Serve(once)
}

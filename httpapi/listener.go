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

	"github.com/scrip-engine/scrip/internal/loglimit"
)

// acceptRetry is how long a listener waits after an error. Most often the process has no
// file descriptor left, and connections end all the time.
const acceptRetry = 20 * time.Millisecond

// listener accepts connections until it is closed, whatever fails meanwhile. A listener that
// ended with an error would end the process, and anybody who opens connections without end
// could cause that. It may be closed twice. Its connections are those that conns can end.
type listener struct {
	net.Listener
	timed  bool                    // deadlines of the connections are swept, see timeouts.go
	over   func(net.Conn) net.Conn // what is spoken on the connections; nil for nothing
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
		case <-time.After(acceptRetry):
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

// At the end connections are accepted for a moment longer, since the system has taken some for us and would
// reset them. Then they have another one to send their request and to be told.
const (
	lastAccepts = 10 * time.Millisecond
	lastAnswers = 5 * lastAccepts
)

// endSoon lets Accept fail when no connection waits any more.
func (l *listener) endSoon() {
	if tcp, ok := l.Listener.(*net.TCPListener); ok && tcp.SetDeadline(time.Now().Add(lastAccepts)) == nil {
		return
	}
	_ = l.Close() // whoever accepts reports the error
}

func (l *listener) Close() error {
	l.once.Do(func() {
		close(l.closed)
		l.err = l.Listener.Close()
	})
	return l.err
}

// serveUntil has fasthttp serve ln until stop ends. A shutdown that comes before fasthttp
// knows the listener would find nothing to close, and Serve would never return.
func serveUntil(stop context.Context, server *fasthttp.Server, ln net.Listener, over func(net.Conn) net.Conn, log *slog.Logger) error {
	once := newListener(ln, log)
	once.over = over
	defer context.AfterFunc(stop, func() { _ = once.Close() })() // fasthttp's own close reports the error
	return server.Serve(once)
}

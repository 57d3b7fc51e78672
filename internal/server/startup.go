package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/wire"
)

// listenFirst binds all ports before opening the directory. A node that joined and then failed to
// bind would be a dead voter. On a standalone server, requests wait in the backlog during a short
// startup.
func (s *server) listenFirst() (err error) {
	if s.apiLn, err = listenAPI(s.settings); err != nil {
		return err
	}
	if s.tls, err = listenTLS(s.settings, s.log); err != nil {
		return err
	}
	if err = s.secureOps(); err != nil {
		return err
	}
	if s.opsLn, err = listenOps(s.settings); err != nil {
		return err
	}
	patience := startupDelay
	if s.settings.ClusterAddr != "" {
		patience = 0 // let clients fail over immediately
	}
	s.early = append(s.early, serveDuringStartup(s.apiLn, nil, patience))
	if s.tls != nil {
		s.early = append(s.early, serveDuringStartup(s.tls.ln, s.tls.certificate.Server(), patience))
	}
	return nil
}

func listenAPI(s *Settings) (net.Listener, error) {
	ln, err := net.Listen("tcp", s.HTTPAddr)
	if err != nil {
		return nil, fmt.Errorf("public address: %w", err)
	}
	return ln, nil
}

func listenOps(s *Settings) (net.Listener, error) {
	ln, err := net.Listen("tcp", s.OpsAddr)
	if err != nil {
		return nil, fmt.Errorf("ops address: %w", err)
	}
	return ln, nil
}

const (
	// earlyConnections is generous, since each gets an immediate response.
	earlyConnections = 256
	earlyTimeout     = 5 * time.Second // per request
	earlyEnd         = time.Second     // grace period at handover to the API
	startupDelay     = 3 * time.Second // covers most standalone startups
)

// startupServer responds with 503 during startup, which can take minutes, so that clients fail over instead
// of waiting.
type startupServer struct {
	http  *http.Server
	ln    borrowedListener
	done  chan struct{} // closed by stop
	ended chan struct{}
}

// borrowedListener is a listener that outlives the server using it.
type borrowedListener struct{ *net.TCPListener }

// Close interrupts Accept but keeps the port bound.
func (l borrowedListener) Close() error { return l.SetDeadline(time.Unix(1, 0)) }

// serveDuringStartup starts serving after a delay, with TLS if secure is non-nil.
func serveDuringStartup(ln net.Listener, secure *tls.Config, after time.Duration) *startupServer {
	e := &startupServer{ln: borrowedListener{ln.(*net.TCPListener)}, done: make(chan struct{}), ended: make(chan struct{})}
	e.http = &http.Server{
		Handler: http.HandlerFunc(respondStarting), ReadTimeout: earlyTimeout, WriteTimeout: earlyTimeout,
		ConnState: limitConns(earlyConnections), ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug),
	}
	e.http.SetKeepAlivesEnabled(false)
	var from net.Listener = e.ln
	if secure != nil {
		from = tls.NewListener(e.ln, secure)
	}
	go func() {
		defer close(e.ended)
		wait := time.NewTimer(after)
		defer wait.Stop()
		select {
		case <-wait.C:
			_ = e.http.Serve(from) // returns only on stop
		case <-e.done:
		}
	}()
	return e
}

func respondStarting(w http.ResponseWriter, _ *http.Request) {
	e := wire.NewError(wire.KeyUnavailable, "This node is starting")
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Retry-After", httpapi.RetryAfter(&e))
	w.WriteHeader(e.Code)
	_, _ = w.Write(e.AppendJSON(nil)) // the client retries on failure
}

// limitConns returns a ConnState hook that limits open connections (P10).
func limitConns(limit int64) func(net.Conn, http.ConnState) {
	var open atomic.Int64
	return func(c net.Conn, now http.ConnState) {
		switch now {
		case http.StateNew:
			if open.Add(1) > limit {
				_ = c.Close() // nothing was read from it
			}
		case http.StateClosed:
			open.Add(-1)
		}
	}
}

// stop releases the listener for the API.
func (e *startupServer) stop() error {
	close(e.done)
	ctx, cancel := context.WithTimeout(context.Background(), earlyEnd)
	defer cancel()
	if err := e.http.Shutdown(ctx); err != nil {
		_ = e.http.Close() // drop connections that sent no request
	}
	<-e.ended
	return e.ln.SetDeadline(time.Time{})
}

func (s *server) stopEarly() error {
	errs := make([]error, len(s.early))
	var wg sync.WaitGroup
	for i, e := range s.early {
		wg.Go(func() { errs[i] = e.stop() })
	}
	wg.Wait()
	s.early = nil
	return errors.Join(errs...)
}

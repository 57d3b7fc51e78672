package httpapi

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/certfiles"
	"github.com/scrip-engine/scrip/internal/loglimit"
	"github.com/scrip-engine/scrip/internal/machine"
	"github.com/scrip-engine/scrip/internal/tracing"
	"github.com/scrip-engine/scrip/languages"
	"github.com/scrip-engine/scrip/web"
	"github.com/scrip-engine/scrip/wire"
)

// DefaultDocsURL is the root of the documentation that answers link to.
const DefaultDocsURL = "https://github.com/scrip-engine/scrip/blob/main/docs/"

// Config of a Server. Engine is required.
type Config struct {
	Engine Engine
	// Logger gets errors, slow requests and, at level debug, every request.
	Logger *slog.Logger
	// Registerer gets the server's metrics; nil keeps none of them reachable.
	Registerer prometheus.Registerer
	// DocsURL is the root of the documentation, with a slash at its end.
	DocsURL string
	Limits  Limits
	// Proxies are those whose X-Forwarded-For is believed. Without any, the networks of
	// clients are not known, which matters to public keys alone.
	Proxies []netip.Prefix
	// Provider identifies people who sign in; nil is none.
	Provider *Provider
	// NoIOUring keeps the server from io_uring, which it uses where the system has it.
	NoIOUring bool
	// Languages are spoken by the pages, beside English and German.
	Languages languages.Set
	// Tracer is set by scrip serve when tracing is enabled. Other programs leave it nil.
	Tracer tracing.Tracer
}

// Server serves the public API. New makes it, Serve runs it, Shutdown ends it.
type Server struct {
	engine   Engine
	log      *slog.Logger
	logLimit loglimit.Lines // log lines that would come with every request
	limits   Limits
	proxies  atomic.Pointer[[]netip.Prefix]
	provider atomic.Pointer[provider] // nil: there is none
	metrics  *metrics
	tracer   tracing.Tracer // nil if tracing is off
	http     *fasthttp.Server
	help     map[string]string // error key to Link header

	// base is the context of all requests; it ends when a stop gives up or is done.
	// streaming ends as the stop begins, for answers that would never end; accepting ends
	// with Shutdown.
	base      context.Context
	cancel    context.CancelFunc
	streaming context.Context
	endStream context.CancelFunc
	accepting context.Context
	endAccept context.CancelFunc
	leaving   atomic.Int32 // how far a stop has come: drain.go
	still     standstill

	contexts    requestContexts
	bodyBytes   atomic.Int64      // of the larger bodies in memory
	serving     atomic.Int64      // requests, uploads and streams apart
	concurrency *concurrencyLimit // of them
	shares      shares            // by project
	memory      memoryLimit       // of large requests
	streams     streams
	downloads   streams       // those that are downloads
	working     chan struct{} // has a place for each download that may work
	lingering   atomic.Int64  // connections in a lingering close
	writers     sync.WaitGroup

	exchanges sync.Pool // *exchange
	console   console
	buffers   sync.Pool // *requestBuffer
	pools     pools
	// reusesBodies is set for *engine.Engine, which keeps no part of a redemption request (H1).
	reusesBodies bool

	fastRoutes  map[string]*route              // by path
	commands    map[string]*route              // those that commands from queues take, by path
	repeated    map[string]*route              // those that a release may be for, by method and path
	certificate atomic.Pointer[certfiles.Pair] // nil without TLS
	conns       *conns
	loops       eventLoops
	sweepOnce   sync.Once
	sweeping    sync.WaitGroup
}

// New makes a server that does not listen yet.
func New(c Config) (*Server, error) {
	if c.Engine == nil {
		return nil, errors.New("httpapi: an engine is required")
	}
	if c.Logger == nil {
		c.Logger = slog.Default()
	}
	if c.DocsURL == "" {
		c.DocsURL = DefaultDocsURL
	}
	limits := c.Limits.withDefaults()
	s := &Server{
		engine: c.Engine, log: c.Logger, tracer: c.Tracer, limits: limits, help: helpLinks(c.DocsURL),
		concurrency: newConcurrencyLimit(limits.Requests),
		memory:      memoryLimit{most: limits.LargeBytes, waitMax: limits.LargeWaitMax},
		streams:     streams{ofKey: map[uint32]int{}},
		downloads:   streams{ofKey: map[uint32]int{}},
		working:     make(chan struct{}, downloadsWorking()),
		conns:       newConns(limits.Connections, limits.ConnectionsPerIP),
		fastRoutes:  map[string]*route{},
		commands:    map[string]*route{},
		repeated:    map[string]*route{},
		loops:       eventLoops{off: c.NoIOUring, joinAfter: joinAfter, joinAmong: joinAmong, spreadAfter: spreadAfter, spreadBatches: spreadBatches},
	}
	_, s.reusesBodies = c.Engine.(*engine.Engine)
	s.UseProxies(c.Proxies)
	s.UseProvider(c.Provider)
	files, err := web.Files()
	if err != nil {
		return nil, fmt.Errorf("httpapi: console: %w", err)
	}
	s.console = console{files: files, read: map[string]*page{}}
	if s.console.languages, err = languagesOfPages(c.Languages); err != nil {
		return nil, fmt.Errorf("httpapi: %w", err)
	}
	if s.metrics, err = newMetrics(c.Registerer, &s.serving, &s.concurrency.now, s.certificateEnd); err != nil {
		return nil, fmt.Errorf("httpapi: metrics: %w", err)
	}
	s.base, s.cancel = context.WithCancel(context.Background())
	s.streaming, s.endStream = context.WithCancel(s.base)
	s.accepting, s.endAccept = context.WithCancel(s.base)
	s.still.silence, s.still.slowAnswer = silenceOf, slowAnswer
	s.still.ran.Store(&ran{until: momentOf(time.Now())}) // Serve says it anew: a connection may be served before that
	s.contexts = requestContexts{base: s.base, timeout: limits.RequestTimeout}
	s.http = s.newHTTP()
	if fit := machine.Connections(machine.Descriptors()); fit > 0 && fit < connectionsMax {
		s.log.Info("connections are limited by the maximum number of file descriptors (ulimit -n)", "connections", limits.Connections)
	}
	return s, nil
}

// UseProxies is Config.Proxies for a server that runs.
func (s *Server) UseProxies(all []netip.Prefix) { s.proxies.Store(&all) }

// UseProvider is Config.Provider for a server that runs.
func (s *Server) UseProvider(p *Provider) { s.provider.Store(newProvider(p)) }

// newHTTP sets every bound of fasthttp, whose own defaults are mostly unlimited.
func (s *Server) newHTTP() *fasthttp.Server {
	handler := s.guard(s.beside(s.router()))
	return &fasthttp.Server{
		Handler:       handler,
		ExpectHandler: s.beforeContinue(handler),
		ErrorHandler:  s.malformed,
		ConnState:     s.track,
		Logger:        fasthttpLog{s.log},

		ReadTimeout:        s.limits.ReadTimeout,
		WriteTimeout:       s.limits.WriteTimeout,
		IdleTimeout:        s.limits.IdleTimeout,
		ReadBufferSize:     headerBytesMax,
		WriteBufferSize:    writeBufferBytes,
		Concurrency:        s.limits.Connections,
		MaxRequestsPerConn: requestsPerConnMax,

		// With streaming, a handler gets a request once its header and at most 8 KiB of its
		// body have arrived. So credentials are checked before a body is held (H3).
		// MaxRequestBodySize then only says where streaming begins; the real bound is the
		// route's, see body.go.
		StreamRequestBody:  true,
		MaxRequestBodySize: coupon.BodyBytesMax,
		// Multipart forms are read from the stream; fasthttp would write them to
		// temporary files, without a bound.
		DisablePreParseMultipartForm: true,

		NoDefaultServerHeader: true, // the server's software is not public
		NoDefaultContentType:  true, // set where there is a body
		SecureErrorLogMessage: true, // headers carry tokens
		CloseOnShutdown:       true,
		TCPKeepalive:          true,
	}
}

// Serve answers requests from ln until Shutdown. It closes ln. A server may serve several
// listeners at once.
func (s *Server) Serve(ln net.Listener) error { return s.accept(ln, s.serveConn) }

func (s *Server) accept(ln net.Listener, serveConn func(net.Conn)) error {
	s.sweepOnce.Do(func() {
		s.sweeping.Go(func() { s.conns.sweepUntil(s.base, s.limits.sweepEvery()) })
		s.still.ran.Store(&ran{until: momentOf(time.Now())})
		s.sweeping.Go(func() { s.still.watch(s.base) })
	})
	once := newListener(ln, s.log)
	once.timed = true
	defer context.AfterFunc(s.accepting, once.endSoon)()
	var err error
	for err == nil {
		var conn net.Conn
		if conn, err = once.Accept(); err == nil {
			go serveConn(conn)
		}
	}
	if errors.Is(err, net.ErrClosed) {
		err = nil
	}
	if err = errors.Join(err, once.Close()); err != nil && !errors.Is(err, net.ErrClosed) {
		return fmt.Errorf("httpapi: serve %s: %w", ln.Addr(), err)
	}
	return nil
}

// serveConn serves a connection to its end.
func (s *Server) serveConn(conn net.Conn) {
	if ok, tooMany := s.conns.add(conn); !ok {
		if tooMany != "" && !s.answerProbe(conn) {
			s.refuseConn(conn, tooMany)
		}
		_ = conn.Close() // nothing was read from it
		return
	}
	s.conns.closeReadIfStopping(conn)
	if timed, ok := conn.(*timedConn); ok {
		if fast := s.newFastConn(timed); fast != nil {
			fast.run()
			return
		}
	}
	defer s.conns.remove(conn)
	_ = s.http.ServeConn(conn) // its errors were answered or logged
}

// refuseConn answers a connection beyond a limit. Writing does not block, since nothing was
// written to the connection before.
func (s *Server) refuseConn(conn net.Conn, of string) {
	s.logTooMany(conn, of)
	buf := s.getBuffer()
	defer s.putBuffer(buf)
	buf.resetResponse()
	e := wire.NewError(wire.KeyCapacity, "Too many connections")
	e.RequestID = newRequestID()
	s.answerError(&buf.ctx, &e)
	buf.ctx.SetConnectionClose()
	buf.encode()
	_, _ = conn.Write(buf.out) // the connection is closed next in any case
}

func (s *Server) logTooMany(conn net.Conn, of string) {
	if left, due := s.logLimit.Due("connections", time.Now()); due {
		s.log.Warn("too many connections: rejecting new ones", "of", of, "client", clientOf(conn).String(), "times", left+1,
			"most", s.limits.Connections, "most_of_one_client", s.limits.ConnectionsPerIP)
	}
}

// Shutdown closes the listener, ends event streams and every connection that waits
// for a request or the rest of one, and waits until the requests that are being
// served are answered; an upload counts as served while it arrives. When ctx ends
// first, their contexts are cancelled and their connections closed. Their callers do not
// know the outcome (P5), and the error is ctx's.
func (s *Server) Shutdown(ctx context.Context) error {
	s.endStream()
	s.endAccept()
	if s.leaving.Load() == leavingDrains {
		time.Sleep(lastAnswers)
	}
	s.conns.stop()
	var err error
	none := s.conns.refuseMore()
	select {
	case <-none:
		s.stopLoops()
	case <-ctx.Done():
		err = fmt.Errorf("httpapi: shutdown: %w", ctx.Err())
	}
	s.cancel()
	if err != nil {
		s.conns.closeAll()
		go func() {
			<-none
			s.stopLoops()
		}()
	}
	s.writers.Wait()
	s.sweepOnce.Do(func() {}) // a Serve that begins only now has nothing to sweep
	s.sweeping.Wait()
	return err
}

// guard recovers panics outside of a route's handler: in the router, or while an answer is
// written (H5).
func (s *Server) guard(next fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		defer func() {
			if cause := recover(); cause != nil {
				e := wire.NewError(wire.KeyInternalError, "")
				e.RequestID = newRequestID()
				_ = s.recovered(e.RequestID, "other", cause) // is the error that e is
				s.answerError(ctx, &e)
				ctx.SetConnectionClose()
			}
		}()
		next(ctx)
	}
}

// malformed answers bytes that did not become a request.
func (s *Server) malformed(ctx *fasthttp.RequestCtx, err error) {
	s.metrics.malformed.Inc()
	// The deadline for writing began with the request, and has passed when reading was too slow.
	_ = ctx.Conn().SetWriteDeadline(time.Now().Add(s.limits.WriteTimeout)) // fails if it is closed
	e := malformedError(err)
	if s.drains() {
		e = wire.NewError(wire.KeyDraining, "") // the server itself has ended the reading
	}
	e.RequestID = newRequestID()
	s.answerError(ctx, &e)
}

// fasthttpLog takes fasthttp's own messages: failed connections, mostly.
type fasthttpLog struct{ log *slog.Logger }

func (l fasthttpLog) Printf(format string, args ...any) {
	l.log.Debug("http connection", "message", strings.TrimSpace(fmt.Sprintf(format, args...)))
}

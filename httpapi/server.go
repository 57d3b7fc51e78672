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

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/sys/certfiles"
	"github.com/scrip-engine/scrip/internal/sys/loglimit"
	"github.com/scrip-engine/scrip/internal/sys/machine"
	"github.com/scrip-engine/scrip/internal/sys/tracing"
	"github.com/scrip-engine/scrip/internal/sys/workerpool"
	"github.com/scrip-engine/scrip/web"
	"github.com/scrip-engine/scrip/wire"
)

// DefaultDocsURL is the default base URL of help links.
const DefaultDocsURL = "https://github.com/scrip-engine/scrip/blob/main/docs/"

// Config configures a Server. Engine is required.
type Config struct {
	Engine *engine.Engine
	// Logger gets errors, slow requests and, at level debug, every request.
	Logger *slog.Logger
	// Registerer receives the server's metrics. If nil, they are not exported.
	Registerer prometheus.Registerer
	// DocsURL is the base URL of help links, with a trailing slash.
	DocsURL string
	Limits  Limits
	// Proxies lists the proxies whose X-Forwarded-For is trusted. If empty, client networks are
	// unknown.
	Proxies []netip.Prefix
	// Provider enables single sign-on if non-nil.
	Provider *Provider
	// NoIOUring disables io_uring, which is otherwise used if available.
	NoIOUring bool
	// Languages adds UI translations to English and German.
	Languages languages.Set
	// Tracer is set by scrip serve when tracing is enabled. Other programs leave it nil.
	Tracer tracing.Tracer
	// Demo is set by scrip serve --demo. Other programs leave it nil.
	Demo demoService
}

// Server serves the public API. Create one with New.
type Server struct {
	engine   *engine.Services
	calls    engineCalls
	log      *slog.Logger
	logLimit loglimit.Lines // rate-limits repeated log lines
	limits   Limits
	proxies  atomic.Pointer[[]netip.Prefix]
	provider atomic.Pointer[provider] // nil without single sign-on
	metrics  *metrics
	demo     demoService    // nil unless the server is a demo
	tracer   tracing.Tracer // nil if tracing is off
	http     *fasthttp.Server
	help     map[string]string // error key to Link header

	// base is the parent of all request contexts, canceled when shutdown finishes or times out.
	// streaming is canceled when draining begins, and accepting by Shutdown.
	base          context.Context
	cancel        context.CancelFunc
	streaming     context.Context
	endStream     context.CancelFunc
	accepting     context.Context
	endAccept     context.CancelFunc
	shutdownPhase atomic.Int32 // see drain.go
	stalls        stallDetector

	contexts      requestContexts
	bodyBytes     atomic.Int64 // total size of large bodies in memory
	serving       atomic.Int64 // in-flight requests, except uploads and streams
	concurrency   *concurrencyLimit
	scheduler     *scheduler
	shares        shares // by project
	memory        memoryLimit
	streams       streams
	downloads     streams       // subset of streams
	downloadSlots chan struct{} // semaphore
	lingering     atomic.Int64  // connections in a lingering close
	writers       sync.WaitGroup

	exchanges sync.Pool // *exchange
	console   console
	buffers   sync.Pool // *requestBuffer
	pools     pools

	fastRoutes fastRouter
	blocking   workerpool.Pool   // see exchange.runBlocking
	commands   map[string]*route // routes for queued commands, by path
	// routes that approvals can replay, by method and path
	replayRoutes map[string]*route
	certificate  atomic.Pointer[certfiles.Pair] // nil without TLS
	conns        *conns
	loops        eventLoops
	sweepOnce    sync.Once
	sweeping     sync.WaitGroup
}

// New returns a server. Call Serve to start it.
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
		engine: c.Engine.Services(), calls: newEngineCalls(c.Engine.Services()),
		log: c.Logger, tracer: c.Tracer, demo: c.Demo, limits: limits, help: helpLinks(c.DocsURL),
		concurrency:   newConcurrencyLimit(limits.Requests),
		scheduler:     newScheduler(limits.RequestTimeout / 2),
		memory:        memoryLimit{max: limits.LargeBytes, waitMax: limits.LargeWaitMax},
		streams:       streams{perKey: map[uint32]int{}},
		downloads:     streams{perKey: map[uint32]int{}},
		downloadSlots: make(chan struct{}, downloadConcurrency()),
		conns:         newConns(limits.Connections, limits.ConnectionsPerIP),
		fastRoutes:    newFastRouter(),
		commands:      map[string]*route{},
		replayRoutes:  map[string]*route{},
		loops:         eventLoops{noIOUring: c.NoIOUring, joinAfter: joinAfter, joinAmong: joinAmong, spreadAfter: spreadAfter, spreadBatches: spreadBatches},
	}
	s.UseProxies(c.Proxies)
	s.UseProvider(c.Provider)
	files, err := web.Files()
	if err != nil {
		return nil, fmt.Errorf("httpapi: console: %w", err)
	}
	s.console = console{files: files, cache: map[string]*staticFile{}}
	if s.console.languages, err = languagesOfPages(c.Languages); err != nil {
		return nil, fmt.Errorf("httpapi: %w", err)
	}
	if s.metrics, err = newMetrics(c.Registerer, &s.serving, &s.concurrency.current, s.scheduler, s.certificateExpiry); err != nil {
		return nil, fmt.Errorf("httpapi: metrics: %w", err)
	}
	s.base, s.cancel = context.WithCancel(context.Background())
	s.streaming, s.endStream = context.WithCancel(s.base)
	s.accepting, s.endAccept = context.WithCancel(s.base)
	s.stalls.idleTime, s.stalls.slowResponse = socketIdleTime, slowResponse
	s.stalls.last.Store(&heartbeat{until: momentOf(time.Now())}) // a connection may be served before Serve resets this
	s.contexts = requestContexts{base: s.base, timeout: limits.RequestTimeout}
	s.http = s.newHTTP()
	if fit := machine.Connections(machine.Descriptors()); fit > 0 && fit < connectionsMax {
		s.log.Info("connections are limited by the maximum number of file descriptors (ulimit -n)", "connections", limits.Connections)
	}
	return s, nil
}

// UseProxies replaces Config.Proxies at run time.
func (s *Server) UseProxies(all []netip.Prefix) { s.proxies.Store(&all) }

// UseProvider replaces Config.Provider at run time.
func (s *Server) UseProvider(p *Provider) { s.provider.Store(newProvider(p)) }

// newHTTP sets every bound of fasthttp, whose own defaults are mostly unlimited.
func (s *Server) newHTTP() *fasthttp.Server {
	handler := s.withRecovery(s.withReadiness(s.router()))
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

		// Streaming invokes the handler after at most 8 KiB of body, so authentication precedes
		// buffering (H3). MaxRequestBodySize is then only the streaming threshold; routes enforce
		// the limit.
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

// Serve serves ln until Shutdown, and closes it. It may be called concurrently for several
// listeners.
func (s *Server) Serve(ln net.Listener) error { return s.accept(ln, s.serveConn) }

func (s *Server) accept(ln net.Listener, serveConn func(net.Conn)) error {
	s.sweepOnce.Do(func() {
		s.sweeping.Go(func() { s.conns.sweepUntil(s.base, s.limits.sweepEvery()) })
		s.stalls.last.Store(&heartbeat{until: momentOf(time.Now())})
		s.sweeping.Go(func() { s.stalls.watch(s.base) })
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

func (s *Server) serveConn(conn net.Conn) {
	if ok, tooMany := s.conns.add(conn); !ok {
		if tooMany != "" && !s.serveProbe(conn) {
			s.rejectConn(conn, tooMany)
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
	_ = s.http.ServeConn(conn) // errors were already reported
}

// rejectConn sends an error to an over-limit connection. The send buffer is empty, so it cannot
// block.
func (s *Server) rejectConn(conn net.Conn, of string) {
	s.logTooMany(conn, of)
	buf := s.getBuffer()
	defer s.putBuffer(buf)
	buf.resetResponse()
	e := wire.NewError(wire.KeyCapacity, "Too many connections")
	e.RequestID = newRequestID()
	s.writeError(&buf.ctx, &e)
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

// Shutdown closes listeners, event streams and connections without a complete request, then waits
// for in-flight requests, including uploads. If ctx is done first, it cancels them, closes their
// connections and returns ctx's error. Their outcome is unknown to clients (P5).
func (s *Server) Shutdown(ctx context.Context) error {
	s.endStream()
	s.endAccept()
	if s.shutdownPhase.Load() == phaseDraining {
		time.Sleep(responseGrace)
	}
	s.conns.stop()
	var err error
	none := s.conns.rejectNew()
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
	s.scheduler.close()
	s.blocking.Close()
	s.sweepOnce.Do(func() {}) // keep a late Serve from starting the sweeper
	s.sweeping.Wait()
	return err
}

// withRecovery recovers panics outside handlers, in routing or response writing (H5).
func (s *Server) withRecovery(next fasthttp.RequestHandler) fasthttp.RequestHandler {
	return func(ctx *fasthttp.RequestCtx) {
		defer func() {
			if cause := recover(); cause != nil {
				e := wire.NewError(wire.KeyInternalError, "")
				e.RequestID = newRequestID()
				_ = s.recovered(e.RequestID, "other", cause) // equivalent to e
				s.writeError(ctx, &e)
				ctx.SetConnectionClose()
			}
		}()
		next(ctx)
	}
}

// malformed responds to unparsable requests.
func (s *Server) malformed(ctx *fasthttp.RequestCtx, err error) {
	s.metrics.malformed.Inc()
	// The write deadline may have expired during a slow read.
	_ = ctx.Conn().SetWriteDeadline(time.Now().Add(s.limits.WriteTimeout)) // fails if it is closed
	e := malformedError(err)
	if s.isDraining() {
		e = wire.NewError(wire.KeyDraining, "") // the server interrupted the read
	}
	e.RequestID = newRequestID()
	s.writeError(ctx, &e)
}

// fasthttpLog adapts fasthttp's logger to slog.
type fasthttpLog struct{ log *slog.Logger }

func (l fasthttpLog) Printf(format string, args ...any) {
	l.log.Debug("http connection", "message", strings.TrimSpace(fmt.Sprintf(format, args...)))
}

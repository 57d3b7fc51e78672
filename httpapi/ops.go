package httpapi

import (
	"context"
	"crypto/tls"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/valyala/fasthttp"
	"github.com/valyala/fasthttp/fasthttpadaptor"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/sys/certfiles"
	"github.com/scrip-engine/scrip/wire"
)

// opsConnectionsMax is enough for a few scrapers, probes and people.
const opsConnectionsMax = 64

// opsWriteTimeout lets a slow operator fetch a heap profile.
const opsWriteTimeout = time.Minute

// OpsConfig configures an Ops server.
type OpsConfig struct {
	Logger *slog.Logger
	// Gatherer supplies /metrics.
	Gatherer prometheus.Gatherer
	// SampleContention makes a request for /debug/pprof/mutex or /debug/pprof/block with the parameter
	// seconds enable that profile for so long. Leave it unset if the program sets those rates itself.
	SampleContention bool
}

// Ops serves the ops port: /livez, /readyz, /status, /audit, /digests, /metrics, /clock, /cluster,
// /debug/pprof/, and POST /backup, /signing-key, /access-key and /staff-link. It exposes no
// customers, and no codes except reserved words. But a client can slow the process, fill a disk or
// gain console access, so require a token (Guard) or client certificates (Secure), or bind it to
// loopback or a private network.
//
// It also serves during startup, which can take minutes. Until Operate is called it reports live
// but not ready, and serves metrics and profiles.
type Ops struct {
	engine     *engine.Services
	node       operatedNode
	status     func() opsapi.Status
	opened     chan struct{} // closed by Operate
	waitReason atomic.Pointer[string]
	token      atomic.Pointer[tokenSum] // nil: no token required
	secure     *tls.Config              // nil: no TLS
	clients    *certfiles.Authorities   // nil: no client certificate required
	log        *slog.Logger
	metrics    fasthttp.RequestHandler
	http       *fasthttp.Server
	conns      *conns

	samplesContention bool

	// base is the context for backups. stopping is canceled when Shutdown begins.
	base     context.Context
	cancel   context.CancelFunc
	stopping context.Context
	stop     context.CancelFunc
}

// operatedNode is the engine's node. Tests replace it, since they cannot cause most of its states.
type operatedNode interface {
	Live() bool
	Ready() (bool, []string)
	Backup(ctx context.Context, dir string) (opsapi.BackupInfo, error)
	ClockStatus() opsapi.ClockStatus
	AcceptClock(at wire.Time) (opsapi.ClockStatus, error)
	ClusterStatus(ctx context.Context) (opsapi.ClusterStatus, error)
	SafeToStop(ctx context.Context, node string) error
	ChangeCluster(ctx context.Context, change opsapi.ClusterChange) error
}

// NewOps returns an ops server. Call Serve to start it.
func NewOps(c OpsConfig) (*Ops, error) {
	if c.Logger == nil {
		c.Logger = slog.Default()
	}
	if c.Gatherer == nil {
		c.Gatherer = prometheus.NewRegistry()
	}
	o := &Ops{opened: make(chan struct{}), log: c.Logger, conns: newConns(opsConnectionsMax, opsConnectionsMax)}
	o.samplesContention = c.SampleContention
	o.base, o.cancel = context.WithCancel(context.Background())
	o.stopping, o.stop = context.WithCancel(o.base)
	o.metrics = fasthttpadaptor.NewFastHTTPHandler(promhttp.HandlerFor(c.Gatherer, promhttp.HandlerOpts{
		MaxRequestsInFlight: opsConnectionsMax,
	}))
	o.http = &fasthttp.Server{
		Handler:   o.handle,
		ConnState: o.conns.track,
		Logger:    fasthttpLog{c.Logger},

		ReadTimeout:        5 * time.Second, // there are no bodies to read
		WriteTimeout:       opsWriteTimeout,
		IdleTimeout:        2 * time.Minute, // scrapers come once a minute
		ReadBufferSize:     headerBytesMax,
		MaxRequestBodySize: formBytesMax,
		Concurrency:        opsConnectionsMax,

		NoDefaultServerHeader: true,
		NoDefaultContentType:  true,
		SecureErrorLogMessage: true,
		CloseOnShutdown:       true,
	}
	return o, nil
}

// Operate attaches the opened engine. It must be called only once.
func (o *Ops) Operate(e *engine.Engine) {
	o.engine = e.Services()
	o.node, o.status = o.engine.Node, o.engine.Status
	close(o.opened)
}

// Waits sets the reason /readyz reports for a delayed startup.
func (o *Ops) Waits(reason string) { o.waitReason.Store(&reason) }

// starting reports whether there is no engine yet.
func (o *Ops) starting() bool {
	select {
	case <-o.opened:
		return false
	default:
		return true
	}
}

// Serve serves ln until Shutdown, and closes it.
func (o *Ops) Serve(ln net.Listener) error {
	if err := serveUntil(o.stopping, o.http, ln, o.wrap, o.log); err != nil {
		return fmt.Errorf("httpapi: serve operations on %s: %w", ln.Addr(), err)
	}
	return nil
}

// Shutdown closes the listener and waits for the requests being served; a backup
// that outlasts ctx is cancelled.
func (o *Ops) Shutdown(ctx context.Context) error {
	o.stop()
	o.conns.stop()
	defer context.AfterFunc(ctx, o.cancel)()
	err := o.http.ShutdownWithContext(ctx)
	o.cancel()
	if err != nil {
		return fmt.Errorf("httpapi: shutdown operations: %w", err)
	}
	return nil
}

func (o *Ops) serveStarting(ctx *fasthttp.RequestCtx, path string) {
	switch path {
	case "/livez":
		o.text(ctx, fasthttp.StatusOK, "ok\n")
	case "/readyz":
		text := "not ready\n- starting\n"
		if reason := o.waitReason.Load(); reason != nil {
			text += "- waiting for " + *reason + "\n"
		}
		o.text(ctx, fasthttp.StatusServiceUnavailable, text)
	default: // JSON, for the CLI
		details := "This node is starting"
		if reason := o.waitReason.Load(); reason != nil {
			details += ", and is waiting for " + *reason
		}
		o.fail(ctx, wire.KeyUnavailable, details)
	}
}

func (o *Ops) handle(ctx *fasthttp.RequestCtx) {
	markServing(ctx.Conn())
	defer func() {
		if cause := recover(); cause != nil {
			o.log.Error("panic", "path", string(ctx.Path()), "panic", fmt.Sprint(cause))
			ctx.SetConnectionClose()
			o.text(ctx, fasthttp.StatusInternalServerError, "internal error\n")
		}
	}()
	path := string(ctx.Path())
	if o.starting() && path != "/metrics" && !strings.HasPrefix(path, "/debug/pprof") {
		o.serveStarting(ctx, path) // unauthenticated: the token may not be loaded yet
		return
	}
	if !o.checkClientCert(ctx, path) {
		o.fail(ctx, wire.KeyUnauthorized, "The ops port requires a client certificate. In the CLI, set --ops-client-cert and --ops-client-key")
		return
	}
	if !o.checkToken(ctx, path) {
		ctx.Response.Header.Set(fasthttp.HeaderWWWAuthenticate, "Bearer")
		o.fail(ctx, wire.KeyUnauthorized, "The ops port requires its token as Authorization: Bearer. In the CLI, set --data to the directory of this node, without --ops, and run as a user who can read it. Otherwise set --ops-token")
		return
	}
	switch path {
	case "/backup":
		o.backup(ctx)
		return
	case "/clock":
		o.clock(ctx)
		return
	case "/staff-link":
		o.staffLink(ctx)
		return
	case "/access-key":
		o.accessKey(ctx)
		return
	case "/signing-key":
		o.signingKey(ctx)
		return
	}
	if path == clusterPath || strings.HasPrefix(path, clusterPath+"/") {
		o.cluster(ctx)
		return
	}
	if !ctx.IsGet() && !ctx.IsHead() {
		ctx.Response.Header.Set(fasthttp.HeaderAllow, "GET, HEAD")
		o.text(ctx, fasthttp.StatusMethodNotAllowed, "only GET\n")
		return
	}
	switch {
	case path == "/livez":
		o.livez(ctx)
	case path == "/readyz":
		o.readyz(ctx)
	case path == "/status":
		o.json(ctx, fasthttp.StatusOK, o.status())
	case path == "/audit":
		o.audit(ctx)
	case path == "/digests":
		o.digests(ctx)
	case path == "/metrics":
		o.metrics(ctx)
	case path == "/debug/pprof" || strings.HasPrefix(path, "/debug/pprof/"):
		o.profile(ctx)
	default:
		o.text(ctx, fasthttp.StatusNotFound, "no such path\n")
	}
}

// digests compares state digests, waiting for every node.
func (o *Ops) digests(ctx *fasthttp.RequestCtx) {
	all, err := o.engine.Node.Digests(o.stopping)
	if err != nil {
		o.text(ctx, fasthttp.StatusServiceUnavailable, err.Error()+"\n")
		return
	}
	o.json(ctx, fasthttp.StatusOK, all)
}

func (o *Ops) livez(ctx *fasthttp.RequestCtx) {
	if !o.node.Live() {
		o.text(ctx, fasthttp.StatusServiceUnavailable, "not live\n")
		return
	}
	o.text(ctx, fasthttp.StatusOK, "ok\n")
}

// readyz is the readiness probe; ?verbose adds reasons and warnings.
//
// A full disk or memory budget does not fail it. All nodes may be equally full, and removing them
// all would also stop reads, validations and actionable errors.
func (o *Ops) readyz(ctx *fasthttp.RequestCtx) {
	ready, reasons := o.node.Ready()
	status, response := fasthttp.StatusOK, "ok\n"
	if !ready {
		status, response = fasthttp.StatusServiceUnavailable, "not ready\n"
	}
	if ctx.QueryArgs().Has("verbose") {
		node := o.status()
		if ready && node.Refuses != "" {
			response += "- writes are rejected, including redemptions: " + node.Refuses + "\n"
		}
		for _, reason := range reasons[:min(len(reasons), readinessReasonsMax)] {
			response += "- " + reason + "\n"
		}
		if stored := node.Backup; stored != nil && stored.Warnings != nil {
			for _, warning := range *stored.Warnings {
				response += "- the backup is at risk: " + warning + "\n"
			}
		}
	}
	o.text(ctx, status, response)
}

// allowWrite admits only POSTs from non-browser clients, which prevents CSRF. If it returns false it
// has written the error.
func (o *Ops) allowWrite(ctx *fasthttp.RequestCtx, allowed string) bool {
	switch dry := checkOpsDryRun(ctx); {
	case !ctx.IsPost():
		ctx.Response.Header.Set(fasthttp.HeaderAllow, allowed)
		o.fail(ctx, wire.KeyMethodNotAllowed, "")
	case len(ctx.Request.Header.Peek(fasthttp.HeaderOrigin)) > 0:
		o.fail(ctx, wire.KeyForbidden, "Browser requests are not allowed")
	case dry != nil:
		o.fail(ctx, dry.Key, dry.Details)
	default:
		return true
	}
	return false
}

// backup handles POST /backup?to=DEST, a directory on the server or s3://BUCKET/PREFIX.
func (o *Ops) backup(ctx *fasthttp.RequestCtx) {
	if !o.allowWrite(ctx, "POST") {
		return
	}
	dir := string(ctx.QueryArgs().Peek("to"))
	if bucket := strings.HasPrefix(dir, "s3://"); !bucket && !filepath.IsAbs(dir) || strings.ContainsRune(dir, 0) {
		o.fail(ctx, wire.KeyInvalidQueryParams, "to must be an absolute path on the server's machine, or s3://BUCKET/PREFIX")
		return
	} else if !bucket {
		dir = filepath.Clean(dir)
	}
	info, err := o.node.Backup(o.base, dir)
	if err != nil {
		e, known := toWireError(err)
		if !known {
			// Operators may see internal error text.
			e.Details = err.Error()
			o.log.Error("backup failed", "error", err)
		}
		o.json(ctx, e.Code, &e)
		return
	}
	o.json(ctx, fasthttp.StatusOK, info)
}

// clock handles GET /clock and POST /clock?at=TIME, which accepts a forward clock jump. TIME comes
// from the operator's clock as an independent check.
func (o *Ops) clock(ctx *fasthttp.RequestCtx) {
	if ctx.IsGet() || ctx.IsHead() {
		o.json(ctx, fasthttp.StatusOK, o.node.ClockStatus())
		return
	}
	if !o.allowWrite(ctx, "GET, HEAD, POST") {
		return
	}
	at, err := coupon.ParseInstant(string(ctx.QueryArgs().Peek("at")))
	if err != nil {
		o.fail(ctx, wire.KeyInvalidQueryParams, "at must be the current time, such as 2026-11-24T09:00:00Z")
		return
	}
	status, err := o.node.AcceptClock(wire.Time(at))
	if err != nil {
		e, _ := toWireError(err)
		o.json(ctx, e.Code, &e)
		return
	}
	o.json(ctx, fasthttp.StatusOK, status)
}

func (o *Ops) json(ctx *fasthttp.RequestCtx, status int, v any) {
	body, err := encodeJSON(v)
	if err != nil {
		o.log.Error("encode", "error", err)
		o.text(ctx, fasthttp.StatusInternalServerError, "internal error\n")
		return
	}
	ctx.SetStatusCode(status)
	ctx.SetContentType(contentJSON)
	ctx.Response.Header.Set(fasthttp.HeaderCacheControl, "no-store")
	ctx.SetBody(body)
}

func (o *Ops) text(ctx *fasthttp.RequestCtx, status int, text string) {
	ctx.SetStatusCode(status)
	ctx.SetContentType("text/plain; charset=utf-8")
	ctx.Response.Header.Set(fasthttp.HeaderCacheControl, "no-store")
	ctx.SetBodyString(text)
}

package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"time"

	"github.com/alecthomas/kong"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/httpapi"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/server/demo"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/sys/certfiles"
	"github.com/scrip-engine/scrip/internal/sys/machine"
	"github.com/scrip-engine/scrip/raftstore"
)

// Process connects a server to its command line and terminal.
type Process struct {
	Stderr    io.Writer
	StderrTTY bool // selects text logs
	// PrintLink puts the first sign-in link in the announcement instead of a file.
	PrintLink bool
	Announce  func(Announcement) error

	// Parsed is the command line whose flags are bound to the server's settings.
	Parsed *kong.Context
	// Each value from Reload triggers Reparse, which reads the configuration into new settings.
	Reload  <-chan struct{}
	Reparse func() (*kong.Context, *Settings, error)
}

// server holds the running components.
type server struct {
	settings *Settings
	values   map[string]string // settings in effect, compared on reload
	log      *slog.Logger
	level    slog.LevelVar
	webhooks *webhooks.Sender
	engine   *engine.Engine
	api      *httpapi.Server
	ops      *httpapi.Ops
	apiLn    net.Listener
	tls      *tlsListener // nil: no TLS
	opsLn    net.Listener
	opsCert  *certfiles.Pair        // nil: no TLS
	opsCA    *certfiles.Authorities // nil: no client certificate required
	early    []*startupServer       // serve the API listeners during startup
	failed   chan error             // unexpected listener exits
	serving  bool
	key      Credentials
	memory   machine.Memory // available to this process

	flashSale     *demo.FlashSale // nil without --demo
	hasMailServer atomic.Bool     // follows reloads

	stopTracing func() // nil if tracing is off
}

// Serve runs a server until ctx is canceled, then drains requests and shuts down.
func Serve(ctx context.Context, c *Settings, p Process) (err error) {
	s := &server{settings: c, webhooks: webhooks.NewSender(c.WebhookNetworks), failed: make(chan error, 3)}
	s.log = NewLogger(p.Stderr, s.settings, &s.level, p.StderrTTY)
	if s.values, err = settingValues(p.Parsed); err != nil {
		return Usage(err)
	}
	recordCrashes(c.Data, s.log)
	s.memory = tuneRuntime(c.MemoryBudget, s.log)
	defer func() { err = errors.Join(err, s.close()) }()
	if err := s.open(ctx); err != nil && ctx.Err() != nil && errors.Is(err, context.Canceled) {
		s.log.Info("stopped before it could serve", "reason", "signal", "error", OneLine(err.Error()))
		return nil
	} else if err != nil {
		return err
	}
	recordCrashes(c.Data, s.log) // the directory may be new
	var sample *demo.Code
	if c.Demo {
		if c.ClusterAddr != "" {
			err = demo.LoadExample(ctx, s.engine)
		}
		if err == nil {
			sample, err = demo.PickCode(ctx, s.engine)
		}
		if err != nil {
			return err
		}
	}
	if err := s.start(); err != nil {
		return err
	}
	if err := s.announce(ctx, p, sample); err != nil {
		return err
	}
	for {
		select {
		case <-p.Reload:
			s.reload(p)
		case <-ctx.Done():
			s.log.Info("stopping", "reason", "signal", "serves_for_seconds", s.settings.StopAfter.Seconds())
			return s.delayShutdown()
		case err := <-s.failed:
			return err
		}
	}
}

// open binds the ports (see listenFirst) and opens the engine. A standalone server with data defers
// a bind error, since a locked directory is the more useful diagnosis.
func (s *server) open(ctx context.Context) (err error) {
	reg := prometheus.NewRegistry()
	reg.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	if s.ops, err = httpapi.NewOps(httpapi.OpsConfig{Logger: s.log, Gatherer: reg, SampleContention: true}); err != nil {
		return err
	}
	taken := s.listenFirst()
	if taken != nil && (s.settings.ClusterAddr != "" || !hasData(s.settings.Data)) {
		return taken
	}
	if err := s.guardStartup(); err != nil {
		return err
	}
	if taken == nil {
		go func() { s.failed <- s.ops.Serve(s.opsLn) }()
	}
	if s.settings.Demo {
		if err := makeDemo(ctx, s.settings, s.log); err != nil {
			return err
		}
	}
	added, err := readLanguages(s.settings.Languages, s.log)
	if err != nil {
		return Usage(err)
	}
	var key Credentials
	if s.engine, key, err = OpenEngine(ctx, s.settings, added, s.webhooks, s.log, reg, s.ops.Waits); err != nil {
		return err
	}
	if err := s.useCredentials(key); err != nil {
		return err
	}
	provider, err := s.settings.provider(s.settings.PublicURL)
	if err != nil {
		return err
	}
	if taken != nil {
		return taken
	}
	api := httpapi.Config{Engine: s.engine, Logger: s.log, Registerer: reg, Proxies: s.settings.TrustedProxies, Provider: provider,
		NoIOUring: s.settings.NoIOUring, Languages: added, Tracer: s.startTracing(ctx)}
	if s.settings.Demo {
		s.hasMailServer.Store(s.settings.MailServer != "")
		s.flashSale = demo.NewFlashSale(s.engine, s.hasMailServer.Load, s.log)
		api.Demo = s.flashSale
	}
	if s.api, err = httpapi.New(api); err != nil {
		return err
	}
	return s.recordAddresses()
}

// OpenEngine opens or initializes the data directory. The key is empty if credentials are stored
// elsewhere. waits, if non-nil, receives reasons for startup delays.
func OpenEngine(ctx context.Context, s *Settings, added languages.Set, sender *webhooks.Sender, log *slog.Logger, reg prometheus.Registerer, waits func(reason string)) (_ *engine.Engine, _ Credentials, err error) {
	defer func() { err = WithPermissionHint(err, s.Data) }()
	if err := installDemo(s.Data); err != nil {
		return nil, Credentials{}, err
	}
	if err := rejectForeignFiles(s.Data); err != nil {
		return nil, Credentials{}, err
	}
	key, err := firstCredentials(ctx, s, log)
	if err != nil {
		return nil, key, err
	}
	mailer, err := s.mailer(s.PublicURL)
	if err != nil {
		return nil, key, Usage(err)
	}
	e, err := engine.Open(engine.Config{
		Dir: s.Data, Currency: s.Currency, CaseSensitive: s.CaseSensitive, TimeZone: s.TimeZone, Defaults: s.Defaults,
		AppID: key.AppID, AppToken: key.AppToken,
		MemoryBudgetBytes: int64(s.MemoryBudget), DiskLowBytes: uint64(s.DiskLow), PurgeInterval: s.PurgeInterval,
		EndRecovery: s.EndRecovery, AcceptDataLoss: s.AcceptDataLoss, Logger: log, Registerer: reg, Version: s.Version,
		PublicURL: s.PublicURL, Mail: mailer, ShowMails: s.showsMails(), Languages: added, Webhooks: sender, Queues: queues.Opener{Dial: sender.Dialer}, Cluster: s.cluster(), HeartbeatTimeout: s.heartbeatTimeout(), Starting: ctx, Waits: waits, Backup: s.backupSettings.config(), Exit: exitHandler(log),
		Archive: s.archive(),
	})
	if errors.Is(err, raftstore.ErrLocked) {
		return nil, key, fmt.Errorf("another process is using the data directory %s", s.Data)
	}
	if err != nil {
		return nil, key, err
	}
	if drawn, ok := e.Services().FirstKey(); ok && key.AppID == "" {
		// Stray files kept firstCredentials from treating the directory as new.
		key.AppID, key.AppToken = drawn.AppID, drawn.AppToken
		if err := SaveCredentials(s.Data, key, os.Rename); err != nil {
			return nil, key, errors.Join(err, e.Close())
		}
	}
	if _, opens := e.Services().Access.Authenticate([]byte(key.AppID), []byte(key.AppToken)); key.AppID != "" && !opens {
		log.Warn("the key in the credentials file is no longer valid: stop the server "+
			"and create another with scrip keys create --offline --role ADMIN", "app_id", key.AppID, "file", filepath.Join(s.Data, CredentialsFile))
		key.revoked = true
	}
	if key.isShort() {
		log.Warn("the token of the first key can be guessed: create another key, then revoke this one",
			"app_id", key.AppID, "least_chars", auth.TokenCharsMin)
	}
	return e, key, nil
}

// recordAddresses saves the ops token and the listen addresses for other commands, since ports can
// change between starts.
func (s *server) recordAddresses() error {
	s.key.URL, s.key.OpsURL = localURL(s.apiLn.Addr()), localURL(s.opsLn.Addr())
	if s.opsCert != nil {
		s.key.OpsURL = "https" + strings.TrimPrefix(s.key.OpsURL, "http")
	}
	err := SaveCredentials(s.settings.Data, s.key, os.Rename)
	if diskspace.IsFull(err) { // the file is unchanged
		s.log.Warn("the disk is full: cannot save the server addresses for other commands; "+
			"if credentials.json has no ops_token yet, set --ops-token to use the ops port", "error", err)
		return nil
	}
	return err
}

// localURL returns a URL for addr that local clients can dial.
func localURL(addr net.Addr) string {
	host, port, err := net.SplitHostPort(addr.String())
	if ip := net.ParseIP(host); err == nil && ip.IsUnspecified() {
		return "http://" + net.JoinHostPort("127.0.0.1", port)
	}
	return "http://" + addr.String()
}

// start serves in the background. Any listener failure ends the process.
func (s *server) start() error {
	if err := s.stopEarly(); err != nil {
		return err
	}
	s.serving = true
	s.engine.Services().Access.ServesAt(localURL(s.apiLn.Addr()))
	s.engine.Services().Events.CarryOut(s.api.CarryOut)
	s.engine.Services().Access.RepeatBy(s.api.Repeat)
	go func() { s.failed <- s.api.Serve(s.apiLn) }()
	if s.tls != nil {
		go func() { s.failed <- s.api.ServeTLS(s.tls.ln, s.tls.certificate) }()
		s.log.Info("serving TLS", "https_addr", s.tls.ln.Addr().String())
	}
	s.ops.Operate(s.engine) // report ready only once the API is serving
	go debug.FreeOSMemory() // release memory used for loading
	s.log.Info("serving", "version", s.settings.Version, "data", s.settings.Data,
		"http_addr", s.apiLn.Addr().String(), "ops_addr", s.opsLn.Addr().String(), "memory", s.memory.String())
	return nil
}

// delayShutdown keeps serving for StopAfter, so load balancers notice the shutdown.
func (s *server) delayShutdown() error {
	if s.settings.StopAfter == 0 {
		return nil
	}
	over, half := time.NewTimer(s.settings.StopAfter), time.NewTimer(s.settings.StopAfter/2)
	defer over.Stop()
	defer half.Stop()
	s.engine.Services().Node.Leave()
	for {
		select {
		case <-half.C:
			s.api.MoveClients()
		case <-over.C:
			return nil
		case err := <-s.failed:
			return err
		}
	}
}

// closeTimeout is the timeout for closing connections after draining.
const closeTimeout = time.Second

// close stops components in reverse order, but listeners last, so clients and probes get responses
// throughout. It is safe after a partial open.
func (s *server) close() error {
	ctx, cancel := context.WithTimeout(context.Background(), s.settings.ShutdownTimeout)
	defer cancel()
	errs := []error{s.stopEarly()}
	if s.flashSale != nil {
		s.flashSale.Close()
	}
	if s.engine != nil {
		s.engine.Services().Node.Drain()
	}
	if s.api != nil {
		errs = append(errs, s.api.Drain(ctx))
	}
	if s.engine != nil {
		errs = append(errs, s.engine.Close(), RestoreOwner(s.settings.Data, s.settings.Data))
	}
	end, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	if s.api != nil {
		errs = append(errs, s.api.Shutdown(end))
	}
	if s.ops != nil {
		errs = append(errs, s.ops.Shutdown(ctx))
	}
	for _, ln := range []net.Listener{s.apiLn, s.opsLn} {
		if ln != nil {
			_ = ln.Close() // usually closed already
		}
	}
	if s.tls != nil {
		_ = s.tls.ln.Close() // usually closed already
	}
	if s.stopTracing != nil {
		s.stopTracing()
	}
	if s.serving {
		s.log.Info("stopped")
	}
	return errors.Join(errs...)
}

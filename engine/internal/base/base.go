package base

import (
	"errors"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/clock"
	"github.com/scrip-engine/scrip/languages"
	"github.com/scrip-engine/scrip/raftstore"
)

// Config configures a data directory. See engine.Config for fields of the same name.
type Config struct {
	node.Config
	Shards        int
	Currency      string
	CaseSensitive bool
	TimeZone      string
	Defaults      string
	AppID         string
	AppToken      string
	PublicURL     string

	Logger     *slog.Logger
	Registerer prometheus.Registerer
	Clock      clock.Clock
	Exit       func(code int, reason string)

	HeartbeatTimeout, StallLimit time.Duration
	ImageLogBytes                int64
	// QueueAge is raftstore's GroupConfig.MaxQueueAge.
	QueueAge  time.Duration
	Languages languages.Set
	// Answer registers the features' RPC handlers before any request arrives.
	Answer func(*raftstore.Host)
}

// Base is an open data directory.
type Base struct {
	Core     *core.Core
	Node     *node.Node
	Offers   *offers.Offers
	FirstKey *Credentials // set only for a new directory

	cfg Config
}

// Credentials are an app id and its token.
type Credentials struct{ AppID, AppToken string }

// New returns an unopened Base.
func New(cfg Config) *Base {
	c := core.New(cfg.FS, cfg.Logger, cfg.Clock, cfg.Registerer)
	c.Languages = cfg.Languages
	n := node.New(c, cfg.Config, cfg.Registerer)
	return &Base{Core: c, Node: n, Offers: offers.New(c, n, cfg.PublicURL), cfg: cfg}
}

// Open opens the log store, catalog, shards and views.
func (e *Base) Open() error {
	if err := e.openHost(); err != nil {
		return err
	}
	if err := e.Offers.OpenRefusals(); err != nil {
		return err
	}
	if err := e.openCatalog(); err != nil {
		return err
	}
	if err := e.openShards(); err != nil {
		return err
	}
	e.logLegacyProjects()
	return e.openViews()
}

// OpenCatalog opens only the catalog, which suffices for managing API keys.
func (e *Base) OpenCatalog() error {
	if err := e.openHost(); err != nil {
		return err
	}
	return e.openCatalog()
}

// Stop cancels all work. In-flight requests succeed, fail or report an unknown outcome.
func (e *Base) Stop() {
	e.Core.Leaving.Store(true)
	e.Core.Draining.Store(true)
	e.Core.Stop()
}

// Close waits for the work cancelled by Stop and closes everything in reverse order.
func (e *Base) Close() error {
	e.Core.Work.Wait()
	var errs []error
	if e.Offers.Views != nil {
		errs = append(errs, e.Offers.Views.Close())
	}
	if e.Node.Erasures != nil {
		errs = append(errs, e.Node.Erasures.Close())
	}
	if e.Core.Host != nil {
		errs = append(errs, e.Core.Host.Close())
	}
	errs = append(errs, e.Node.Nodes.Close())
	if e.Offers.RefusalLog != nil {
		errs = append(errs, e.Offers.RefusalLog.Close())
	}
	for _, g := range e.Core.Shards {
		errs = append(errs, g.Release())
	}
	return errors.Join(errs...)
}

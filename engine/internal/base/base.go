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
func (b *Base) Open() error {
	if err := b.openHost(); err != nil {
		return err
	}
	if err := b.Offers.OpenDeclineLog(); err != nil {
		return err
	}
	if err := b.openCatalog(); err != nil {
		return err
	}
	if err := b.openShards(); err != nil {
		return err
	}
	b.logLegacyProjects()
	return b.openViews()
}

// OpenCatalog opens only the catalog, which suffices for managing API keys.
func (b *Base) OpenCatalog() error {
	if err := b.openHost(); err != nil {
		return err
	}
	return b.openCatalog()
}

// Stop cancels all work. In-flight requests succeed, fail or report an unknown outcome.
func (b *Base) Stop() {
	b.Core.ShuttingDown.Store(true)
	b.Core.Draining.Store(true)
	b.Core.Stop()
}

// Close waits for the work cancelled by Stop and closes everything in reverse order.
func (b *Base) Close() error {
	b.Core.Work.Wait()
	var errs []error
	if b.Offers.Views != nil {
		errs = append(errs, b.Offers.Views.Close())
	}
	if b.Node.Erasures != nil {
		errs = append(errs, b.Node.Erasures.Close())
	}
	if b.Core.Host != nil {
		errs = append(errs, b.Core.Host.Close())
	}
	errs = append(errs, b.Node.Nodes.Close())
	if b.Offers.RefusalLog != nil {
		errs = append(errs, b.Offers.RefusalLog.Close())
	}
	for _, g := range b.Core.Shards {
		errs = append(errs, g.Release())
	}
	return errors.Join(errs...)
}

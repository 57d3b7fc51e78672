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

// Config is what a data directory is opened by. engine.Config says what the fields with the same name mean.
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
	// Answer says what other nodes may ask of the parts, before any of them does.
	Answer func(*raftstore.Host)
}

// Base is an open data directory.
type Base struct {
	Core     *core.Core
	Node     *node.Node
	Offers   *offers.Offers
	FirstKey *Credentials // of a directory that was just made

	cfg Config
}

// Credentials are an app id and its token.
type Credentials struct{ AppID, AppToken string }

// New returns a directory that is not open yet.
func New(cfg Config) *Base {
	c := core.New(cfg.FS, cfg.Logger, cfg.Clock, cfg.Registerer)
	c.Languages = cfg.Languages
	n := node.New(c, cfg.Config, cfg.Registerer)
	return &Base{Core: c, Node: n, Offers: offers.New(c, n, cfg.PublicURL), cfg: cfg}
}

// Open opens all of it.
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

// OpenCatalog opens the catalog alone: whoever wants its keys needs no more.
func (e *Base) OpenCatalog() error {
	if err := e.openHost(); err != nil {
		return err
	}
	return e.openCatalog()
}

// Stop ends all work. Requests under way get an answer: done, not done, or unknown.
func (e *Base) Stop() {
	e.Core.Leaving.Store(true)
	e.Core.Draining.Store(true)
	e.Core.Stop()
}

// Close closes what Open has opened, in reverse order, when the work has ended that Stop ends.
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

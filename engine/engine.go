package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/events/automation"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderchange"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/reports/backtest"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// Engine is an open data directory. It is safe for concurrent use.
type Engine struct {
	cfg  Config
	base *bootstrap.Base

	core *core.Core
	node *node.Node

	domain        *domain.Service
	render        *render.Service
	customers     *customers.Service
	orderState    *orderstate.Service
	redemption    *redemption.Service
	qualification *qualification.Service
	orderchange   *orderchange.Service
	orders        *orders.Service
	vouchers      *vouchers.Service
	campaigns     *campaigns.Service
	reports       *reports.Service

	publications *publications.Service
	plans        *plans.Service
	loyalty      *loyalty.Loyalty
	bulk         *bulk.Bulk
	access       *access.Service
	events       *events.Events
	automation   *automation.Service
	backtest     *backtest.Service

	services *Services
	collect  *collector
}

// supportedVersion is the highest log version this binary supports. See package feature.
const supportedVersion = catalog.NewestVersion

// Open opens or creates the data directory and returns once it can serve requests. It opens the
// log, catalog, shards, views and jobs, in that order.
func Open(cfg Config) (_ *Engine, err error) {
	if err := cfg.withDefaults(); err != nil {
		return nil, err
	}
	e := newEngine(cfg)
	defer func() {
		if err != nil {
			err = errors.Join(e.node.WithRemedy(e.node.Nodes.StartError(err)), e.Close())
		}
	}()
	if cfg.Starting != nil {
		defer context.AfterFunc(cfg.Starting, e.core.Stop)()
	}
	if reg := e.cfg.Registerer; reg != nil {
		if err := reg.Register(e.collect); err != nil {
			return nil, fmt.Errorf("register metrics: %w", err)
		}
	}
	if err := errors.Join(e.node.OpenBackup(), e.node.OpenArchiveLocation()); err != nil {
		return nil, err
	}
	if err := e.node.MayBegin(e.core.Running); err != nil {
		return nil, err
	}
	if err := e.base.Open(); err != nil {
		return nil, err
	}
	if err := e.bulk.OpenJobs(); err != nil {
		return nil, err
	}
	e.bulk.WarnLowMemory()
	e.node.RegisterDigestRPCs()
	if e.node.Recovery == nil && !cfg.Reconcile { // no leader work in recovery mode
		e.beginLeaderWork()
	}
	if cfg.Reconcile {
		e.core.GoWork(e.node.RunEarlyArchiver)
	}
	e.core.GoWork(e.node.DriveErasures)
	e.node.ShareHistory()
	e.node.WatchArchive()
	e.bulk.ShareExports()
	e.backtest.Start()
	e.core.GoWork(e.node.WatchDisk)
	e.core.GoWork(e.core.RebuildBloomFilters)
	e.node.FollowNodes()
	if err := e.node.Nodes.StartError(nil); err != nil {
		return nil, err
	}
	e.reports.RegisterRPCs()
	if !e.core.IsStandalone() {
		e.core.GoWork(e.node.WatchClocks)
	}
	e.access.Begin()
	e.node.WarnOfTimeJump()
	e.collect.begin()
	return e, nil
}

// MayBegin returns ErrNotMounted if the data directory is empty but its backup destination is not.
// It creates nothing. Open runs the same check; call it first if you write to a new directory
// before opening it. It uses only Dir, FS, Backup and Cluster.
func MayBegin(ctx context.Context, cfg Config) error {
	if err := cfg.withDefaults(); err != nil {
		return err
	}
	c := core.New(cfg.FS, cfg.Logger, cfg.Clock, nil)
	defer c.Stop()
	n := node.New(c, cfg.node, nil)
	if err := n.OpenBackup(); err != nil {
		return err
	}
	return n.MayBegin(ctx)
}

// newEngine constructs an Engine without opening anything.
func newEngine(cfg Config) *Engine {
	e := &Engine{cfg: cfg}
	e.base = bootstrap.New(bootstrap.Config{Config: cfg.node, Renumberers: renumberers, Currency: cfg.Currency, CaseSensitive: cfg.CaseSensitive, TimeZone: cfg.TimeZone, Defaults: cfg.Defaults,
		AppID: cfg.AppID, AppToken: cfg.AppToken, PublicURL: cfg.PublicURL, Logger: cfg.Logger, Registerer: cfg.Registerer, Clock: cfg.Clock, Exit: cfg.Exit,
		HeartbeatTimeout: cfg.HeartbeatTimeout, StallLimit: cfg.StallLimit, ImageLogBytes: cfg.ImageLogBytes, QueueAge: cfg.queueAge, Languages: cfg.Languages,
		Answer: func(h core.Host) { h.Handle(core.RPCGossip, e.access.HandleGossip) }})
	b := e.base
	h := publications.New(b)
	e.core, e.node, e.publications = b.Core, b.Node, h
	e.domain, e.render, e.customers = b.Domain, b.Render, b.Customers
	e.orderState, e.redemption, e.orderchange, e.orders = b.OrderState, b.Redemption, b.Changes, b.Orders
	e.qualification = b.Qualification
	e.vouchers, e.campaigns, e.reports = b.Vouchers, b.Campaigns, b.Reports
	e.loyalty = loyalty.New(b, h)
	e.plans = plans.New(b)
	e.bulk = bulk.New(b, h, e.plans, e.loyalty)
	e.access = access.New(b, h, e.bulk, e.loyalty, cfg.Mail, cfg.ShowMails)
	e.events = events.New(b, e.access, e.loyalty, cfg.Webhooks, cfg.Queues)
	e.automation = automation.New(b, h, e.access)
	e.backtest = backtest.New(b)
	e.connect()
	e.services = newServices(e)
	e.collect = newCollector(e)
	return e
}

// connect sets the dependencies that are cyclic, and so cannot be constructor arguments.
func (e *Engine) connect() {
	e.domain.Hooks = domain.Hooks{Guesses: e.access, Team: e.access, Mail: e.access, Jobs: e.bulk, Loyalty: e.loyalty, Plans: e.plans}
	e.orderState.Cards = e.automation
	e.access.Events, e.access.Cards = e.events, e.automation
}

// Close shuts down in reverse order of Open. In-flight requests complete as done, not done or
// unknown.
func (e *Engine) Close() error {
	e.node.SignOff()
	e.base.Stop()
	e.collect.close()
	if e.bulk.Jobs != nil {
		e.bulk.Jobs.Close()
	}
	return e.base.Close()
}

// FirstKey returns the initial API key if this Open created the directory, so it can be shown once.
func (s *Services) FirstKey() (auth.Credentials, bool) {
	key := s.engine.base.FirstKey
	if key == nil {
		return auth.Credentials{}, false
	}

	return *key, true
}

package bootstrap

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/migrate"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderchange"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/i18n/languages"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// Config configures a data directory. See engine.Config for fields of the same name.
type Config struct {
	node.Config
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
	Answer func(core.Host)
	// Renumberers are those of migrate.Directory.
	Renumberers []core.Renumber
}

// Base is an open data directory.
type Base struct {
	Core *core.Core
	Node *node.Node

	Domain     *domain.Service
	Render     *render.Service
	Lists      *lists.Service
	Customers  *customers.Service
	OrderState *orderstate.Service
	Redemption *redemption.Service
	Changes    *orderchange.Service
	Orders     *orders.Service
	Vouchers   *vouchers.Service
	Campaigns  *campaigns.Service
	Reports    *reports.Service

	Qualification *qualification.Service

	FirstKey *auth.Credentials // set only for a new directory

	cfg       Config
	migration *migrate.Migration
}

// New returns an unopened Base.
func New(cfg Config) *Base {
	c := core.New(cfg.FS, cfg.Logger, cfg.Clock, cfg.Registerer)
	c.Languages = cfg.Languages
	n := node.New(c, cfg.Config, cfg.Registerer)
	b := &Base{Core: c, Node: n, cfg: cfg, migration: migrate.New(n)}
	b.Domain = domain.New(c, n, cfg.PublicURL)
	b.Render = render.New(c, b.Domain)
	b.Lists = lists.New(c, b.Domain, b.Render)
	b.Customers = customers.New(c, n, b.Domain, b.Render, b.Lists)
	b.OrderState = orderstate.New(c, n, b.Domain, b.Render, b.Customers)
	b.Redemption = redemption.New(c, n, b.Domain, b.Render, b.Lists, b.Customers, b.OrderState)
	b.Qualification = qualification.New(c, b.Domain, b.Render, b.Customers, b.Redemption)
	b.Changes = orderchange.New(c, b.Domain, b.OrderState, b.Redemption)
	b.Orders = orders.New(c, b.Domain, b.Render, b.Lists, b.Customers, b.OrderState, b.Redemption, b.Changes)
	b.Vouchers = vouchers.New(c, n, b.Domain, b.Render, b.Lists, b.Customers, b.Redemption, b.Orders)
	b.Campaigns = campaigns.New(c, b.Domain, b.Render, b.Lists, b.Customers, b.OrderState, b.Redemption, b.Orders, b.Vouchers)
	b.Reports = reports.New(c, n, b.Domain, b.Render, b.Lists, b.Customers, b.OrderState, b.Redemption, b.Qualification, b.Orders, b.Vouchers, b.Campaigns)
	c.Policy = b.Campaigns
	n.WakeReaders = b.notifyViews
	n.Views = b.Domain
	n.Rollbacks = &b.Orders.GiveBacks
	return b
}

// Open opens the log store, catalog, shards and views.
func (b *Base) Open() error {
	if err := b.OpenCatalog(); err != nil {
		return err
	}
	if err := b.Redemption.OpenDeclineLog(); err != nil {
		return err
	}

	indexed := make(chan error, 1)
	b.Core.GoWork(func(ctx context.Context) { indexed <- b.Lists.IndexIdentifiers(ctx) })

	if err := b.openShards(); err != nil {
		return err
	}
	if err := b.Node.PrepareViews(); err != nil {
		return err
	}
	if err := b.openRetiredIndexes(); err != nil {
		return err
	}
	if err := <-indexed; err != nil {
		return fmt.Errorf("index the product identifiers: %w", err)
	}

	b.Core.GoWork(b.Lists.RunIndexer)
	if err := b.openViews(); err != nil {
		return err
	}
	return b.endRecovery()
}

// OpenCatalog opens only the catalog, which suffices for managing API keys.
func (b *Base) OpenCatalog() error {
	if err := b.mergeLogs(); err != nil {
		return err
	}

	if err := b.openHost(); err != nil {
		return err
	}

	if err := b.replayCatalog(); err != nil {
		return err
	}

	if err := b.migration.Run(migrate.CatalogReplayed); err != nil {
		return err
	}

	ctx, cancel := b.Node.StartWait()
	defer cancel()

	return b.bootstrap(ctx)
}

// Upgrade opens only what the migration needs, and returns what that has changed in the behaviour of projects.
func (b *Base) Upgrade() ([]migrate.Change, error) {
	if err := b.OpenCatalog(); err != nil {
		return nil, err
	}

	err := b.replayShards()

	return b.migration.Changes(), err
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
	if b.Domain.Views != nil {
		errs = append(errs, b.Domain.Views.Close())
	}
	for _, g := range b.Core.Shards {
		if g.Retired != nil {
			errs = append(errs, g.Retired.Close())
		}
	}
	if b.Node.Erasures != nil {
		errs = append(errs, b.Node.Erasures.Close())
	}
	if b.Core.Host != nil {
		errs = append(errs, b.Core.Host.Close())
	}
	errs = append(errs, b.Node.Nodes.Close())
	if b.Redemption.RefusalLog != nil {
		errs = append(errs, b.Redemption.RefusalLog.Close())
	}
	for _, g := range b.Core.Shards {
		errs = append(errs, g.Release())
	}
	return errors.Join(errs...)
}

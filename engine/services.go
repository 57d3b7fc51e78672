package engine

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/bulk"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/events/automation"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderchange"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/reports/backtest"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
)

// Services holds the components of an Engine for Scrip's own server and commands. It is not part of
// the supported API, and can change in any release.
//
// The services do not wait for the read barrier. In a cluster, call them within Request, or between
// BeginRequest and EndRequest. Otherwise they can miss acknowledged writes.
type Services struct {
	Access        *access.Service
	Automation    *automation.Service
	Backtests     *backtest.Service
	Bulk          *bulk.Bulk
	Campaigns     *campaigns.Service
	Customers     *customers.Service
	Domain        *domain.Service
	Events        *events.Events
	Loyalty       *loyalty.Loyalty
	Node          *node.Node
	OrderChanges  *orderchange.Service
	Orders        *orders.Service
	Plans         *plans.Service
	Publications  *publications.Service
	Qualification *qualification.Service
	Redemption    *redemption.Service
	Render        *render.Service
	Reports       *reports.Service
	Vouchers      *vouchers.Service

	engine *Engine
}

// Services returns the engine's components. Only Scrip's own packages may use it.
func (e *Engine) Services() *Services { return e.services }

func newServices(e *Engine) *Services {
	return &Services{
		Access:        e.access,
		Automation:    e.automation,
		Backtests:     e.backtest,
		Bulk:          e.bulk,
		Campaigns:     e.campaigns,
		Customers:     e.customers,
		Domain:        e.domain,
		Events:        e.events,
		Loyalty:       e.loyalty,
		Node:          e.node,
		OrderChanges:  e.orderchange,
		Orders:        e.orders,
		Plans:         e.plans,
		Publications:  e.publications,
		Qualification: e.qualification,
		Redemption:    e.redemption,
		Render:        e.render,
		Reports:       e.reports,
		Vouchers:      e.vouchers,
		engine:        e,
	}
}

// Request calls serve between BeginRequest and EndRequest. Use its results only if Request returns
// nil.
func (s *Services) Request(ctx context.Context, c *Call, serve func(context.Context) error) error {
	ctx, err := s.BeginRequest(ctx, c)
	if err != nil {
		return err
	}

	return s.EndRequest(ctx, c, serve(ctx))
}

// BeginRequest waits until this node has applied every acknowledged write, unless c is stale. Pass the
// returned context to the services, so that they do not wait again.
func (s *Services) BeginRequest(ctx context.Context, c *Call) (context.Context, error) {
	return s.engine.core.BeginRequest(ctx, c)
}

// ContinueRequest returns ctx as a new context for a request. If the previous one had passed the
// barrier, so has the result.
func (s *Services) ContinueRequest(ctx, previous context.Context) context.Context {
	return s.engine.core.ContinueRequest(ctx, previous)
}

// EndRequest returns a request's error, once every change that its response can show is fenced.
func (s *Services) EndRequest(ctx context.Context, c *Call, result error) error {
	return s.engine.core.EndRequest(ctx, c, result)
}

// DataAge returns the estimated age of a stale read, if it is known.
func (s *Services) DataAge() (time.Duration, bool) { return s.engine.core.DataAge() }

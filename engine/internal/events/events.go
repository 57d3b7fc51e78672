package events

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Events is the event service of one engine.
type Events struct {
	core       *core.Core
	node       *node.Node
	domain     *domain.Service
	render     *render.Service
	lists      *lists.Service
	customers  *customers.Service
	redemption *redemption.Service
	orderState *orderstate.Service
	vouchers   *vouchers.Service
	campaigns  *campaigns.Service
	reports    *reports.Service
	access     accessService
	loyalty    loyaltyService

	// queues opens sinks and sources. Nil disables both.
	queues QueueOpener

	webhookQueue webhookQueue
	sinks        sinkQueue
	sources      sourceQueue
	lag          lagGauges
	serving      workerSet
	listeners    listeners
}

// accessService resolves API keys and notifies administrators.
type accessService interface {
	// NotifyAdmins emails a project's admins a link to a console page.
	NotifyAdmins(ctx context.Context, project uint32, template, page string, values map[string]string)
	// ActsAs returns a caller with the permissions of an active API key.
	ActsAs(project uint32, key string) (core.Caller, bool)
}

// loyaltyService links custom events to loyalty programs.
type loyaltyService interface {
	// ReferredBy and CardNamed resolve a custom event's referral and loyalty card.
	ReferredBy(ctx context.Context, c *core.Call, req *wire.CustomEvent, customer coupon.ID) (*journal.Referred, error)
	CardNamed(ctx context.Context, c *core.Call, req *wire.CustomEvent, customer coupon.ID) (*journal.CodePlace, error)
}

// New returns the event service. A nil sender disables webhooks.
func New(b *bootstrap.Base, access accessService, loyalty loyaltyService, to WebhookSender, queues QueueOpener) *Events {
	e := &Events{core: b.Core, node: b.Node, domain: b.Domain, render: b.Render, lists: b.Lists,
		customers: b.Customers, redemption: b.Redemption, orderState: b.OrderState, vouchers: b.Vouchers,
		campaigns: b.Campaigns, reports: b.Reports, access: access, loyalty: loyalty, queues: queues}
	e.webhookQueue.total, e.webhookQueue.sender = newWebhooksTotal(b.Core.Registerer), to
	e.sinks.total, e.sources.total = newSinksTotal(b.Core.Registerer), newSourcesTotal(b.Core.Registerer)
	e.lag = newLagGauges(b.Core.Registerer)
	return e
}

package events

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/shard"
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
	orders     *orders.Service
	vouchers   *vouchers.Service
	campaigns  *campaigns.Service
	reports    *reports.Service

	// NotifyAdmins emails the admins a link to a console page. The default does nothing.
	NotifyAdmins func(ctx context.Context, template, page string, values map[string]string)
	// Referral and EventCard resolve a custom event's referral and loyalty card. The defaults
	// return nil.
	Referral  func(ctx context.Context, c *core.Call, req *wire.CustomEvent, customer coupon.ID) (*shard.Referred, error)
	EventCard func(ctx context.Context, c *core.Call, req *wire.CustomEvent, customer coupon.ID) (*shard.CodePlace, error)

	// ActsAs returns a caller with the permissions of an active API key. The default finds none.
	ActsAs func(project uint32, key string) (core.Caller, bool)

	// Queues opens sinks, and sources if it implements SourceOpener. Nil disables both.
	Queues SinkOpener

	webhookQueue webhookQueue
	sinks        sinkQueue
	sources      sourceQueue
	lag          lagGauges
	serving      workerSet
	listeners    listeners
}

// New returns the event service. A nil sender disables webhooks.
func New(b *bootstrap.Base, to WebhookSender) *Events {
	e := &Events{core: b.Core, node: b.Node, domain: b.Domain, render: b.Render, lists: b.Lists,
		customers: b.Customers, redemption: b.Redemption, orders: b.Orders, vouchers: b.Vouchers,
		campaigns: b.Campaigns, reports: b.Reports,
		NotifyAdmins: func(context.Context, string, string, map[string]string) {},
		Referral: func(context.Context, *core.Call, *wire.CustomEvent, coupon.ID) (*shard.Referred, error) {
			return nil, nil
		},
		EventCard: func(context.Context, *core.Call, *wire.CustomEvent, coupon.ID) (*shard.CodePlace, error) {
			return nil, nil
		},
		ActsAs: func(uint32, string) (core.Caller, bool) { return core.Caller{}, false }}
	e.webhookQueue.total, e.webhookQueue.sender = newWebhooksTotal(b.Core.Registerer), to
	e.sinks.total, e.sources.total = newSinksTotal(b.Core.Registerer), newSourcesTotal(b.Core.Registerer)
	e.lag = newLagGauges(b.Core.Registerer)
	return e
}

package events

import (
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Events does for one engine what the package promises.
type Events struct {
	core   *core.Core
	node   *node.Node
	offers *offers.Offers

	// Tells the admins by mail, with a link to a page of the console. Without it nobody is told.
	Tells func(ctx context.Context, template, page string, values map[string]string)
	// Referral and EventCard find the referral that succeeds by an event, and the card that it is about. Without them
	// there is none.
	Referral  func(ctx context.Context, c *core.Call, req *wire.CustomEvent, who coupon.ID) (*shard.Referred, error)
	EventCard func(ctx context.Context, c *core.Call, req *wire.CustomEvent, who coupon.ID) (*shard.CodePlace, error)

	// ActsAs returns who has the rights of an access key of a project, by its id, while it is in force. Without it nobody has.
	ActsAs func(project uint32, key string) (core.Caller, bool)

	// Queues opens the queues of sinks; nil sends nothing to any. One that is a SourceOpener opens those of sources, too.
	Queues SinkOpener

	webhookQueue webhookQueue
	sinks        sinkQueue
	sources      sourceQueue
	lag          lagGauges
	serving      serving
	listeners    listeners
}

// New returns it for what is on offer. to is nil where no webhooks are sent.
func New(c *core.Core, n *node.Node, o *offers.Offers, to WebhookSender) *Events {
	e := &Events{core: c, node: n, offers: o,
		Tells: func(context.Context, string, string, map[string]string) {},
		Referral: func(context.Context, *core.Call, *wire.CustomEvent, coupon.ID) (*shard.Referred, error) {
			return nil, nil
		},
		EventCard: func(context.Context, *core.Call, *wire.CustomEvent, coupon.ID) (*shard.CodePlace, error) {
			return nil, nil
		},
		ActsAs: func(uint32, string) (core.Caller, bool) { return core.Caller{}, false }}
	e.webhookQueue.total, e.webhookQueue.sender = newWebhooksTotal(c.Registerer), to
	e.sinks.total, e.sources.total = newSinksTotal(c.Registerer), newSourcesTotal(c.Registerer)
	e.lag = newLagGauges(c.Registerer)
	return e
}

package redemption

import (
	"sync"
	"sync/atomic"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/checkout/quotetoken"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
)

// Service validates, reserves and redeems codes.
type Service struct {
	core       *core.Core
	node       *node.Node
	domain     *domain.Service
	render     *render.Service
	lists      *lists.Service
	customers  *customers.Service
	orderState *orderstate.Service

	Declines   *declines.Service
	RefusalLog *declinelog.Recorder
	Metrics    *metrics

	// Caches of decoded catalog objects.
	stacking  core.Decoded[catalog.Project, selection.Policy]
	schedules scheduleCache
	offers    *offerindex.Cache
	Rules     ruleCache

	checkouts, redemptions, builders, searches sync.Pool
	paidQuotes, tokenBuffers                   sync.Pool
	pricing                                    pricing.Pool

	sealer func() (*quotetoken.Sealer, error) // the secret is loaded after New

	slowRebuild atomic.Bool // a request timed out while the views were being built
}

// New returns the service of one engine.
func New(c *core.Core, n *node.Node, d *domain.Service, r *render.Service, l *lists.Service,
	cu *customers.Service, st *orderstate.Service) *Service {
	svc := &Service{core: c, node: n, domain: d, render: r, lists: l, customers: cu, orderState: st}
	svc.Metrics = newMetrics(c.Registerer)
	svc.Declines = declines.New(c, d, r)
	svc.Rules.Most, svc.Rules.Weigh = rulesBytesMax, ruleBytes
	svc.sealer = sync.OnceValues(func() (*quotetoken.Sealer, error) { return quotetoken.NewSealer(c.Secret) })
	svc.offers = offerindex.NewCache(d, svc.Rules.Of)
	return svc
}

package bulk

import (
	"context"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/campaigns/plans"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/wire"
)

// Bulk runs the imports, exports and bulk jobs of one engine.
type Bulk struct {
	core          *core.Core
	node          *node.Node
	domain        *domain.Service
	render        *render.Service
	lists         *lists.Service
	customers     *customers.Service
	orderState    *orderstate.Service
	redemption    *redemption.Service
	orders        *orders.Service
	vouchers      *vouchers.Service
	campaigns     *campaigns.Service
	reports       *reports.Service
	publications  *publications.Service
	plans         *plans.Service
	qualification *qualification.Service
	Jobs          *jobRunner
	loyalty       earningRules

	exportKick chan struct{} // wakes the export writer
	exporting  sync.Mutex    // held while writing or removing export files
	makingRoom sync.RWMutex  // held while a job has its deleted codes retired

	reconciled reconciledRows
	erasures   erasureTally
}

// earningRules is the part of the loyalty service that imports need.
type earningRules interface {
	// CreateEarningRules creates the earning rules of an imported loyalty program.
	CreateEarningRules(ctx context.Context, c core.Call, program string, req []wire.EarningRuleCreate) ([]wire.EarningRule, error)
}

// New returns a Bulk. Call OpenJobs before starting a job.
func New(b *bootstrap.Base, h *publications.Service, p *plans.Service, loyalty earningRules) *Bulk {
	return &Bulk{core: b.Core, node: b.Node, domain: b.Domain, render: b.Render, lists: b.Lists,
		customers: b.Customers, orderState: b.OrderState, redemption: b.Redemption, orders: b.Orders,
		vouchers: b.Vouchers, campaigns: b.Campaigns, reports: b.Reports, publications: h, plans: p,
		qualification: b.Qualification, loyalty: loyalty, exportKick: make(chan struct{}, 1)}
}

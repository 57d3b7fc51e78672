package reports

import (
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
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
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
)

// Service serves reports, search and the audit log.
type Service struct {
	core          *core.Core
	node          *node.Node
	domain        *domain.Service
	render        *render.Service
	lists         *lists.Service
	customers     *customers.Service
	orderState    *orderstate.Service
	redemption    *redemption.Service
	qualification *qualification.Service
	orders        *orders.Service
	vouchers      *vouchers.Service
	campaigns     *campaigns.Service

	liveViews liveViews
	codeSums  codeSums
}

// New returns the service of one engine.
func New(c *core.Core, n *node.Node, d *domain.Service, r *render.Service, l *lists.Service,
	cu *customers.Service, st *orderstate.Service, re *redemption.Service, q *qualification.Service, o *orders.Service,
	v *vouchers.Service, ca *campaigns.Service) *Service {
	return &Service{core: c, node: n, domain: d, render: r, lists: l, customers: cu, orderState: st,
		redemption: re, qualification: q, orders: o, vouchers: v, campaigns: ca}
}

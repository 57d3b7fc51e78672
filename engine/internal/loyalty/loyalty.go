package loyalty

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
)

// Loyalty is the loyalty service of one engine.
type Loyalty struct {
	core         *core.Core
	node         *node.Node
	domain       *domain.Service
	render       *render.Service
	lists        *lists.Service
	customers    *customers.Service
	orderState   *orderstate.Service
	redemption   *redemption.Service
	orders       *orders.Service
	vouchers     *vouchers.Service
	campaigns    *campaigns.Service
	reports      *reports.Service
	publications *publications.Service

	earnings     *follower.Group
	referrals    *follower.Group
	locks        follower.Locks // see lockOrder and lockReferrer
	ordersEarned prometheus.Counter

	abandonedEarnings, abandonedReferrals abandonedEffects
}

// New returns the loyalty service.
func New(b *bootstrap.Base, h *publications.Service) *Loyalty {
	ly := &Loyalty{core: b.Core, node: b.Node, domain: b.Domain, render: b.Render, lists: b.Lists,
		customers: b.Customers, orderState: b.OrderState, redemption: b.Redemption, orders: b.Orders,
		vouchers: b.Vouchers, campaigns: b.Campaigns, reports: b.Reports, publications: h,
		ordersEarned: newOrdersEarned(b.Core.Registerer)}
	ly.abandonedEarnings, ly.abandonedReferrals = newAbandonedEffects(b.Core, "earnings"), newAbandonedEffects(b.Core, "referrals")
	ly.earnings, ly.referrals = ly.newEarningsGroup(), ly.newReferralsGroup()

	return ly
}

package publications

import (
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
)

// Service creates and lists publications.
type Service struct {
	core       *core.Core
	node       *node.Node
	domain     *domain.Service
	render     *render.Service
	lists      *lists.Service
	customers  *customers.Service
	redemption *redemption.Service
	vouchers   *vouchers.Service
	reports    *reports.Service
}

// New returns the publication service of an engine.
func New(b *bootstrap.Base) *Service {
	return &Service{core: b.Core, node: b.Node, domain: b.Domain, render: b.Render, lists: b.Lists,
		customers: b.Customers, redemption: b.Redemption, vouchers: b.Vouchers, reports: b.Reports}
}

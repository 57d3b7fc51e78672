package qualification

import (
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
)

// Service lists applicable offers.
type Service struct {
	core       *core.Core
	domain     *domain.Service
	render     *render.Service
	customers  *customers.Service
	redemption *redemption.Service
}

// New returns the service of one engine.
func New(c *core.Core, d *domain.Service, r *render.Service, cu *customers.Service, re *redemption.Service) *Service {
	return &Service{core: c, domain: d, render: r, customers: cu, redemption: re}
}

package orderchange

import (
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
)

// Service changes orders.
type Service struct {
	core       *core.Core
	domain     *domain.Service
	orderState *orderstate.Service
	redemption *redemption.Service
}

// New returns the service of one engine.
func New(c *core.Core, d *domain.Service, st *orderstate.Service, re *redemption.Service) *Service {
	return &Service{core: c, domain: d, orderState: st, redemption: re}
}

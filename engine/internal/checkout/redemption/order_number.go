package redemption

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/wire"
)

// withOrderNumber returns a request whose order has a source ID if it needs one: to be marked as paid, or
// for automatic promotions. The customer may have paid already, so a missing one is generated. It derives
// from the idempotency key, so that a retry gets the same. Call it before anything reads the number.
func (svc *Service) withOrderNumber(c *core.Call, req *wire.RedeemRequest) *wire.RedeemRequest {
	if req.Order == nil || !wire.Unnamed(req.Order.SourceID) {
		return req
	}

	pays := orderstate.ReportsPayment(req) && orderstate.EffectOfStatus(c) == orderstate.StatusPays
	if selects := req.Options.AutomaticPromotions && !req.Past; !pays && !selects {
		return req
	}

	key := svc.identifyRedemption(c, domain.ProjectOf(c, svc.core.Catalog.View()), req).Key

	numbered, order := *req, *req.Order
	numbered.Order, order.SourceID = &order, fmt.Sprintf("auto_%016x%016x", key.Hi, key.Lo)

	return &numbered
}

package httpapi

import (
	"github.com/scrip-engine/scrip/wire"
)

// selectStorePromotions handles POST /v1/till/promotions.
func selectStorePromotions(x *exchange) error {
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeSale(x.body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}
	return x.respond(x.server.engine.Qualification.StorePromotions(x.ctx, x.call, &req))
}

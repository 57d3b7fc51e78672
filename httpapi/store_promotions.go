package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// storePromotionService is optional because released interfaces cannot gain methods.
type storePromotionService interface {
	StorePromotions(ctx context.Context, c engine.Call, req *wire.RedeemRequest) (*wire.PromotionValidation, error)
}

var _ storePromotionService = (*engine.Engine)(nil)

// selectStorePromotions handles POST /v1/till/promotions.
func selectStorePromotions(x *exchange) error {
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeSale(x.body)); err != nil {
		return err
	}
	service, ok := x.server.engine.(storePromotionService)
	if !ok {
		return reject(wire.KeyNotFound, "This server does not select promotions for stores")
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}
	return x.respond(service.StorePromotions(x.ctx, x.call, &req))
}

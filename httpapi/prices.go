package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// priceService is optional because released interfaces cannot gain methods.
type priceService interface {
	Prices(ctx context.Context, c engine.Call, req *wire.PricesRequest) (*wire.Prices, error)
}

var _ priceService = (*engine.Engine)(nil)

// listPrices handles POST /v1/prices.
func listPrices(x *exchange) error {
	service, ok := x.server.engine.(priceService)
	if !ok {
		return reject(wire.KeyNotFound, "This server does not list sale prices")
	}

	req := fromPool[wire.PricesRequest](&x.server.pools.prices)
	err := x.writePrices(service, req)

	req.Reset()
	x.server.pools.prices.Put(req)

	return err
}

func (x *exchange) writePrices(service priceService, req *wire.PricesRequest) error {
	if err := x.checkDecoded(req, req.DecodeCart(x.body)); err != nil {
		return err
	}

	if err := x.acquireOrderMemory(req); err != nil {
		return err
	}

	x.validationConsistency(req)

	return x.respond(service.Prices(x.ctx, x.call, req))
}

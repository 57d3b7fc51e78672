package httpapi

import (
	"github.com/scrip-engine/scrip/wire"
)

// listPrices handles POST /v1/prices.
func listPrices(x *exchange) error {
	req := fromPool[wire.PricesRequest](&x.server.pools.prices)
	err := x.writePrices(req)

	req.Reset()
	x.server.pools.prices.Put(req)

	return err
}

func (x *exchange) writePrices(req *wire.PricesRequest) error {
	if err := x.checkDecoded(req, req.DecodeCart(x.body)); err != nil {
		return err
	}

	if err := x.acquireOrderMemory(req); err != nil {
		return err
	}

	x.validationConsistency(req)

	return x.afterBarrier(func(x *exchange) error {
		return x.respond(x.server.engine.Qualification.Prices(x.ctx, x.call, req))
	})
}

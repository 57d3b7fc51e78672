package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// orderReversalService is optional because released interfaces cannot gain methods.
type orderReversalService interface {
	ReturnFromOrder(ctx context.Context, c engine.Call, ref string, req *wire.ReturnRequest) (*wire.Return, error)
	RollBackOrder(ctx context.Context, c engine.Call, ref string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error)
}

var _ orderReversalService = (*engine.Engine)(nil)

// returnFromOrder handles POST /v1/orders/{orderId}/returns.
func returnFromOrder(x *exchange) error {
	service, err := x.orderReversals()
	if err != nil {
		return err
	}

	return x.serveReturn(x.authorizeOrderRollback, service.ReturnFromOrder)
}

// rollBackOrder handles POST /v1/orders/{orderId}/rollbacks.
func rollBackOrder(x *exchange) error {
	service, err := x.orderReversals()
	if err != nil {
		return err
	}

	return x.serveRollbacks(x.authorizeOrderRollback, service.RollBackOrder)
}

func (x *exchange) orderReversals() (orderReversalService, error) {
	service, ok := x.server.engine.(orderReversalService)
	if !ok {
		return nil, reject(wire.KeyNotFound, "This server needs the ID of a redemption for returns and rollbacks")
	}

	return service, nil
}

// authorizeOrderRollback applies authorizeRollback to each of an order's redemptions.
func (x *exchange) authorizeOrderRollback(ref string) error {
	if x.call.Caller.Staff != staff.Till {
		return nil
	}

	order, err := x.server.engine.Order(x.ctx, x.call, ref)
	if err != nil {
		return err
	}

	for id := range order.Redemptions {
		if err := x.authorizeRollback(id); err != nil {
			return err
		}
	}

	return nil
}

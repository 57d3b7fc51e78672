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

	return x.serveReturn(service.ReturnFromOrder)
}

// rollBackOrder handles POST /v1/orders/{orderId}/rollbacks.
func rollBackOrder(x *exchange) error {
	service, err := x.orderReversals()
	if err != nil {
		return err
	}

	return x.serveRollbacks(service.RollBackOrder)
}

func (x *exchange) orderReversals() (orderReversalService, error) {
	// An order can have redemptions of other users, or from before the cashier's time limit.
	if x.call.Caller.Staff == staff.Till {
		return nil, reject(wire.KeyForbidden, "A cashier can reverse only their own redemption, by its ID")
	}

	service, ok := x.server.engine.(orderReversalService)
	if !ok {
		return nil, reject(wire.KeyNotFound, "This server needs the ID of a redemption for returns and rollbacks")
	}

	return service, nil
}

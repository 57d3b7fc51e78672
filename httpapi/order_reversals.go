package httpapi

import (
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// returnFromOrder handles POST /v1/orders/{orderId}/returns.
func returnFromOrder(x *exchange) error {
	return x.serveReturn(x.authorizeSale, x.server.engine.Orders.ReturnFromOrder)
}

// rollBackOrder handles POST /v1/orders/{orderId}/rollbacks.
func rollBackOrder(x *exchange) error {
	return x.serveRollbacks(x.authorizeOrderRollback, x.server.engine.Orders.RollBackOrder)
}

// authorizeSale requires a cashier to name an order by its sale number, which is its ID.
func (x *exchange) authorizeSale(ref string) error {
	if x.call.Caller.Staff != staff.Till {
		return nil
	}

	_, err := x.server.engine.Orders.SaleReceipt(x.ctx, x.call, ref)

	return err
}

// authorizeOrderRollback applies authorizeRollback to each of an order's redemptions.
func (x *exchange) authorizeOrderRollback(ref string) error {
	if x.call.Caller.Staff != staff.Till {
		return nil
	}

	order, err := x.server.engine.Orders.Order(x.ctx, x.call, ref)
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

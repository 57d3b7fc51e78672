package orders

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// checkCaptured rejects a return that would refund an uncaptured gift card amount as cash. After a
// release, the shop may have collected that amount or dropped the items; an order change settles it.
func (r *ItemReturn) checkCaptured() error {
	switch {
	case r.Service.orderState.Reserved(r.Sold.Parent.Project, r.Sold.Parent.OrderName()) > 0:
		return core.Field(r.Call, wire.KeyInvalidRollbackParams, "items",
			"cannot be returned while a multi-capture reservation is open: capture the rest, release it with DELETE /v1/sessions/{key}, or refund with a rollback")
	case r.payment != nil && r.payment.Uncaptured > 0:
		return core.Field(r.Call, wire.KeyInvalidRollbackParams, "items",
			"cannot be returned while an uncaptured gift card amount is unpaid: settle it with POST /v1/orders/{id}/changes, or refund with a rollback")
	}
	return nil
}

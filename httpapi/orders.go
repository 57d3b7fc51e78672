package httpapi

import (
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// putOrder handles POST /v1/orders, upserting by ID or source ID.
func putOrder(x *exchange) error {
	req := new(wire.OrderPut)
	if err := x.checkDecoded(req, req.Decode(x.body)); err != nil {
		return err
	}
	return x.runBlocking(func(x *exchange) error {
		return x.afterBarrier(func(x *exchange) error {
			return x.respond(x.server.engine.Orders.PutOrder(x.ctx, x.call, req))
		})
	})
}

// updateOrder handles PUT /v1/orders/{orderId}.
func updateOrder(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	req := new(wire.OrderPut)
	if err := x.checkDecoded(req, req.Decode(x.body)); err != nil {
		return err
	}
	return x.runBlocking(func(x *exchange) error {
		return x.afterBarrier(func(x *exchange) error { return x.writeUpdatedOrder(id, req) })
	})
}

// writeUpdatedOrder updates an order and writes the response.
func (x *exchange) writeUpdatedOrder(id string, req *wire.OrderPut) error {
	updated, err := x.server.engine.Orders.UpdateOrderBorrowed(x.ctx, x.call, id, req)
	if err != nil {
		return err
	}
	defer updated.Release()

	return x.respond(updated.Order, nil)
}

// changeOrder handles POST /v1/orders/{orderId}/changes.
func changeOrder(x *exchange) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	req, err := decode[wire.OrderChange, noResponse](x)
	if err != nil {
		return err
	}
	if err := x.authorizeSale(id); err != nil {
		return err
	}
	// An empty list only rolls back. Whether staff may select promotions depends on the order.
	redeems := len(req.Redeemables.Value) > 0 || req.Options.AutomaticPromotions && x.call.Caller.Staff == 0
	if redeems && !x.call.Caller.May(staff.Redeem, staff.Change) {
		return reject(wire.KeyForbidden, "Changing an order's codes requires permission to redeem")
	}
	q := x.query()
	q.unsupported("now")
	if q.err != nil {
		return q.err
	}
	req.Dry = x.dry || req.Dry
	out := new(wire.RedeemResponse)
	if err := x.server.engine.OrderChanges.ChangeOrder(x.ctx, x.call, id, req, out); err != nil {
		return err
	}
	out.Parent.IdempotencyKey = x.call.Key
	x.setReplayedHeader(out)
	x.redactOrderChange(out)
	return x.write(out)
}

// listOrders handles GET /v1/orders.
func listOrders(x *exchange) error {
	q := x.query()
	filter := queries.OrderQuery{
		Page:     q.page("id", "source_id", "updated_at", "status", "amount"),
		Customer: q.text("customer"),
		Status:   q.oneOf("status", wire.OrderCreated, wire.OrderPaid, wire.OrderCanceled, wire.OrderFulfilled),
	}
	filter.After, filter.Before = q.created()
	return handleQuery(x, q, filter, x.server.engine.Orders.Orders)
}

// listBeyondLimit handles GET /v1/sold-beyond-limit.
func listBeyondLimit(x *exchange) error {
	q := x.query()
	filter := queries.BeyondLimitQuery{Page: q.page(), Status: q.oneOf("status", wire.BeyondOpen, wire.BeyondDone), Order: q.text("order_id")}
	return handleQuery(x, q, filter, x.server.engine.Redemption.BeyondLimit)
}

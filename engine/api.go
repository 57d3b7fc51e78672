package engine

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// Call carries the caller and per-request options of an operation.
type Call = core.Call

// Caller identifies an authenticated client or the embedding program. It may be copied.
type Caller = core.Caller

// Default returns a Call with full access to the default project, for embedding programs.
func (e *Engine) Default() Call { return e.campaigns.Default() }

// CreateVoucher issues a voucher, generating the code if it is empty.
func (e *Engine) CreateVoucher(ctx context.Context, c Call, code string, req *wire.VoucherCreate) (*wire.Voucher, error) {
	req, err := asReceived(&c, req, decodeByTags)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.Voucher, error) {
		return e.vouchers.CreateVoucher(ctx, c, code, req)
	})
}

// Validate returns the result that redeeming the request would have now. It guarantees nothing for
// later unless the request has a session, which reserves the applicable codes.
func (e *Engine) Validate(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.ValidationResponse) error {
	req, err := asReceived(&c, req, (*wire.RedeemRequest).Decode)
	if err != nil {
		return err
	}

	return e.redemption.Validate(ctx, c, req, out) // waits for the barrier itself
}

// Redeem redeems the request's codes atomically, durably and at most once. It fills out on success.
func (e *Engine) Redeem(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	if req != nil {
		c.Key = cmp.Or(c.Key, req.IdempotencyKey)
	}

	req, err := asReceived(&c, req, (*wire.RedeemRequest).Decode)
	if err != nil {
		return err
	}

	return e.redemption.Redeem(ctx, c, req, out) // waits for the barrier unless the shard verifies what it read
}

// EndSession releases all of a session's reservations. It succeeds even if there are none.
func (e *Engine) EndSession(ctx context.Context, c Call, key string) error {
	return e.services.Request(ctx, &c, func(ctx context.Context) error {
		return e.redemption.EndSession(ctx, c, key)
	})
}

// Order reads an order by its id or source id.
func (e *Engine) Order(ctx context.Context, c Call, ref string) (*wire.OrderCalculated, error) {
	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.OrderCalculated, error) {
		return e.orders.Order(ctx, c, ref)
	})
}

// PutOrder creates an order, or changes the one that has the id or source id of the request.
func (e *Engine) PutOrder(ctx context.Context, c Call, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	req, err := asReceived(&c, req, (*wire.OrderPut).Decode)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.OrderCalculated, error) {
		return e.orders.PutOrder(ctx, c, req)
	})
}

// UpdateOrder applies a partial update. Metadata is merged by key. The status CANCELED cancels the
// order.
func (e *Engine) UpdateOrder(ctx context.Context, c Call, ref string, req *wire.OrderPut) (*wire.OrderCalculated, error) {
	req, err := asReceived(&c, req, (*wire.OrderPut).Decode)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.OrderCalculated, error) {
		return e.orders.UpdateOrder(ctx, c, ref, req)
	})
}

// ChangeOrder changes a redeemed or paid order's items, amount or codes, without releasing its usage to
// other orders in between. ref is an ID or source ID. It fills out on success.
func (e *Engine) ChangeOrder(ctx context.Context, c Call, ref string, req *wire.OrderChange, out *wire.RedeemResponse) error {
	req, err := asReceived(&c, req, decodeByTags)
	if err != nil {
		return err
	}

	return e.services.Request(ctx, &c, func(ctx context.Context) error {
		return e.orderchange.ChangeOrder(ctx, c, ref, req, out)
	})
}

// Return records returned items, reports the customer's refund, and atomically credits gift cards
// and budgets. Codes stay used; use Rollback to undo the order. The two can be combined in any
// order without refunding anything twice.
//
// Amounts are computed from stored records, and the shard accepts them only if no other return has
// intervened.
func (e *Engine) Return(ctx context.Context, c Call, id string, req *wire.ReturnRequest) (*wire.Return, error) {
	req, err := asReceived(&c, req, decodeByTags)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.Return, error) {
		return e.orders.Return(ctx, c, id, req)
	})
}

// ReturnFromOrder is Return for an order's ID or source ID.
func (e *Engine) ReturnFromOrder(ctx context.Context, c Call, ref string, req *wire.ReturnRequest) (*wire.Return, error) {
	req, err := asReceived(&c, req, decodeByTags)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.Return, error) {
		return e.orders.ReturnFromOrder(ctx, c, ref, req)
	})
}

// Rollback reverses a redemption, restoring its counters and all or part of its credits. Rolling
// back a parent reverses all its children. Without an idempotency key, a retry fails with
// already_rolled_back, unless the order's cancellation made the rollback.
func (e *Engine) Rollback(ctx context.Context, c Call, id string, req *wire.RollbackRequest) (*wire.Rollback, error) {
	req, err := asReceived(&c, req, (*wire.RollbackRequest).Decode)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.Rollback, error) {
		return e.orders.Rollback(ctx, c, id, req)
	})
}

// Rollbacks is Rollback with a result for each reversed redemption. For a redemption without a parent, it
// undoes the purchase like the rollback of a parent.
func (e *Engine) Rollbacks(ctx context.Context, c Call, id string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	req, err := asReceived(&c, req, (*wire.RollbackRequest).Decode)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.RollbacksResponse, error) {
		return e.orders.Rollbacks(ctx, c, id, req)
	})
}

// RollBackOrder is Rollbacks for all active redemptions of an order, given its ID or source ID. Each
// redemption request is rolled back atomically, the newest first. A retry continues with the rest.
func (e *Engine) RollBackOrder(ctx context.Context, c Call, ref string, req *wire.RollbackRequest) (*wire.RollbacksResponse, error) {
	req, err := asReceived(&c, req, (*wire.RollbackRequest).Decode)
	if err != nil {
		return nil, err
	}

	return afterBarrier(ctx, e, &c, func(ctx context.Context) (*wire.RollbacksResponse, error) {
		return e.orders.RollBackOrder(ctx, c, ref, req)
	})
}

// afterBarrier is Services.Request for a function with a result.
func afterBarrier[T any](ctx context.Context, e *Engine, c *Call, serve func(context.Context) (*T, error)) (*T, error) {
	ctx, err := e.core.BeginRequest(ctx, c)
	if err != nil {
		return nil, err
	}

	result, err := serve(ctx)

	return result, e.core.EndRequest(ctx, c, err)
}

package httpapi

import (
	"cmp"
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// redeem handles POST /v1/redemptions.
func redeem(x *exchange) error {
	x.pair = fromPool[redeemPair](&x.server.pools.redeem)
	err := x.checkDecoded(&x.pair.req, x.pair.req.Decode(x.body))
	if x.received > x.route.limit && x.pair.req.Quote == nil && x.pair.req.QuoteToken == "" {
		err = tooLarge(x.route.limit)
	}
	if err == nil {
		err = x.checkPaymentOnly(&x.pair.req)
	}
	if err == nil {
		err = querySimulation(x, &x.pair.req)
	}
	if err == nil {
		err = x.acquireOrderMemory(&x.pair.req)
	}
	x.reachedEngine = err == nil
	switch {
	case err != nil:
	case x.onBehalfOf != nil: // a queue command
		err = x.server.calls.checkout.Redeem(x.ctx, x.call, &x.pair.req, &x.pair.out)
	default:
		var pending bool
		blocking := x.fast == nil // on the fast path, x may be reused as soon as it is submitted
		pending, err = x.server.calls.checkout.RedeemLater(x.ctx, x.call, &x.pair.req, &x.pair.out, x)
		if pending && blocking {
			return <-x.result
		}
		if pending {
			return errPending
		}
	}
	return x.finishRedeem(err)
}

// finishRedeem writes the redemption response and recycles x.pair.
func (x *exchange) finishRedeem(err error) error {
	pair := x.pair
	if err == nil {
		pair.echoKey(x.call.Key)
		x.redactRedemptions(&pair.req, &pair.out)
		x.setReplayedHeader(&pair.out)
		err = x.writeRedemption(&pair.req, &pair.out)
	}
	pair.reset()
	x.pair = nil
	x.server.pools.redeem.Put(pair)
	return err
}

func (x *exchange) writeRedemption(req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	if !req.PaysBriefly() {
		return x.writeCart(req, out)
	}

	x.http.Response.Header.SetContentType(contentJSON)
	x.http.Response.SwapBody(out.AppendBrief(x.http.Response.SwapBody(nil)[:0]))

	return nil
}

// echoKey adds the idempotency key to the response, on the parent for a stack. Later reads lack it,
// since the engine stores only a hash.
func (p *redeemPair) echoKey(key string) {
	if p.out.Parent != nil {
		p.out.Parent.IdempotencyKey = key
		return
	}
	for i := range p.out.Redemptions {
		p.out.Redemptions[i].IdempotencyKey = key
	}
}

// validate handles POST /v1/validations. A decline is a 200 with valid: false.
func validate(x *exchange) error {
	x.validation = fromPool[validatePair](&x.server.pools.validate)
	req := &x.validation.req

	err := x.checkDecoded(req, req.Decode(x.body))
	if err == nil {
		err = querySimulation(x, req)
	}
	if err == nil {
		err = x.authorizeReserve(req)
	}
	if err == nil {
		err = x.acquireOrderMemory(req)
	}
	if err != nil {
		x.recycleValidation()
		return err
	}

	return x.schedule(validationPriority(req), runValidation)
}

// pendingReservation is an exchange that waits for ReserveLater.
type pendingReservation exchange

// Answered implements engine.Answered.
func (p *pendingReservation) Answered(result error) {
	(*exchange)(p).complete(func(x *exchange) error {
		if errors.Is(result, engine.ErrPanic) {
			panic(result)
		}

		err := result
		if err == nil {
			err = x.writeValidation()
		}

		x.validation.out = wire.ValidationResponse{} // it is borrowed
		x.recycleValidation()

		return err
	})
}

func runValidation(x *exchange) error {
	if x.fast != nil && validationPriority(&x.validation.req) == priorityCheckout {
		x.server.calls.checkout.ReserveLater(x.ctx, x.call, &x.validation.req, &x.validation.out, (*pendingReservation)(x))
		return errPending
	}

	x.validationConsistency(&x.validation.req)

	err := x.server.calls.checkout.ValidateBorrowed(x.ctx, x.call, &x.validation.req, &x.validation.out, x.useValidation)
	x.validation.out = wire.ValidationResponse{} // it is borrowed
	x.recycleValidation()

	return err
}

func (x *exchange) recycleValidation() {
	x.validation.reset()
	x.server.pools.validate.Put(x.validation)
	x.validation = nil
}

func (x *exchange) writeValidation() error { return x.writeCart(&x.validation.req, &x.validation.out) }

// explain handles POST /v1/explain.
func explain(x *exchange) error {
	var req wire.ExplainRequest
	if err := x.checkDecoded(&req, req.Decode(x.body)); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}
	return x.respond(x.server.engine.Redemption.Explain(x.ctx, x.call, &req))
}

// getProspect handles GET /v1/prospects/{offerId}, reporting decline reasons that apply to any
// order.
func getProspect(x *exchange) error {
	q := x.query()
	customer := q.text("customer")
	if q.err != nil {
		return q.err
	}
	return readOne(x, func(ctx context.Context, c engine.Call, id string) (*wire.ExplainedRedeemable, error) {
		return x.server.engine.Qualification.Prospect(ctx, c, id, customer)
	})
}

// find handles POST /v1/find. POST keeps codes out of URLs.
func find(x *exchange) error {
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.FindRequest) (*wire.List[wire.Found], error) {
		return x.server.engine.Reports.Find(ctx, c, req.Text)
	})
}

// redeemVoucher handles the legacy POST /v1/vouchers/{code}/redemption.
func redeemVoucher(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	return redeemNamed(x, wire.ObjectVoucher, code)
}

// redeemNamed redeems the object in the path and returns a bare redemption.
func redeemNamed(x *exchange, object, id string) error {
	pair := new(redeemPair)
	if err := x.checkDecoded(&pair.req, pair.req.DecodeForA(object, id, x.body)); err != nil {
		return err
	}
	if err := queryTracking(x, &pair.req.TrackingID, wire.KeyInvalidPayload); err != nil {
		return err
	}
	if err := querySimulation(x, &pair.req); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&pair.req); err != nil {
		return err
	}
	x.reachedEngine = true
	x.call.SingleRedemption = true
	if err := x.server.calls.checkout.Redeem(x.ctx, x.call, &pair.req, &pair.out); err != nil {
		return err
	}
	if len(pair.out.Redemptions) != 1 {
		return reject(wire.KeyInternalError, "")
	}
	pair.echoKey(x.call.Key)
	x.redactRedemptions(&pair.req, &pair.out)
	x.setReplayedHeader(&pair.out)
	return x.writePreferred(&pair.out.Redemptions[0])
}

// queryTracking falls back to the query's tracking_id, which legacy SDK calls use.
func queryTracking(x *exchange, trackingID *string, key string) error {
	q := x.query()
	given := q.text("tracking_id")
	if q.err != nil {
		return q.err
	}
	if len(given) > wire.IDBytesMax {
		return rejectField(key, "tracking_id", "tracking_id is too long")
	}
	*trackingID = cmp.Or(*trackingID, given)
	return nil
}

// querySimulation reads dry and now from the query, so a body can be simulated unchanged.
func querySimulation(x *exchange, req *wire.RedeemRequest) error {
	if x.fast != nil || x.http.QueryArgs().Len() == 0 { // the fast path takes no such query
		return nil
	}
	q := x.query()
	req.Dry = x.dry || req.Dry
	req.Now = cmp.Or(q.instant("now"), req.Now)
	return q.err
}

// validateVoucher handles the legacy POST /v1/vouchers/{code}/validate.
func validateVoucher(x *exchange) error {
	code, err := x.codeParam()
	if err != nil {
		return err
	}
	var req wire.RedeemRequest
	if err := x.checkDecoded(&req, req.DecodeFor(code, x.body)); err != nil {
		return err
	}
	if err := queryTracking(x, &req.TrackingID, wire.KeyInvalidPayload); err != nil {
		return err
	}
	if err := querySimulation(x, &req); err != nil {
		return err
	}
	if err := x.authorizeReserve(&req); err != nil {
		return err
	}
	if err := x.acquireOrderMemory(&req); err != nil {
		return err
	}

	return x.schedule(validationPriority(&req), func(x *exchange) error {
		x.validationConsistency(&req)

		out, err := x.server.calls.checkout.ValidateVoucher(x.ctx, x.call, code, &req)
		if err != nil {
			return err
		}
		out.Metadata = x.redactMetadata(out.Metadata)
		return x.write(out)
	})
}

// reversal is an engine method that reverses the redemption or order with an ID.
type reversal[Q, T any] func(context.Context, engine.Call, string, *Q) (*T, error)

// rollbackBody parses a rollback request, including fields the SDK sends in the query.
func rollbackBody(x *exchange, authorize func(id string) error) (id string, req *wire.RollbackRequest, err error) {
	if id, err = x.idParam(); err != nil {
		return "", nil, err
	}
	if x.http.QueryArgs().Has("amount") { // ignoring it would refund everything
		return "", nil, rejectField(wire.KeyInvalidRollbackParams, "amount", "amount must be sent in the body, not in the URL")
	}
	req = new(wire.RollbackRequest)
	if err := x.checkDecoded(req, req.Decode(x.body)); err != nil {
		return "", nil, err
	}
	if err := authorize(id); err != nil {
		return "", nil, err
	}
	req.Reason = cmp.Or(req.Reason, string(x.http.QueryArgs().Peek("reason")))
	return id, req, queryTracking(x, &req.TrackingID, wire.KeyInvalidRollbackParams)
}

// rollBackOne handles POST /v1/redemptions/{redemptionId}/rollback.
func rollBackOne(x *exchange) error {
	id, req, err := rollbackBody(x, x.authorizeRollback)
	if err != nil {
		return err
	}
	done, err := x.server.engine.Orders.Rollback(x.ctx, x.call, id, req)
	if err != nil {
		return err
	}
	done.IdempotencyKey = x.call.Key
	x.redactRollback(done)
	x.setReplayedHeader(done)
	return x.write(done)
}

// rollBackAll handles POST /v1/redemptions/{redemptionId}/rollbacks.
func rollBackAll(x *exchange) error {
	return x.serveRollbacks(x.authorizeRollback, x.server.engine.Orders.Rollbacks)
}

// serveRollbacks echoes the idempotency key on the parent, if any.
func (x *exchange) serveRollbacks(authorize func(id string) error, rollBack reversal[wire.RollbackRequest, wire.RollbacksResponse]) error {
	id, req, err := rollbackBody(x, authorize)
	if err != nil {
		return err
	}
	done, err := rollBack(x.ctx, x.call, id, req)
	if err != nil {
		return err
	}
	if done.Parent != nil {
		done.Parent.IdempotencyKey = x.call.Key
	} else if len(done.Rollbacks) > 0 {
		done.Rollbacks[0].IdempotencyKey = x.call.Key
	}
	for i := range done.Rollbacks {
		x.redactRollback(&done.Rollbacks[i])
	}
	x.redactRollback(done.Parent)
	if x.echoesOnly() {
		stripMetadata(done.Order)
	}
	x.setReplayedHeader(done)
	return x.write(done)
}

// returnItems handles POST /v1/redemptions/{redemptionId}/returns.
func returnItems(x *exchange) error {
	return x.serveReturn(x.authorizeRollback, x.server.engine.Orders.Return)
}

func (x *exchange) serveReturn(authorize func(id string) error, record reversal[wire.ReturnRequest, wire.Return]) error {
	id, err := x.idParam()
	if err != nil {
		return err
	}
	req, err := decode[wire.ReturnRequest, noResponse](x)
	if err != nil {
		return err
	}
	if err := authorize(id); err != nil {
		return err
	}
	q := x.query()
	q.unsupported("now")
	if q.err != nil {
		return q.err
	}
	req.Dry = x.dry || req.Dry
	done, err := record(x.ctx, x.call, id, req)
	if err != nil {
		return err
	}
	done.IdempotencyKey = x.call.Key
	x.setReplayedHeader(done)
	return x.json(done)
}

// listRedemptions handles GET /v1/redemptions. As in Voucherify, order is the sort key; order_id
// filters by order ID or source ID.
func listRedemptions(x *exchange) error {
	q := x.query()
	q.unsupported("campaign_type", "ids")
	filter := queries.RedemptionQuery{
		Page: q.page("id", "voucher_code", "tracking_id", "customer_id").
			Match("related_object_type", q.text("related_object_type")).Match("related_object_id", q.text("related_object_id")),
		Result:   q.oneOf("result", wire.ResultSuccess, wire.ResultFailure),
		Status:   q.oneOf("status", wire.StatusSucceeded, wire.StatusFailed, wire.StatusRolledBack),
		Campaign: q.text("campaign"),
		Customer: q.text("customer"),
		Voucher:  q.text("voucher"),
		Order:    q.text("order_id"),
	}
	filter.WithRollbacks = q.oneOf("with_rollbacks", "true", "false") == "true"
	filter.After, filter.Before = q.created()
	return handleQuery(x, q, filter, x.server.engine.Reports.Redemptions)
}

package client

import (
	"cmp"
	"context"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// Redeem redeems the request's codes. A nil error means that the redemption is durable. Minimal
// leaves most response fields empty. Options: Key, Minimal.
func (c *Client) Redeem(ctx context.Context, req *wire.RedeemRequest, opts ...Option) (*wire.RedeemResponse, error) {
	q := writeCall(http.MethodPost, opts, "redemptions")
	q.key = cmp.Or(q.key, req.IdempotencyKey)
	q.body = req.AppendJSON(nil)
	out := new(wire.RedeemResponse)
	return result(out, c.do(ctx, q, out))
}

// RedeemCode redeems a single code. customer, a source ID, and order are optional.
func (c *Client) RedeemCode(ctx context.Context, code, customer string, order *wire.Order, opts ...Option) (*wire.Redemption, error) {
	response, err := c.Redeem(ctx, ForCode(code, customer, order), opts...)
	if err != nil {
		return nil, err
	}
	if len(response.Redemptions) != 1 {
		return nil, &Error{Answer: wire.NewError(wire.KeyOutcomeUnknown, "the response contains no redemption"), Attempts: 1}
	}
	return &response.Redemptions[0], nil
}

// ForCode builds a request to redeem, validate or explain one code.
func ForCode(code, customer string, order *wire.Order) *wire.RedeemRequest {
	req := &wire.RedeemRequest{
		Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: code}},
		Order:       order,
	}
	if customer != "" {
		req.Customer = &wire.Customer{SourceID: customer}
	}
	return req
}

// ForCart builds a request that applies automatic promotions and any codes to an order. customer, a
// source ID, is optional. To redeem it, the order needs a SourceID; set ExpectedTotal to reject a
// price that has changed since validation. If the customer has already paid, redeem ForQuote
// instead.
func ForCart(customer string, order *wire.Order, codes ...string) *wire.RedeemRequest {
	req := &wire.RedeemRequest{Order: order}
	req.Options.AutomaticPromotions = true

	for _, code := range codes {
		req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: wire.ObjectVoucher, ID: code})
	}

	if customer != "" {
		req.Customer = &wire.Customer{SourceID: customer}
	}

	return req
}

// ForQuote builds the request that records the payment of a valid validation with a paying session, at its price.
// token is that validation's QuoteToken. number is the order's source ID, and may be empty if the validation had it.
// Unless you set Options.Expand, the response is minimal, and its Order has only the totals.
func ForQuote(token, number string) *wire.RedeemRequest {
	req := &wire.RedeemRequest{QuoteToken: token}
	if number != "" {
		req.Order = &wire.Order{SourceID: number}
	}

	return req
}

// RedeemBatch redeems up to wire.BatchMax independent items and returns results in order. It first
// fills in missing idempotency keys in req; reuse them to retry unknown outcomes. Options: Minimal.
func (c *Client) RedeemBatch(ctx context.Context, req *wire.BatchRequest, opts ...Option) (*wire.BatchResponse, error) {
	for i := range req.Redemptions {
		if item := &req.Redemptions[i]; item.IdempotencyKey == "" {
			item.IdempotencyKey = NewKey()
		}
	}
	q := writeCall(http.MethodPost, opts, "redemptions", "batch")
	q.body = req.AppendJSON(nil)
	out := new(wire.BatchResponse)
	return result(out, c.do(ctx, q, out))
}

// Validate checks whether a redemption would succeed now. A decline sets Valid to false and is not
// an error. It first fills in a missing session key in req, so that a retry cannot reserve twice.
// Options: Minimal.
func (c *Client) Validate(ctx context.Context, req *wire.ValidateRequest, opts ...Option) (*wire.ValidationResponse, error) {
	if req.Session != nil && req.Session.Key == "" {
		req.Session.Key = NewKey()
	}
	q := queryCall(opts, "validations")
	q.pricing = req.Session == nil
	q.body = req.AppendJSON(nil)
	out := new(wire.ValidationResponse)
	return result(out, c.do(ctx, q, out))
}

// Prospect reports a code's purchase requirements and any decline reason that is independent of the
// cart. id is a code's ID, or a campaign's for a code it could issue. customer is optional.
func (c *Client) Prospect(ctx context.Context, id, customer string) (*wire.ExplainedRedeemable, error) {
	q := readCall("prospects", id)
	if customer != "" {
		q.query = url.Values{"customer": {customer}}
	}
	return get[wire.ExplainedRedeemable](ctx, c, q)
}

// Explain lists a redemption's checks in order of precedence, with expected and actual values. It
// writes nothing.
func (c *Client) Explain(ctx context.Context, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	q := queryCall(nil, "explain")
	q.body = req.AppendJSON(nil)
	out := new(wire.ExplainResponse)
	return result(out, c.do(ctx, q, out))
}

// Rollback reverses a redemption, or part of one for a card. A nil req reverses all that remains.
// Options: Key.
func (c *Client) Rollback(ctx context.Context, redemptionID string, req *wire.RollbackRequest, opts ...Option) (*wire.Rollback, error) {
	if req == nil {
		req = new(wire.RollbackRequest)
	}
	q := writeCall(http.MethodPost, opts, "redemptions", redemptionID, "rollback")
	q.body = req.AppendJSON(nil)
	out := new(wire.Rollback)
	return result(out, c.do(ctx, q, out))
}

// RollbackAll reverses a single redemption, or all children of a parent redemption. Options: Key.
func (c *Client) RollbackAll(ctx context.Context, redemptionID string, req *wire.RollbackRequest, opts ...Option) (*wire.RollbacksResponse, error) {
	if req == nil {
		req = new(wire.RollbackRequest)
	}
	q := writeCall(http.MethodPost, opts, "redemptions", redemptionID, "rollbacks")
	q.body = req.AppendJSON(nil)
	out := new(wire.RollbacksResponse)
	return result(out, c.do(ctx, q, out))
}

// Return records returned items, credits gift cards and budgets, and reports the customer's refund.
// Options: Key.
func (c *Client) Return(ctx context.Context, redemptionID string, req *wire.ReturnRequest, opts ...Option) (*wire.Return, error) {
	return send[wire.Return](ctx, c, writeCall(http.MethodPost, opts, "redemptions", redemptionID, "returns"), req)
}

// ReturnFromOrder is Return for an order's ID or source ID. Options: Key.
func (c *Client) ReturnFromOrder(ctx context.Context, order string, req *wire.ReturnRequest, opts ...Option) (*wire.Return, error) {
	return send[wire.Return](ctx, c, writeCall(http.MethodPost, opts, "orders", order, "returns"), req)
}

// RollBackOrder rolls back all active redemptions of an order, given its ID or source ID. req may be nil.
// Options: Key.
func (c *Client) RollBackOrder(ctx context.Context, order string, req *wire.RollbackRequest, opts ...Option) (*wire.RollbacksResponse, error) {
	return send[wire.RollbacksResponse](ctx, c, writeCall(http.MethodPost, opts, "orders", order, "rollbacks"), cmp.Or(req, new(wire.RollbackRequest)))
}

// CancelOrder cancels an order, given its ID or source ID, and refunds it. req may be nil. Options: Key.
func (c *Client) CancelOrder(ctx context.Context, order string, req *wire.OrderCancellation, opts ...Option) (*wire.OrderCalculated, error) {
	return send[wire.OrderCalculated](ctx, c, writeCall(http.MethodPost, opts, "orders", order, "cancellation"), cmp.Or(req, new(wire.OrderCancellation)))
}

// Receipt returns the money of an order, given its ID or source ID.
func (c *Client) Receipt(ctx context.Context, order string) (*wire.Receipt, error) {
	return get[wire.Receipt](ctx, c, readCall("orders", order, "receipt"))
}

// ReleaseSession releases a session's reservation of a code, if any.
func (c *Client) ReleaseSession(ctx context.Context, code, session string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "vouchers", code, "sessions", session), nil)
}

// EndSession releases all of a session's reservations, if any.
func (c *Client) EndSession(ctx context.Context, session string) error {
	return c.do(ctx, writeCall(http.MethodDelete, nil, "sessions", session), nil)
}

// Redemption reads a redemption, a rollback or a return.
func (c *Client) Redemption(ctx context.Context, id string) (*wire.RedemptionEntry, error) {
	return get[wire.RedemptionEntry](ctx, c, readCall("redemptions", id))
}

// Redemptions lists redemptions, the newest first. Rollbacks are in the list of their code.
func (c *Client) Redemptions(ctx context.Context, q RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	return get[wire.List[wire.RedemptionEntry]](ctx, c, readCall("redemptions").withQuery(q.values()))
}

// VoucherRedemptions lists a code's redemptions and rollbacks. The result's Uses counts them.
func (c *Client) VoucherRedemptions(ctx context.Context, code string, p Page) (*wire.List[wire.RedemptionEntry], error) {
	return get[wire.List[wire.RedemptionEntry]](ctx, c, readCall("vouchers", code, "redemption").withQuery(p.values()))
}

// queryCall builds a POST that is safe to retry without an idempotency key.
func queryCall(opts []Option, parts ...string) *call {
	q := &call{method: http.MethodPost, path: pathOf(parts)}
	q.apply(opts)
	return q
}

func get[T any](ctx context.Context, c *Client, q *call) (*T, error) {
	out := new(T)
	return result(out, c.do(ctx, q, out))
}

// send performs q with v as its JSON body, or no body if v is nil.
func send[T any](ctx context.Context, c *Client, q *call, v any) (*T, error) {
	if v != nil {
		if err := q.json(v); err != nil {
			return nil, err
		}
	}
	return get[T](ctx, c, q)
}

func result[T any](out *T, err error) (*T, error) {
	if err != nil {
		return nil, err
	}
	return out, nil
}

package client

import (
	"context"
	"net/http"
	"net/url"

	"github.com/scrip-engine/scrip/wire"
)

// Redeem redeems. A nil error means that the redemption is durable. With Minimal
// most fields of the answer are empty. Options: Key, Minimal.
func (c *Client) Redeem(ctx context.Context, req *wire.RedeemRequest, opts ...Option) (*wire.RedeemResponse, error) {
	q := changing(http.MethodPost, opts, "redemptions")
	q.body = req.AppendJSON(nil)
	out := new(wire.RedeemResponse)
	return result(out, c.do(ctx, q, out))
}

// RedeemCode redeems one code: Redeem for the usual case. customer is a source id
// and may be empty, and so may order.
func (c *Client) RedeemCode(ctx context.Context, code, customer string, order *wire.Order, opts ...Option) (*wire.Redemption, error) {
	answer, err := c.Redeem(ctx, ForCode(code, customer, order), opts...)
	if err != nil {
		return nil, err
	}
	if len(answer.Redemptions) != 1 {
		return nil, &Error{Answer: wire.NewError(wire.KeyOutcomeUnknown, "the response contains no redemption"), Attempts: 1}
	}
	return &answer.Redemptions[0], nil
}

// ForCode is the body that redeems, validates or explains one code.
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

// RedeemBatch redeems up to wire.BatchMax items, each for itself, and answers in
// their order. Items without an IdempotencyKey get one, written into req before
// anything is sent: an item whose result is unknown is asked for again with it.
// Options: Minimal.
func (c *Client) RedeemBatch(ctx context.Context, req *wire.BatchRequest, opts ...Option) (*wire.BatchResponse, error) {
	for i := range req.Redemptions {
		if item := &req.Redemptions[i]; item.IdempotencyKey == "" {
			item.IdempotencyKey = NewKey()
		}
	}
	q := changing(http.MethodPost, opts, "redemptions", "batch")
	q.body = req.AppendJSON(nil)
	out := new(wire.BatchResponse)
	return result(out, c.do(ctx, q, out))
}

// Validate asks whether a redemption would succeed now. A no is no error: it
// stands in the answer, with Valid false. A session without a key gets one, written
// into req before anything is sent: what was reserved by an attempt whose answer was
// lost is not reserved twice. Options: Minimal.
func (c *Client) Validate(ctx context.Context, req *wire.ValidateRequest, opts ...Option) (*wire.ValidationResponse, error) {
	if req.Session != nil && req.Session.Key == "" {
		req.Session.Key = NewKey()
	}
	q := asking(opts, "validations")
	q.body = req.AppendJSON(nil)
	out := new(wire.ValidationResponse)
	return result(out, c.do(ctx, q, out))
}

// Prospect says what would refuse a code now, whatever is bought, and what the code asks of a sale. id is that of a code, or of
// a campaign for a code that it could give. customer may be empty.
func (c *Client) Prospect(ctx context.Context, id, customer string) (*wire.ExplainedRedeemable, error) {
	q := reading("prospects", id)
	if customer != "" {
		q.query = url.Values{"customer": {customer}}
	}
	return get[wire.ExplainedRedeemable](ctx, c, q)
}

// Explain lists the checks of a redemption in their order of precedence, each
// with what was wanted and what was found. Nothing is changed.
func (c *Client) Explain(ctx context.Context, req *wire.ExplainRequest) (*wire.ExplainResponse, error) {
	q := asking(nil, "explain")
	q.body = req.AppendJSON(nil)
	out := new(wire.ExplainResponse)
	return result(out, c.do(ctx, q, out))
}

// Rollback gives back a redemption, whole or, for a card, in part. A nil req
// gives back all that is left. Options: Key.
func (c *Client) Rollback(ctx context.Context, redemptionID string, req *wire.RollbackRequest, opts ...Option) (*wire.Rollback, error) {
	if req == nil {
		req = new(wire.RollbackRequest)
	}
	q := changing(http.MethodPost, opts, "redemptions", redemptionID, "rollback")
	q.body = req.AppendJSON(nil)
	out := new(wire.Rollback)
	return result(out, c.do(ctx, q, out))
}

// RollbackAll gives back all redemptions of a stack, whose parent it names, or a single
// one. Options: Key.
func (c *Client) RollbackAll(ctx context.Context, redemptionID string, req *wire.RollbackRequest, opts ...Option) (*wire.RollbacksResponse, error) {
	if req == nil {
		req = new(wire.RollbackRequest)
	}
	q := changing(http.MethodPost, opts, "redemptions", redemptionID, "rollbacks")
	q.body = req.AppendJSON(nil)
	out := new(wire.RollbacksResponse)
	return result(out, c.do(ctx, q, out))
}

// Return takes goods of an order back: what its codes took for them goes back to gift cards
// and budgets, and the answer says what the customer gets. Options: Key.
func (c *Client) Return(ctx context.Context, redemptionID string, req *wire.ReturnRequest, opts ...Option) (*wire.Return, error) {
	return send[wire.Return](ctx, c, changing(http.MethodPost, opts, "redemptions", redemptionID, "returns"), req)
}

// ReleaseSession lets go what a session has reserved of a code, before its time is
// over. It succeeds also when that was nothing.
func (c *Client) ReleaseSession(ctx context.Context, code, session string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "vouchers", code, "sessions", session), nil)
}

// EndSession lets go all that a session has reserved. It succeeds also when that was nothing.
func (c *Client) EndSession(ctx context.Context, session string) error {
	return c.do(ctx, changing(http.MethodDelete, nil, "sessions", session), nil)
}

// Redemption reads a redemption, a rollback or a return.
func (c *Client) Redemption(ctx context.Context, id string) (*wire.RedemptionEntry, error) {
	return get[wire.RedemptionEntry](ctx, c, reading("redemptions", id))
}

// Redemptions lists redemptions, the newest first. Rollbacks are in the list of their code.
func (c *Client) Redemptions(ctx context.Context, q RedemptionQuery) (*wire.List[wire.RedemptionEntry], error) {
	return get[wire.List[wire.RedemptionEntry]](ctx, c, reading("redemptions").ask(q.values()))
}

// VoucherRedemptions lists the redemptions and rollbacks of a code; Uses in the
// answer counts them.
func (c *Client) VoucherRedemptions(ctx context.Context, code string, p Page) (*wire.List[wire.RedemptionEntry], error) {
	return get[wire.List[wire.RedemptionEntry]](ctx, c, reading("vouchers", code, "redemption").ask(p.values()))
}

// asking begins a POST that changes nothing.
func asking(opts []Option, parts ...string) *call {
	q := &call{method: http.MethodPost, path: pathOf(parts)}
	q.apply(opts)
	return q
}

// get reads T.
func get[T any](ctx context.Context, c *Client, q *call) (*T, error) {
	out := new(T)
	return result(out, c.do(ctx, q, out))
}

// send changes something, with v as its body; nil sends none.
func send[T any](ctx context.Context, c *Client, q *call, v any) (*T, error) {
	if v != nil {
		if err := q.json(v); err != nil {
			return nil, err
		}
	}
	return get[T](ctx, c, q)
}

// result gives either the answer or the error, never both.
func result[T any](out *T, err error) (*T, error) {
	if err != nil {
		return nil, err
	}
	return out, nil
}

package redemption

import (
	"bytes"
	"cmp"
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/checkout/quotetoken"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// A payment with a token is the checkout in that token. The token is also its idempotency key, so no other key
// makes it pay again (docs/adr/0109).

// openedToken is the token of a request, with the memory that it refers to.
type openedToken struct {
	quotetoken.Token

	isOpen  bool
	isBrief bool // see wire.RedeemRequest.PaysBriefly

	createsCustomer bool // a restore has lost them

	buffer  quotetoken.Buffer
	request wire.RedeemRequest
	lines   []wire.OrderItem // of request
	amounts []byte           // of the last evaluation
}

// reset reports whether t is small enough to reuse.
func (t *openedToken) reset() (mayReuse bool) {
	t.Token, t.isOpen, t.createsCustomer = quotetoken.Token{}, false, false
	t.request.Reset()

	return t.buffer.Size() <= pricing.PooledBytesMax
}

// hasToken accepts nil.
func (q *paidQuote) hasToken() bool { return q != nil && q.token.isOpen }

// hasAmountsOf reports whether an evaluation of the token's order has the quoted offers, shares and totals.
func (t *openedToken) hasAmountsOf(result *pricing.Result, order *wire.Order) bool {
	amounts, hasPrice := quotetoken.AppendAmounts(t.amounts[:0], result, order)
	t.amounts = amounts

	return hasPrice && bytes.Equal(amounts, t.Amounts)
}

// admitToken sets the checkout of a payment, and adapts c to it.
func (svc *Service) admitToken(ctx context.Context, c *core.Call, payment *wire.RedeemRequest, paid *paidQuote) error {
	switch {
	case !c.Caller.MayWriteOrders():
		return core.Field(c, wire.KeyForbidden, "quote_token", "needs the permission to mark orders as paid")
	case payment.Dry || payment.Now != 0:
		return core.Field(c, wire.KeyNotSupported, "quote_token", "records a payment that was made, so it has no dry run")
	}

	token := &paid.token
	if err := svc.openToken(c, payment.QuoteToken, token); err != nil {
		return err
	}

	paid.checkout, paid.total = &token.request, token.Totals().Total
	if payment.ExpectedTotal.Or(paid.total) != paid.total {
		return core.Field(c, wire.KeyInvalidPayload, "expected_total", "does not match the total of the quote")
	}

	hasNumber := !wire.Unnamed(token.request.Order.SourceID)

	if err := token.addPayment(c, payment); err != nil {
		return err
	}

	c.Key = "\x00quote-token\x00" + string(token.ID[:])
	c.Minimal = c.Minimal || token.isBrief

	if err := svc.checkQuotedCustomer(ctx, c, token); err != nil || hasNumber {
		return err
	}

	paid.checkout = svc.withOrderNumber(c, paid.checkout)

	return svc.bindToken(ctx, c, token, paid.checkout.Order.SourceID)
}

// openToken decodes a token of the caller's project.
func (svc *Service) openToken(c *core.Call, text string, token *openedToken) error {
	sealer, err := svc.sealer()
	if err != nil {
		return core.AsWire(c, err)
	}

	project := domain.ProjectOf(c, svc.core.Catalog.View())

	switch err := sealer.Open(&token.buffer, project.ID, text, &token.Token); {
	case errors.Is(err, quotetoken.ErrInvalid):
		return core.Field(c, wire.KeyInvalidQuoteToken, "quote_token", "was changed or cut off, or is from another project")
	case err != nil:
		return core.AsWire(c, err)
	case svc.core.Clock.UnixMilli() > token.ExpiresAt:
		return core.Field(c, wire.KeyInvalidQuoteToken, "quote_token", "has expired. If its order is not recorded yet, report it as an offline sale")
	}

	if err := token.decodeRequest(); err != nil {
		return core.AsWire(c, err)
	}

	token.isOpen = true

	return checkEpoch(c, project.QuoteTokensRevoked, token)
}

func (t *openedToken) decodeRequest() (err error) {
	if err := t.request.Decode(t.Request); err != nil {
		return err
	}

	t.lines, err = t.DecodeLines(t.lines)
	if len(t.lines) > 0 {
		t.request.Order.Items = t.lines
	}

	return err
}

func checkEpoch(c *core.Call, revokedAt int64, token *openedToken) error {
	if token.Epoch >= revokedAt {
		return nil
	}

	return core.Field(c, wire.KeyInvalidQuoteToken, "quote_token", "was revoked. If its order is not recorded yet, report it as an offline sale")
}

// checkToken rejects a token that the loaded catalog has revoked, or that is from another store.
func (ld *loader) checkToken() error {
	if !ld.paidQuote.hasToken() {
		return nil
	}

	token := &ld.paidQuote.token
	if token.Store != ld.branch {
		return core.Field(ld.Call, wire.KeyInvalidQuoteToken, "quote_token", "must be paid at the store that it was quoted for")
	}

	return checkEpoch(ld.Call, ld.Project.QuoteTokensRevoked, token)
}

// addPayment completes the token's request with what only the payment has.
func (t *openedToken) addPayment(c *core.Call, payment *wire.RedeemRequest) error {
	req, order := &t.request, t.request.Order

	var given wire.Order
	if payment.Order != nil {
		given = *payment.Order
	}

	switch {
	case wire.Unnamed(given.SourceID):
	case wire.Unnamed(order.SourceID):
		order.SourceID = given.SourceID
	case given.SourceID != order.SourceID:
		return errOtherOrder(c)
	}

	order.Status = cmp.Or(given.Status, wire.OrderPaid)

	if len(given.Metadata) > 0 {
		order.Metadata = order.Metadata.Patch(given.Metadata)
	}

	if len(payment.Metadata) > 0 {
		req.Metadata = req.Metadata.Patch(payment.Metadata)
	}

	req.TrackingID, req.CreatedAt = cmp.Or(payment.TrackingID, req.TrackingID), payment.CreatedAt
	t.isBrief = payment.PaysBriefly()

	return nil
}

func errOtherOrder(c *core.Call) error {
	return core.Field(c, wire.KeyInvalidQuoteToken, "order.source_id", "is not the order of this quote_token. Repeat a payment with its order number, and quote each order on its own")
}

// bindToken ties a token without an order number to the first one that it is sent with. Keys expire before
// tokens do, so it is recorded as a message, which is permanent.
func (svc *Service) bindToken(ctx context.Context, c *core.Call, token *openedToken, number string) error {
	if err := svc.core.Barrier(ctx, c); err != nil {
		return err
	}

	binding := svc.core.BindingOf(c.Caller.Project, string(token.ID[:]), number)

	var first journal.Record

	isBound, err := svc.domain.FindMessage(c, binding, &first)
	if err == nil && !isBound {
		// A concurrent request may be first, so the stored record decides.
		recordErr := svc.domain.RecordMessage(ctx, c, binding, nil)

		if isBound, err = svc.domain.FindMessage(c, binding, &first); !isBound {
			return cmp.Or[error](recordErr, err, domain.HistoryError(c, nil))
		}
	}

	if err == nil && first.Fingerprint != binding.Fingerprint {
		return errOtherOrder(c)
	}

	return err
}

// saleOfToken returns the record that the request's token has paid, or nil. It outlasts the receipt of a key.
func (ld *loader) saleOfToken() *journal.Record {
	order := ld.priorOrder.order
	if order == nil || !ld.paidQuote.hasToken() {
		return nil
	}

	for i := range order.Redemptions {
		if rec := &order.Redemptions[i].Rec; rec.Key == ld.id.Key {
			return rec
		}
	}

	return nil
}

// stepsOfToken returns the quote of a late payment with a token, or nil. After a restore, its positions in the
// catalog may belong to other offers.
func (co *checkout) stepsOfToken() (*pricing.Quote, error) {
	if !co.paidQuote.hasToken() {
		return nil, nil
	}

	co.endSpeculation()

	token := &co.paidQuote.token
	if len(token.Steps) == 0 || token.Generation != co.Group.State.Generation() {
		return nil, nil
	}

	return pricing.DecodeForReport(token.Steps)
}

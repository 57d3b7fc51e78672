package redemption

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A request with a quote or its token is a checkout that the customer has already paid for. It is first decided
// as that checkout, which replays or rejects a repetition, and commits if it still has the quoted amounts.
// Otherwise the payment is late, and the quote is reported under the checkout's identity
// (docs/adr/0082).

// paidQuote is the quote of such a request. Instances are pooled.
type paidQuote struct {
	checkout *wire.RedeemRequest // as the shop would have sent it before the payment
	total    int64
	isLate   bool // the last attempt had other amounts, or was declined

	// The request has either the quote's order, or a token.
	sent  *wire.RedeemRequest
	token openedToken
}

// latePayment is what a report inherits from the checkout that it replaces.
type latePayment struct {
	paidQuote *paidQuote

	id    core.Identity
	quote *wire.OrderCalculated
	seen  uint64 // the journal position up to which the checkout has examined the order
}

// errOrderRedeemed reports that the order may have a redemption that the checkout has not examined. It
// never reaches a client.
var errOrderRedeemed = errors.New("the order was redeemed concurrently")

// admitQuote returns the checkout that a request pays, with its quote. It returns any other request unchanged.
// The caller must release the quote.
func (svc *Service) admitQuote(ctx context.Context, c *core.Call, req *wire.RedeemRequest) (*wire.RedeemRequest, *paidQuote, error) {
	if req.QuoteToken == "" && (req.Quote == nil || !req.Sold) {
		return req, nil, nil
	}

	if err := svc.core.MayEvaluate(c, core.RoleUser); err != nil {
		return nil, nil, err
	}

	paid := fromPool[paidQuote](&svc.paidQuotes)

	var err error
	if req.QuoteToken != "" {
		err = svc.admitToken(ctx, c, req, paid)
	} else {
		err = paid.admitSent(c, svc.withOrderNumber(c, req))
	}

	if err != nil {
		svc.releasePaidQuote(paid)
		return nil, nil, err
	}

	return paid.checkout, paid, nil
}

// releasePaidQuote accepts nil.
func (svc *Service) releasePaidQuote(paid *paidQuote) {
	if paid == nil {
		return
	}

	paid.checkout, paid.sent, paid.isLate = nil, nil, false

	if paid.token.reset() {
		svc.paidQuotes.Put(paid)
	}
}

// admitSent checks that the caller may send the order of a quote. Its amounts are checked only if the checkout
// does not confirm them.
func (q *paidQuote) admitSent(c *core.Call, req *wire.RedeemRequest) error {
	if req.Dry || req.Now != 0 {
		return errOfflineDryRun(c)
	}

	if err := authorizeOfflineSale(c); err != nil {
		return err
	}

	if !req.Options.AutomaticPromotions || req.Order == nil {
		return core.Field(c, wire.KeyInvalidPayload, "quote", "needs the validation's order and options.automatic_promotions, without which it lists no offers")
	}

	checkout := *req
	checkout.Sold, checkout.Quote, checkout.ExpectedTotal = false, nil, wire.Opt[int64]{}

	q.checkout, q.sent, q.total = &checkout, withFreeLinesMarked(req), req.Quote.TotalAmount

	return cmp.Or(checkQuotedHeader(c, req), checkQuotedTotals(c, req))
}

// report returns the request that records the sale as quoted, with the quoted order.
func (q *paidQuote) report(c *core.Call, p *catalog.Project) (*wire.RedeemRequest, *wire.OrderCalculated, error) {
	if q.hasToken() {
		return reportOfToken(c, p, q.checkout, &q.token.Token)
	}

	report, err := reportOfSentQuote(c, p, q.sent)

	return report, q.sent.Quote, err
}

// errorOr returns the fault of a quote that the shop has sent, which explains more than the result of its checkout.
// Otherwise it returns err. q and p may be nil.
func (q *paidQuote) errorOr(c *core.Call, p *catalog.Project, err error) error {
	if q == nil || q.sent == nil || p == nil || !core.IsClientError(err) {
		return err
	}

	_, _, invalid := q.report(c, p)

	return cmp.Or(invalid, err)
}

// isQuotedCheckout reports whether the request commits only with the amounts of a quote.
func (in *requestState) isQuotedCheckout() bool { return in.paidQuote != nil && in.late == nil }

// attemptAsQuoted is Attempt for such a request.
func (r *Redemption) attemptAsQuoted(ctx context.Context) (Action, error) {
	r.paidQuote.isLate = false
	r.setResult(nil)

	action, err := r.attemptRequest(ctx)
	if err == nil && action != actionReplay {
		err = r.checkFirstPayment()
	}

	switch lacksPrices := r.result != nil && r.result.Cart.Outcome == coupon.MissingAmount; {
	case lacksPrices: // a product has left the catalog
	case err != nil || action == actionReplay:
		return action, err
	case action == ActionCommit:
		if isAsQuoted, err := r.isAsQuoted(); isAsQuoted || err != nil {
			return action, err
		}
	}

	r.paidQuote.isLate = true

	return actionReport, nil
}

// endPayment is end for a request with a quote.
func (r *Redemption) endPayment(ctx context.Context, b *render.Buffer, reply shard.Reply, err error) error {
	for attempt := 0; err == nil && r.paidQuote.isLate; attempt++ {
		if attempt == domain.AttemptsMax {
			return core.Fail(r.Call, wire.KeyUnavailable, "Too many concurrent requests for this order; try again")
		}

		if err := r.reportLatePayment(ctx); !errors.Is(err, errOrderRedeemed) {
			return err
		}

		reply, err = r.run(ctx, r)
	}

	if err == nil && reply.Replayed {
		return r.repeatPayment(ctx, &reply)
	}

	return r.finish(b, &reply, r.paidQuote.errorOr(r.Call, r.Project, r.complete(ctx, &reply, err)), r.Async.Out)
}

func (r *Redemption) reportLatePayment(ctx context.Context) error {
	report, quote, err := r.paidQuote.report(r.Call, r.Project)
	if err != nil {
		return r.failed(err)
	}

	late := &latePayment{paidQuote: r.paidQuote, id: r.id, quote: quote, seen: r.journalPos}

	return r.Service.redeemOffline(ctx, r.Call, report, late, r.Async.Out)
}

// repeatPayment responds to a request that replays the sale of its order.
func (r *Redemption) repeatPayment(ctx context.Context, reply *shard.Reply) error {
	report, _, err := r.paidQuote.report(r.Call, r.Project)
	if err != nil {
		return r.failed(err)
	}

	wasLate, err := r.checkRepeatedPayment(reply)
	if err := r.finish(nil, reply, r.complete(ctx, reply, err), r.Async.Out); err != nil || !wasLate {
		return err
	}

	// The first response listed the excess, or failed to.
	_, err = r.listOverLimit(ctx, report, reply, r.Async.Out)

	return err
}

// checkFirstPayment rejects a request that repeats nothing, although another one has paid the order. The
// customer has then paid twice. Each parcel has a payment of its own.
func (r *Redemption) checkFirstPayment() error {
	order := cmp.Or(r.priorOrder.order, r.paid.order)
	if order == nil || !r.payment.isRequested || r.isCapture() {
		return nil
	}

	last := lastRequest(order)
	if last == nil || !hasPaidStatus(&last.Rec) {
		return nil
	}

	r.endSpeculation()

	isActive, err := allActive(last.Group, last.Rec.ID)
	if err != nil || !isActive {
		return domain.WireError(r.Call, err)
	}

	return r.errKeyConflict(&last.Rec, "That sale has paid the order, so refund any surplus payment")
}

// isAsQuoted reports whether the evaluation has the offers, lines and amounts of the quote.
func (r *Redemption) isAsQuoted() (bool, error) {
	if r.paidQuote.hasToken() {
		return r.paidQuote.token.hasAmountsOf(r.result, r.req.Order), nil
	}

	steps, quoted := r.steps(), r.paidQuote.sent.Quote

	now, err := steps.RenderFinal()
	if err != nil {
		return false, core.AsWire(r.Call, err)
	}

	validation{&r.checkout}.renderOffers(steps, now)

	sameTotals := now.Amount == quoted.Amount && now.TotalAmount == quoted.TotalAmount

	return sameTotals && slices.EqualFunc(now.Offers, quoted.Offers, isQuotedOffer) && slices.EqualFunc(now.Items, quoted.Items, isQuotedLine), nil
}

func isQuotedOffer(now, quoted wire.AppliedOffer) bool {
	samePoints := quoted.Points == 0 || now.Points == quoted.Points // older releases quote none

	return now.ID == quoted.ID && now.Object == quoted.Object && now.Amount == quoted.Amount && samePoints
}

func isQuotedLine(now, quoted wire.OrderItemCalculated) bool {
	sameProduct := now.SourceID == quoted.SourceID && now.ProductID == quoted.ProductID && now.SKUID == quoted.SKUID
	sameAmounts := now.Portions() == quoted.Portions() && now.Amount == quoted.Amount && now.TotalAppliedDiscountAmount == quoted.TotalAppliedDiscountAmount
	sameShare := func(a, b wire.Adjustment) bool { return a.Offer == b.Offer && a.Amount == b.Amount }

	return sameProduct && sameAmounts && slices.EqualFunc(now.Adjustments, quoted.Adjustments, sameShare)
}

// checkRepeatedPayment rejects the replay of a sale with another total than the quote's, because the
// customer has then paid twice. wasLate is set if the sale is the report of a quote.
func (r *Redemption) checkRepeatedPayment(reply *shard.Reply) (wasLate bool, err error) {
	sale := new(journal.Record)
	if found, err := domain.Record(r.Group, reply.Seq, sale); !found {
		return false, domain.HistoryError(r.Call, err)
	}

	total, err := paidTotal(r.Group, sale)
	if err != nil {
		return false, domain.HistoryError(r.Call, err)
	}

	if total != r.paidQuote.total {
		return false, r.errKeyConflict(sale, "That sale has another total than the quote, so refund any surplus payment")
	}

	return journal.HasField(sale.Details, journal.TagQuoted), nil
}

// paidTotal returns the total of a parent redemption's order.
func paidTotal(g *core.ShardGroup, sale *journal.Record) (int64, error) {
	if journal.HasField(sale.Details, journal.TagQuoted) {
		mark, err := orderstate.ReadQuoteMark(sale)
		return mark.Total, err
	}

	stored, err := render.ReadStoredOrder(nil, g, sale)
	if err != nil {
		return 0, err
	}

	order, err := stored.RenderFinal()
	if order == nil {
		return 0, err
	}

	return order.TotalAmount, nil
}

// checkLatePayment returns errOrderRedeemed unless the order is as the checkout has seen it. The shard
// verifies the time after this attempt's load.
func (ld *loader) checkLatePayment() error {
	ld.endSpeculation()

	if seen := ld.late.seen; ld.Group.State.Paid(ld.Project.Ordinal, ld.orderSourceID()) > seen || ld.Group.Evicted() > seen {
		return errOrderRedeemed
	}

	return nil
}

// checkOvertakenQuote rejects a late payment on an order that other requests have discounted or paid since
// the quote. Its offers would apply twice, or the customer has paid too much.
func (r *Redemption) checkOvertakenQuote() error {
	if r.late == nil {
		return nil
	}

	if len(r.paid.OverLimit.Redeemed) == 0 && r.result.Cart.PriorDeduction() <= earlierDeduction(r.late.quote) {
		return nil
	}

	return core.Declined(r.Call, coupon.KeyConflict, "The order has been redeemed since this quote, so refund any surplus payment")
}

// quotedItemOffers identifies the over-limit discounts of a late payment that were quoted on items.
func (b *commandBuilder) quotedItemOffers() (codes []uint64) {
	overLimit := b.result.OverLimit()

	for i := range b.named() {
		p := &b.result.Verdicts[i]
		isOnItems := func(offer wire.AppliedOffer) bool { return offer.ID == p.Requested.ID && offer.Level == wire.LevelItem }

		if overLimit.Has(p.OverLimitKey) && slices.ContainsFunc(b.late.quote.Offers, isOnItems) {
			codes = append(codes, p.OverLimitKey)
		}
	}

	return codes
}

// isKeyedByOrder reports whether the order, and not a code, anchors the request's idempotency key.
func (in *requestState) isKeyedByOrder() bool { return in.automatic.enabled || in.paidQuote != nil }

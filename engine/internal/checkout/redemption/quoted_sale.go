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
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A request with a quote is a checkout that the customer has already paid for. It is first decided as
// that checkout, which replays or rejects a repetition, and commits if it still has the quoted amounts.
// Otherwise the payment is late, and the quote is reported under the checkout's identity
// (docs/adr/0082).

// latePayment is what a report inherits from the checkout that it replaces.
type latePayment struct {
	id    core.Identity
	quote *wire.OrderCalculated
	seen  uint64 // the journal position up to which the checkout has examined the order
}

// errOrderRedeemed reports that the order may have a redemption that the checkout has not examined. It
// never reaches a client.
var errOrderRedeemed = errors.New("the order was redeemed concurrently")

// redeemSold is Redeem for a completed sale.
func (svc *Service) redeemSold(ctx context.Context, c *core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	if req.Quote == nil {
		return svc.redeemOffline(ctx, c, withEchoedShares(req), nil, out)
	}

	if err := svc.admitQuote(c, req); err != nil {
		return err
	}

	req = withFreeLinesMarked(req)

	report, err := reportOfQuote(c, domain.ProjectOf(c, svc.core.Catalog.View()), req)
	if err != nil {
		return err
	}

	for range domain.AttemptsMax {
		late, err := svc.redeemAsQuoted(ctx, c, req, report, out)
		if late == nil {
			return err
		}

		if err := svc.redeemOffline(ctx, c, report, late, out); !errors.Is(err, errOrderRedeemed) {
			return err
		}
	}

	return core.Fail(c, wire.KeyUnavailable, "Too many concurrent requests for this order; try again")
}

// admitQuote checks that the caller may send a quote.
func (svc *Service) admitQuote(c *core.Call, req *wire.RedeemRequest) error {
	if err := svc.core.MayEvaluate(c, core.RoleUser); err != nil {
		return err
	}

	if err := authorizeOfflineSale(c); err != nil {
		return err
	}

	if !req.Options.AutomaticPromotions || req.Order == nil {
		return core.Field(c, wire.KeyInvalidPayload, "quote", "needs the validation's order and options.automatic_promotions, without which it lists no offers")
	}

	return nil
}

// redeemAsQuoted decides the request as a checkout. It returns a late payment, and leaves out unchanged,
// if the quote must be reported instead.
func (svc *Service) redeemAsQuoted(ctx context.Context, c *core.Call, req, report *wire.RedeemRequest, out *wire.RedeemResponse) (*latePayment, error) {
	ordinary := *req
	ordinary.Sold, ordinary.Quote, ordinary.ExpectedTotal = false, nil, wire.Opt[int64]{}

	r := &quotedCheckout{Redemption: svc.NewRedemption(c, &ordinary), quoted: req.Quote}
	defer r.Release()

	r.isPaid = true

	if err := r.Begin(ctx); err != nil {
		return nil, r.failed(err)
	}

	reply, err := r.run(ctx, r)
	if err == nil && r.isLate {
		return &latePayment{id: r.id, quote: req.Quote, seen: r.journalPos}, nil
	}

	if err := r.declineError(&reply, err); err != nil {
		return nil, r.failed(err)
	}

	wasLate, err := r.checkRepeatedPayment(&reply)
	if err == nil {
		err = r.complete(ctx, &reply)
	}

	if err := r.finish(nil, &reply, err, out); err != nil || !wasLate {
		return nil, err
	}

	// The first response listed the excess, or failed to.
	_, err = r.listOverLimit(ctx, report, &reply, out)

	return nil, err
}

// quotedCheckout is a redemption that commits only with the amounts of a quote.
type quotedCheckout struct {
	*Redemption
	quoted *wire.OrderCalculated
	isLate bool // the last attempt had other amounts, or was declined
}

// Attempt loads and evaluates the request once.
func (r *quotedCheckout) Attempt(ctx context.Context) (Action, error) {
	r.isLate = false
	r.setResult(nil)

	action, err := r.Redemption.Attempt(ctx)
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

	r.isLate = true

	return actionReport, nil
}

// checkFirstPayment rejects a request that repeats nothing, although another one has paid the order. The
// customer has then paid twice. Each parcel has a payment of its own.
func (r *quotedCheckout) checkFirstPayment() error {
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
func (r *quotedCheckout) isAsQuoted() (bool, error) {
	steps := r.steps()

	now, err := steps.RenderFinal()
	if err != nil {
		return false, core.AsWire(r.Call, err)
	}

	validation{&r.checkout}.renderOffers(steps, now)

	sameTotals := now.Amount == r.quoted.Amount && now.TotalAmount == r.quoted.TotalAmount

	return sameTotals && slices.EqualFunc(now.Offers, r.quoted.Offers, isQuotedOffer) && slices.EqualFunc(now.Items, r.quoted.Items, isQuotedLine), nil
}

func isQuotedOffer(now, quoted wire.AppliedOffer) bool {
	samePoints := quoted.Points == 0 || now.Points == quoted.Points // older releases quote none

	return now.ID == quoted.ID && now.Object == quoted.Object && now.Amount == quoted.Amount && samePoints
}

func isQuotedLine(now, quoted wire.OrderItemCalculated) bool {
	sameProduct := now.SourceID == quoted.SourceID && now.ProductID == quoted.ProductID && now.SKUID == quoted.SKUID
	sameAmounts := now.Quantity == quoted.Quantity && now.Amount == quoted.Amount && now.TotalAppliedDiscountAmount == quoted.TotalAppliedDiscountAmount
	sameShare := func(a, b wire.Adjustment) bool { return a.Offer == b.Offer && a.Amount == b.Amount }

	return sameProduct && sameAmounts && slices.EqualFunc(now.Adjustments, quoted.Adjustments, sameShare)
}

// checkRepeatedPayment rejects the replay of a sale with another total than the quote's, because the
// customer has then paid twice. wasLate is set if the sale is the report of a quote.
func (r *quotedCheckout) checkRepeatedPayment(reply *shard.Reply) (wasLate bool, err error) {
	if !reply.Replayed {
		return false, nil
	}

	sale := new(journal.Record)
	if found, err := domain.Record(r.Group, reply.Seq, sale); !found {
		return false, domain.HistoryError(r.Call, err)
	}

	total, err := paidTotal(r.Group, sale)
	if err != nil {
		return false, domain.HistoryError(r.Call, err)
	}

	if total != r.quoted.TotalAmount {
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
func (in *requestState) isKeyedByOrder() bool { return in.automatic.enabled || in.late != nil }

package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

// A report is a request with "sold". It states amounts, but limits, refunds and results also need the
// units and terms behind them. Those come from the first of these that has the reported amounts:
//
//  1. The quote of the request's session.
//  2. A checkout of the reported order now.
//  3. Each discount on its own; see report_infer.go.
//
// None of them changes an amount (docs/adr/0045).

// evaluateReport is priceOffers for a reported sale.
func (co *checkout) evaluateReport(ctx context.Context) error {
	ev, err := evaluateAsQuoted(&co.Input, co.fixedPrice)
	if err == nil && ev == nil {
		ev, err = co.evaluateAsSelected(ctx)
	}

	if err != nil {
		return domain.WireError(co.Call, err)
	}

	if ev == nil {
		ev = evaluateNamed(&co.Input)
	}

	co.setEvaluation(ev)

	return nil
}

// evaluateAsQuoted applies the steps of a quote to a report. It returns nil unless the two match. quote
// may be nil.
func evaluateAsQuoted(in *Input, quote *priceQuote) (*Evaluation, error) {
	if quote == nil || len(quote.cart) == 0 || in.storedArithmetic().byLine {
		return nil, nil
	}

	ev := prepareEvaluation(in, nil)
	ev.Cart.Order.ByUnit = true
	ev.chooseTies()

	match, err := matchReport(ev, quote)
	if match == nil {
		ev.Release()
		return nil, err
	}

	ev.quotedTerms = match.terms
	ev.sortParts()

	for _, offer := range match.offers {
		offer.part.quoted, offer.part.discount = &offer.code, offer.code.step.Discount

		// Only the customer's own reservation has met the rules, and holds their limits.
		if quote == in.fixedPrice && match.isSameCustomer {
			offer.part.Rules = ev.historyRules(offer.part)
		}
	}

	slices.SortStableFunc(ev.sorted, func(a, b *Part) int { return cmp.Compare(match.rank(a), match.rank(b)) })
	ev.applySorted()

	return ev, nil
}

// evaluateAsSelected is evaluateAsQuoted for a new quote of the reported order. A report without an
// automatic promotion gets none, because the shop may not use those.
func (co *checkout) evaluateAsSelected(ctx context.Context) (*Evaluation, error) {
	hasPromotion := slices.ContainsFunc(co.Codes, func(code loadedCode) bool { return code.reported })
	if !hasPromotion || co.checkAutomaticAvailable() != nil {
		return nil, nil
	}

	co.endSpeculation()

	trial := trialCheckout{co.Service.newCheckout(co.Call, co.reportAsCheckout())}
	defer trial.Release()

	quote, err := trial.price(ctx)
	if core.IsClientError(err) {
		return nil, nil // no checkout could have this order, but it has been sold
	}

	if err != nil {
		return nil, err
	}

	return evaluateAsQuoted(&co.Input, quote)
}

// reportAsCheckout returns the request that would price the reported order with its codes.
func (in *Input) reportAsCheckout() *wire.RedeemRequest {
	req := *in.req
	req.Sold, req.Redeemables = false, nil
	req.Options.AutomaticPromotions = true

	for i := range in.Codes {
		if code := &in.Codes[i]; !code.reported && code.paymentRank() == 0 {
			req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: code.requested.Object, ID: code.requested.ID})
		}
	}

	return &req
}

// trialCheckout evaluates a redemption with its terms, and never commits it.
type trialCheckout struct{ *checkout }

// price returns the result as a quote, or nil for a decline. The caller must have passed the barrier.
func (t trialCheckout) price(ctx context.Context) (*priceQuote, error) {
	t.Confirmed = true

	if err := t.resolve(core.RoleUser); err != nil {
		return nil, err
	}

	if err := t.resolveCustomer(); err != nil {
		return nil, err
	}

	t.encodeOrder()
	t.prepareQueries()

	if _, _, err := t.decide(ctx, t); err != nil || !t.Evaluation.Applies() {
		return nil, err
	}

	quote := t.Evaluation.newQuote()
	quote.cart = t.Evaluation.encodeQuotedCart()

	return decodeQuote(quote.append(nil)) // a copy that outlives the evaluation
}

// Attempt loads and evaluates the request once.
func (t trialCheckout) Attempt(ctx context.Context) (Action, error) {
	if err := t.load(ctx); err != nil {
		return 0, err
	}

	if err := t.loadEarlierRedemptions(ctx); err != nil {
		return 0, err
	}

	if err := t.checkLoaded(ctx); err != nil {
		return 0, err
	}

	return actionReport, t.evaluateInput(ctx)
}

package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// priceReport is price for a reported sale.
func (co *checkout) priceReport(ctx context.Context, in *pricing.Input) (err error) {
	in.Requote = func() (quote *pricing.Quote) {
		quote, err = co.quoteReport(ctx)
		return quote
	}

	in.StoresEmptyReport = co.Group != nil
	co.setResult(pricing.Price(in, &co.workspace))

	if err == nil && len(co.Codes) == 0 {
		return co.checkCart()
	}

	return domain.WireError(co.Call, err)
}

// quoteReport returns the quote in the report's token, a new quote of the reported order, or nil. A report
// without an automatic promotion gets no new one, because the shop may not use those.
func (co *checkout) quoteReport(ctx context.Context) (*pricing.Quote, error) {
	if quoted, err := co.stepsOfToken(); quoted != nil || err != nil {
		return quoted, err
	}

	hasPromotion := slices.ContainsFunc(co.Codes, func(code loadedCode) bool { return code.IsPromotion })
	if !hasPromotion {
		return nil, nil
	}

	co.endSpeculation()

	trial := trialCheckout{co.Service.newCheckout(co.Call, co.reportAsCheckout())}
	defer trial.Release()

	quote, err := trial.quoteOrder(ctx)
	if core.IsClientError(err) {
		return nil, nil // no checkout could have this order, but it has been sold
	}

	return quote, err
}

// reportAsCheckout returns the request that would price the reported order with its codes.
func (in *requestState) reportAsCheckout() *wire.RedeemRequest {
	req := *in.req
	req.Sold, req.Redeemables = false, nil
	req.Options.AutomaticPromotions = true

	for i := range in.Codes {
		if code := &in.Codes[i]; !code.IsPromotion && code.PaymentRank() == 0 {
			req.Redeemables = append(req.Redeemables, wire.Redeemable{Object: code.Requested.Object, ID: code.Requested.ID})

			if isFreeShipping(code.Discount) {
				req.Order = withoutAddedShipping(req.Order)
			}
		}
	}

	return &req
}

func isFreeShipping(d *discount.Discount) bool {
	return d != nil && d.Kind == discount.Unit && d.Stage() == discount.StageShipping
}

// withoutAddedShipping removes the line that a free-shipping code adds to an order without shipping. With that
// line, a promotion for free shipping would displace the code.
func withoutAddedShipping(reported *wire.Order) *wire.Order {
	order := *reported

	order.Items = slices.DeleteFunc(slices.Clone(order.Items), func(line wire.OrderItem) bool {
		item := orderlines.ToItem(&line)

		return item.IsShipping() && (item.HasPrice || item.HasAmount) && ledger.CostOf(&item) == 0
	})

	return &order
}

// trialCheckout evaluates a redemption with its terms, and never commits it.
type trialCheckout struct{ *checkout }

// quoteOrder returns the result as a quote, or nil for a decline. The caller must have passed the barrier.
func (t trialCheckout) quoteOrder(ctx context.Context) (*pricing.Quote, error) {
	t.Confirmed = true

	if err := t.resolve(core.RoleUser); err != nil {
		return nil, err
	}

	if err := t.resolveCustomer(); err != nil {
		return nil, err
	}

	t.encodeOrder()
	t.prepareQueries()

	if _, _, err := t.decide(ctx, t); err != nil || !t.result.Applies() {
		return nil, err
	}

	return pricing.DecodeForReport(t.result.AppendQuote(nil)) // a copy that outlives the evaluation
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

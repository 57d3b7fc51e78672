package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerindex"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Probe prices offers that the server selects against one customer and order. It applies the rules and
// limits of a redemption, but checks no PINs and commits nothing. Each result is valid until the next.
type Probe struct{ *checkout }

// NewProbe loads what all offers share. Later reads are at least as recent as the request (P1).
// The caller must release the result.
func (svc *Service) NewProbe(ctx context.Context, c *core.Call, req *wire.RedeemRequest, assume pricing.Assumptions) (Probe, error) {
	own := *req // TryTogether replaces its redeemables
	own.Past, own.Sold = false, false
	q := Probe{svc.newCheckout(c, &own)}
	assume.Simulation = assume.Simulation || q.assume.Simulation
	q.assume, q.quote, q.readOnly = assume, true, true
	if err := q.enter(ctx, q); err != nil {
		q.Release()
		return Probe{}, err
	}
	return q, nil
}

func (q Probe) begin(ctx context.Context) error {
	if err := q.Service.core.MayEvaluate(q.Call, core.RoleViewer); err != nil {
		return err
	}
	if err := q.loadCatalog(); err != nil {
		return err
	}
	if err := q.resolveCustomer(); err != nil {
		return err
	}
	if q.Customer.Missing != nil { // shops send their own ID for a customer without orders
		q.Customer = q.Service.customers.CustomerBySource(q.Project, &wire.Customer{SourceID: q.req.Customer.ID})
	}
	if err := q.loadStoredOrder(ctx); err != nil {
		return err
	}
	q.priorOrder.cached = true
	q.encodeOrder()
	return q.checkStoredSize()
}

// Attempt loads and evaluates the current offers once. It fails after the request's deadline, which
// ends every loop over offers.
func (q Probe) Attempt(ctx context.Context) (Action, error) {
	if ctx.Err() != nil {
		return 0, core.Fail(q.Call, wire.KeyUnavailable, "The request timed out while the offers were being evaluated")
	}
	if err := q.load(ctx); err != nil {
		return 0, err
	}
	if err := q.loadEarlierRedemptions(ctx); err != nil {
		return 0, err
	}
	if err := q.checkLoaded(ctx); err != nil {
		return 0, err
	}
	return q.quoteInput(ctx)
}

// SetOffers selects the offers to price. refs is parallel to wanted.
func (q Probe) SetOffers(wanted []wire.Redeemable, refs ...domain.CodeRef) {
	q.requested, q.stackID = wanted, coupon.Hash{}
	q.Group, q.Codes = nil, q.buf.newCodes(len(refs))

	for i := range refs {
		q.addCode(i, refs[i])
	}
}

// PriceOffers prices the selected offers.
func (q Probe) PriceOffers(ctx context.Context) (*pricing.Result, error) {
	q.Group = cmp.Or(q.Group, q.Service.core.Shards[0])
	q.prepareQueries()
	if _, _, err := q.decide(ctx, q); err != nil {
		return nil, err
	}
	return q.result, nil
}

// PriceWithPromotions is PriceOffers for a checkout with automatic promotions.
func (q Probe) PriceWithPromotions(ctx context.Context) (*pricing.Result, error) {
	q.automatic = automaticMode{enabled: true, selects: true}
	defer func() { q.automatic = automaticMode{} }()

	return q.PriceOffers(ctx)
}

// TryTogether evaluates redeemables as one request.
func (q Probe) TryTogether(ctx context.Context, redeemables []wire.Redeemable) (*pricing.Result, error) {
	q.req.Redeemables = redeemables
	if err := q.resolveCodes(); err != nil {
		return nil, err
	}

	return q.PriceOffers(ctx)
}

// ApplySales makes the offers that are tried from now on start from the order's sale prices. An order
// with redemptions keeps the prices that it has.
func (q Probe) ApplySales(ctx context.Context) error {
	hasNewLines := len(q.effectiveItems()) > 0 && q.SelectsByLines()
	if !hasNewLines || !q.Index().HasSales() {
		return nil
	}

	ev, err := q.evaluateSales(ctx, appliedSales)
	if err == nil && ev.Cart.Outcome == coupon.OK {
		q.sales = ev.AppliedSales()
	}

	return err
}

// evaluateSales evaluates the order with no other offers than the sales.
func (q Probe) evaluateSales(ctx context.Context, extent selectionExtent) (*pricing.Result, error) {
	q.SetOffers(nil)

	q.automatic = automaticMode{enabled: true, selects: true, extent: extent}
	defer func() { q.automatic = automaticMode{} }()

	return q.PriceOffers(ctx)
}

// SalePrices returns the prices of the order's lines, each of which must be one unit.
func (q Probe) SalePrices(ctx context.Context) ([]wire.Price, error) {

	result, err := q.evaluateSales(ctx, eligibleSales)

	if err != nil {
		return nil, err
	}

	return result.SalePrices(), nil
}

// Unpriced returns the order, completed from the catalog, before any offer.
func (q Probe) Unpriced() *pricing.Result {
	q.setResult(q.unpriced())

	return q.result
}

// Entries returns the enabled, unexpired offers of the catalog that may apply to the order.
func (q Probe) Entries(query offerindex.Query) []*offerindex.Entry {
	if !q.SelectsByLines() {
		return q.Index().All(query.Kinds)
	}

	query.NoEffect = q.rules.NoEffectRule != wire.NoEffectSkip

	return q.matchingEntries(q.effectiveItems(), query)
}

// SelectsByLines reports whether Offers leaves out what the order's lines do not match. It cannot for
// an order with redemptions, whose lines and amounts depend on the offer; see resolveIntendedOrder.
func (q Probe) SelectsByLines() bool { return !q.assume.AnyOrder && !q.IsRedeemedOrder() }

// Index returns the offer index for the qualifier's catalog view.
func (q Probe) Index() *offerindex.Index { return q.offerIndex() }

// RenderResult renders the order of the last result.
func (q Probe) RenderResult() (*wire.OrderCalculated, error) { return q.steps().RenderFinal() }

// RenderOrder renders the order without any offer. It invalidates the last result, and undoes ApplySales.
func (q Probe) RenderOrder() (*wire.OrderCalculated, error) {
	q.sales = nil

	if q.result == nil { // no offer was tried
		q.Unpriced()
	}

	q.result.RemoveOffers()

	return q.RenderResult()
}

// TrackingID returns the tracking ID of the response.
func (q Probe) TrackingID() string { return q.trackingID() }

// PriceOrder completes an order from the catalog, without any code. It also returns the total.
func (svc *Service) PriceOrder(ctx context.Context, c core.Call, order *wire.Order) (priced wire.Order, total int64, err error) {
	q, err := svc.NewProbe(ctx, &c, &wire.RedeemRequest{Order: order}, pricing.Assumptions{})
	if err != nil {
		return priced, 0, err
	}
	defer q.Release()

	ev := q.Unpriced()

	if ev.Cart.Start() != coupon.OK {
		return priced, 0, core.Declined(&c, ev.Cart.Outcome, "The order needs an amount, or items with prices")
	}

	cart := q.steps()
	totals := discount.Totals(&cart.Order, nil)

	priced = wire.Order{
		SourceID: cart.Head.SourceID, Status: cart.Head.Status, Currency: cart.Head.Currency, Metadata: cart.Head.Metadata,
		Amount: wire.Some(totals.Amount), Items: render.WithoutDiscounts(slices.Clone(cart.Items)),
	}

	for i, item := range cart.Order.Items {
		priced.Items[i].Quantity, priced.Items[i].Amount = wire.Some(item.Quantity), wire.Some(ledger.CostOf(&item))
	}

	return priced, max(totals.TotalAmount-cart.Before, 0), nil
}

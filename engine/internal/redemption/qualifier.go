package redemption

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Qualifier evaluates offers that the server selects against one customer and order. It applies the
// rules and limits of a redemption, but checks no PINs and commits nothing.
type Qualifier struct{ *checkout }

// NewQualifier loads what all offers share. Later reads are at least as recent as the request (P1).
// The caller must release the result.
func (svc *Service) NewQualifier(ctx context.Context, c *core.Call, req *wire.RedeemRequest, assume Assumptions) (Qualifier, error) {
	own := *req // Try replaces its redeemables
	own.Past, own.Sold = false, false
	q := Qualifier{svc.newCheckout(c, &own)}
	assume.Simulation = assume.Simulation || q.assume.Simulation
	q.assume, q.quote, q.readOnly = assume, true, true
	if err := q.enter(ctx, q); err != nil {
		q.Release()
		return Qualifier{}, err
	}
	return q, nil
}

func (q Qualifier) begin(ctx context.Context) error {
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
func (q Qualifier) Attempt(ctx context.Context) (Action, error) {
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

// Try evaluates one offer. The result is valid until the next call.
func (q Qualifier) Try(ctx context.Context, o *Offer) (*Evaluation, error) {
	if o.Stack != nil {
		return q.TryTogether(ctx, o.requested[:])
	}

	if err := q.setOffers(o.requested[:], o); err != nil {
		return nil, err
	}

	return q.evaluateOffers(ctx)
}

// TryTogether evaluates redeemables as one request.
func (q Qualifier) TryTogether(ctx context.Context, redeemables []wire.Redeemable) (*Evaluation, error) {
	q.req.Redeemables = redeemables
	if err := q.resolveCodes(); err != nil {
		return nil, err
	}

	return q.evaluateOffers(ctx)
}

// TryCampaign evaluates a code that a campaign could issue.
func (q Qualifier) TryCampaign(ctx context.Context, c *catalog.Campaign) (*Evaluation, error) {
	offer := q.Service.offerOf(c)
	return q.Try(ctx, &offer)
}

// setOffers selects the offers to evaluate. It fails if they are on different shards.
func (q Qualifier) setOffers(wanted []wire.Redeemable, offers ...*Offer) error {
	q.requested, q.stackID = wanted, coupon.Hash{}
	q.Group, q.Codes = nil, q.buf.newCodes(len(offers))
	for i, o := range offers {
		if err := q.addCode(i, o.Ref); err != nil {
			return err
		}
	}
	return nil
}

func (q Qualifier) evaluateOffers(ctx context.Context) (*Evaluation, error) {
	q.Group = cmp.Or(q.Group, q.Service.core.Shards[0])
	q.prepareQueries()
	if _, _, err := q.decide(ctx, q); err != nil {
		return nil, err
	}
	return q.Evaluation, nil
}

// PriceOrder completes an order from the catalog, without any code. It also returns the total.
func (svc *Service) PriceOrder(ctx context.Context, c core.Call, order *wire.Order) (priced wire.Order, total int64, err error) {
	q, err := svc.NewQualifier(ctx, &c, &wire.RedeemRequest{Order: order}, Assumptions{})
	if err != nil {
		return priced, 0, err
	}
	defer q.Release()

	ev := NewEvaluation(&q.Input)
	defer ev.Release()

	if ev.Price() != coupon.OK {
		return priced, 0, core.Declined(&c, ev.priced, "The order needs an amount, or items with prices")
	}

	cart := ev.steps()
	totals := promo.Totals(&cart.Order, nil)

	priced = wire.Order{
		SourceID: cart.Head.SourceID, Status: cart.Head.Status, Currency: cart.Head.Currency, Metadata: cart.Head.Metadata,
		Amount: wire.Some(totals.Amount), Items: render.WithoutDiscounts(slices.Clone(cart.Items)),
	}

	for i, item := range cart.Order.Items {
		priced.Items[i].Quantity, priced.Items[i].Amount = wire.Some(item.Quantity), wire.Some(ledger.CostOf(&item))
	}

	return priced, max(totals.TotalAmount-cart.Before, 0), nil
}

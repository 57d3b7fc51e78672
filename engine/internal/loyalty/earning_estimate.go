package loyalty

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// EstimatePoints returns the points that an order would earn if a member paid it now. It uses the
// same calculation as a paid order and writes nothing.
func (ly *Loyalty) EstimatePoints(ctx context.Context, c core.Call, ref string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	program, err := ly.vouchers.FindProgram(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	o, err := ly.requestedOrder(ctx, &c, req)
	if err != nil {
		return nil, err
	}
	v := ly.core.Catalog.View()
	now := &journal.Record{Project: program.Project, CatalogIndex: v.Index(), Stamp: max(ly.core.Clock.UnixMilli(), v.Time())}
	var card *tables.CodeView
	if o.customer != (coupon.ID{}) {
		if card, err = ly.memberOf(program.Project, o.customer, program, now.Stamp); err != nil {
			return nil, domain.ViewError(&c, err)
		}
	}
	out := &wire.PointsEstimate{Campaign: wire.EstimatedProgram{ID: program.ID, Name: program.Name, Object: wire.ObjectCampaign}, Member: card != nil}
	rules, err := ly.rulesAt(now, "")
	if err != nil {
		return nil, domain.WireError(&c, err)
	}
	for _, r := range rules {
		if r.program.Ordinal != program.Ordinal {
			continue
		}
		points, err := ly.pointsOfOrder(ctx, &c, r, o, now)
		if err == nil {
			points, err = ly.applyTier(ctx, &c, card, r.document, nil, points)
		}
		if err != nil {
			return nil, err
		}
		out.Points = min(out.Points+points, money.AmountMax)
	}
	return out, nil
}

// requestedOrder prices the request's order, or loads it if only an ID is given.
func (ly *Loyalty) requestedOrder(ctx context.Context, c *core.Call, req *wire.PointsEstimateRequest) (o *earningOrder, err error) {
	input := req.Order
	if input == nil {
		return nil, core.Field(c, wire.KeyMissingOrder, "order", "is required")
	}
	if err := ly.customers.AwaitViews(ctx); err != nil { // include a card just assigned
		return nil, domain.ViewError(c, err)
	}
	o = &earningOrder{requestCustomer: cmp.Or(req.Customer, new(wire.Customer))}
	if ref := cmp.Or(input.ID, input.SourceID); ref != "" && !input.Amount.Set && len(input.Items) == 0 {
		if err := ly.readStoredGoods(ctx, c, o, ref); err != nil {
			return nil, err
		}
		if customer := o.Customer(); req.Customer == nil && customer != (coupon.ID{}) {
			o.requestCustomer.ID = ly.domain.CustomerID(ly.domain.CanonicalCustomerID(customer))
		}
	} else if err := ly.priceGoods(ctx, c, o, input); err != nil {
		return nil, err
	}
	customer, err := ly.customers.IdentifyCustomer(c, domain.ProjectOf(c, ly.core.Catalog.View()), o.requestCustomer)
	switch {
	case err != nil:
		return nil, err
	case customer.Missing != nil:
		return nil, customer.Missing
	case customer.ID != coupon.ID{}:
		o.customer = ly.domain.CanonicalCustomerID(customer.ID)
	}
	return o, nil
}

// readStoredGoods fills o from the order with an ID or source ID.
func (ly *Loyalty) readStoredGoods(ctx context.Context, c *core.Call, o *earningOrder, ref string) (err error) {
	if o.ShopOrder, err = ly.orders.ReadOrder(ctx, c, ref); err != nil {
		return err
	}

	return domain.WireError(c, o.readGoods(o.ShopOrder))
}

// priceGoods fills o from a cart.
func (ly *Loyalty) priceGoods(ctx context.Context, c *core.Call, o *earningOrder, cart *wire.Order) (err error) {
	if o.goods.Order, o.goods.total, err = ly.redemption.PriceOrder(ctx, *c, cart); err != nil {
		return err
	}

	o.amount = o.goods.Amount.Value
	for i := range o.goods.Items {
		o.goods.subtotals = append(o.goods.subtotals, o.goods.Items[i].Amount.Value)
	}

	o.goods.saleSavings, err = ly.currentSaleSavings(ctx, c, cart, o.requestCustomer)

	return err
}

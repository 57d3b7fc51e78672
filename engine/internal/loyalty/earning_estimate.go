package loyalty

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// EstimatePoints returns the points that an order would earn if a member paid it now. It uses the
// same calculation as a paid order and writes nothing.
func (e *Loyalty) EstimatePoints(ctx context.Context, c core.Call, ref string, req *wire.PointsEstimateRequest) (*wire.PointsEstimate, error) {
	program, err := e.offers.FindProgram(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	o, err := e.orderAsked(ctx, &c, req)
	if err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	now := &shard.Record{Project: program.Project, Stamp: max(e.core.Clock.UnixMilli(), v.Time())}
	var card *shard.CodeView
	if o.customer != (coupon.ID{}) {
		if card, err = e.memberOf(program.Project, o.customer, program, now.Stamp); err != nil {
			return nil, offers.ViewError(&c, err)
		}
	}
	out := &wire.PointsEstimate{Campaign: wire.EstimatedProgram{ID: program.ID, Name: program.Name, Object: wire.ObjectCampaign}, Member: card != nil}
	for _, d := range e.rulesAt(v, now, "") {
		if d.Campaign != program.Ordinal {
			continue
		}
		r, _ := e.offers.Earnings.Of(d) // rulesAt has read it
		points, err := e.pointsOfOrder(ctx, &c, r, o, now)
		if err == nil {
			points, err = e.inTier(ctx, &c, card, d, nil, points)
		}
		if err != nil {
			return nil, err
		}
		out.Points = min(out.Points+points, coupon.AmountMax)
	}
	return out, nil
}

// orderAsked prices the request's order, or loads it if only an ID is given.
func (e *Loyalty) orderAsked(ctx context.Context, c *core.Call, req *wire.PointsEstimateRequest) (o *earningOrder, err error) {
	said := req.Order
	if said == nil {
		return nil, core.Field(c, wire.KeyMissingOrder, "order", "is required")
	}
	if err := e.offers.AwaitViews(ctx); err != nil { // include a card just assigned
		return nil, offers.ViewError(c, err)
	}
	o = &earningOrder{said: cmp.Or(req.Customer, new(wire.Customer))}
	if ref := cmp.Or(said.ID, said.SourceID); ref != "" && !said.Amount.Set && len(said.Items) == 0 {
		if o.shown, err = e.offers.Order(ctx, *c, ref); err != nil {
			return nil, err
		}
		if req.Customer == nil {
			o.said.ID = string(o.shown.CustomerID)
		}
	} else if o.shown, err = e.offers.PriceOrder(ctx, *c, said); err != nil {
		return nil, err
	}
	who, err := e.offers.IdentifyCustomer(c, offers.ProjectOf(c, e.core.Catalog.View()), o.said)
	switch {
	case err != nil:
		return nil, err
	case who.Missing != nil:
		return nil, who.Missing
	case who.ID != coupon.ID{}:
		o.customer = e.offers.LeadingID(who.ID)
	}
	o.amount = o.shown.InitialAmount.Or(o.shown.Amount)
	return o, nil
}

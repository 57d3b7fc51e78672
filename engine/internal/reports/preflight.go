package reports

import (
	"cmp"
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Preflight previews a campaign or a change to it: potential cost, guessability of codes and
// overlapping offers. Sample carts are evaluated like redemptions at the campaign's start. It
// writes nothing.
func (svc *Service) Preflight(ctx context.Context, c core.Call, ref string, req *wire.PreflightRequest) (*wire.Preflight, error) {
	campaign, err := svc.domain.FindCampaign(ctx, &c, ref, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	stored := campaign
	if req.Changes != nil {
		body, err := svc.campaigns.CompileCampaignUpdate(&c, campaign, req.Changes)
		if err != nil {
			return nil, campaigns.FieldWithin(err, "changes.")
		}
		campaign = campaigns.AfterUpdate(campaign, body)
	}
	v := svc.core.Catalog.View()
	p := domain.ProjectOf(&c, v)
	counts, asOf, err := svc.domain.Views.CampaignCounts(campaign.Project, campaign.Ordinal)
	if err != nil {
		return nil, domain.ViewError(&c, err)
	}
	if n := req.VouchersCount.Or(0); n < 0 || n > coupon.GenerateCountMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "vouchers_count", "is outside the allowed range for a campaign")
	}
	codes := req.VouchersCount.Or(svc.domain.CountCodes(campaign))
	out := &wire.Preflight{Object: "campaign_preflight", CampaignID: campaign.ID, Cost: svc.vouchers.CostOf(v, p, campaign, codes),
		Codes:     wire.PreflightCodes{Count: svc.domain.CountCodes(campaign), Held: counts.Held},
		StartDate: wire.Time(campaign.Start), ExpirationDate: wire.Time(campaign.End), TimeZone: svc.domain.ZoneOf(p, new(catalog.Campaign)).String(),
		Carts: []wire.PreflightCart{}, AsOf: wire.Time(asOf), Notices: svc.vouchers.CampaignConflicts(campaign)}
	if !offerterms.IsPromotion(campaign) && codes > 0 {
		svc.guessesOf(p, campaign, codes, &out.Codes)
	}
	s := &overviewBuilder{e: svc, c: &c, p: p, now: svc.core.Clock.UnixMilli()}
	if err := s.forecastChange(ctx, stored, campaign, &counts, out); err != nil {
		return nil, err
	}
	orders := req.Orders
	if len(orders) == 0 {
		if orders, err = svc.sampleOrders(ctx, c, p); err != nil {
			return nil, err
		}
	}
	if len(orders) > wire.PreflightOrdersMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "orders", "has more than five entries")
	}
	started := *campaign
	started.Active, started.Draft, started.Schedule, started.Voucher.HolderOnly = true, false, nil, false
	for i := range orders {
		cart, err := svc.tryCart(ctx, &c, &started, &orders[i], req.FirstOrder)
		if err == nil && cart != nil && len(req.Orders) == 0 && (i > 0 || len(orders) == 1) {
			var added bool
			if added, err = svc.addRequiredItems(ctx, p, &orders[i], cart.Lacks, i); err != nil {
				return nil, domain.ViewError(&c, err)
			}
			if added {
				cart, err = svc.tryCart(ctx, &c, &started, &orders[i], req.FirstOrder)
			}
		}
		if err == nil && len(req.Orders) == 0 && lacksOnlyShipping(cart) {
			addShipping(p, &orders[i], orders)
			cart, err = svc.tryCart(ctx, &c, &started, &orders[i], req.FirstOrder)
		}
		if err != nil {
			return nil, err
		}
		if cart == nil {
			break // the campaign has no discount
		}
		out.Carts = append(out.Carts, *cart)
	}
	return out, nil
}

// guessesOf estimates the guesses needed to find one code.
func (svc *Service) guessesOf(p *catalog.Project, campaign *catalog.Campaign, codes int64, out *wire.PreflightCodes) {
	pattern := domain.PatternOf(p, campaign)
	if pattern == nil {
		var err error
		if pattern, err = domain.CodeConfig(nil).Compile(domain.RulesOf(p)); err != nil {
			return
		}
	}
	space, _ := pattern.Space()
	out.GuessesPerHit = wire.Some(int64(min(space/uint64(codes), money.IntMax)))
	out.Warning = domain.GuessWarning(pattern, codes)
}

// sampleOrders returns recent orders of varied amounts, smallest first. If none has lines, it
// builds carts from products. The last resort is round amounts.
func (svc *Service) sampleOrders(ctx context.Context, c core.Call, p *catalog.Project) ([]wire.Order, error) {
	list, err := svc.Redemptions(ctx, c, queries.RedemptionQuery{Page: queries.Page{Limit: qualification.PreflightSamples}})
	if err != nil {
		return nil, err
	}
	var found []wire.Order
	for i := range list.Data {
		r := list.Data[i].Redemption
		if r == nil || r.Order == nil || r.Order.Amount == 0 || r.Order.Currency != "" && r.Order.Currency != p.Currency {
			continue
		}
		o := wire.Order{Amount: wire.Some(r.Order.Amount)}
		for k := range r.Order.Items {
			it := &r.Order.Items[k]
			o.Items = append(o.Items, wire.OrderItem{SourceID: it.SourceID, ProductID: it.ProductID, SKUID: it.SKUID, Quantity: it.Quantity, Price: it.Price,
				Product: wire.ItemProduct{Name: it.Product.Name}})
		}
		found = append(found, o)
	}
	if !slices.ContainsFunc(found, func(o wire.Order) bool { return len(o.Items) > 0 }) {
		if carts := svc.productCarts(p); len(carts) > 0 {
			return carts, nil
		}
	}
	slices.SortStableFunc(found, func(a, b wire.Order) int { return cmp.Compare(a.Amount.Value, b.Amount.Value) })
	found = slices.CompactFunc(found, func(a, b wire.Order) bool { return a.Amount == b.Amount })
	if len(found) == 0 {
		for _, units := range [...]int64{20, 50, 100, 200, 500} {
			found = append(found, wire.Order{Amount: wire.Some(units * minorOf(p))})
		}
	}
	if maximum := wire.PreflightOrdersMax; len(found) > maximum {
		for i := range maximum {
			found[i] = found[i*(len(found)-1)/(maximum-1)]
		}
		found = found[:maximum]
	}
	return found, nil
}

// minorOf returns the minor units per major unit, or 100 for a currency without any.
func minorOf(p *catalog.Project) int64 {
	unit := int64(1)
	if cur, err := money.ParseCurrency(p.Currency); err == nil && cur.Exponent() > 0 {
		for range cur.Exponent() {
			unit *= 10
		}
		return unit
	}
	return 100
}

// sampleShopper is the source ID and every identifier of a shopper who has used no limit.
const sampleShopper = "scrip:preflight"

// sampleRequest returns a checkout by sampleShopper at the campaign's start.
func (svc *Service) sampleRequest(campaign *catalog.Campaign, order *wire.Order) *wire.RedeemRequest {
	req := &wire.RedeemRequest{Order: order, Customer: &wire.Customer{SourceID: sampleShopper}, Identifiers: map[string]string{}}

	for _, l := range campaign.Limits {
		if l.Scope == wire.ScopePerIdentifier {
			req.Identifiers[l.Identifier] = sampleShopper
		}
	}

	if campaign.Start > svc.core.Clock.UnixMilli() {
		req.Now = wire.Time(campaign.Start)
	}

	return req
}

// tryCart prices an order with the campaign as checkout would, and finds overlapping offers. It returns
// nil if the campaign has no discount.
func (svc *Service) tryCart(ctx context.Context, c *core.Call, campaign *catalog.Campaign, order *wire.Order, first wire.Opt[bool]) (*wire.PreflightCart, error) {
	assume := pricing.Assumptions{AnyCustomer: true, NewCustomer: true, Simulation: true, Campaign: campaign, FirstOrder: first}

	q, err := svc.qualification.NewQualifier(ctx, c, svc.sampleRequest(campaign, order), assume)
	if err != nil {
		return nil, err
	}
	defer q.Release()

	own := slices.DeleteFunc(svc.qualification.AppendOffers(nil, q.View, q.Project, campaign), func(o qualification.Offer) bool { return o.Stack != nil })
	if len(own) == 0 {
		return nil, nil
	}

	var (
		best  *wire.PreflightCart
		offer *qualification.Offer
	)

	for i := range own {
		ev, err := q.Try(ctx, &own[i])
		if err != nil {
			return nil, err
		}

		if cart := renderCart(ev); best == nil || best.Key != "" || cart.DiscountAmount > best.DiscountAmount {
			best, offer = cart, &own[i]
		}
	}

	best.Items = int64(len(order.Items))

	return best, q.CompletePreview(ctx, offer, best)
}

// renderCart returns the result of evaluating one offer, without overlaps.
func renderCart(ev *qualification.Evaluation) *wire.PreflightCart {
	result := ev.Cart.Stack.Result()
	cart := &wire.PreflightCart{Amount: result.InitialAmount, Lines: ev.RenderPreflightLines(), Meets: []wire.PreflightMeeting{}}

	switch {
	case !ev.Applies():
		check, p := ev.Declined()
		cart.Key, cart.Lacks = check.Outcome.Key(), ev.UnmetRequirements(p, check.Outcome)
	case ev.FreesUnpricedShipping():
		cart.Key, cart.Lacks = wire.KeyNoEffect, &wire.Lacks{NotYet: true, Needs: []wire.Need{{Kind: wire.NeedShipping}}}
	default:
		cart.Amount, cart.DiscountAmount = result.Amount, ev.TotalDiscount()
	}

	return cart
}

package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/declines"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// price prices what was loaded. Rules can load more through customerFacts.
func (co *checkout) price(ctx context.Context) error {
	var in pricing.Input
	co.fillInput(&in)

	switch {
	case co.automatic.enabled:
		return co.priceCart(ctx, &in)
	case co.req.Sold && co.replaces == nil:
		return co.priceReport(ctx, &in)
	}

	co.setResult(pricing.Price(&in, &co.workspace))

	return nil
}

// priceAgain is price for a request that has passed its checks, and cannot fail.
func (co *checkout) priceAgain() {
	var in pricing.Input
	co.fillInput(&in)
	co.setResult(pricing.Price(&in, &co.workspace))
}

// unpriced returns the order, completed from the catalog, before any offer. The caller must release it.
func (ld *loader) unpriced() *pricing.Result {
	var in pricing.Input
	ld.fillInput(&in)

	return pricing.Unpriced(&in, &ld.workspace)
}

// fillInput describes the loaded request in a zero input.
func (ld *loader) fillInput(in *pricing.Input) {
	in.Catalog = ld.Service.CatalogAt(ld.View, ld.Project)
	in.Purpose, in.Promotions, in.Stacking = ld.purpose(), ld.automatic.scope(), ld.rules
	ld.fillCircumstances(&in.Circumstances)

	in.Order = ld.effectiveOrder()
	in.Record = ld
	in.FixedCurrency, in.HasStoredCards, in.IsCancelled = ld.priorOrder.fixedCurrency, ld.priorOrder.sellsCards, ld.isCancelled()

	in.Offers, in.Candidates = ld.pricingOffers(), ld.automatic.candidates
	in.Earlier, in.Sales, in.Quote = &ld.paid.Earlier, ld.sales, ld.fixedPrice
	in.Rulings = ld.rulings

	in.Partial, in.IsStacked, in.IsReconciled = ld.partial || ld.isRemainder, ld.isStacked(), ld.reconciled() != nil
	in.NearMisses, in.UnavailableGifts = ld.req.Options.NearMisses, ld.req.Options.UnavailableGifts
	in.ReportsQuote = ld.late != nil
	in.AnyRedeemer = domain.DefaultsOf(ld.Project).AnyRedeemer

	if ld.replaces != nil {
		in.Change = &ld.replaces.Change
	}

	if ld.session.reserves() && ld.openReservations >= ld.session.maxOpen {
		in.SessionLimit = &shard.Check{
			Outcome: coupon.LockedBySession, Scope: shard.ScopeSessions, Refuses: true,
			Actual: ld.openReservations, Wanted: ld.session.maxOpen,
		}
	}

}

func (ld *loader) fillCircumstances(c *pricing.Circumstances) {
	c.Now, c.Assume, c.Facts = ld.Now, ld.assume, customerFacts{&ld.requestState}
	c.Customer, c.CustomerSource = ld.Customer.EffectiveID(), ld.Customer.Source
	c.Metadata, c.Identifiers = ld.req.Metadata, ld.req.Identifiers
	c.Store, c.InStore = ld.branch, ld.req.Options.InStore

	c.AccessKey, c.IsPublicKey = ld.Call.Caller.Key, core.AsShopper(ld.Call) != nil
	c.HidesCustomer = c.IsPublicKey || !ld.Call.Caller.May(staff.Customers, staff.Read)
	c.Secret = ld.Service.core.Secret
}

func (ld *loader) purpose() pricing.Purpose {
	switch {
	case ld.req.Sold:
		return pricing.ForReport
	case ld.req.Past:
		return pricing.ForImport
	case !ld.quote:
		return pricing.ForRedemption
	case ld.automatic.extent == eligibleSales:
		return pricing.ForProductPage
	case ld.reservesPromotions():
		return pricing.ForPayment
	case ld.session.reserves():
		return pricing.ForReservation
	}

	return pricing.ForQuote
}

func (m *automaticMode) scope() pricing.PromotionScope {
	switch {
	case m.selects && m.extent != wholeCart:
		return pricing.OnlySales
	case m.selects:
		return pricing.AllPromotions
	case m.enabled:
		return pricing.EarlierPromotions
	}

	return pricing.NoPromotions
}

func (ld *loader) pricingOffers() []*pricing.Offer {
	if ld.req.Sold || ld.replaces != nil {
		ld.loadOverLimitState()
	}

	offers := ld.buf.offers[:0]

	for i := range ld.Codes {
		offers = append(offers, &ld.Codes[i].Offer)
	}

	ld.buf.offers = offers

	return offers
}

// releaseCarts invalidates the resolved lines, and the results that use them.
func (in *requestState) releaseCarts() {
	in.workspace.Release()

	if in.search != nil {
		in.search.Reset()
		in.Service.searches.Put(in.search)
		in.search = nil
	}
}

// Describer returns a Describer of the current result.
func (co *checkout) Describer() declines.Describer {
	return co.Service.Declines.Describe(co.Call, co.req, co.result)
}

package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/wire"
)

// rulePriceLists decides which units the named rows of price lists get, as selection would. A probe does so once
// for all of its offers.
func (co *checkout) rulePriceLists() error {
	isPricedByScrip := !co.automatic.enabled && !co.req.Sold && !co.req.Past && co.req.Order != nil
	isKnown := co.rulings != nil && co.priorOrder.cached
	namesTier := slices.ContainsFunc(co.requested, func(r wire.Redeemable) bool { return r.Object == wire.ObjectPromotionTier })

	if !isPricedByScrip || isKnown || !namesTier || !pricing.NamesPriceRow(co.pricingOffers()) {
		return nil
	}

	named, requested, quote := len(co.Codes), co.requested, co.fixedPrice
	co.automatic, co.fixedPrice = automaticMode{enabled: true, selects: true, extent: appliedSales}, nil

	defer func() {
		co.automatic, co.fixedPrice = automaticMode{}, quote
		co.Codes, co.requested = co.buf.resizeCodes(named, named), requested

		for i := range co.Codes {
			co.Codes[i].IsPromotion = false
		}
	}()

	if err := co.loadCandidates(); err != nil {
		return err
	}

	for i := named; i < len(co.Codes); i++ {
		row := &co.Codes[i]

		co.lookUpCode(row, co.Now)

		if !row.Look.View.Found { // it has never been redeemed
			co.assumeUnusedTier(row)
		}

		co.loadOffer(row)
	}

	if co.lookupErr != nil {
		return core.AsWire(co.Call, co.lookupErr)
	}

	var in pricing.Input

	co.fillInput(&in)
	in.Purpose, in.Sales = pricing.ForQuote, nil
	co.rulings = pricing.RulePriceLists(&in, &co.workspace)

	return nil
}

package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// Price applies the offers of an input to its order. It commits nothing: the shard repeats the checks of
// limits when it applies the command. The caller must release the result.
func Price(in *Input, ws *Workspace) *Result {
	// A quote fixes the price of its cart.
	if quoted := repeatQuote(in, ws); quoted != nil {
		return quoted
	}

	// Without promotions, each code applies to what the preceding ones left.
	if !in.hasPromotions() {
		return priceCodes(in, ws)
	}

	r := prepare(in, ws)
	r.sortCodes()

	if !r.Cart.HasOrder || r.Cart.Start() != coupon.OK {
		return r
	}

	// Each promotion is checked on its own: the sales first, and the others at sale prices.
	codes := slices.Clone(r.Sequence)
	tiers, sales := r.screenTiers()

	if in.Purpose == ForProductPage {
		return r
	}

	// The combination that saves the most is applied with the codes: sales, item promotions, gifts, item
	// codes, order discounts and shipping. The cards pay the rest.
	rules := selectionRules(&r.Input, codes, tiers)
	r.applyBest(codes, tiers, codeSets(r, rules, tiers, sales), rules)

	r.explainLosses(tiers)
	r.listResults(tiers)

	return r
}

// repeatQuote returns nil unless the input matches a quote.
func repeatQuote(in *Input, ws *Workspace) *Result {
	if !in.isReport() {
		return redeemQuote(in, ws)
	}

	if r := reportQuote(in, ws, in.Quote); r != nil || in.Requote == nil {
		return r
	}

	return reportQuote(in, ws, in.Requote())
}

// priceCodes applies the offers that the request names, and resolves their conflicts.
func priceCodes(in *Input, ws *Workspace) *Result {
	r := priceWithout(in, ws, nil)

	switch {
	case len(r.Verdicts) < 2:
	case needsBestDeal(r):
		return bestDeal(r)
	case declinesReservedDeal(r):
		return reservedDeal(r)
	}

	return r
}

// priceWithout leaves out the codes that have a wire.Skip key in skips, which is in request order.
func priceWithout(in *Input, ws *Workspace, skips []string) *Result {
	r := prepare(in, ws)

	for i, key := range skips {
		r.Verdicts[i].Skip, r.Verdicts[i].displaced = key, key != ""
	}

	r.sortCodes()
	r.apply()

	return r
}

// prepare returns a result whose cart is ready for offers.
func prepare(in *Input, ws *Workspace) *Result {
	r := Unpriced(in, ws)
	r.Cart.prepare()
	r.SessionLimit = in.SessionLimit

	for i := range r.Verdicts {
		if p := &r.Verdicts[i]; p.IsReported() && p.Report.Decline != coupon.OK {
			p.Check = shard.Check{Outcome: p.Report.Decline, Refuses: true}
		}
	}

	return r
}

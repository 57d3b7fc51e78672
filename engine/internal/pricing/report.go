package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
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

// reportQuote applies the steps of a quote to a report. It returns nil unless the two match. quote
// may be nil.
func reportQuote(in *Input, ws *Workspace, quote *Quote) *Result {
	if quote == nil || quote.outline == nil {
		return nil
	}

	r := prepare(in, ws)

	match := matchReport(r, quote)
	if match == nil {
		r.Release()
		return nil
	}

	r.report = match
	r.sortCodes()

	if quote == in.Quote {
		r.Cart.quotedAmount = match.reservedOrder()
	}

	for _, offer := range match.offers {
		offer.part.Quoted, offer.part.Discount = &offer.code, offer.code.step.Discount

		// Only the customer's own reservation has met the rules, and holds their limits.
		if quote == in.Quote && match.isSameCustomer {
			offer.part.Rules = historyRules(&r.Input, offer.part)
		}
	}

	slices.SortStableFunc(r.Sequence, func(a, b *Verdict) int { return cmp.Compare(match.rank(a), match.rank(b)) })
	r.apply()

	return r
}

// HasStagedCodes reports whether a report without promotions applies its codes in the stages of a checkout
// with promotions, against the project's sorting rule. Its quote then asked for promotions, and a change must
// keep that sequence.
func (r *Result) HasStagedCodes() bool {
	if r.report == nil || slices.ContainsFunc(r.Sequence, func(p *Verdict) bool { return p.IsPromotion }) {
		return false
	}

	var codes []*Verdict
	for _, offer := range r.report.offers {
		codes = append(codes, offer.part)
	}

	followsRule := true

	switch r.Input.Stacking.SortingRule {
	case wire.SortItemsFirst:
		followsRule = slices.IsSortedFunc(codes, compareStages)
	case wire.SortCategory:
		followsRule = slices.IsSortedFunc(codes, r.Input.compareCategories)
	}

	return !followsRule && slices.IsSortedFunc(codes, comparePositions)
}

// MarkReportedPromotion records a tier of an offline sale as selected, so that returns and changes
// treat it like one.
func (p *Verdict) MarkReportedPromotion(step *discount.Step) {
	isMarked := p.Held == nil && step.Discount.Use().Automatic
	if p.IsPromotion && p.IsReported() && step.Discount != nil && !isMarked {
		step.Discount = step.Discount.WithUse(discount.Use{Automatic: true, Competes: p.stage() == discount.StageItems})
	}
}

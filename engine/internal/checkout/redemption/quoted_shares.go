package redemption

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// The lines of a quote show how its discounts were split. A report needs that split, because the offers'
// current terms may give another.

// withEchoedShares returns a report with the shares that its lines have copied from a quote. The report is
// unchanged if it states shares of its own, or if those of the lines do not fit it.
func withEchoedShares(req *wire.RedeemRequest) *wire.RedeemRequest {
	hasShares := func(r wire.Redeemable) bool { return r.Given != nil && len(r.Given.Items)+len(r.Given.Lines) > 0 }
	if slices.ContainsFunc(req.Redeemables, hasShares) {
		return req
	}

	// Without adjustments, an item discount would be taken for an order-level one.
	lines := req.CalculatedItems()
	if !slices.ContainsFunc(lines, func(line wire.OrderItemCalculated) bool { return line.Adjustments != nil }) {
		return req
	}

	report := *req
	report.Redeemables = slices.Clone(req.Redeemables)

	if !addShares(report.Redeemables, lines) {
		return req
	}

	return &report
}

// addShares replaces the Given of each discount with one that has its shares of the lines. It reports
// whether the discounts of the lines are consistent with the entries.
func addShares(entries []wire.Redeemable, lines []wire.OrderItemCalculated) bool {
	adjusted, ofOrder, fit := readShares(lines)

	var orderLevel []*wire.Given

	for i := range entries {
		entry := &entries[i]
		if entry.Given == nil || entry.Gift.Credits.Set {
			continue
		}

		entry.Given = &wire.Given{Amount: entry.Given.Amount, Lines: adjusted[entry.ID]}
		if len(entry.Given.Lines) == 0 {
			orderLevel = append(orderLevel, entry.Given)
		} else {
			fit = fit && addsUp(entry.Given)
		}
	}

	if fit {
		divideOrderLevel(orderLevel, ofOrder)
	}

	return fit
}

// readShares returns the shares of the item discounts by offer, and each line's share of all order-level
// discounts. fit is false if the discounts of a line exceed it.
func readShares(lines []wire.OrderItemCalculated) (adjusted map[string][]wire.GivenLine, ofOrder []int64, fit bool) {
	adjusted, ofOrder = map[string][]wire.GivenLine{}, make([]int64, len(lines))

	for i := range lines {
		line := &lines[i]
		cost, ofItems := min(max(line.Amount.Value, 0), money.AmountMax), int64(0)

		for _, adjustment := range line.Adjustments {
			if adjustment.Amount > cost-ofItems {
				return nil, nil, false
			}

			ofItems += adjustment.Amount
			adjusted[adjustment.Offer] = append(adjusted[adjustment.Offer], wire.GivenLine{Line: int64(i), Amount: adjustment.Amount})
		}

		discounts := line.TotalAppliedDiscountAmount.Value - line.AppliedPaymentAmount.Value
		if discounts > cost {
			return nil, nil, false
		}

		ofOrder[i] = max(discounts, ofItems) - ofItems
	}

	return adjusted, ofOrder, true
}

// addsUp reports whether the shares of a discount are of distinct lines, and make up its amount.
func addsUp(given *wire.Given) bool {
	rest := given.Amount

	for i, share := range given.Lines {
		if i > 0 && share.Line == given.Lines[i-1].Line {
			return false
		}

		rest -= share.Amount
	}

	return rest == 0
}

// divideOrderLevel gives each order-level discount a part of every line's share, since a quote has only
// their sum. If 6.00 and 2.00 took 4.00 off each of two lines, they get 3.00 and 1.00 of each. It leaves
// the split to the offers' terms if the lines do not hold all of the discounts.
func divideOrderLevel(discounts []*wire.Given, shares []int64) {
	rest := owed.Sum(shares)
	for i := 0; i < len(discounts) && rest >= 0; i++ {
		rest -= discounts[i].Amount
	}

	if rest != 0 {
		return
	}

	for _, given := range discounts {
		for line, share := range owed.Fit(given.Amount, shares, shares, 1) {
			if share > 0 {
				given.Lines = append(given.Lines, wire.GivenLine{Line: int64(line), Amount: share})
				shares[line] -= share
			}
		}
	}
}

package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
)

// A report matches a quote if it has the same currency, goods, quantities and amount of each offer.
// The order of its lines, their tax, the price of gifts and all payments may differ.

// reportMatch is a quote in terms of the reported lines.
type reportMatch struct {
	offers []matchedOffer    // in order of application
	terms  *saleterms.Quoted // nil if the quote has none

	positions      []int // of each quoted line
	isSameCustomer bool  // false if a guest has signed in since, for example
}

// matchedOffer is a reported discount with its result in the quote.
type matchedOffer struct {
	part   *Verdict
	shares []int64 // of each reported line; empty if the shop reported none
	code   quotedCode
}

// rank returns the position of a part in the order of application. Payments come last.
func (m *reportMatch) rank(p *Verdict) int {
	for i := range m.offers {
		if m.offers[i].part == p {
			return i
		}
	}

	return len(m.offers)
}

// reservedOrder returns the order amount that the quote has reserved in any limit, or 0.
func (m *reportMatch) reservedOrder() (amount int64) {
	for i := range m.offers {
		amount = max(amount, m.offers[i].part.Report.ReservedOrder)
	}

	return amount
}

// matchReport compares a report, to which nothing has been applied yet, with a quote. It returns nil if
// they differ.
func matchReport(r *Result, quote *Quote) *reportMatch {
	cart := quote.outline

	if cart.currency != r.Cart.Currency || r.Cart.Start() != coupon.OK {
		return nil
	}

	match := &reportMatch{offers: pairOffers(r, quote, cart), isSameCustomer: cart.customer == customerDigest(&r.Input)}
	if len(match.offers) == 0 {
		return nil
	}

	order := match.pairLines(r, cart.lines)
	if order == nil {
		return nil
	}

	r.Cart.replayPriorSteps(nil)

	if !match.convertSteps(order, r.Cart.Stack.Steps()) {
		return nil
	}

	match.terms, match.positions = quote.soldTerms, order.Positions

	return match
}

// pairOffers returns nil unless the report has the quote's discounts and no other. It may omit those
// that deduct nothing from the quoted lines, such as a gift that the shop could not supply.
func pairOffers(r *Result, quote *Quote, cart *quotedCart) (offers []matchedOffer) {
	unpaired := map[saleterms.Code]*Verdict{}

	for i := range r.Verdicts {
		switch p := &r.Verdicts[i]; {
		case !p.Look.View.Found:
			return nil
		case !p.Look.View.IsGift:
			unpaired[p.soldCode()] = p
		}
	}

	for i, code := range quote.codes {
		isDiscount := code.step.Discount != nil && code.points == 0

		switch p := unpaired[cart.codes[i]]; {
		case !isDiscount:
		case p != nil:
			offers = append(offers, matchedOffer{part: p, shares: p.Report.Shares, code: code})
			delete(unpaired, cart.codes[i])
		case code.step.Taken() > costOfAdded(&code.step):
			return nil
		}
	}

	if len(unpaired) > 0 {
		return nil
	}

	return offers
}

func costOfAdded(step *discount.Step) (cost int64) {
	for i := range step.Units {
		cost += step.Units[i].Cost
	}

	return cost
}

// pairLines finds each quoted line in the report. It returns nil if one is missing.
func (m *reportMatch) pairLines(r *Result, quoted []lineOutline) *discount.ReportedOrder {
	order := &discount.ReportedOrder{Order: &r.Cart.Order, Positions: slices.Repeat([]int{-1}, len(quoted))}

	var reported []lineOutline
	for i := range order.Order.Items {
		reported = append(reported, outlineOf(&r.Cart, i))
		order.Unquoted = append(order.Unquoted, reported[i].quantity)
	}

	isPaired := make([]bool, len(reported))

	for _, line := range dearestFirst(quoted) {
		var closest lineDistance

		position := -1

		for i, candidate := range reported {
			if isPaired[i] || candidate.goods != quoted[line].goods || candidate.quantity < quoted[line].quantity {
				continue
			}

			distance := distanceBetween(quoted[line], candidate, m.countOtherShares(line, i))
			if position < 0 || slices.Compare(distance[:], closest[:]) < 0 {
				position, closest = i, distance
			}
		}

		if position < 0 {
			return nil
		}

		order.Positions[line], isPaired[position] = position, true
		order.Unquoted[position] -= quoted[line].quantity
	}

	return order
}

// dearestFirst returns the indexes of the lines that have units.
func dearestFirst(lines []lineOutline) (indexes []int) {
	for i, line := range lines {
		if line.quantity > 0 {
			indexes = append(indexes, i)
		}
	}

	slices.SortStableFunc(indexes, func(a, b int) int { return cmp.Compare(lines[b].amount, lines[a].amount) })

	return indexes
}

// lineDistance tells lines of the same goods apart. Its most significant difference comes first.
type lineDistance [4]int64

// distanceBetween prefers the dearest of otherwise equal lines, because tax keeps their order.
func distanceBetween(quoted, reported lineOutline, otherShares int64) lineDistance {
	var otherMetadata int64
	if quoted.metadata != reported.metadata {
		otherMetadata = 1
	}

	return lineDistance{otherShares, otherMetadata, reported.quantity - quoted.quantity, -reported.amount}
}

// countOtherShares returns the number of item discounts that differ between a quoted and a reported line.
func (m *reportMatch) countOtherShares(quoted, reported int) (count int64) {
	for i := range m.offers {
		shares, step := m.offers[i].shares, &m.offers[i].code.step
		if len(shares) == 0 || step.Order > 0 {
			continue
		}

		// A gift that joined the line may be on a line of its own now.
		share := step.Lines[quoted]
		for k := range step.Units {
			if step.Units[k].Line == quoted {
				share -= step.Units[k].Cost
			}
		}

		if shares[reported] != share && shares[reported] != step.Lines[quoted] {
			count++
		}
	}

	return count
}

// convertSteps moves each offer's step to the reported order, after the steps of earlier requests. It
// reports whether they have the reported amounts and account for all goods.
func (m *reportMatch) convertSteps(order *discount.ReportedOrder, earlier []discount.Step) bool {
	steps := slices.Clone(earlier)

	for i := range m.offers {
		offer := &m.offers[i]

		step, isAsQuoted := order.Convert(&offer.code.step, offer.part.Report.Amount, offer.shares)
		if !isAsQuoted {
			return false
		}

		// The shop may have left out a gift. Free shipping needs no line.
		if step.Discount.Kind == discount.Unit && step.Discount.Stage() != discount.StageShipping {
			offer.code.units = min(offer.code.units, discountedUnits(&step))
		}

		offer.code.step = step
		steps = append(steps, step)
	}

	for line, count := range order.Unquoted {
		if count > 0 && order.Order.Items[line].IsGoods() {
			return false
		}
	}

	return discount.Replay(order.Order, steps, new(discount.Result)) == coupon.OK
}

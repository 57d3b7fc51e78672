package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/offerterms"
	"github.com/scrip-engine/scrip/internal/units"
	"github.com/scrip-engine/scrip/promo"
)

// Before selection, one price list keeps the others off the lines that they share (docs/adr/0083). A product of
// 10.00 with an older row of 30% off, and a newer sale price of 8.00, costs 8.00.

// listedRow is a row of a price list that shares a line with a row of another list.
type listedRow struct {
	position int // among the tiers
	rank     offerterms.ListRank
	isSale   bool
	lines    []int // that it matches, ascending

	// discount is nil unless the row's dates, rules and limits let it apply.
	discount *promo.Discount
	budget   int64

	overruled []int // those of its lines on which it must not apply, ascending
}

func isListed(p *Offer) bool {
	return p.Campaign != nil && offerterms.IsPriceRow(p.Campaign) && p.TierDocument != nil && p.Discount != nil
}

// haveSeveralLists reports whether precedence can matter. It spares most carts any further work.
func haveSeveralLists(count int, tier func(int) *Offer) bool {
	var oldest, newest offerterms.ListRank

	for i := range count {
		if p := tier(i); isListed(p) {
			rank := offerterms.RankOf(p.Campaign, p.TierDocument)
			oldest, newest = min(cmp.Or(oldest, rank), rank), max(newest, rank)
		}
	}

	return oldest != newest
}

// contestedRows returns the rows among some tiers that share a line with another list, newest first.
func contestedRows(cart *Cart, bids *promo.Bids, count int, tier func(int) *Offer) (rows []listedRow) {
	if !haveSeveralLists(count, tier) {
		return nil
	}

	const contested = ^offerterms.ListRank(0)

	ranks := make([]offerterms.ListRank, len(cart.Stack.Result().Lines))
	rows = make([]listedRow, 0, count)

	for i := range count {
		p := tier(i)
		if !isListed(p) {
			continue
		}

		row := listedRow{position: i, rank: offerterms.RankOf(p.Campaign, p.TierDocument), isSale: p.isSale()}
		row.lines = bids.New(&cart.Stack, p.Discount, promo.Use{Competes: true}).Lines()
		rows = append(rows, row)

		for _, line := range row.lines {
			if ranks[line] = cmp.Or(ranks[line], row.rank); ranks[line] != row.rank {
				ranks[line] = contested
			}
		}
	}

	rows = slices.DeleteFunc(rows, func(row listedRow) bool {
		return !slices.ContainsFunc(row.lines, func(line int) bool { return ranks[line] == contested })
	})

	slices.SortStableFunc(rows, func(a, b listedRow) int { return cmp.Compare(b.rank, a.rank) })

	return rows
}

// overrule gives each line of the contested rows to the newest list that covers it.
func overrule(cart *Cart, rows []listedRow) {
	// The list that covers each line, for sales and for other rows. A row that excludes sale items yields to a sale.
	lines := len(cart.Stack.Result().Lines)
	ofSales, ofOthers := make([]offerterms.ListRank, lines), make([]offerterms.ListRank, lines)

	for i := range rows {
		row, owners := &rows[i], ofOthers
		if row.isSale {
			owners = ofSales
		}

		open := slices.DeleteFunc(slices.Clone(row.lines), func(line int) bool { return owners[line] > row.rank })
		covered := row.cover(cart, open)

		// A row that does not hold on its own must not apply on top of an older one either.
		row.overruled = slices.DeleteFunc(slices.Clone(row.lines), func(line int) bool {
			_, isCovered := slices.BinarySearch(covered, line)
			return isCovered
		})

		for _, line := range covered {
			ofOthers[line] = max(ofOthers[line], row.rank)

			if !row.discount.ExcludeSaleItems {
				ofSales[line] = max(ofSales[line], row.rank)
			}
		}
	}
}

// cover returns those of some lines for which the row's conditions and budget hold. A price above the regular one
// covers them too, but a multibuy only if the cart has a set.
func (row *listedRow) cover(cart *Cart, lines []int) []int {
	if row.discount == nil {
		return nil
	}

	isPerUnit := row.discount.IsPerUnit()
	if isPerUnit && row.budget == coupon.AmountMax {
		return lines
	}

	if cart.in.Purpose == ForProductPage { // each line is a cart of its own
		return slices.DeleteFunc(lines, func(line int) bool { return !isPerUnit || row.claim(cart, line).Saving > row.budget })
	}

	if claim := row.claim(cart, lines...); claim.Saving > row.budget || !isPerUnit && !claim.HasEffect() {
		return nil
	}

	return lines
}

// claim returns what the row takes off some lines at their list prices.
func (row *listedRow) claim(cart *Cart, lines ...int) promo.Claim {
	pool := cart.Stack.Runs().In(unitsOn(cart, lines))
	claim, _ := cart.Stack.BidWith(row.discount, promo.Use{Competes: true}).Claim(pool) // a decline saves nothing

	return claim
}

func unitsOn(cart *Cart, lines []int) (set units.Set) {
	for _, line := range lines {
		if quantity := cart.Stack.Result().Lines[line].Quantity; quantity > 0 {
			set = append(set, units.Span{Line: line, Count: quantity})
		}
	}

	return set
}

// confine keeps a discount off some units.
func confine(d *promo.Discount, overruled units.Set) *promo.Discount {
	use := d.Use()
	use.Excluded, use.Confined = units.Union(use.Excluded, overruled), true

	return d.WithUse(use)
}

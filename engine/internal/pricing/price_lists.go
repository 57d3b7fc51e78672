package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// Before selection, one price list keeps the others off the units that they share (docs/adr/0083). A product of
// 10.00 with an older row of 30% off, and a newer sale price of 8.00, costs 8.00.

// listedRow is a row of a price list that shares a line with a row of another list.
type listedRow struct {
	position int // among the tiers
	rank     offerterms.ListRank
	isSale   bool
	lines    []int // that it matches, ascending

	// discount is nil unless the row's dates, rules and limits let it apply.
	discount *discount.Discount
	budget   int64

	// isNew marks a row that a changed order does not have, and that can therefore take only the added units.
	isNew bool

	// closed are the units of a changed order that the row may not move to, so its sets cannot include them.
	closed units.Set

	ruling
}

// ruling has the units of its lines on which a row must not apply.
type ruling struct {
	overruled units.Set // a newer list sets their price, or the row does not hold

	// inSets are in a newer list's multibuy, or outside the row's own. They depend on the quantities, so a change
	// decides them anew.
	inSets units.Set

	isOverruled bool // no other unit is left
}

// restrict keeps a discount off those units.
func (r ruling) restrict(d *discount.Discount) *discount.Discount {
	use := d.Use()
	use.Excluded = units.Union(use.Excluded, r.overruled, r.inSets)
	use.Confined = use.Confined || len(r.overruled) > 0

	return d.WithUse(use)
}

func (r ruling) isEmpty() bool { return len(r.overruled)+len(r.inSets) == 0 }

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
func contestedRows(cart *Cart, bids *discount.Bids, count int, tier func(int) *Offer) (rows []listedRow) {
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
		row.lines = bids.New(&cart.Stack, p.Discount, discount.Use{Competes: true}).Lines()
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

// coverage is the units that some lists have taken from the older ones.
type coverage struct{ byUnit, bySets units.Set }

func (c *coverage) add(row *listedRow, covered units.Set) {
	if row.discount.IsPerUnit() {
		c.byUnit = units.Union(c.byUnit, covered)
	} else {
		c.bySets = units.Union(c.bySets, covered)
	}
}

// overrule gives each unit of the contested rows to the newest list that covers it.
func overrule(cart *Cart, rows []listedRow) {
	// What the newer lists cover, for other rows and for sales. A row that excludes sale items yields to a sale.
	var newer, sofar [2]coverage

	for i := range rows {
		row := &rows[i]
		if i > 0 && row.rank != rows[i-1].rank {
			newer = sofar
		}

		taken := newer[0]
		if row.isSale {
			taken = newer[1]
		}

		all := cart.Stack.Runs().In(unitsOn(cart, row.lines))
		open := all.NotIn(taken.byUnit)
		outsideSets := open.NotIn(taken.bySets)
		covered := row.cover(cart, outsideSets, rows[i+1:])

		// A row that does not hold on its own must not apply on top of an older one either.
		row.isOverruled = len(covered) == 0
		row.overruled, row.inSets = all.NotIn(covered).Set(), nil

		if row.discount == nil {
			continue
		}

		if row.discount.IsPerUnit() {
			open = open.In(taken.bySets)
		}

		row.inSets = open.NotIn(covered).Set()
		row.overruled = all.NotIn(units.Union(covered, row.inSets)).Set()

		// A unit that later leaves its set falls to this row, and not to an older one.
		if holds := len(covered) > 0 || len(outsideSets) == 0; holds && row.discount.IsPerUnit() {
			covered = units.Union(covered, row.inSets)
		}

		sofar[0].add(row, covered)

		if !row.discount.ExcludeSaleItems {
			sofar[1].add(row, covered)
		}
	}
}

// cover returns those of some units for which the row's conditions and budget hold. A price above the regular one
// covers them too. A multibuy covers only its sets, and only if they cost no more than at the older sale prices.
func (row *listedRow) cover(cart *Cart, open units.Runs, older []listedRow) units.Set {
	if row.discount == nil {
		return nil
	}

	isPerUnit := row.discount.IsPerUnit()
	if isPerUnit && row.budget == money.AmountMax {
		return open.Set()
	}

	if cart.in.Purpose == ForProductPage { // each line is a cart of its own
		exceedsBudget := func(line units.Span) bool {
			return !isPerUnit || row.claim(cart, open.In(units.Set{line})).Saving > row.budget
		}

		return slices.DeleteFunc(open.Set(), exceedsBudget)
	}

	if change := cart.cartChange(); row.isNew && !isPerUnit && change.Held.IsPaid() {
		open = open.In(change.lastUnits(change.added))
	}

	if !isPerUnit {
		open = open.NotIn(row.closed)
	}

	switch claim := row.claim(cart, open); {
	case claim.Saving > row.budget:
		return nil
	case isPerUnit:
		return open.Set()
	case claim.Saving < row.savingOfSales(cart, open.In(claim.Units), older):
		return nil
	default:
		return claim.Units
	}
}

// savingOfSales returns what the sales of older lists take off some units, as their product pages show.
func (row *listedRow) savingOfSales(cart *Cart, set units.Runs, older []listedRow) (saving int64) {
	for i := 0; i < len(older) && len(set) > 0; i++ {
		sale := &older[i]
		if sale.rank == row.rank || sale.discount == nil || !sale.discount.IsPerUnit() {
			continue
		}

		covered := unitsOn(cart, sale.lines)
		if own := set.In(covered); sale.isSale && len(own) > 0 {
			saving += sale.claim(cart, own).Saving
		}

		set = set.NotIn(covered)
	}

	return saving
}

// claim returns what the row takes off some units at their list prices.
func (row *listedRow) claim(cart *Cart, pool units.Runs) discount.Claim {
	claim, _ := cart.Stack.BidWith(row.discount, discount.Use{Competes: true}).Claim(slices.Clone(pool)) // a decline saves nothing
	claim.Units = slices.Clone(claim.Units)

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

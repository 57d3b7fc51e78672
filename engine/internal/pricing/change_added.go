package pricing

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
)

// Before selection, each held item promotion is reduced to what it can fund, so that it wins no added
// unit that another offer would give more. With a shoe of 100.00 sold at 30% off:
//
//	since the sale        added            the held promotion offers
//	nothing               a shoe           30.00, by its terms
//	it has risen to 50%   a shoe           50.00; see revise
//	it has ended          a shoe           nothing
//	it has ended          boots instead    at most the 30.00 that the shoe has freed

// offerAddedUnits settles what the held promotions among screened tiers offer. Either all tiers are sales,
// or none.
func (s screener) offerAddedUnits(tiers []*Verdict) {
	if s.cart.in.Change == nil {
		return
	}

	competing := slices.DeleteFunc(slices.Clone(tiers), func(p *Verdict) bool {
		return p.Selection.offer.Discount == nil || p.stage() != discount.StageItems
	})

	var held, funded []*Verdict

	for _, p := range competing {
		if p.Held != nil {
			held = append(held, p)
		}

		if p.Held == nil || p.mayGrow() {
			funded = append(funded, p)
		}
	}

	onOwnTerms := make([]*discount.Discount, len(held))

	for i, p := range held {
		keepRevision(s.cart, p)
		onOwnTerms[i] = p.Selection.offer.Discount

		if revised := s.revise(p); revised != nil {
			p.Selection.offer.Discount, p.Selection.fallbacks = revised, onOwnTerms[i:i+1:i+1]
		}
	}

	for i, p := range held {
		capped := withinCeiling(s.cart, p, onOwnTerms[i], funded)

		// Whether the limits of a running promotion suffice depends on the units that it wins.
		if p.mayGrow() {
			p.Selection.fallbacks = append(p.Selection.fallbacks, capped)
			continue
		}

		p.Selection.offer.Discount = capped
		funded = append(funded, p)
	}
}

// fallBack lowers the offers of the held promotions that have won more than their limits allow. It reports
// whether selection must run again.
func fallBack(picked []*Verdict) (hasLowered bool) {
	for _, p := range picked {
		state := p.Selection

		if p.isAtLimit && len(state.fallbacks) > 0 && state.offer.Discount != nil {
			state.offer.Discount, state.fallbacks = state.fallbacks[0], state.fallbacks[1:]
			hasLowered = true
		}

		p.isAtLimit = false
	}

	return hasLowered
}

// ceiling returns the most that an offer may deduct without growing.
func (w *HeldOffer) ceiling() int64 {
	if w.Imported {
		return w.Remaining
	}

	return max(w.Remaining, w.Peak.Total)
}

// unitCeiling returns the most units that an offer may discount without growing. One with a peak is
// bounded only by its limits; see restore.
func (w *HeldOffer) unitCeiling() int64 {
	if w.Units == Uncounted || w.Peak.Total > 0 {
		return money.AmountMax
	}

	return w.Units
}

// withinCeiling returns the offer of a held promotion that cannot grow. rivals can fund what they offer.
func withinCeiling(cart *Cart, p *Verdict, offered *discount.Discount, rivals []*Verdict) *discount.Discount {
	change, use := cart.cartChange(), offered.Use()
	use.Excluded = units.Union(use.Excluded, p.Selection.unheld)

	switch {
	case !change.addsUnits(): // settlement funds the rest
	case !change.hasFreed(p):
		use.Excluded = units.Union(use.Excluded, change.lastUnits(change.added))

		if !p.Selection.isConfined && !use.Revised {
			use.Excluded = units.Union(use.Excluded, change.lastUnits(change.laterUnits(p)))
		}
	case offered.IsPerUnit():
		use.Excluded = units.Union(use.Excluded, change.atFullPrice(p))

		if cart.in.selectsPromotions() {
			use = spendFreed(cart, p, offered.WithUse(use), rivals)
		}
	}

	return offered.WithUse(use)
}

// hasFreed reports whether some of a promotion's ceiling is not needed for the units that stay.
func (c *cartChange) hasFreed(p *Verdict) bool {
	losesUnits := slices.ContainsFunc(c.removedUnits(p.Held.Lines, c.items), func(r removedUnits) bool { return r.units > 0 })

	return losesUnits || p.Held.Peak.Total > p.Held.Remaining
}

// atFullPrice returns the old units of the lines that neither a promotion nor any of its rivals had.
func (c *cartChange) atFullPrice(p *Verdict) units.Set {
	if len(p.Held.Lines) == 0 || p.Held.WasLimited {
		return nil // it was kept off them for another reason
	}

	counts := slices.Clone(c.added)

	for line, count := range c.promotedUnits(p.isSale()) {
		isOfLine := func(had LineDiscount) bool { return c.continues(&c.items[line], had.Of) }

		if count > 0 || slices.ContainsFunc(p.Held.Lines, isOfLine) {
			counts[line] = c.items[line].Quantity
		}
	}

	return c.allButLast(counts)
}

// promotedUnits counts, per line, the units that took part in the order's sales, or in its other offers.
func (c *cartChange) promotedUnits(ofSales bool) []int64 {
	if counts, found := c.promoted[ofSales]; found {
		return counts
	}

	counts := make([]int64, len(c.items))

	for i := range c.Offers {
		if offer := &c.Offers[i]; offer.Discount.IsSale() == ofSales {
			counts = c.addHeld(counts, offer.Record.ID)
		}
	}

	c.promoted[ofSales] = counts

	return counts
}

// laterUnits counts, per line, the added units and those that later promotions got in earlier changes.
func (c *cartChange) laterUnits(p *Verdict) []int64 {
	counts := slices.Clone(c.added)

	for i := range c.Offers {
		other := &c.Offers[i]

		joinedLater := !p.Held.Discount.Use().Late || other.Since > p.Held.Since
		if other.Discount.Use().Late && joinedLater && other.Discount.IsSale() == p.isSale() {
			counts = c.addHeld(counts, other.Record.ID)
		}
	}

	return counts
}

// lastUnits returns the last counts[line] units of each line.
func (c *cartChange) lastUnits(counts []int64) units.Set {
	spans := make([]units.Span, len(c.items))
	for line, count := range counts {
		spans[line] = units.Span{Line: line, First: c.items[line].Quantity - count, Count: count}
	}

	return units.Union(spans)
}

// contestedRun is a run of added units, with the held promotion's saving in Off.
type contestedRun struct {
	units.Run
	rival int64 // the most that another per-unit offer saves on one of them
}

// spendFreed spends what the old units leave of a promotion's ceiling on the added units where it gains
// the most, and excludes the others. If no rival wants them, the ceiling is spread over all instead.
func spendFreed(cart *Cart, p *Verdict, offered *discount.Discount, rivals []*Verdict) discount.Use {
	change, use := cart.cartChange(), offered.Use()
	added := change.lastUnits(change.added)
	savings := cart.Stack.Bid(offered).Savings(cart.Stack.Runs())

	freed := p.Held.ceiling() - savings.NotIn(added).Off()
	freedUnits := p.Held.unitCeiling() - savings.NotIn(added).Count()
	runs, isContested := contest(cart, p, savings.In(added), rivals)

	isFunded := savings.Off() <= p.Held.ceiling() && savings.Count() <= p.Held.unitCeiling()
	if isFunded || !isContested {
		return use
	}

	var funded units.Runs

	for len(runs) > 0 && freed > 0 && freedUnits > 0 {
		gain := func(run contestedRun) int64 { return min(run.Off, freed) - run.rival }
		slices.SortStableFunc(runs, func(a, b contestedRun) int { return cmp.Compare(gain(b), gain(a)) })

		best := &runs[0]
		if gain(*best) < 0 {
			break
		}

		taken := best.Run
		taken.Off = min(best.Off, freed)
		taken.Count = min(best.Count, freed/taken.Off, freedUnits)
		freedUnits -= taken.Count
		funded, freed = append(funded, taken), freed-taken.Count*taken.Off

		best.First, best.Count = taken.End(), best.Count-taken.Count
		if best.Count == 0 {
			runs = runs[1:]
		}
	}

	use.Excluded = units.Union(use.Excluded, cart.Stack.Runs().In(added).NotIn(funded.Set()).Set())

	return use.WithSavings(funded)
}

// contest adds the savings of the rivals to those of p, and reports whether any rival matches their lines.
func contest(cart *Cart, p *Verdict, savings units.Runs, rivals []*Verdict) (runs []contestedRun, isContested bool) {
	for _, run := range savings {
		runs = append(runs, contestedRun{Run: run})
	}

	for _, rival := range rivals {
		if rival == p || len(runs) == 0 {
			continue
		}

		offer := &rival.Selection.offer
		bid := cart.Stack.Bid(offer.Discount)

		for i := range runs {
			run := &runs[i]
			isContested = isContested || bid.Involves(run.Line)

			last := run.Run
			last.First, last.Count = run.End()-1, 1

			if saving := bid.SavingOn(last).Amount; offer.Discount.IsPerUnit() && saving <= offer.Budget {
				run.rival = max(run.rival, saving)
			}
		}
	}

	return runs, isContested
}

package discount

import (
	"cmp"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/units"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/sys/slab"
)

// Bid is a discount matched against the lines of an order that is priced by unit. It computes what
// the discount would take from a list of runs, and changes nothing. A bid is valid whenever its
// stack has the steps that it had at first.
type Bid struct {
	discount *Discount
	stack    *Stack
	use      Use
	coin     int64 // rounding unit

	lines    []lineMatch
	involved []int          // the lines that it can discount or require, ascending
	declined coupon.Outcome // a decline that follows from the lines alone

	promised    units.Set   // units that other codes of the request will make free
	unselected  units.Set   // units that qualify, but get no discount; see grantPerGroup
	sameBenefit units.Steps // earlier steps with the discount's benefit
}

// lineMatch records how the terms of a discount refer to one line.
type lineMatch struct {
	discountable bool
	qualifies    bool  // counts toward Discount.Buy
	isInvolved   bool  // either of those, or it has savings; see Use.WithSavings
	fits         uint8 // one bit per bundle item
}

// grant is the effect of one discount on the units of an order.
type grant struct {
	discounted units.Runs // with the discount in Off
	required   units.Runs // the units that meet its purchase condition
	missing    []int64    // free units to add, for each product of a UNIT discount
	sets       int64      // how often an order-level discount is earned
}

// count returns the number of units that a unit limit counts.
func (g *grant) count() int64 {
	count := min(g.discounted.Count(), money.AmountMax)
	for _, n := range g.missing {
		count = sumUnits(count, n)
	}

	return count
}

func (g *grant) isEmpty() bool { return g.sets == 0 && len(g.required) == 0 && g.count() == 0 }

// involved returns the discounted and required units.
func (g *grant) involved() units.Set {
	return units.SetOf(g.discounted, g.required)
}

// Bid matches a discount against the order as the next step. The stack must price by unit.
func (s *Stack) Bid(d *Discount) *Bid { return s.BidWith(d, d.Use()) }

// BidWith is Bid for another use of the discount.
func (s *Stack) BidWith(d *Discount, use Use) *Bid { return new(Bids).New(s, d, use) }

// Bids holds the memory of bids, for a caller that makes many. The zero value is ready for use.
type Bids struct {
	bids     slab.Slab[Bid]
	matches  slab.Slab[lineMatch]
	involved slab.Slab[int]
}

// New is Stack.BidWith for a bid that is valid until Reset, as is its Use.
func (m *Bids) New(s *Stack, d *Discount, use Use) *Bid {
	b := &m.bids.Make(1)[0]
	b.discount, b.stack, b.use = d.forShippingLines(s.order, &s.result), s, use
	b.prepare(m)

	return b
}

// Reset invalidates all bids.
func (m *Bids) Reset() {
	m.bids.Reset()
	m.matches.Reset()
	m.involved.Reset()
}

// prepare completes a bid that has its discount, stack and use.
func (b *Bid) prepare(memory *Bids) {
	s := b.stack
	b.coin = s.coin()

	if !b.reuseMatches() {
		b.matchLines(memory)
	}

	if !b.use.Competes { // selection excludes the units of gifts itself
		b.promised = s.promised(s.givenByOthers()).Set()
	}

	for i := 0; b.use.Benefit != (Benefit{}) && i < len(s.steps); i++ {
		if b.use.Benefit.Is(s.steps[i].Discount.Use().Benefit) {
			b.sameBenefit = b.sameBenefit.With(i)
		}
	}
}

// Use returns the use of the bid. With it, the same discount on the same stack and order does not
// match the lines again, which is slow for collections.
func (b *Bid) Use() Use {
	use := b.use
	use.matched = b

	return use
}

// reuseMatches takes the matches of an earlier bid, unless a step has added lines for either.
func (b *Bid) reuseMatches() bool {
	earlier, ordered := b.use.matched, len(b.stack.order.Items)
	if earlier == nil || earlier.stack != b.stack {
		return false
	}

	if len(earlier.lines) != ordered || len(b.stack.result.Lines) != ordered {
		return false
	}

	b.lines, b.involved, b.declined = earlier.lines, earlier.involved, earlier.declined

	return true
}

func (b *Bid) matchLines(memory *Bids) {
	s, filter := b.stack, b.discount.lineFilter()

	candidates := s.names.appendCandidates(make([]int, 0, typicalLinesMax), s.order.Items, &filter)
	for added := len(s.order.Items); added < len(s.result.Lines); added++ {
		candidates = append(candidates, added)
	}

	b.lines, b.involved = memory.matches.Make(len(s.result.Lines)), memory.involved.Empty(len(candidates))

	var gifts []FreeUnits
	if b.discount.Kind == Unit {
		gifts = b.discount.free(new([1]FreeUnits))
	}

	for _, i := range candidates {
		match := &b.lines[i]
		b.discount.match(match, s.result.item(s.order, i), gifts)

		if match.discountable || match.qualifies {
			match.isInvolved = true
			b.involved = append(b.involved, i)
		}
	}

	b.declined = b.checkLines()

	if b.use.savings != nil {
		b.matchSavings()
	}
}

// match tests one line, and fills in a zero lineMatch. gifts are the free units of a UNIT discount.
func (d *Discount) match(match *lineMatch, item *Item, gifts []FreeUnits) {
	if item.IsNegative() {
		return
	}

	if !d.Same.admits(item) {
		match.discountable = !d.Effect.onItems() && d.inScope(item)
		return
	}

	match.qualifies = d.countsTowardBuy(item)

	switch {
	case d.Kind == Unit:
		match.discountable = mayFree(gifts, item)
	case len(d.bundle) > 0:
		match.fits = uint8(d.bundleFits(item))
		match.discountable = match.fits != 0 && (len(d.Scopes) == 0 || d.inScope(item))
	default:
		match.discountable = d.inScope(item)
	}

	if item.Measure != 0 {
		d.withoutSets(match)
	}
}

// checkLines declines an item discount that matches an unpriced line, or none at all.
func (b *Bid) checkLines() coupon.Outcome {
	if b.discount.Kind == Unit || b.discount.coversWholeOrder() {
		return coupon.OK
	}

	found := false

	for _, i := range b.involved {
		if !b.lines[i].discountable {
			continue
		}

		if _, priced, _ := b.stack.result.item(b.stack.order, i).amount(); !priced {
			return coupon.MissingAmount
		}
		found = true
	}

	// If only a validation rule excludes the lines, the code has no effect instead.
	excludedByRule := b.discount.IsNarrowed() && len(b.discount.ApplicableTo) == 0
	if !found && !excludedByRule {
		return coupon.OrderRules
	}

	return coupon.OK
}

// evaluate returns the discount's grant as the next step of the stack. It returns NoEffect if the
// discount would apply, but other offers have used the units that it needs.
func (b *Bid) evaluate() (grant, coupon.Outcome) {
	g, outcome := b.grant(b.stack.Runs())

	gotNothing := outcome == coupon.OrderRules || outcome == coupon.OK && g.isEmpty()
	isRestricted := b.sameBenefit != "" || b.use.Once || b.use.Competes
	if !gotNothing || !isRestricted {
		return g, outcome
	}

	unrestricted := *b
	unrestricted.use, unrestricted.sameBenefit = Use{}, ""

	if alone, _ := unrestricted.grant(b.stack.Runs()); !alone.isEmpty() {
		return grant{}, coupon.NoEffect
	}

	return g, outcome
}

// grant applies the discount to the available units of pool. The grant of an order-level discount
// has only its sets and required units.
func (b *Bid) grant(pool units.Runs) (grant, coupon.Outcome) {
	if b.use.savings != nil {
		return b.grantSavings(pool), coupon.OK
	}

	isUnconditional := b.discount.coversWholeOrder() && !b.discount.Buy.exists() && len(b.discount.bundle) == 0
	if b.declined != coupon.OK || isUnconditional {
		return grant{}, b.declined
	}

	pool = b.available(pool)

	switch {
	case b.discount.Kind == Unit:
		return b.grantFreeUnits(pool)
	case b.discount.Same != 0 && b.discount.Effect.onItems():
		return b.grantPerGroup(pool)
	case len(b.discount.bundle) > 0:
		return b.grantBundles(pool)
	}

	return b.grantItems(pool)
}

// available returns a copy of the units of pool that the discount may discount or require.
func (b *Bid) available(pool units.Runs) units.Runs {
	found := b.newRuns(len(b.involved))

	unavailable := units.Uncounted | units.Given
	if b.use.Competes {
		unavailable |= b.discount.claimedState()
	}

	for i := b.nextInvolved(pool, 0); i < len(pool); i = b.nextInvolved(pool, i+1) {
		run := &pool[i]
		if run.Is(unavailable) {
			continue
		}

		if isUsed := run.RequiredBy.Intersects(b.sameBenefit) && b.discount.countsUnits(); !isUsed {
			found = pool[i:i+1].AppendNotIn(found, b.use.Excluded)
		}
	}

	return found
}

// nextInvolved returns the index of the first involved run from start on, or len(pool).
func (b *Bid) nextInvolved(pool units.Runs, start int) int {
	lines := b.lines

	for i := start; i < len(pool); i++ {
		if lines[pool[i].Line].isInvolved {
			return i
		}
	}

	return len(pool)
}

// newRuns returns room for n runs and for those that rounding splits off. It is valid until the stack
// evaluates another discount.
func (b *Bid) newRuns(n int) units.Runs { return b.stack.runs.grants.Empty(2*n + 1) }

// Lines returns the lines for which Involves is true, in ascending order. It must not be modified.
func (b *Bid) Lines() []int { return b.involved }

// Involves reports whether the discount can discount or require the units of a line.
func (b *Bid) Involves(line int) bool { return b.lines[line].isInvolved }

// qualifying returns the units that count toward Discount.Buy.
func (b *Bid) qualifying(pool units.Runs) units.Runs {
	if !b.discount.Buy.exists() {
		return nil
	}

	return pool.Where(func(run *units.Run) bool {
		return b.isPurchase(run) && !run.RequiredBy.Intersects(b.sameBenefit)
	}).NotIn(b.promised)
}

// isPurchase reports whether the units are of the kind that Discount.Buy counts.
func (b *Bid) isPurchase(run *units.Run) bool {
	return b.lines[run.Line].qualifies && !run.Is(units.Unpaid) && !b.discount.skipsSaleItem(run)
}

// require chooses count units to meet the purchase condition. It prefers those that the discount
// cannot apply to and then the most expensive, so that two codes give what one repeated offer would.
func (b *Bid) require(qualifying units.Runs, count int64) units.Runs {
	return qualifying.Sort(func(x, y units.Run) int {
		return cmp.Or(falseFirst(b.lines[x.Line].discountable, b.lines[y.Line].discountable), units.DearestFirst(x, y))
	}).First(count)
}

// withheld returns the units that would take part if the discount had no unit limit.
func (b *Bid) withheld(limited *grant) units.Set {
	if !b.discount.limitsUnits || b.discount.unitsMax == money.AmountMax {
		return nil
	}

	unlimited := *b
	unlimited.discount = b.discount.AtMostUnits(money.AmountMax)

	all, _ := unlimited.grant(b.stack.Runs()) // a decline has no units

	return b.stack.Runs().In(all.involved()).NotIn(limited.involved()).Set()
}

// amountOff returns the discount on a whole order or bundle that costs base.
func (b *Bid) amountOff(base int64) int64 { return b.discount.amountOff(&Result{coin: b.coin}, base) }

func falseFirst(a, b bool) int { return cmp.Compare(flagOf(a), flagOf(b)) }

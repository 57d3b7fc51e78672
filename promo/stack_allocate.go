package promo

import (
	"math"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/units"
)

// discountByUnit is Discount for a stack that prices by unit.
func (s *Stack) discountByUnit(d *Discount) coupon.Outcome {
	var (
		g     grant
		marks allocation
	)

	if !d.coversWholeOrder() || d.Buy.Quantity > 0 {
		bid := s.Bid(d)

		var outcome coupon.Outcome
		if g, outcome = bid.evaluate(); outcome != coupon.OK {
			return outcome
		}

		marks = allocation{required: g.required.Set(), withheld: bid.withheld(&g), discounted: sharesOf(g.discounted)}
	}

	before := s.begin()
	deductions := g.discounted

	if d.coversWholeOrder() {
		deductions = s.discountWholeOrder(d)
	} else if !s.discountLines(d, &g) {
		s.restore(&before)
		return coupon.InvalidAmount
	}

	// Gift cards of earlier requests have paid part of the order, and only the rest can be waived.
	if s.result.TotalAmount < s.order.AlreadyPaid && s.result.Amount == before.Amount {
		s.restore(&before)
		before = s.begin()
		deductions = s.pay(max(before.TotalAmount-s.order.AlreadyPaid, 0), 1)
		marks.discounted = nil
	}

	step := s.record(s.storable(d, &marks), &before)
	step.allocation = marks
	s.advance(step, deductions)

	return coupon.OK
}

// discountLines books an item discount on the lines. It returns false if added units would make an
// amount exceed coupon.AmountMax.
func (s *Stack) discountLines(d *Discount, g *grant) bool {
	r := &s.result

	for _, run := range g.discounted {
		r.Lines[run.Line].DiscountAmount += run.Count * run.Off

		if d.Kind == Unit {
			r.Lines[run.Line].DiscountQuantity += run.Count
		}
	}

	r.addDiscount(0, g.discounted.Off())

	for i, count := range g.missing {
		if count > 0 && !d.free(new([1]FreeUnits))[i].add(s.order, r, count) {
			return false
		}
	}

	return true
}

// discountWholeOrder books a discount on all merchandise, and returns each run's share.
func (s *Stack) discountWholeOrder(d *Discount) units.Runs {
	goods, unitemized, base := s.merchandise()
	coin := s.coin()

	return s.deductFromOrder(d.amountOff(&Result{coin: coin}, base), goods, unitemized, coin)
}

// merchandise returns what an order-level discount applies to, in scratch memory. If the order amount
// is below the sum of its lines, the difference reduces the base.
func (s *Stack) merchandise() (goods units.Runs, unitemized, base int64) {
	o, r := s.order, &s.result

	runs, goods := s.Runs(), s.runs.scratch[:0]
	for i := range runs {
		if o.Items[runs[i].Line].IsGoods() {
			goods = append(goods, runs[i])
		}
	}

	var itemized int64
	for i := range r.Lines {
		itemized += r.Lines[i].Amount
	}

	if len(o.Items) == 0 || o.lacksPrices() {
		unitemized = r.unitemized()
	}

	base = goods.Cost() + unitemized - max(itemized-r.Amount, 0) - o.priorDiscount(r)

	return goods, unitemized, min(max(base, 0), r.TotalAmount)
}

// giftByUnit is Gift for a stack that prices by unit.
func (s *Stack) giftByUnit(g Gift) coupon.Outcome {
	maximum := g.maximum(&s.result)
	if g.isShort(maximum) {
		return coupon.GiftAmountExceeded
	}

	coin := int64(1)
	if s.order.CardsInCoins {
		coin = s.coin()
	}

	before := s.begin()
	s.result.GiftMaximum = maximum
	deductions := s.pay(min(g.Balance, maximum), coin)
	s.advance(s.record(nil, &before), deductions)

	return coupon.OK
}

// pay books a payment for the whole order, and returns each run's share.
func (s *Stack) pay(amount, coin int64) units.Runs {
	return s.deductFromOrder(amount, append(s.runs.scratch[:0], s.Runs()...), s.result.unitemized(), coin)
}

// deductFromOrder divides an order-level amount among runs and the unitemized amount, in proportion
// to what they still cost (M2). It takes over the memory of runs.
func (s *Stack) deductFromOrder(amount int64, runs units.Runs, unitemized, coin int64) units.Runs {
	const last = math.MaxInt

	r := &s.result

	if unitemized > 0 {
		runs = append(runs, units.Run{Span: units.Span{Line: last, Count: 1}, Product: last, Article: last, Price: unitemized})
	}

	runs = runs.Spread(amount, coin).Sort(units.ByPosition)
	s.runs.scratch = runs

	if unitemized > 0 {
		r.UnitemisedDiscount += runs[len(runs)-1].Off
		runs = runs[:len(runs)-1]
	}

	for i := range runs {
		r.Lines[runs[i].Line].OrderShare += runs[i].Count * runs[i].Off
	}

	r.addDiscount(amount, 0)

	return runs
}

// advance computes the runs after the last step from its deductions, which are in order of position.
func (s *Stack) advance(step *Step, deductions units.Runs) {
	var claim units.State
	if step.Discount.Use().Competes {
		claim = units.Claimed
	}

	var state units.State
	if len(step.allocation.discounted) > 0 {
		state = claim | step.stateOfDiscounted()
	}

	next := s.resetRuns()
	*next = s.runs.after[len(s.steps)-1].AppendUpdated(*next, step.deduct(deductions, state))

	if len(step.allocation.required) == 0 {
		return
	}

	required := next.In(step.allocation.required)
	for i := range required {
		required[i].State |= claim
		required[i].RequiredBy = required[i].RequiredBy.With(len(s.steps) - 1)
	}

	*next = next.AppendUpdated(nil, required)
}

// stateOfDiscounted returns the state that the step gives to the units that it discounts.
func (s *Step) stateOfDiscounted() units.State {
	switch {
	case len(s.Units) > 0:
		return units.Discounted | units.Given
	case s.Discount != nil && s.Discount.Effect != ApplyToOrder:
		return units.Discounted
	}

	return 0
}

// deduct lowers the price of each run by its Off, in place. A payment makes nothing free.
func (s *Step) deduct(runs units.Runs, state units.State) units.Runs {
	for i := range runs {
		run := &runs[i]
		run.State |= state

		if s.Discount != nil && run.Off > 0 && run.Off == run.Price {
			run.State |= units.Waived
		}

		run.Price -= run.Off
		run.Off = 0
	}

	return runs
}

// resolvedLinesMax is the size of an order up to which an automatic promotion records all lines that
// its collections match. In a larger one it records only those that it used, because the record
// would otherwise grow with lines times promotions.
const resolvedLinesMax = 64

// storable returns d as its step records it; see forOrder.
func (s *Stack) storable(d *Discount, marks *allocation) *Discount {
	use := d.Use()
	if use.Trial {
		return d
	}

	hasExclusions := slices.ContainsFunc(d.Scopes, func(scope Scope) bool { return len(scope.Excluded) > 0 })
	if !use.Competes || len(s.order.Items) <= resolvedLinesMax || hasExclusions {
		return d.forOrder(s.order)
	}

	used := Order{Items: slices.Clone(s.order.Items)}
	for i := range used.Items {
		used.Items[i].Known = nil
	}

	for _, span := range marks.involved() {
		used.Items[span.Line].Known = s.order.Items[span.Line].Known
	}

	return d.forOrder(&used)
}

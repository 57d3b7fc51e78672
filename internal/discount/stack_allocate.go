package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// discountByUnit is Discount for a valid order.
func (s *Stack) discountByUnit(d *Discount) coupon.Outcome {
	var (
		g     grant
		marks allocation
	)

	if !d.coversWholeOrder() || d.Buy.exists() {
		s.runs.grants.Reset()
		s.bids.Reset()

		bid := Bid{discount: d, stack: s, use: d.Use()}
		bid.prepare(&s.bids)

		var outcome coupon.Outcome
		if g, outcome = bid.evaluate(); outcome != coupon.OK {
			return outcome
		}

		if s.order.AlreadyPaid > 0 {
			s.limitToUnpaid(&g)
		}

		marks = allocation{required: g.required.Set(), withheld: bid.withheld(&g), discounted: sharesOf(g.discounted)}
	}

	before := s.begin()

	if d.coversWholeOrder() {
		s.discountWholeOrder(d.forSets(g.sets))
	} else if !s.discountLines(d, &g) {
		s.restore(&before)
		return coupon.InvalidAmount
	}

	// Gift cards of earlier requests have paid part of the order, and only the rest can be waived.
	if s.result.TotalAmount < s.order.AlreadyPaid && s.result.Amount == before.Amount {
		s.restore(&before)
		before = s.begin()
		s.pay(max(before.TotalAmount-s.order.AlreadyPaid, 0), 1)
		marks.discounted = nil
	}

	step := s.record(s.storable(d, &marks), &before)
	step.allocation = marks

	return coupon.OK
}

// limitToUnpaid keeps a discount that adds units from also waiving what gift cards have paid for others.
func (s *Stack) limitToUnpaid(g *grant) {
	if addsUnits := owed.Sum(g.missing) > 0; addsUnits {
		g.discounted = g.discounted.Scale(max(s.result.TotalAmount-s.order.AlreadyPaid, 0), s.coin())
	}
}

// discountLines books an item discount on the lines. It returns false if added units would make an
// amount exceed money.AmountMax.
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

// discountWholeOrder books a discount on all merchandise.
func (s *Stack) discountWholeOrder(d *Discount) {
	goods, unitemized, base := s.merchandise()

	if s.order.Floors == nil {
		s.deductFromOrder(s.orderOff(d, base), goods, unitemized, s.coin())
		return
	}

	shares := s.orderSharesAboveFloors(d, base, goods, unitemized)
	s.bookShares(shares, owed.Sum(shares))
}

// wholeOrderSaving returns what discountWholeOrder would book.
func (s *Stack) wholeOrderSaving(d *Discount) int64 {
	goods, unitemized, base := s.merchandise()
	if s.order.Floors == nil {
		return s.orderOff(d, base)
	}

	return owed.Sum(s.orderSharesAboveFloors(d, base, goods, unitemized))
}

// orderOff returns the discount on a base, which negative lines can put above the remaining total (M1).
func (s *Stack) orderOff(d *Discount, base int64) int64 {
	return min(d.amountOff(&Result{coin: s.coin()}, base), s.result.TotalAmount)
}

// merchandise returns what an order-level discount applies to. If the order amount is below the sum of
// its lines, the difference reduces the base.
func (s *Stack) merchandise() (goods units.Runs, unitemized, base int64) {
	o, r := s.order, &s.result

	goods = s.goodsRuns()

	var itemized int64
	for i := range r.Lines {
		itemized += r.Lines[i].Amount
	}

	if len(o.Items) == 0 || o.lacksPrices() {
		unitemized = r.unitemized()
	}

	base = goods.Cost() + unitemized - max(itemized-r.Amount, 0) - o.priorDiscount(r)

	return goods, unitemized, min(max(base, 0), r.beforeCredit())
}

// goodsRuns returns the units that are neither shipping nor fees. The stack owns the result.
func (s *Stack) goodsRuns() units.Runs {
	runs := s.Runs()
	if s.hasOnlyGoods == Yes {
		return runs
	}

	isGoods := func(run *units.Run) bool { return s.order.Items[run.Line].IsGoods() }

	leading := 0
	for leading < len(runs) && isGoods(&runs[leading]) {
		leading++
	}

	// Every line has a run.
	if s.hasOnlyGoods = AnswerOf(leading == len(runs)); s.hasOnlyGoods == Yes {
		return runs
	}

	s.runs.scratch = runs[leading:].AppendWhere(append(s.runs.scratch[:0], runs[:leading]...), isGoods)

	return s.runs.scratch
}

// giftByUnit is Gift for a stack that prices by unit.
func (s *Stack) giftByUnit(g Gift) coupon.Outcome {
	maximum := g.maximum(&s.result)
	if g.isShort(maximum) {
		return coupon.GiftAmountExceeded
	}

	coin := s.coin()

	before := s.begin()
	s.result.GiftMaximum = maximum
	s.pay(min(g.Balance, maximum), coin)
	s.record(nil, &before)

	return coupon.OK
}

// pay books a payment for the whole order.
func (s *Stack) pay(amount, coin int64) {
	s.deductFromOrder(amount, s.Runs(), s.result.unitemized(), coin)
}

// deductFromOrder divides an order-level amount among the lines of runs and the unitemized amount, in
// proportion to what they still cost (M2).
func (s *Stack) deductFromOrder(amount int64, runs units.Runs, unitemized, coin int64) {
	lines := len(s.order.Items)

	// The unitemized amount takes part as one more line.
	if unitemized > 0 {
		rest := units.Run{Span: units.Span{Line: lines, Count: 1}, Product: lines, Article: lines, Price: unitemized}
		s.runs.scratch = append(append(s.runs.scratch[:0], runs...), rest)
		runs = s.runs.scratch
	}

	s.bookShares(s.runs.divider.Divide(runs, lines+1, amount, coin), amount)
}

// bookShares deducts an order-level amount, of which the lines and the unitemized amount have shares.
func (s *Stack) bookShares(shares []int64, amount int64) {
	r, lines := &s.result, len(s.order.Items)

	ordered, rest := r.Lines[:lines], amount-shares[lines]

	for line, share := range shares[:lines] {
		ordered[line].OrderShare += share
		rest -= share
	}

	// Added units have no run, but cost something if their discount was capped.
	for line := 0; rest > 0 && line < len(r.Lines); line++ {
		share := min(rest, r.Lines[line].TotalAmount())
		r.Lines[line].OrderShare += share
		rest -= share
	}

	r.UnitemisedDiscount += shares[lines]
	r.addDiscount(amount, 0)
}

// resolvedLinesMax is the size of an order up to which an automatic promotion records all lines that
// its collections match. In a larger one it records only those that it used, because the record
// would otherwise grow with lines times promotions.
const resolvedLinesMax = 64

// storable returns d as its step records it; see forOrder.
func (s *Stack) storable(d *Discount, marks *allocation) *Discount {
	use := d.Use()
	if use.trial {
		return d
	}

	hasExclusions := slices.ContainsFunc(d.Scopes, func(scope Scope) bool { return len(scope.Excluded) > 0 })
	if !use.Competes || len(s.order.Items) <= resolvedLinesMax || hasExclusions {
		return d.forOrder(s.order, &s.names)
	}

	s.used = append(s.used[:0], s.order.Items...)

	used := Order{Items: s.used}
	for i := range used.Items {
		used.Items[i].Known = nil
	}

	for _, span := range marks.involved() {
		used.Items[span.Line].Known = s.order.Items[span.Line].Known
	}

	// The names of the whole order include those of used.
	s.names.complete(s.order.Items, true)

	return d.withFamilies(s.order).forOrder(&used, &s.names)
}

package discount

import (
	"fmt"
	"math"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// sell applies codes to an order that is then paid.
func sell(t *testing.T, o *Order, codes ...any) *Sale {
	t.Helper()
	return &Sale{Order: o, Steps: stackOf(t, o, codes...).Steps()}
}

// The refund for a part of an order. The first cases are the
// examples in the documentation of Policy.
func TestRefund(t *testing.T) {
	f := func(s *Sale, units []int64, want string) {
		t.Helper()
		got, outcome := s.Refund(units, false)
		if text := fmt.Sprint(got.Total(), got.Lines, got.Steps); outcome != coupon.OK || text != want {
			t.Errorf("refund = %s (%v), want %s", text, outcome, want)
		}
	}
	jacket := cart(priced("jacket", 1, 6000), priced("shirt", 2, 2000))
	fifth := percent(2000, 0)
	ifThree := with(fifth, func(d *Discount) { d.Buy = buy(3, 1) })
	first := []int64{1}

	f(sell(t, jacket, fifth), first, "4800 [4800 0 0] [1200]")
	f(sell(t, jacket, amountOff(1000)), first, "5400 [5400 0 0] [600]")
	f(sell(t, jacket, ifThree), first, "4800 [4800 0 0] [1200]")
	f(sell(t, jacket, card(2500)), first, "4500 [4500 0 0] [1500]")
	f(sell(t, jacket, card(9000)), first, "600 [600 0 0] [5400]")

	f(sell(t, jacket), nil, "0 [0 0 0] []")
	f(sell(t, jacket), []int64{0, 1}, "2000 [0 2000 0] []")

	// The order's own amount is below its lines, or had something off already.
	low, earlier := lines(300, 100), lines(1000, 1000)
	low.Amount, low.HasAmount, earlier.AlreadyDiscounted = 100, true, 500
	f(sell(t, low), []int64{0, 1}, "25 [0 25 0] []")
	f(sell(t, earlier), first, "750 [750 0 0] []")

	// The units of "buy two, get one" are refunded at their average.
	two := with(unitOff(1, AddNewItems), func(d *Discount) { d.Buy = buy(2, 1, "shirt") })
	f(sell(t, cart(priced("shirt", 2, 300)), two), first, "200 [200 0] [100]")
	f(sell(t, cart(priced("shirt", 2, 300)), two), []int64{2}, "400 [400 0] [200]")

	// A gift of another product stays free.
	mug := with(unitOff(1, AddNewItems), func(d *Discount) {
		d.UnitType, d.Product, d.Buy = "mug", Ref{Price: 120, HasPrice: true}, buy(2, 1, "shirt")
	})
	f(sell(t, cart(priced("shirt", 2, 300)), mug), []int64{1}, "300 [300 0 0] [0]")
	present := with(mug, func(d *Discount) { d.Buy = Buy{} }) // for nothing: it stays
	f(sell(t, cart(priced("shirt", 2, 300)), present), []int64{1}, "300 [300 0 0] [0]")
	f(sell(t, cart(priced("shirt", 2, 300)), mug), []int64{1, 1}, "300 [300 0 0] [120]")
}

// Without it who has had goods taken back at the price of what was kept would get next to nothing for the next ones.
func TestRefundKeepsWhatARecomputedOneLeft(t *testing.T) {
	f := func(s *Sale, want string, returns ...[]int64) {
		t.Helper()
		got := ""
		for i, units := range returns {
			policy := Keep
			if i == 0 {
				policy = Recompute
			}
			back, outcome := s.refundUnder(units, false, policy)
			if outcome != coupon.OK {
				t.Fatalf("refused: %v", outcome)
			}
			s.Refunded.Add(&back)
			got += fmt.Sprint(back.Total(), back.Steps, " ")
		}
		if got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	wardrobe := cart(priced("socks", 1, 499), priced("jacket", 1, 12999), priced("jeans", 1, 6995))
	jacket, socks, jeans := []int64{0, 1}, []int64{1}, []int64{0, 0, 1}
	f(sell(t, wardrobe, card(2500)), "12999 [0] 333 [166] 4661 [2334] ", jacket, socks, jeans)
}

// More than the customer has does not come back, whatever came back before.
func TestRefundErrors(t *testing.T) {
	s := sell(t, cart(priced("shirt", 3, 100)), unitOff(1, AddNewItems))
	f := func(units []int64, want coupon.Outcome) {
		t.Helper()
		if _, got := s.Refund(units, false); got != want {
			t.Errorf("%v: %v, want %v", units, got, want)
		}
	}
	f([]int64{4}, coupon.OK) // the free one, too
	f([]int64{5}, coupon.InvalidRollback)
	f([]int64{-1}, coupon.InvalidRollback)
	f([]int64{0, 0}, coupon.InvalidRollback)
	s.Refunded = Refund{Units: []int64{3}}
	f([]int64{1}, coupon.OK)
	f([]int64{2}, coupon.InvalidRollback)
	f([]int64{math.MaxInt64}, coupon.InvalidRollback)
	s.Order = lines(1, 1)
	f(nil, coupon.InvalidAmount)
}

// A card that paid without an order gets everything back, or nothing.
func TestRefundWithoutAnOrder(t *testing.T) {
	s := sell(t, nil, use(100, 70))
	for _, policy := range []Policy{Keep, Recompute} {
		for _, rest := range []bool{false, true} {
			f, outcome := s.refundUnder(nil, rest, policy)
			if want := map[bool]int64{true: 70}[rest]; outcome != coupon.OK || f.Steps[0] != want || f.Total() != 0 {
				t.Errorf("%v: %v, %+v", rest, outcome, f)
			}
		}
	}
}

// Parts come back in any order and by any policy: no refund is
// negative, none gives more than was paid, and in the end everything was given back
// (M8).
func TestPropertyRefundsAddUpToWhatWasPaid(t *testing.T) {
	var stack Stack
	suite.Check(t, func(t *rapid.T) {
		o := anyOrder(t)
		anyStack(t, &stack, o)
		if !stack.Result().HasOrder {
			return
		}
		s := Sale{Order: o, Steps: stack.Steps()}
		paid := stack.Result().amountsDue(1)
		lines := stack.Result().Lines
		s.Tax = rapid.SliceOfN(rapid.Int64Range(0, 500), 0, len(lines)).Draw(t, "tax")
		for done := false; !done; {
			units := make([]int64, len(lines))
			done = rapid.IntRange(0, 2).Draw(t, "all") == 0
			for i := range units {
				left := unitsOf(&lines[i]) - at(s.Refunded.Units, i)
				if units[i] = left; !done {
					units[i] = rapid.Int64Range(0, left).Draw(t, "back")
				}
			}
			policy := rapid.SampledFrom([]Policy{Keep, Recompute}).Draw(t, "policy")
			f, outcome := s.refundUnder(units, done && !s.Refunded.Rest, policy)
			if outcome != coupon.OK {
				t.Fatalf("refused: %v", outcome)
			}
			for _, n := range append(append([]int64(nil), f.Lines...), f.Steps...) {
				if n < 0 {
					t.Fatalf("a negative refund: %+v", f)
				}
			}
			s.Refunded.Add(&f)
			for i, n := range s.Refunded.Lines {
				if n > paid[i] {
					t.Fatalf("line %d gave back %d of %d", i, n, paid[i])
				}
			}
		}
		if got := s.Refunded.Total(); got != stack.Result().TotalAmount {
			t.Fatalf("all refunds are %d, paid was %d", got, stack.Result().TotalAmount)
		}
		for i, step := range s.Steps {
			if got := s.Refunded.Steps[i]; got != step.Taken() {
				t.Fatalf("step %d gave back %d of %d", i, got, step.Taken())
			}
		}
	})
}

// Returns of one order by different policies would give more for the goods than they cost:
// what is kept was paid for, by the customer and the cards together.
func TestPropertyRetainedItemsWerePaidFor(t *testing.T) {
	var stack Stack
	suite.Check(t, func(t *rapid.T) {
		var items []Item
		for i := range rapid.IntRange(1, 5).Draw(t, "lines") {
			items = append(items, priced(fmt.Sprint("p", i), 1, rapid.Int64Range(0, 2000).Draw(t, "price")))
		}
		stack.Start(cart(items...))
		for range rapid.IntRange(0, 3).Draw(t, "cards") {
			stack.Gift(card(rapid.Int64Range(1, 4000).Draw(t, "balance")))
		}
		s := Sale{Order: cart(items...), Steps: stack.Steps()}
		left := stack.Result().Amount
		for range rapid.IntRange(1, 5).Draw(t, "returns") {
			units := make([]int64, len(items))
			for i := range items {
				if at(s.Refunded.Units, i) == 0 && rapid.Bool().Draw(t, "back") {
					units[i], left = 1, left-items[i].Price
				}
			}
			f, outcome := s.refundUnder(units, false, rapid.SampledFrom([]Policy{Keep, Recompute}).Draw(t, "policy"))
			s.Refunded.Add(&f)
			paid := stack.Result().TotalAmount - s.Refunded.Total()
			for i := range s.Steps {
				paid += s.Steps[i].Taken() - s.Refunded.Steps[i]
			}
			if outcome != coupon.OK || paid != left {
				t.Fatalf("%v: %d is paid for what costs %d; last came %+v", outcome, paid, left, f)
			}
		}
	})
}

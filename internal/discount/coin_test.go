package discount

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

// Without it a customer owes 6399.20 Ft, and gets 598.50 Ft back.
func TestWholeCoins(t *testing.T) {
	fifth := percent(2000, 0)
	f := func(coin int64, want string, codes []any, lines ...Item) {
		t.Helper()
		o := cart(lines...)
		o.Coin = coin
		s := sell(t, o, codes...)
		var sold Result
		Replay(o, s.Steps, &sold)
		got := fmt.Sprint(sold.TotalAmount, s.Steps[0].Lines)
		for i := range lines {
			units := make([]int64, i+1)
			units[i] = lines[i].Quantity
			back, outcome := s.Refund(units, false)
			if outcome != coupon.OK {
				t.Fatal(outcome)
			}
			s.Refunded.Add(&back)
			got += fmt.Sprint(" ", back.Total(), back.Steps)
		}
		if got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	shirt, socks := priced("shirt", 1, 799900), priced("socks", 3, 99900)
	f(100, "639900 [160000] 639900 [160000]", []any{fifth}, shirt)
	f(1, "639920 [159980] 639920 [159980]", []any{fifth}, shirt)
	f(100, "799960 [199990] 799960 [199990]", []any{fifth}, priced("fuel", 1, 999950)) // which costs half a forint
	f(100, "879700 [160000 59900] 639900 [160000] 239800 [59900]", []any{fifth}, shirt, socks)
	f(100, "599600 [363700 136300] 436200 [363700] 163400 [136300]", []any{card(500000)}, shirt, socks)
}

// Without it the first of two equal shirts would be worth a forint less than the second one.
func TestCashRoundingRefundsEqualItemsEqually(t *testing.T) {
	o := cart(priced("shirt", 2, 99900), priced("shirt", 2, 99900))
	o.Coin = 100
	s := sell(t, o, card(99900))
	if got := fmt.Sprint(s.Steps[0].Lines); got != "[50000 49900]" {
		t.Errorf("the card pays %s", got)
	}
	for _, units := range [][]int64{{1}, {0, 1}, {1}, {0, 1}} {
		back, outcome := s.Refund(units, false)
		if outcome != coupon.OK || back.Total()+back.Steps[0] != 99900 {
			t.Errorf("%v: %d and %v go back for a shirt", outcome, back.Total(), back.Steps)
		}
		s.Refunded.Add(&back)
	}
}

// Who pays whole coins gets whole ones back, and in the end all of them.
func TestPropertyRefundsAreWholeCoins(t *testing.T) {
	var stack Stack
	suite.Check(t, func(t *rapid.T) {
		var items []Item
		for i := range rapid.IntRange(1, 5).Draw(t, "lines") {
			items = append(items, priced(fmt.Sprint("p", i), rapid.Int64Range(1, 4).Draw(t, "quantity"), 100*rapid.Int64Range(0, 2000).Draw(t, "price")))
		}
		o := cart(items...)
		o.Coin = 100
		stack.Start(o)
		for range rapid.IntRange(0, 3).Draw(t, "codes") {
			d := percent(money.Percent(rapid.IntRange(1, 9999).Draw(t, "percent")), 0)
			stack.Discount(&d)
		}
		stack.Gift(card(100 * rapid.Int64Range(1, 4000).Draw(t, "balance")))
		s := Sale{Order: o, Steps: stack.Steps()}
		checkInvariants(t, stack.Result())
		for done := false; !done; {
			units := make([]int64, len(items))
			done = rapid.IntRange(0, 2).Draw(t, "all") == 0
			for i := range units {
				left := items[i].Quantity - at(s.Refunded.Units, i)
				if units[i] = left; !done {
					units[i] = rapid.Int64Range(0, left).Draw(t, "back")
				}
			}
			f, outcome := s.refundUnder(units, done, rapid.SampledFrom([]Policy{Keep, Recompute}).Draw(t, "policy"))
			if outcome != coupon.OK || f.Total() < 0 || f.Total()%100 != 0 {
				t.Fatalf("%v: %d goes back", outcome, f.Total())
			}
			for i, n := range f.Steps {
				if n < 0 || n%100 != 0 {
					t.Fatalf("%d goes back of step %d", n, i)
				}
			}
			for i, n := range f.Lines {
				if n < 0 || n%100 != 0 {
					t.Fatalf("%d goes back for line %d", n, i)
				}
			}
			s.Refunded.Add(&f)
		}
		if got := s.Refunded.Total(); got != stack.Result().TotalAmount {
			t.Fatalf("all refunds are %d, paid was %d", got, stack.Result().TotalAmount)
		}
	})
}

package ledger

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/discount"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	suite.SeedProperties()
	m.Run()
}

func TestReturnsFollowTheirUnits(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct {
		sold, written string
		returned      []int
		positions     []int
		kept          string
	}{
		"second of equal lines": {"1*a@40#owl 1*a@40#fox", "", []int{1}, []int{0, 1}, "1*a@40#owl"},
		"both equal lines":      {"1*a@40 1*a@40 1*b@10", "", []int{0, 1}, []int{0, 1, 2}, "1*b@10"},
		"split":                 {"3*a@40", "1*a@40 2*a@40", []int{0, 0}, []int{0, 0}, "1*a@40"},
		"merged":                {"1*a@40 1*b@10 2*a@40", "1*b@10 3*a@40", []int{2}, []int{1, 0}, "1*b@10 2*a@40"},
		"reordered by price":    {"1*a@60 1*a@20", "1*a@20 1*a@60", []int{1}, []int{1, 0}, "1*a@60"},
		"reordered by metadata": {"1*a@40#owl 1*a@40#fox", "1*a@40#fox 1*a@40#owl", []int{0}, []int{1, 0}, "1*a@40#fox"},
		"repriced":              {"1*a@60 1*a@20", "1*a@20 1*a@50", []int{0}, []int{1, 0}, "1*a@20"},
		"another product":       {"1*a@40 1*b@10", "1*c@40 1*b@10", []int{0}, []int{None, 1}, "1*c@40 1*b@10"},
		"added later":           {"1*a@40", "1*a@40 1*a@40#new", []int{0}, []int{0, None}, "1*a@40#new"},
	} {
		t.Run(name, func(t *testing.T) {
			o := &testOrder{t: t}
			o.redeem(tc.sold, amountOff(10))
			if tc.written != "" {
				o.write(tc.written)
			}
			o.takeBack(discount.Keep, tc.returned...)

			l := Fold(o.Records)

			var positions []int
			for _, line := range l.Lines {
				positions = append(positions, line.Position())
			}

			if !slices.Equal(positions, tc.positions) {
				t.Errorf("positions = %v, want %v", positions, tc.positions)
			}
			if kept := format(l.Kept().Items); kept != tc.kept {
				t.Errorf("kept = %s, want %s", kept, tc.kept)
			}
		})
	}
}

func TestFold(t *testing.T) {
	t.Parallel()

	const cart = "2*a@3000 1*b@4000"

	for name, tc := range map[string]struct {
		history       func(o *testOrder)
		kept, charged string
		shares        string // of each active redemption: lines, charged gifts, unitemized and free cost
		totals        Totals
	}{
		"draft yields to the redeemed cart": {
			history: func(o *testOrder) {
				o.write("2*c@3000 1*b@4000").IsDraft = true
				o.redeem(cart, amountOff(1000))
			},
			kept: cart, shares: "[600 400] [] 0 0", totals: Totals{Gross: 10000, Deducted: 1000},
		},
		"discount and card after a return": {
			history: func(o *testOrder) {
				o.redeem(cart, amountOff(1000), card(4500))
				o.takeBack(discount.Keep, 0)
			},
			kept: "1*a@3000 1*b@4000", shares: "[300 400] [] 0 0; [1350 1800] [] 0 0",
			totals: Totals{Gross: 10000, Deducted: 3850, Paid: 3150, Returned: 3000},
		},
		"late code": {
			history: func(o *testOrder) {
				o.redeem(cart, amountOff(1000))
				o.takeBack(discount.Keep, 0)
				o.redeem("1*b@4000 1*a@3000", amountOff(70))
			},
			kept: "1*a@3000 1*b@4000", shares: "[300 400] [] 0 0; [30 40] [] 0 0", totals: Totals{Gross: 10000, Deducted: 770, Returned: 3000},
		},
		"placed again": {
			history: func(o *testOrder) {
				o.redeem(cart, amountOff(1000))
				o.takeBack(discount.Keep, 0)
				o.rollBack(0)
				o.redeem(cart, card(500))
			},
			kept: cart, shares: "[300 200] [] 0 0", totals: Totals{Gross: 10000, Deducted: 500, Paid: 500},
		},
		"gift is returned before the purchased unit": {
			history: func(o *testOrder) {
				o.redeem("1*mug@500", freeMug(0))
				o.takeBack(discount.Keep, 0)
			},
			kept: "1*mug@500", shares: "[250] [] 0 0", totals: Totals{Gross: 1000, Deducted: 250, Returned: 500},
		},
		"charged gift": {
			history: func(o *testOrder) {
				o.redeem(cart, freeMug(2))
				o.write(cart)
				o.takeBack(discount.Recompute, 1)
			},
			kept: "2*a@3000", charged: "1*mug@500", shares: "[0] [0] 0 0", totals: Totals{Gross: 10000, Returned: 3500},
		},
		"listed gift is returned": {
			history: func(o *testOrder) {
				o.redeem(cart, freeMug(2))
				o.write("1*mug@500 " + cart)
				o.takeBack(discount.Keep, 2)
			},
			kept: cart, shares: "[0 0] [] 0 0", totals: Totals{Gross: 10500, Returned: 500},
		},
		"one of two gifts is listed": {
			history: func(o *testOrder) {
				o.redeem(cart, freeMug(2), freeMug(2))
				o.write(cart + " 1*mug@500")
			},
			kept: cart + " 1*mug@500", shares: "[0 0 0] [] 0 500; [0 0 0] [] 0 500", totals: Totals{Gross: 10500, Deducted: 500},
		},
	} {
		for _, byUnit := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/byUnit=", byUnit), func(t *testing.T) {
				o := &testOrder{t: t, byUnit: byUnit}
				tc.history(o)

				l := Fold(o.Records)
				kept := l.Kept()

				if got := format(kept.Items); got != tc.kept {
					t.Errorf("kept = %s, want %s", got, tc.kept)
				}
				if got := format(kept.ChargedItems()); got != tc.charged {
					t.Errorf("charged gifts = %s, want %s", got, tc.charged)
				}
				if got := formatShares(l); got != tc.shares {
					t.Errorf("shares = %s, want %s", got, tc.shares)
				}
				if got := l.Totals(); got != tc.totals {
					t.Errorf("totals = %+v, want %+v", got, tc.totals)
				}
			})
		}
	}
}

func formatShares(l *Ledger) string {
	var all []string

	for _, request := range l.Requests {
		for _, redemption := range request.Redemptions {
			if s, found := l.Shares()[redemption.ID]; found {
				all = append(all, fmt.Sprint(s.Lines, s.ChargedGifts, s.Unitemized, s.FreeCost))
			}
		}
	}

	return strings.Join(all, "; ")
}

// However the shop lists the same units, the customer keeps exactly those that were not returned, and
// the shares account for every redemption.
func TestUnitsAndSharesAddUp(t *testing.T) {
	t.Parallel()

	suite.Check(t, func(t *rapid.T) {
		articles := rapid.SampledFrom([]string{"a@999", "a@999#owl", "a@2501", "b@999", "mug@500"})
		units := rapid.SliceOfN(articles, 1, 10).Draw(t, "units")
		sold, positions := drawLines(t, units)

		codes := []code{amountOff(rapid.Int64Range(1, 499).Draw(t, "discount")), card(rapid.Int64Range(1, 9000).Draw(t, "balance"))}
		if rapid.Bool().Draw(t, "gift") {
			codes = slices.Insert(codes, 1, freeMug(slices.Max(positions)+1))
		}

		o := &testOrder{t: t, byUnit: rapid.Bool().Draw(t, "byUnit")}
		o.redeem(sold, codes...)

		if rapid.Bool().Draw(t, "written") {
			written, _ := drawLines(t, rapid.Permutation(units).Draw(t, "sequence"))
			o.write(written)
		}

		var kept []string

		for i, unit := range units {
			if rapid.Bool().Draw(t, "returned") {
				o.takeBack(rapid.SampledFrom([]discount.Policy{discount.Keep, discount.Recompute}).Draw(t, "policy"), positions[i])
			} else {
				kept = append(kept, unit)
			}
		}

		if late, _ := drawLines(t, kept); late != "" && rapid.Bool().Draw(t, "late code") {
			o.redeem(late, amountOff(333))
		}

		payment := &o.Requests[0].Redemptions[len(codes)-1]
		payment.Refunded += rapid.Int64Range(0, payment.Remaining()).Draw(t, "rollback")

		l := Fold(o.Records)
		checkKept(t, l.Kept(), kept)
		checkShares(t, l)
	})
}

// drawLines merges some equal neighbors into lines, and returns the line of each unit.
func drawLines(t *rapid.T, units []string) (text string, positions []int) {
	var lines []string

	count := 0

	for i, unit := range units {
		positions = append(positions, len(lines))
		count++

		if continues := i+1 < len(units) && units[i+1] == unit; !continues || rapid.Bool().Draw(t, "split") {
			lines = append(lines, fmt.Sprint(count, "*", unit))
			count = 0
		}
	}

	return strings.Join(lines, " "), positions
}

func checkKept(t *rapid.T, kept Kept, want []string) {
	var got []string

	for i, item := range kept.Items {
		_, article, _ := strings.Cut(format(kept.Items[i:i+1]), "*")
		got = append(got, slices.Repeat([]string{article}, int(item.Quantity.Value))...)
	}

	slices.Sort(got)
	slices.Sort(want)

	if !slices.Equal(got, want) {
		t.Errorf("kept units = %v, want %v", got, want)
	}
	if cost := costOfAll(kept.Items); kept.Amount != cost {
		t.Errorf("kept amount = %d, want %d", kept.Amount, cost)
	}
}

func checkShares(t *rapid.T, l *Ledger) {
	items, shares := l.Kept().Items, l.Shares()
	booked := make([]int64, len(items))

	for _, request := range l.Requests {
		for _, redemption := range request.Redemptions {
			share := shares[redemption.ID]

			parts := slices.Concat(share.Lines, share.ChargedGifts, []int64{share.Unitemized, share.FreeCost})
			if sum(parts) != redemption.Remaining() || slices.Min(parts) < 0 {
				t.Errorf("share = %v, want parts of %d", parts, redemption.Remaining())
			}

			for i, amount := range share.Lines {
				booked[i] += amount
			}
		}
	}

	for i, amount := range booked {
		if cost := costOfAll(items[i : i+1]); amount > cost {
			t.Errorf("shares of line %d = %d, want at most %d", i, amount, cost)
		}
	}
}

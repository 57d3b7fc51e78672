package test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// Without this several codes on one order take off something else than the same codes one
// after the other, each on what the one before has left.
func TestAStackIsItsParts(t *testing.T) {
	w := newWorld(t, 1)
	rng := suite.Rand(t)
	for round := range 40 {
		var codes []string
		kinds := make([]int, 2+rng.IntN(5))
		for i := range kinds {
			kinds[i] = rng.IntN(3)
		}
		slices.SortStableFunc(kinds, func(a, b int) int { return a/2 - b/2 }) // cards pay last
		for i := range kinds {
			n := 1 + rng.IntN(90)
			spec := []string{
				fmt.Sprintf(`{"discount":{"type":"AMOUNT","amount_off":%d},"redemption":{"quantity":null}}`, n),
				fmt.Sprintf(`{"discount":{"type":"PERCENT","percent_off":%d.5},"redemption":{"quantity":null}}`, n/4),
				fmt.Sprintf(`{"type":"GIFT_VOUCHER","gift":{"amount":%d},"redemption":{"quantity":null}}`, n),
			}[kinds[i]]
			for _, kind := range []string{"STACK", "PART"} {
				w.shop().Create(fmt.Sprint(kind, round, "-", i), spec)
			}
			codes = append(codes, fmt.Sprint("STACK", round, "-", i))
		}
		left := int64(5000 + rng.IntN(5000))
		all := w.redeemStack(strings.Join(codes, " "), fmt.Sprintf(`,"order":{"amount":%d}`, left))
		for i, code := range codes {
			part := w.shop().Redeem(strings.Replace(code, "STACK", "PART", 1), fmt.Sprintf(`,"order":{"amount":%d}`, left))
			if got := all.Redemptions[i].Order.TotalAmount; got != part.Order.TotalAmount {
				t.Fatalf("round %d, code %d on %d: %d is left together, %d alone", round, i, left, got, part.Order.TotalAmount)
			}
			left = part.Order.TotalAmount
		}
		if all.Order.TotalAmount != left {
			t.Fatalf("round %d: %d is left together, %d one after the other", round, all.Order.TotalAmount, left)
		}
	}
}

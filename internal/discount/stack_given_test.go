package discount

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/money"
)

// Without this a sale is written with other cents than the shop gave, or with steps that cannot be read again.
func TestAsGivenAppliesGrantedAmount(t *testing.T) {
	discounts := []Discount{
		{Kind: Percent, Effect: ApplyToOrder, PercentOff: money.PercentMax / 10},
		{Kind: Amount, Effect: ApplyToOrder, AmountOff: 300},
		{Kind: Amount, Effect: ApplyToItems, AmountOff: 50},
	}
	suite.Check(t, func(t *rapid.T) {
		o := &Order{HasAmount: true, Amount: rapid.Int64Range(0, 50).Draw(t, "unnamed")}
		unitemized := o.Amount
		for _, amount := range rapid.SliceOfN(rapid.Int64Range(1, 500), 1, 4).Draw(t, "lines") {
			o.Items, o.Amount = append(o.Items, Item{ProductID: "p", Quantity: 1, Amount: amount, HasAmount: true}), o.Amount+amount
		}
		var s Stack
		s.Start(o)
		for range 3 {
			amount, before := rapid.Int64Range(0, 60).Draw(t, "rest"), s.Result().TotalAmount
			var lines []int64
			fits := true
			if rapid.Bool().Draw(t, "by line") {
				fits = amount <= unitemized-s.Result().UnitemisedDiscount
				for i := range o.Items {
					off := rapid.Int64Range(0, 150).Draw(t, "off")
					lines, amount, fits = append(lines, off), amount+off, fits && off <= s.Result().Lines[i].TotalAmount()
				}
			}
			d, steps := rapid.SampledFrom(discounts).Draw(t, "discount"), len(s.Steps())
			if s.Discount(&d) != coupon.OK {
				return
			}
			if fits = fits && amount <= before; s.AsGiven(amount, lines) != fits {
				t.Fatalf("%d as %v of %d: fits is %v", amount, lines, before, fits)
			}
			if !fits {
				amount = 0
			} else if last := s.Steps()[steps]; lines != nil && !slices.Equal(last.Lines, lines) {
				t.Fatalf("given %v, taken %v", lines, last.Lines)
			}
			var again Result
			if Replay(o, s.Steps(), &again) != coupon.OK || again.TotalAmount != before-amount || !slices.Equal(again.Lines, s.Result().Lines) {
				t.Fatalf("%d of %d leave %+v", amount, before, again)
			}
		}
	})
}

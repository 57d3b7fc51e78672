package settlement

import (
	"slices"
	"testing"
)

func TestSettle(t *testing.T) {
	t.Parallel()

	// A jacket for 60.00 and shirts for 40.00 have 10% off, and a card pays 45.00.
	paid := Order{Cash: 4500, Uses: []Use{{Payer: Budget, Held: 1000}, {Payer: GiftCard, Held: 4500}}}
	credited := Order{Cash: 4500, Uses: []Use{{Payer: Budget, Held: 1000}, {Payer: GiftCard, Held: 2500, Advance: 2000}}}

	for name, test := range map[string]struct {
		order Order
		kept  Kept
		want  Movements
	}{
		"nothing is kept":                 {paid, Kept{}, Movements{Cash: 4500, Uses: []int64{1000, 4500}}},
		"a return":                        {paid, paid.Without(1800, []int64{400, 1800}), Movements{Cash: 1800, Uses: []int64{400, 1800}}},
		"a return within the advance":     {credited, credited.Without(1800, []int64{400, 1800}), Movements{Cash: 1800, Uses: []int64{400, 0}}},
		"a return beyond the advance":     {credited, credited.Without(2700, []int64{600, 2700}), Movements{Cash: 2700, Uses: []int64{600, 700}}},
		"shares above what was paid":      {paid, paid.Without(9000, []int64{2000, 9000}), Movements{Cash: 4500, Uses: []int64{1000, 4500}}},
		"only a change charges":           {paid, Kept{Cash: 5000, Uses: []int64{1000, 5000}}, Movements{Cash: 0, Uses: []int64{0, 0}}},
		"a change charges cash and cards": {paid, Kept{Cash: 5000, Uses: []int64{0, 5000}, MayCharge: true}, Movements{Cash: -500, Uses: []int64{1000, -500}}},
		"a sold card was partly spent":    {paid, Kept{Spent: 3000}, Movements{Cash: 1500, Uses: []int64{1000, 4500}, Spent: 3000}},
		"more was spent than is refunded": {paid, Kept{Cash: 3500, Spent: 3000}, Movements{Cash: 0, Uses: []int64{1000, 4500}, Spent: 1000}},
		"a change charges what was spent": {paid, Kept{Cash: 3500, Spent: 3000, MayCharge: true}, Movements{Cash: -2000, Uses: []int64{1000, 4500}, Spent: 3000}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			got := Settle(test.order, test.kept)
			if got.Cash != test.want.Cash || !slices.Equal(got.Uses, test.want.Uses) {
				t.Errorf("cash = %d and uses = %v, want %d and %v", got.Cash, got.Uses, test.want.Cash, test.want.Uses)
			}

			if got.Spent != test.want.Spent {
				t.Errorf("spent = %d, want %d", got.Spent, test.want.Spent)
			}

			if cards := got.To(GiftCard, test.order); cards != test.want.Uses[1] {
				t.Errorf("cards get %d, want %d", cards, test.want.Uses[1])
			}
		})
	}
}

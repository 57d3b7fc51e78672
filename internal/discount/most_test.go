package discount

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/money"
)

// Without this a campaign is said to cost at most less than it can.
func TestMaximumDiscount(t *testing.T) {
	home, err := money.ParseCurrency("EUR")
	if err != nil {
		t.Fatal(err)
	}
	other, err := money.ParseCurrency("JPY")
	if err != nil {
		t.Fatal(err)
	}
	f := func(d Discount, want int64) {
		t.Helper()
		d.Default()
		if got, bounded := d.Most(home); got != want || bounded != (want > 0) {
			t.Errorf("%+v: %d %v, want %d", d, got, bounded, want)
		}
	}
	f(Discount{Kind: Amount, AmountOff: 500}, 500)
	f(Discount{Kind: Amount, AmountOff: 500, Effect: ApplyToItemsProportionally}, 500)
	f(Discount{Kind: Amount, AmountOff: 500, Effect: ApplyToItems}, 0)
	f(Discount{Kind: Amount, AmountOff: 500, Effect: ApplyToItems, AggregatedAmountLimit: 900}, 900)
	f(Discount{Kind: Percent, PercentOff: 1000}, 0)
	f(Discount{Kind: Percent, PercentOff: 1000, AmountLimit: 2500}, 2500)
	f(Discount{Kind: Percent, PercentOff: 1000, AmountLimit: 2500, Effect: ApplyToItems}, 0)
	f(Discount{Kind: Fixed, FixedAmount: 100}, 0)
	f(Discount{Kind: Unit, UnitOff: 1, UnitType: "mug"}, 0)
	f(Discount{Kind: Amount, AmountOff: 500, Currency: other}, 0)
	f(Discount{Kind: Amount, AmountOff: 800, Currency: other, Amounts: []Money{{Currency: home, AmountOff: 500}}}, 500)
}

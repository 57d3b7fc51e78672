package discount

import (
	"reflect"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a rule that spares the wine gives 10 % of it, or a limit of one unit is one of a line.
func TestScopeNarrowsDiscount(t *testing.T) {
	order := &Order{Items: []Item{
		{ProductID: "shoe", SKUID: "red", Quantity: 2, Price: 5000, HasPrice: true},
		{ProductID: "shoe", SKUID: "blue", Quantity: 3, Price: 3000, HasPrice: true},
		{ProductID: "wine", Quantity: 1, Price: 6000, HasPrice: true},
		{ProductID: ShippingUnit, Quantity: 1, Price: 500, HasPrice: true},
	}}
	f := func(d Discount, scope string, want ...int64) {
		t.Helper()
		rules, err := ReadRules(wire.Raw(`{"`+ScopeKey+`":`+scope+`}`), Message{})
		if err != nil {
			t.Fatal(err)
		}
		d.Scopes = []Scope{*rules.Scope()}
		var s Stack
		s.Start(order)
		if outcome := s.Discount(&d); outcome != coupon.OK || want == nil {
			if outcome != coupon.OrderRules || want != nil {
				t.Errorf("refusal %v, want %v off", outcome, want)
			}
			return
		}
		var got []int64
		for i := range s.Result().Lines {
			got = append(got, s.Result().Lines[i].TotalDiscountAmount())
		}
		if !slices.Equal(got, want) {
			t.Errorf("off the lines: %v, want %v", got, want)
		}
		retained := s.Steps()[0].Discount
		if read, _, err := DecodeDiscount(AppendDiscount(nil, retained)); err != nil || !reflect.DeepEqual(read.Scopes, retained.Scopes) {
			t.Errorf("read back: %+v, %v", read.Scopes, err)
		}
	}
	tenth := Discount{Kind: Percent, Effect: ApplyToOrder, PercentOff: 1000}
	free := Discount{Kind: Percent, Effect: ApplyToItems, PercentOff: money.PercentMax}
	shoes := func(more string) string { return `{"included":[{"id":"shoe"` + more + `}]}` }

	f(tenth, `{"excluded":[{"id":"wine"}]}`, 1000, 900, 0, 0)
	f(tenth, `{"included":[{"id":"shoe"}],"excluded":[{"object":"sku","id":"red"}]}`, 0, 900, 0, 0)
	f(tenth, `{"included":[{"id":"hat"}]}`, 0, 0, 0, 0)
	f(tenth, `{"excluded":[{"id":"shoe"},{"id":"wine"}]}`, 0, 0, 0, 0)
	f(Discount{Kind: Percent, Effect: ApplyToOrder, PercentOff: 1000, AmountLimit: 190}, shoes(""), 100, 90, 0, 0)
	f(Discount{Kind: Amount, Effect: ApplyToOrder, AmountOff: 1900}, shoes(""), 1000, 900, 0, 0)
	f(Discount{Kind: Amount, Effect: ApplyToOrder, AmountOff: 99000}, shoes(""), 10000, 9000, 0, 0)
	f(Discount{Kind: Amount, Effect: ApplyToItems, AmountOff: 700}, shoes(""), 700, 700, 0, 0)
	f(Discount{Kind: Fixed, Effect: ApplyToOrder, FixedAmount: 9500}, shoes(""), 5000, 4500, 0, 0)
	f(free, shoes(`,"quantity_limit":1`), 5000, 3000, 0, 0)
	f(free, shoes(`,"aggregated_quantity_limit":3`), 0, 9000, 0, 0)
	f(free, shoes(`,"effect":"APPLY_TO_CHEAPEST"`), 0, 9000, 0, 0)
	f(free, shoes(`,"effect":"APPLY_TO_MOST_EXPENSIVE","quantity_limit":1`), 5000, 0, 0, 0)
	f(free, shoes(`,"effect":"APPLY_FROM_CHEAPEST","aggregated_quantity_limit":4`), 5000, 9000, 0, 0)
	f(free, shoes(`,"effect":"APPLY_FROM_MOST_EXPENSIVE","aggregated_quantity_limit":1`), 5000, 0, 0, 0)
	f(free, `{"included_all":true,"included":[{"id":"shoe","aggregated_quantity_limit":1}]}`, 0, 3000, 6000, 0)
	f(free, `{"included":[{"id":"`+ShippingUnit+`"}]}`, 0, 0, 0, 500)
	free.ApplicableTo = []Target{{ID: "wine"}}
	f(free, shoes(""))
}

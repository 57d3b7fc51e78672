package wire

import "testing"

// Without this the codes of a shop lose what an order had to be like for them, or a condition
// that says nothing refuses every order.
func TestConditions(t *testing.T) {
	f := func(c Conditions, want string) {
		t.Helper()
		got, err := c.Rules()
		if err != nil || string(got) != want {
			t.Errorf("%s, %v; want %s", got, err, want)
		}
		if back := ConditionsOf(got); back == nil {
			t.Errorf("%s is not read back", got)
		} else if again, _ := back.Rules(); string(again) != want {
			t.Errorf("%s was read back as %s", got, again)
		}
		if c.Empty() != (want == `{"logic":""}`) {
			t.Errorf("%s: empty is %t", want, c.Empty())
		}
	}
	f(Conditions{MinimumAmount: Some[int64](0)}, `{"logic":""}`)
	f(Conditions{MinimumAmount: Some[int64](3000), FirstOrder: true}, `{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[3000]}},`+
		`"2":{"name":"customer.first_order","conditions":{"$is":[true]}},"logic":"1 and 2"}`)
	f(Conditions{MaximumAmount: Some[int64](3000)}, `{"1":{"name":"order.amount","conditions":{"$less_than_or_equal":[3000]}},"logic":"1"}`)
	f(Conditions{WithProducts: []string{"17", "18"}, WithoutProducts: []string{"19"}}, `{"1":{"name":"order.items.any","conditions":{"$is":["17","18"]}},`+
		`"2":{"name":"order.items.none","conditions":{"$is":["19"]}},"logic":"1 and 2"}`)
	f(Conditions{Emails: []string{"ann@shop.example", "*@work.example"}}, `{"1":{"name":"customer.email","conditions":{"$is":["ann@shop.example"]}},`+
		`"2":{"name":"customer.email","conditions":{"$ends_with":["@work.example"]}},"logic":"(1 or 2)"}`)
}

// Without this an export writes a part of a rule into its columns, and the rest is lost elsewhere.
func TestRulesNotExpressibleAsColumns(t *testing.T) {
	for _, rules := range []string{"", "[]", `{"1":{"name":"order.amount","conditions":{"$more_than":[5000]}},"logic":"1"}`,
		`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000.5]}},"logic":"1"}`,
		`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[]}},"logic":"1"}`,
		`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]}},"2":{"name":"customer.first_order","conditions":{"$is":[true]}},"logic":"1 or 2"}`,
		`{"1":{"name":"customer.first_order","conditions":{"$is":[false]}},"logic":"1"}`, `{"1":{"name":"order.items.any","conditions":{"$is":["a|b"]}},"logic":"1"}`} {
		if c := ConditionsOf([]byte(rules)); c != nil {
			t.Errorf("%s: %+v", rules, c)
		}
	}
}

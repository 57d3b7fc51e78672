package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without it support hands out a code that no order gets, or is warned of one that the right order would get.
func TestProspectReportsCartIndependentDeclines(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("FIRST", `{"discount":{"type":"AMOUNT","amount_off":100}}`)
	const sale = `,"order":{"amount":10000,"status":"PAID"},"customer":{"source_id":"ann"}`
	ann := string(w.shop().Redeem("FIRST", sale).CustomerID)
	w.ok(w.customers.AwaitViews(t.Context()))
	ask := func(id, customer string) *wire.ExplainedRedeemable {
		t.Helper()
		out, err := w.qualification.Prospect(t.Context(), w.c, id, customer)
		w.ok(err)
		return out
	}
	f := func(id, customer, want string) {
		t.Helper()
		if got := ask(id, customer); got.Key != want || got.Valid != (want == "") {
			t.Errorf("got %q, want %q: %+v", got.Key, want, got.Checks)
		}
	}
	fresh := func(limit, more string) string { return w.limited(fmt.Sprint("P", w.keys.Add(1)), limit, more) }
	used := func(limit string) string { // once, for 100
		id := fresh(limit, "")
		code := fmt.Sprint("C", w.keys.Add(1))
		w.shop().Add(id, code, `{}`)
		w.shop().Redeem(code, sale)
		return id
	}
	ruled := func(rules string) string { return fresh("", `,"validation_rules":["`+w.rule(rules).ID+`"]`) }
	const first, least = `"1":{"name":"customer.first_order","conditions":{"$is":[true]}}`, `"2":{"name":"order.amount","conditions":{"$more_than_or_equal":[15000]}}`

	f(used(`{"scope":"per_campaign","discount_amount":100}`), ann, wire.KeyBudgetExceeded)
	f(used(`{"scope":"per_campaign","discount_amount":199}`), "", wire.KeyBudgetExceeded)
	f(used(`{"scope":"per_campaign","discount_amount":200}`), ann, "")
	f(used(`{"scope":"per_campaign","order_amount":10000}`), ann, wire.KeyBudgetExceeded)
	f(used(`{"scope":"per_campaign","period":"day","redemptions":1}`), ann, wire.KeyQuantityExceeded)
	hers := used(`{"scope":"per_customer_per_campaign","redemptions":1}`)
	f(hers, ann, wire.KeyQuantityExceeded)
	f(hers, "bob", "")
	f(hers, "", "")
	f(fresh(`{"scope":"per_identifier","identifier":"device","redemptions":1}`, ""), ann, "")
	f(fresh("", `,"start_date":"2099-01-01T00:00:00Z"`), ann, wire.KeyVoucherNotActive)
	f(ruled(`{`+first+`,`+least+`,"logic":"2 and 1"}`), ann, wire.KeyCustomerRulesViolated)
	f(ruled(`{`+first+`,`+least+`,"logic":"2 and 1"}`), "", "")
	f(ruled(`{`+first+`,`+least+`,"logic":"1 or 2"}`), ann, "")
	f(ruled(`{"1":{"name":"redemption.metadata","property":"channel","conditions":{"$is":["app"]}}}`), ann, "")
	if got := ask(ruled(`{`+least+`}`), ann); !got.Valid || len(got.Terms.Needs) != 1 || got.Terms.Needs[0].Least.Value != 15000 {
		t.Errorf("%+v", got)
	}

	w.shop().Create("ONCE", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null,"per_customer":1}}`)
	code := w.shop().Redeem("ONCE", sale).Voucher.ID
	f(code, ann, wire.KeyQuantityExceeded)
	f(code, "", "")
	if _, err := w.qualification.Prospect(t.Context(), w.c, "ONCE", ""); !core.IsKey(err, wire.KeyNotFound) {
		t.Errorf("the text of a code: %v", err)
	}
	narrow := w.c
	narrow.Caller.Role, narrow.Caller.Limits = RoleCheckout, staff.KeyLimits(staff.Checkout, nil)
	if _, err := w.qualification.Prospect(t.Context(), narrow, code, ann); !core.IsKey(err, wire.KeyForbidden) {
		t.Errorf("who reads no customers asks for one: %v", err)
	}
}

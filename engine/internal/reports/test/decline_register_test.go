package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Without it each sale at a till counts as refusals, for the sum, the cart and the customer that the cashier is asked for.
func TestCashierPromptIsNotADecline(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ONCE-EACH", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null,"per_customer":1}}`)
	till := w.Call
	till.Caller.Staff = staff.Till
	ruled := func(code, rule string) {
		made, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, `{"name":"`+code+`","rules":{"1":`+rule+`}}`))
		w.OK(err)
		w.Create(code, `{"discount":{"type":"PERCENT","percent_off":10},"validation_rules":["`+made.ID+`"]}`)
	}
	ruled("FROM-50", `{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]}}`)
	ruled("FIRST-ONLY", `{"name":"customer.first_order","conditions":{"$is":[true]}}`)
	w.Product(`{"source_id":"boots","name":"Boots","price":9000}`)
	ruled("WITH-BOOTS", `{"name":"order.items.any","conditions":{"$is":["boots"]}}`)
	w.Create("SWITCHED-OFF", `{"discount":{"type":"PERCENT","percent_off":10},"active":false}`)
	f := func(c core.Call, code string, want int64) {
		t.Helper()
		out := new(wire.ValidationResponse)
		w.OK(w.Redemption.Validate(t.Context(), c, bootstraptest.Request(w, code, `,"order":{"amount":1000}`), out))
		counts, err := w.Reports.RefusalCounts(t.Context(), w.Call, queries.RefusalCountQuery{})
		w.OK(err)
		got := int64(0)
		for _, row := range counts.Data {
			got += row.Count
		}
		if out.Valid || got != want {
			t.Errorf("%s: valid %v, %d refusals, want %d", code, out.Valid, got, want)
		}
	}
	f(till, "ONCE-EACH", 0)
	f(till, "FROM-50", 0)
	f(till, "FIRST-ONLY", 0)
	f(till, "WITH-BOOTS", 0)
	f(till, "NO-SUCH-CODE", 1)
	f(till, "SWITCHED-OFF", 2)
	f(w.Call, "ONCE-EACH", 3)
	f(w.Call, "FROM-50", 4)
}

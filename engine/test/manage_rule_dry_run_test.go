package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a draft that was tried refuses other orders once it is in force, or a try counts.
func TestRuleDryRun(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(from50)
	w.ruled("Shoes", "SHOES", rule.ID)
	f := func(body string, passed int, want ...string) *wire.ValidationRuleTested {
		t.Helper()
		out, err := w.reports.TestValidationRule(t.Context(), w.c, rule.ID, bootstraptest.Decode[wire.ValidationRuleTest](t, body))
		w.ok(err)
		if out.Total != int64(len(want)) || out.Passed != int64(passed) || len(out.Data) != len(want) {
			t.Fatalf("%s: %+v", body, out)
		}
		for i, one := range out.Data {
			if got := one.Key + " " + one.RuleKey + " " + one.Details; got != want[i] || one.Valid != (got == "  ") {
				t.Errorf("%s: %q, want %q", body, got, want[i])
			}
		}
		return out
	}
	const samples = `"samples":[{"order":{"amount":4999}},{"order":{"amount":6000},"customer":{"source_id":"ann"}},{"metadata":{"a":1}}]`
	out := f(`{`+samples+`}`, 1, "order_rules_violated 1 From 50 euros on", "  ", "missing_order 1 From 50 euros on")
	if c := out.Data[0].Checks; len(c) != 1 || c[0].Actual != "4999" || c[0].Wanted != "at least 5000" {
		t.Errorf("%+v", c)
	}
	f(`{"samples":[{"order":{"amount":"6000"}},{"order":{"amount":"60.00"}},{"order":{"items":[{"source_id":"shoe","quantity":"2","price":"3000"}]}}]}`, 2,
		"  ", "order_rules_violated 1 From 50 euros on", "  ") // as a redemption understands them
	w.shop().Redeem("SHOES", `,"order":{"amount":7000,"items":[{"product_id":"shoe","quantity":2,"price":3500}]},"customer":{"source_id":"ann"},"metadata":{"till":7}`)
	for _, g := range w.core.Shards {
		w.ok(w.domain.Views.WaitFor(t.Context(), g.Index, g.State.LastSeq()))
	}
	draft := `"rules":{"1":{"name":"order.items.count","conditions":{"$is":[2]}},"2":{"name":"redemption.metadata","property":"till","conditions":{"$is":[7]}},
		"3":{"name":"customer.first_order","conditions":{"$is":[true]}},"4":{"name":"redemption.count","conditions":{"$less_than_or_equal":[1]}}`
	f(`{"last":5,`+draft+`,"logic":"1 and 2 and 4 and not 3"}}`, 1, "  ")
	f(`{"last":1,`+draft+`}}`, 0, "customer_rules_violated 3 customer.first_order is 1; expected: 0")
	f(`{"samples":[{"order":{"items":[{"product_id":"a","quantity":2}]},"customer":{"source_id":"new"},"metadata":{"till":7}}],`+draft+`}}`, 1, "  ")
	_, err := w.reports.TestValidationRule(t.Context(), w.c, rule.ID, bootstraptest.Decode[wire.ValidationRuleTest](t, `{}`))
	w.wants(err, wire.KeyInvalidPayload)
	w.shop().Declined("SHOES", under50, wire.KeyOrderRulesViolated)
}

// Without this who is refused, or support, cannot say by which rule, or reads it in a foreign
// language.
func TestDeclinesNameTheRule(t *testing.T) {
	w := newWorld(t, 1)
	rule := w.rule(`{"1":{"name":"order.amount","conditions":{"$more_than":[1]}},"two":{"name":"order.amount","conditions":{"$more_than_equal":[5000]},
		"error":{"message":"From 50 euros on","messages":{"de":"Ab 50 Euro"}}}}`).ID
	w.ruled("Shoes", "SHOES", rule)
	e := w.shop().Declined("SHOES", under50, wire.KeyOrderRulesViolated)
	if e.ValidationRuleID != rule || e.RuleKey != "two" || e.Details != "From 50 euros on" {
		t.Errorf("%+v", e)
	}
	german := w.c
	german.Languages = "fr;q=0.5, pt-BR ;q=0.9, de-AT"
	_, err := w.shop().TryAs(german, "SHOES", under50)
	w.wants(err, wire.KeyOrderRulesViolated)
	if got := err.(*wire.Error).Details; got != "Ab 50 Euro" {
		t.Error(got)
	}
	list, err := w.reports.Refusals(t.Context(), w.c, RefusalQuery{})
	w.ok(err)
	if len(list.Data) == 0 || list.Data[0].ValidationRuleID != rule {
		t.Errorf("%+v", list.Data)
	}
	w.shop().Create("PLAIN", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	out := w.redeemStack("SHOES PLAIN", under50+someWith)
	if e := out.Inapplicable[0].Result.Error; e.ValidationRuleID != rule || e.RuleKey != "two" {
		t.Errorf("%+v", e)
	}
}

package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// declineKeyOf validates a code and returns the key with which it is declined.
func (w *world) declineKeyOf(code, rest string) string {
	w.t.Helper()
	var out wire.ValidationResponse
	w.ok(w.Validate(w.t.Context(), w.c, bootstraptest.Request(w.t, code, rest), &out))
	if out.Valid {
		w.t.Fatalf("%s is valid", code)
	}
	return out.Redeemables[0].Result.Error.Key
}

func TestFailedValidationsAreListedAndErasedOnEveryNode(t *testing.T) {
	cluster := newCluster(t, 2)
	a := cluster.nodes[0]
	a.shop().Create("DISABLED", `{"discount":{"type":"AMOUNT","amount_off":100},"active":false}`)
	for _, name := range []string{"ann", "bob"} {
		_, err := a.put("", `{"source_id":"`+name+`"}`)
		a.ok(err)
	}
	for _, w := range cluster.nodes {
		for _, name := range []string{"ann", "bob", "unknown"} {
			w.declineKeyOf("DISABLED", `,"customer":{"source_id":"`+name+`"},"order":{"amount":900,"source_id":"cart-of-`+name+`"}`)
		}
	}
	wantListed := func(q RefusalQuery, want int64) {
		t.Helper()
		var list *wire.List[wire.Refusal]
		cluster.until("all nodes respond", func() bool {
			list = a.refusalList(q)
			return list.Kept.MissingNodes == nil
		})
		if list.Total != want || want > 0 && list.Data[0].Operation != wire.OperationValidation {
			t.Errorf("%+v: got %+v, want %d validations", q, list.Data, want)
		}
	}
	wantListed(RefusalQuery{}, 0)
	wantListed(RefusalQuery{WithValidations: true}, 4)
	wantListed(RefusalQuery{WithValidations: true, Customer: "ann"}, 2)

	a.ok(a.forget("", "ann"))
	for _, w := range cluster.nodes {
		_, err := w.core.Shards[0].Log.ReadIndex(cluster.ctx)
		w.ok(err)
		w.node.PurgeErased(cluster.ctx)
		if erased, others := w.filesWith([]byte("cart-of-ann")), w.filesWith([]byte("cart-of-bob")); len(erased) > 0 || len(others) == 0 {
			t.Errorf("the erased customer is in %q, and the other one in %q", erased, others)
		}
	}
	wantListed(RefusalQuery{WithValidations: true}, 2)
}

func TestExhaustedLimitPrecedesMinimumAmount(t *testing.T) {
	w := newWorld(t, 1)
	rule, err := w.campaigns.CreateValidationRule(t.Context(), w.c, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"name":"minimum","rules":{"logic":"1","1":{"name":"order.amount","conditions":{"$more_than_or_equal":[3000]}}}}`))
	w.ok(err)
	w.shop().TenPercent("repair", `,"validation_rules":["`+rule.ID+`"],"limits":[{"scope":"per_customer_per_campaign","redemptions":1}]`, "")
	w.shop().Add("repair", "REPAIR", `{"redemption":{"quantity":null}}`)
	w.shop().Redeem("REPAIR", `,"customer":{"source_id":"ann"},"order":{"amount":3000}`)
	for _, c := range []struct {
		customer, want string
	}{
		{"ann", wire.KeyQuantityExceeded},
		{"bob", wire.KeyOrderRulesViolated},
	} {
		cart := `,"customer":{"source_id":"` + c.customer + `"},"order":{"amount":2200}`
		w.shop().Declined("REPAIR", cart, c.want)
		explained, err := w.redemption.Explain(t.Context(), w.c, bootstraptest.Request(w.t, "REPAIR", cart))
		w.ok(err)
		logged := w.refusalList(RefusalQuery{}).Data[0].Key
		if validated := w.declineKeyOf("REPAIR", cart); validated != c.want || explained.Key != c.want || logged != c.want {
			t.Errorf("%+v: validated %s, explained %s, logged %s", c, validated, explained.Key, logged)
		}
	}
}

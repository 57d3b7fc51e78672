package test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a discount goes by the filter that a collection had, or a rule against its old name lets everything pass.
func TestACollectionChanges(t *testing.T) {
	w := bootstraptest.New(t, 1)
	w.Product(`{"source_id":"wine","price":6000}`)
	dear, err := w.Collection(`{"name":"Dear","type":"AUTO_UPDATE","filter":{"price":{"conditions":{"$more_than":[9000]}}}}`)
	w.OK(err)
	rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t, `{"rules":{"1":{"name":"order.items.none","conditions":{"$is":["Dear"]}}}}`))
	w.OK(err)
	w.Add(w.TenPercent("Cheap", `,"validation_rules":["`+rule.ID+`"]`, `,"redemption":{"quantity":null}`).ID, "CHEAP", `{}`)
	update := func(body, key string) {
		t.Helper()
		_, err := w.Campaigns.UpdateProductCollection(t.Context(), w.Call, dear.ID, bootstraptest.Decode[wire.ProductCollectionUpdate](t, body))
		w.Wants(err, key)
	}
	const wine = `,"order":{"items":[{"product_id":"wine"}]}`
	w.Redeem("CHEAP", wine)
	update(`{"filter":{"price":{"conditions":{"$more_than":[5000]}}}}`, "")
	w.Declined("CHEAP", wine, wire.KeyOrderRulesViolated)
	update(`{"name":"Fine"}`, "")
	w.Declined("CHEAP", wine, wire.KeyOrderRulesViolated)
	update(`{"type":"STATIC"}`, wire.KeyNotSupported)
	update(`{"products":[{"id":"wine","object":"product"}]}`, wire.KeyNotSupported)
}

package redemption_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/wire"
)

const cheeseAndWine = `"items":[{"product_id":"cheese","price":2000,"quantity":2},{"product_id":"wine","price":6000}]`

// Without it a discount forgets what its rule excludes: when the rule is saved, the collection changes, or the order does.
func TestRuleScopeSelectsItems(t *testing.T) {
	w := bootstraptest.New(t, 1)
	w.Product(`{"source_id":"wine","metadata":{"kind":"drink"}}`)
	drinks, err := w.Collection(`{"name":"Drinks","type":"AUTO_UPDATE","filter":{"metadata.kind":{"conditions":{"$is":["drink"]}}}}`)
	w.OK(err)
	rule, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](t,
		`{"type":"basic","applicable_to":{"excluded":[{"object":"products_collection","id":"`+drinks.ID+`"}]}}`))
	w.OK(err)
	if string(rule.Rules) != "{}" || rule.Type != "basic" || len(rule.ApplicableTo.Excluded) != 1 || !rule.ApplicableTo.IncludedAll {
		t.Errorf("the rule: %+v", rule)
	}
	w.Add(w.TenPercent("Deli", `,"validation_rules":["`+rule.ID+`"]`, `,"redemption":{"quantity":null}`).ID, "DELI", `{}`)
	off := func(want int64) {
		t.Helper()
		if got := w.Validate("DELI", `,"order":{`+cheeseAndWine+`}`); !got.Valid || got.Order.TotalDiscountAmount != want {
			t.Errorf("%+v, want %d off", got.Order, want)
		}
	}
	update := func(body string) {
		t.Helper()
		_, err := w.Campaigns.UpdateValidationRule(t.Context(), w.Call, rule.ID, bootstraptest.Decode[wire.ValidationRuleUpdate](t, body))
		w.OK(err)
	}
	off(400)
	if got := w.Validate("DELI", `,"order":{`+cheeseAndWine+`}`).Redeemables[0].InapplicableTo; got.Total != 1 || got.Data[0].ID != drinks.ID ||
		got.Data[0].OrderItemIndices == nil || !slices.Equal(*got.Data[0].OrderItemIndices, []int64{1}) {
		t.Errorf("inapplicable_to: %+v", got)
	}
	w.Declined("DELI", `,"order":{"items":[{"product_id":"wine","price":6000}]}`, wire.KeyNoEffect)
	w.Declined("DELI", `,"order":{"amount":10000}`, wire.KeyNoEffect)

	read, err := json.Marshal(rule)
	w.OK(err)
	update(string(read))
	update(`{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1000]}}}}`)
	off(400)
	stored, _ := w.Core.Catalog.View().ValidationRuleByID(w.Call.Caller.Project, rule.ID)
	if copied, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, domain.CopyRule(stored)); err != nil || len(copied.ApplicableTo.Excluded) != 1 {
		t.Errorf("the copy in an export: %+v, %v", copied, err)
	}

	sold := w.Redeem("DELI", `,"order":{"source_id":"o-1",`+cheeseAndWine+`}`)
	w.Redeem("DELI", `,"order":{"source_id":"o-2",`+cheeseAndWine+`}`)
	w.Product(`{"source_id":"wine","metadata":{"kind":"food"}}`)
	update(`{"applicable_to":{}}`)
	off(1000)
	back, err := w.Orders.Return(t.Context(), w.Call, sold.ID, bootstraptest.Decode[wire.ReturnRequest](t, `{"policy":"RECOMPUTE","items":[{"product_id":"cheese"}]}`))
	if w.OK(err); back.Amount != 1800 {
		t.Errorf("for one cheese: %+v", back)
	}
	var changed wire.RedeemResponse
	w.OK(w.Changes.ChangeOrder(t.Context(), w.Call, "o-2", bootstraptest.Decode[wire.OrderChange](t,
		`{"order":{"items":[{"product_id":"wine","price":6000},{"product_id":"cheese","price":2000}]}}`), &changed))
	if changed.Order.TotalDiscountAmount != 200 {
		t.Errorf("after the change: %+v", changed.Order)
	}
}

// Without it a card that is meant for books pays for everything, or a limit that is not built is passed over.
func TestUnsupportedRuleScopeIsRejected(t *testing.T) {
	w := bootstraptest.New(t, 1)
	create := func(targets string) (*wire.ValidationRule, error) {
		var req wire.ValidationRuleCreate
		if err := wire.Decode([]byte(`{"applicable_to":`+targets+`}`), &req); err != nil {
			return nil, err
		}
		return w.Campaigns.CreateValidationRule(t.Context(), w.Call, &req)
	}
	f := func(targets, field string) {
		t.Helper()
		if _, err := create(targets); err == nil || !strings.Contains(err.Error(), field) {
			t.Errorf("%s: %v, want a word about %s", targets, err, field)
		}
	}
	f(`{}`, "rules")
	f(`{"included":[{"object":"product"}]}`, "included[0].id")
	f(`{"included":[{"id":"a","quantity_limit":0}]}`, "included[0].quantity_limit")
	f(`{"included":[{"id":"a","amount_limit":500}]}`, "included[0].amount_limit")
	f(`{"included":[{"id":"a","product_campaign_quantity_limit":5}]}`, "product_campaign_quantity_limit")
	f(`{"included":[{"id":"a","repeat":3}]}`, "included[0].repeat")
	f(`{"excluded":[{"id":"a","effect":"APPLY_TO_CHEAPEST"}]}`, "excluded[0]")

	rule, err := create(`{"included":[{"id":"cheese","repeat":1,"skip_initially":0,"target":"ITEM","strict":false,"product_id":null}]}`)
	w.OK(err)
	w.Add(w.Campaign(`{"name":"Cards","validation_rules":["`+rule.ID+`"],"voucher":{"type":"GIFT_VOUCHER","gift":{"amount":9000}}}`).ID, "CARD", `{}`)
	w.Declined("CARD", `,"order":{`+cheeseAndWine+`}`, wire.KeyOrderRulesViolated)
	w.Ledger("CARD", 9000)
}

// Without it a shop that marks the discounted lines of its cart by the answer marks none, or one that got nothing.
func TestAValidationNamesTheDiscountedLines(t *testing.T) {
	w := bootstraptest.New(t, 1)
	const order = `,"order":{"items":[{"product_id":"wine","price":6000},{"product_id":"cheese","price":2000},{"product_id":"wine","price":900}]}`
	for effect, want := range map[string]string{
		"APPLY_TO_ITEMS":    `[{"object":"product","id":"wine","effect":"APPLY_TO_EVERY","order_item_indices":[0,2]},{"object":"product","id":"ham","effect":"APPLY_TO_EVERY"}]`,
		"APPLY_TO_CHEAPEST": `[{"object":"product","id":"wine","effect":"APPLY_TO_CHEAPEST","order_item_indices":[2]},{"object":"product","id":"ham","effect":"APPLY_TO_CHEAPEST"}]`,
	} {
		w.Create(effect, `{"discount":{"type":"PERCENT","percent_off":10,"effect":"`+effect+`","applicable_to":[{"id":"wine"},{"id":"ham"}]}}`)
		got, err := json.Marshal(w.Validate(effect, order).Redeemables[0].ApplicableTo.Data)
		if w.OK(err); string(got) != want {
			t.Errorf("%s: %s", effect, got)
		}
	}
	_, err := w.Vouchers.CreateVoucher(t.Context(), w.Call, "OWN", bootstraptest.Decode[wire.VoucherCreate](t,
		`{"discount":{"type":"PERCENT","percent_off":10,"effect":"APPLY_TO_ITEMS","applicable_to":[{"id":"wine","effect":"APPLY_TO_CHEAPEST"}]}}`))
	w.Wants(err, wire.KeyInvalidVoucher)
}

package redemption_test

import (
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a shopper reads words for staff, in English, or learns that a code is somebody else's.
func TestDeclinesHaveShopperMessage(t *testing.T) {
	w := newWorld(t, 1)
	const ten = `{"discount":{"type":"PERCENT","percent_off":10}`
	ruled := func(code, rule string) {
		t.Helper()
		made, err := w.Campaigns.CreateValidationRule(t.Context(), w.Call, bootstraptest.Decode[wire.ValidationRuleCreate](w, `{"name":"`+code+`","rules":{"1":`+rule+`}}`))
		w.OK(err)
		w.Create(code, ten+`,"validation_rules":["`+made.ID+`"]}`)
	}
	ruled("FIFTY", `{"name":"order.amount","conditions":{"$more_than_or_equal":[5000]}}`)
	ruled("ABOVE", `{"name":"order.amount","conditions":{"$more_than":[4999]}}`)
	ruled("SMALL", `{"name":"order.amount","conditions":{"$less_than":[500]}}`)
	ruled("OWN", `{"name":"order.amount","conditions":{"$more_than":[4999]},"error":{"message":"Buy more!","messages":{"de":"Kauf mehr!"}}}`)
	ruled("REGULARS", `{"name":"customer.orders.count","conditions":{"$more_than":[5]}}`)
	w.Create("BOBS", ten+`,"holder_id":"`+w.Customer(`{"source_id":"bob"}`).ID+`"}`)
	w.Create("USED", ten+`}`)
	w.Create("EACH", ten+`,"redemption":{"quantity":null,"per_customer":1}}`)
	w.Create("FINE", ten+`}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":250}}`)
	const cart = ofAnn + `,"order":{"amount":1000}`
	w.Redeem("USED", cart)
	w.Redeem("EACH", cart)

	f := func(languages, code, more, want string) {
		t.Helper()
		w.Call.Languages = languages
		verdict := w.Validate(code, cart+more).Redeemables[0].Result
		_, err := w.Try("", code, cart+more)
		decline, _ := err.(*wire.Error)
		if decline == nil || decline.ShopperMessage != want || verdict.Error.ShopperMessage != want || verdict.Details.ShopperMessage != want {
			t.Fatalf("%s in %q: %s and %s", code, languages, jsonOf(t, verdict), jsonOf(t, decline))
		}
		if info, _ := wire.Lookup(decline.Key); decline.Message != info.Message {
			t.Errorf("the message is %q", decline.Message)
		}
	}
	f("", "FIFTY", "", "")
	f("en-GB", "FIFTY", "", "This code requires a minimum order of 50.00 USD.")
	f("fr, DE-at;q=0.8, en;q=0.5", "ABOVE", "", "Dieser Code gilt ab einem Bestellwert von 50,00 USD.")
	f("*", "SMALL", "", "This code is not valid for this order.")
	f("de", "OWN", "", "Kauf mehr!")
	f("en", "REGULARS", "", "This offer is not available to you.")
	f("en", "BOBS", "", "This code is not valid.")
	f("en", "NONE", "", "This code is not valid.")
	f("de", "USED", "", "Dieser Code hat sein Einlöselimit erreicht.")
	f("en", "EACH", "", "You have already used this offer.")
	f("en", "CARD", paidBy(300), "This gift card has only 2.50 USD left.")

	if behind := w.validateAll(naming("USED", "FINE"), ofAnn[1:]).Redeemables[1]; behind.Result.Details.ShopperMessage != "Please remove the invalid code first." {
		t.Errorf("%s", jsonOf(t, behind))
	}
	some, err := w.redeemAll(naming("USED", "FINE"), cart[1:], `"options":{"application_mode":"PARTIAL"}`)
	if w.OK(err); some.Inapplicable[0].Result.Error.ShopperMessage != "This code has reached its usage limit." {
		t.Errorf("%s", jsonOf(t, some))
	}
}

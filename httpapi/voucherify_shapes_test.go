package httpapi

import (
	"strings"
	"testing"
)

// shaped asks a real engine with a key.
type shaped struct {
	*realServer
	by string
}

func startShaped(t *testing.T, defaults string) *shaped {
	n := startReal(t)
	n.must("", "", put, "/v1/project", `{"defaults":"`+defaults+`"}`)
	return &shaped{n, n.key(`{"name":"shop","role":"ADMIN"}`)}
}

// answers wants each of the texts in the answer, and none of those that begin with "!".
func (n *shaped) answers(method, path, body string, texts ...string) string {
	n.t.Helper()
	status, response := n.ask(n.by, method, path, body)
	for _, text := range texts {
		if lacked, not := strings.CutPrefix(text, "!"); status != 200 || strings.Contains(response, lacked) == not {
			n.t.Errorf("%s %s, wanted %s: %d %s", method, path, text, status, response)
		}
	}
	return response
}

// Without this an SDK of Voucherify reads 0 and {} where it has read null, or a program that was written for a release, or the
// console, misses what it was promised.
func TestEmptyFieldsByProjectDefaults(t *testing.T) {
	all := func(n *shaped, left string) {
		t.Helper()
		n.answers(post, "/v1/customers", `{"source_id":"ann"}`, left+`"metadata":{}`, left+`"assets"`, `"system_metadata":{}`)
		n.answers(post, "/v1/campaigns", `{"name":"sale of `+n.by[:5]+`","campaign_type":"PROMOTION"}`, left+`"metadata":{}`, left+`"vouchers_count":0`)
		n.answers(post, "/v1/validation-rules", `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[5]}}}}`, left+`"applicable_to"`, left+`"assignments_count":0`)
		n.answers(post, "/v1/orders", `{"source_id":"1","amount":100,"items":[{"product_id":"pot","quantity":1}]}`,
			left+`"total_discount_amount":0`, left+`"initial_amount"`, left+`"subtotal_amount":0`, `"total_amount":100`)
		n.answers(get, "/v1/orders/1", "", left+`"discount_amount":0`, left+`"metadata":{}`)
		n.answers(post, "/v1/qualifications", `{"order":{"amount":100}}`, left+`"initial_amount"`)
		n.answers(post, "/v1/customers", `{"source_id":"gone"}`)
		n.answers(post, "/v1/customers/gone/permanent-deletion", `{}`, left+`"order_events":0`, `"customer":1`)
	}
	all(startShaped(t, "2027-01"), "")
	n := startShaped(t, "voucherify")
	all(n, "!")

	// What says something stays.
	n.answers(post, "/v1/customers", `{"source_id":"bob","metadata":{"visits":0}}`, `"metadata":{"visits":0}`)
	n.answers(get, "/v1/customers/ann", "", `"assets"`, `"metadata":{}`)
	n.answers(post, "/v1/orders", `{"source_id":"2","discount_amount":5,"items":[{"product_id":"pot","price":50},{"product_id":"bag","price":0}]}`,
		`"total_discount_amount":5`, `"subtotal_amount":0`)
	const more = `{"name":"order.amount","conditions":{"$more_than":[5]}}`
	n.answers(post, "/v1/validation-rules", `{"rules":{"1":`+more+`,"2":`+more+`}}`, `"logic":"1 and 2"`)
	n.answers(post, "/v1/validation-rules", `{"rules":{"1":`+more+`,"2":`+more+`,"logic":"1 or 2"},"applicable_to":{"included":[{"object":"product","source_id":"pot"}]}}`,
		`"logic":"1 or 2"`, `"included":[{`, `!"excluded"`)
	n.by = "owner"
	all(n, "")
}

// Without this a shop that has moved over gets codes that its tills do not take, or does not see the rule that a code follows.
func TestCampaignByProjectDefaults(t *testing.T) {
	const tenOff = `"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1000}}`
	both := func(n *shaped, theirs, ours string) {
		t.Helper()
		n.must("rule", "id", post, "/v1/validation-rules", `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[5]}}}}`)
		n.answers(post, "/v1/campaigns", `{"name":"ten","type":"AUTO_UPDATE","validation_rules":["{rule}"],`+tenOff+`}`,
			theirs+`"pattern":"########"`, theirs+`"use_voucher_metadata_schema":true`, ours+`"effect"`)
		n.must("code", "code", post, "/v1/campaigns/ten/vouchers", `{"metadata":{"shelf":7}}`)
		if short := len(n.ids["code"]) == 8; short != (theirs == "") {
			t.Errorf("the code is %s", n.ids["code"])
		}
		// A copy changes nothing, nor does naming the effect: the code goes on following its campaign.
		read := n.answers(get, "/v1/vouchers/{code}", "", theirs+`"related_object_type":"campaign"`, ours+`"effect"`)
		n.answers(put, "/v1/vouchers/{code}", read, `"amount_off":1000`)
		n.answers(put, "/v1/vouchers/{code}", `{"discount":{"effect":"APPLY_TO_ORDER"}}`, ours+`"effect"`)
		n.answers(post, "/v1/publications", `{"campaign":{"name":"ten"},"customer":{"source_id":"ann"}}`, `"assets":{`, `"qr":{`, ours+`"effect"`)
		n.answers(post, "/v1/campaigns", `{"name":"cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":1000}}}`, `"length":12`)
		response := n.answers(post, "/v1/validations", `{"redeemables":[{"object":"voucher","id":"{code}"}],"customer":{"source_id":"ann"},"order":{"amount":5000}}`, `"valid":true`, theirs+`"shelf":7`)
		if named := strings.Count(response, `"object":"customer"`) == 2; named != (theirs == "") {
			t.Errorf("the orders of a validation: %s", response)
		}
	}
	both(startShaped(t, "2027-01"), "!", "")
	n := startShaped(t, "voucherify")
	both(n, "", "!")

	checkout := &shaped{n.realServer, n.key(`{"name":"till","role":"CHECKOUT"}`)}
	checkout.answers(post, "/v1/validations", `{"redeemables":[{"object":"voucher","id":"{code}"}],"order":{"amount":5000}}`, `"valid":true`, `!"shelf"`)

	n.must("project", "id", get, "/v1/project", "")
	n.must("", "", post, "/management/v1/projects/{project}/metadata-schemas", `{"related_object":"voucher","properties":{"size":{"type":"number"}}}`)
	const large = `{"name":"large","metadata":{"size":"L"},` + tenOff
	rejected := func(method, path, body string) {
		t.Helper()
		if status, response := n.ask(n.by, method, path, body); status != 400 || !strings.Contains(response, "size") {
			t.Errorf("%s: %d %s", body, status, response)
		}
	}
	rejected(post, "/v1/campaigns", large+`}`)
	rejected(put, "/v1/campaigns/ten", `{"metadata":{"size":"L"}}`)
	n.answers(post, "/v1/campaigns", large+`,"use_voucher_metadata_schema":false}`, `"use_voucher_metadata_schema":false`)
}

// Without this a SKU that nobody has changed tells a client of Voucherify that it was, or a program that was written for a
// release misses the date.
func TestNewSKUUpdatedByProjectDefaults(t *testing.T) {
	for defaults, want := range map[string]string{"2027-01": `"updated_at"`, "voucherify": `!"updated_at"`} {
		n := startShaped(t, defaults)
		n.answers(post, "/v1/products", `{"source_id":"pot","name":"Pot"}`, `!"updated_at"`)
		n.answers(post, "/v1/products/pot/skus", `{"source_id":"pot-l","sku":"Large"}`, want)
	}
}

package httpapi

import (
	"strings"
	"testing"
)

// The key of a shop lies on a web server. Without it the shop cannot tell its orders, or whoever finds the key makes codes and
// money.
func TestShopKeyPermissions(t *testing.T) {
	n := startReal(t)
	n.must("", "", post, "/v1/campaigns", `{"name":"Presents","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":0}}}`)
	n.must("", "", post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Presents","min_amount":1000,"max_amount":25000}}`)
	n.must("", "", post, "/v1/vouchers/CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":500}}`)
	key := n.key(`{"role":"SHOP"}`)
	f := func(want int, method, path, body string) string {
		t.Helper()
		status, response := n.ask(key, method, path, body)
		if status != want {
			t.Errorf("%s %s: %d %s", method, path, status, response)
		}
		return response
	}
	f(200, get, "/v1/project", ``)
	f(200, post, "/v1/products", `{"source_id":"pot","price":1900}`)
	f(200, post, "/v1/customers", `{"source_id":"ann"}`)
	f(200, post, "/v1/orders", `{"source_id":"1","amount":1000,"status":"PAID"}`)
	f(200, post, "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"CARD"}],"order":{"source_id":"2","amount":1000}}`)
	f(200, post, "/v1/orders/2/changes", `{"order":{"amount":2000}}`)
	f(200, post, "/v1/orders", `{"source_id":"2","status":"CANCELED"}`)
	for path, rows := range map[string]string{"/v1/orders/import": `[{"source_id":"old","amount":5,"past":true}]`,
		"/v1/customers/bulk/async": `[{"source_id":"bob"}]`, "/v1/products/bulk/async": `[{"source_id":"cup"}]`} {
		status, response := n.ask(key, post, path, rows)
		_, job, named := strings.Cut(response, `"async_action_id":"`)
		if status >= 300 || !named {
			t.Fatalf("%s: %d %s", path, status, response)
		}
		job, _, _ = strings.Cut(job, `"`)
		f(200, get, "/v1/async-actions/"+job, ``)
	}

	f(403, post, "/v1/vouchers/MINE", `{"discount":{"type":"PERCENT","percent_off":100}}`)
	f(403, post, "/v1/campaigns", `{"name":"Mine"}`)
	f(403, post, "/v1/vouchers/CARD/balance", `{"amount":1}`)
	f(403, post, "/v1/products", `{"source_id":"pot","gift_card":{"campaign":"Presents","min_amount":1,"max_amount":25000}}`)
	f(403, get, "/v1/vouchers", ``)
	f(403, put, "/v1/project", `{"card_sales_a_day":1}`)
	f(403, post, "/v1/keys", `{}`)

	sale := func(number string) string {
		return `{"source_id":"` + number + `","status":"PAID","items":[{"source_id":"present","quantity":1,"price":5000}]}`
	}
	f(403, post, "/v1/orders", sale("3"))
	n.must("", "", put, "/v1/project", `{"card_sales_a_day":9999}`)
	f(200, post, "/v1/orders", sale("3"))
	f(403, post, "/v1/orders", sale("4"))
}

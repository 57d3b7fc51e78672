package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestUnknownFieldsAreRejected(t *testing.T) {
	s := startRecommendedShop(t)

	cart := sneakerCart("o", "CREATED", "TEN")

	for _, c := range []struct{ path, body, field, suggestion string }{
		{"/v1/redemptions", withFields(cart, `"expectedTotal":1`), "expectedTotal", `"expected_total"`},
		{"/v1/redemptions", withFields(cart, `"codes":["TEN"]`), "codes", "redeemables"},
		{"/v1/redemptions", withFields(cart, `"paid":true`), "paid", "valid fields"},
		{"/v1/validations", strings.Replace(cart, "promotions", "promotion", 1), "options.automatic_promotion", `"automatic_promotions"`},
		{"/v1/validations", strings.Replace(cart, `"product_id":"cap"`, `"productId":"cap"`, 1), "order.items[1].productId", `"product_id"`},
		{"/v1/validations", strings.Replace(cart, `"product_id":"cap"`, `"product_id":"cap","name":"Cap"`, 1), "order.items[1].name", `"product.name"`},
		{"/v1/validations", strings.Replace(cart, `"product_id":"cap"`, `"product_id":"cap","colour":"red"`, 1), "order.items[1].colour", "metadata, returned_quantity"},
		{"/v1/validations", strings.Replace(cart, `"product_id":"cap"`, `"id":"cap"`, 1), "order.items[1].id", `"product_id"`},
		{"/v1/qualifications", `{"scenario":"ALL","options":{"limit":5,"sorting":"BEST_DEAL"}}`, "options.sorting", `"sorting_rule"`},
		{"/v1/orders", `{"source_id":"o","state":"PAID"}`, "state", `"status"`},
		{"/v1/vouchers/LATER", `{"gift":{"amount":1},"draft":true}`, "draft", "is not known"},
	} {
		got := s.has(s.call("first", post, c.path, c.body), jsonFields{"key": wire.KeyInvalidPayload, "field": c.field})
		if !strings.Contains(got["details"], c.suggestion) {
			t.Errorf("details of %s = %q, want %s", c.field, got["details"], c.suggestion)
		}
	}

	item := withoutPromotions(cart)
	batch := s.admin(post, "/v1/redemptions/batch", `{"redemptions":[`+withFields(item, `"colour":1`)+","+item+`]}`)
	s.has(batch, jsonFields{"results.0.error.field": "colour", "results.1.status": "200"})
}

func TestLineIDIsIgnoredBesideAProductAndAfterPayment(t *testing.T) {
	s := startRecommendedShop(t)

	for path, body := range map[string]string{
		"/v1/validations": `{"options":{"automatic_promotions":true},"order":{"items":[{"id":"1","product_id":"cap","price":100}]}}`,
		"/v1/orders":      `{"source_id":"o","status":"PAID","items":[{"id":"1","price":100}]}`,
	} {
		s.has(s.admin(post, path, body), jsonFields{"key": ""})
	}
}

func TestRequestsAfterPaymentRejectOnlyLookalikes(t *testing.T) {
	s := startRecommendedShop(t)

	const sale = `{"sold":true,"redeemables":[{"object":"voucher","id":"TEN","given":{"amount":100}}],"order":{"source_id":"sold","amount":1000,%s}}`

	for _, c := range []struct{ method, path, body string }{
		{post, "/v1/redemptions", sale},
		{post, "/v1/orders/sold/changes", sale},
		{post, "/v1/orders", `{"source_id":"written","status":"PAID","amount":1000,%s}`},
		{put, "/v1/orders/written", `{"status":"CANCELED",%s}`},
	} {
		for _, lookalike := range []string{`"currency_code":"JPY"`, `"discountAmount":500`, `"items":[{"productId":"wine","price":1000}]`} {
			s.has(s.call("first", c.method, c.path, fmt.Sprintf(c.body, lookalike)), jsonFields{"key": wire.KeyInvalidPayload})
		}

		if status, text := s.send("first", c.method, c.path, fmt.Sprintf(c.body, `"created_by":"ann","account":7`)); status != 200 {
			t.Errorf("%s %s: status = %d: %s", c.method, c.path, status, text)
		}
	}
}

func TestFieldsOfVoucherifyAreKnown(t *testing.T) {
	s := startRecommendedShop(t)

	for path, body := range map[string]string{
		"/v1/campaigns":        `{"name":"Codes","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":1},"code_config":{"initial_count":1}}}`,
		"/v1/qualifications":   `{"mode":"BASIC","order":{"referrer":{"source_id":"bob"},"items":[{"id":"ordli_1","price":1}]}}`,
		"/v1/validation-rules": `{"name":"Blue","applicable_to":{"included":[{"object":"sku","source_id":"blue","product_source_id":"pot"}]}}`,
	} {
		if status, text := s.send("first", post, path, body); status != 200 {
			t.Errorf("%s: status = %d: %s", path, status, text)
		}
	}
}

func TestVoucherifyProjectsListIgnoredFields(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(put, "/v1/project", `{"defaults":"voucherify"}`)

	headerOf := func(body string) string {
		status, text, response := s.asStaff("", post, "/v1/redemptions", body, "X-App-Id", "first", "X-App-Token", goodToken)
		if status != 200 {
			t.Fatalf("status = %d: %s", status, text)
		}

		return response.Header.Get(headerIgnoredFields)
	}

	cart := sneakerCart("o", "CREATED", "TEN")

	for body, want := range map[string]string{
		cart: "",
		withFields(cart, `"channel":1,"a,\r\nü":"secret"`):              "channel, a%2C%0D%0A%C3%BC",
		strings.ReplaceAll(cart, `"price"`, `"colour":"red","price"`):   "order.items[0].colour",
		strings.ReplaceAll(cart, `"price"`, `"adjustments":[],"price"`): "",
	} {
		if got := headerOf(body); got != want {
			t.Errorf("header = %q, want %q", got, want)
		}
	}

	s.has(s.call("first", post, "/v1/redemptions", withFields(cart, `"expectedTotal":1`)), jsonFields{"field": "expectedTotal"})

	for i := range 1000 {
		cart = withFields(cart, fmt.Sprintf(`"extra%d":1`, i))
	}

	if got := headerOf(cart); len(got) > ignoredFieldsBytesMax || !strings.HasPrefix(got, "extra999, extra998") {
		t.Errorf("header for many fields = %q", got)
	}
}

// A new route must report its unknown fields, and accept its own responses.
func TestEveryRouteChecksUnknownFields(t *testing.T) {
	n := startPlantedShop(t)

	for _, r := range allRoutes() {
		if r.body != bodyJSON || r.access <= accessToken || r.access >= accessClient {
			continue
		}

		path, body := walkPaths.Replace(r.path), `{"zebra":"x"}`
		if known, ok := walkBodies[r.name]; ok {
			body = withFields(known, `"zebra":"x"`)
		}

		followsPayment := r.name == "orders.put" || r.name == "orders.update"

		if status, _ := n.send("olga", r.method, path, body); status < 400 && !followsPayment {
			t.Errorf("%s accepts an unknown field", r.name)
		}

		if r.method == put {
			n.checkEcho(r.name, path)
		}
	}
}

func (n *team) checkEcho(route, path string) {
	status, stored := n.send("olga", get, path, "")
	if status != 200 {
		return // the route has no GET, or the shop no such object
	}

	if _, response := n.send("olga", put, path, stored); strings.Contains(response, "is not known") {
		n.t.Errorf("%s rejects its own response: %s", route, response)
	}
}

func TestKnownFieldsWithoutEffectAreListed(t *testing.T) {
	const both = "order.customer_id, order.discount_amount"

	s := startRecommendedShop(t)

	redeem := func(number, fields string) string {
		return `{"redeemables":[{"object":"voucher","id":"TEN"}],"order":{"source_id":"` + number + `","amount":5000,` + fields + `}}`
	}

	for _, c := range []struct{ path, body, want string }{
		{"/v1/validations", redeem("o", `"customer_id":"ann","discount_amount":500`), "order.discount_amount"},
		{"/v1/validations", redeem("o", `"customer_id":null,"discount_amount":0`), ""},
		{"/v1/redemptions", redeem("o", `"customer_id": "ann","discount_amount": 500`), "order.discount_amount"},
		{"/v1/orders/o/changes", `{"order":{"customer_id":"ann","discount_amount":500,"amount":6000}}`, both},
		{"/v1/redemptions", withFields(redeem("old", `"discount_amount":500`), `"past":true,"created_at":"2020-01-01T00:00:00Z"`), ""},
		{"/v1/orders", `{"source_id":"written","customer_id":"ann","amount":5000,"discount_amount":500}`, ""},
	} {
		status, text, response := s.asStaff("", post, c.path, c.body, "X-App-Id", "first", "X-App-Token", goodToken)
		if status != 200 {
			t.Fatalf("%s %s: status = %d: %s", c.path, c.body, status, text)
		}

		if got := response.Header.Get(headerIgnoredFields); got != c.want {
			t.Errorf("%s %s: header = %q, want %q", c.path, c.body, got, c.want)
		}
	}
}

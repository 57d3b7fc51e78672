package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestRecommendedDefaultsRejectUnknownFields(t *testing.T) {
	s := startRecommendedShop(t)
	cart := sneakerCart("o", "CREATED", "TEN")

	for _, c := range []struct{ path, body, field, suggestion string }{
		{"/v1/redemptions", withFields(cart, `"expectedTotal":1`), "expectedTotal", `"expected_total"`},
		{"/v1/redemptions", withFields(cart, `"codes":["TEN"]`), "codes", "redeemables"},
		{"/v1/redemptions", withFields(cart, `"paid":true`), "paid", "valid fields"},
		{"/v1/validations", strings.Replace(cart, "promotions", "promotion", 1), "options.automatic_promotion", `"automatic_promotions"`},
		{"/v1/validations", strings.Replace(cart, `"product_id":"cap"`, `"productId":"cap"`, 1), "order.items[1].productId", `"product_id"`},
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

func TestOtherProjectsListIgnoredFields(t *testing.T) {
	s := startRecommendedShop(t)
	s.admin(put, "/v1/project", `{"defaults":"scrip"}`)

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
		withFields(cart, `"expectedTotal":1,"a,\r\nü":"secret"`):        "expectedTotal, a%2C%0D%0A%C3%BC",
		strings.ReplaceAll(cart, `"price"`, `"colour":"red","price"`):   "order.items[0].colour",
		strings.ReplaceAll(cart, `"price"`, `"adjustments":[],"price"`): "",
	} {
		if got := headerOf(body); got != want {
			t.Errorf("header = %q, want %q", got, want)
		}
	}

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
	n.want(200, "olga", put, "/v1/project", `{"defaults":"2027-01"}`)

	for _, r := range routes() {
		if r.body != bodyJSON || r.access <= accessToken || r.access >= accessClient {
			continue
		}

		path, body := walkPaths.Replace(r.path), `{"zebra":"x"}`
		if known, ok := walkBodies[r.name]; ok {
			body = withFields(known, `"zebra":"x"`)
		}

		if status, _ := n.send("olga", r.method, path, body); status < 400 {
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
		{"/v1/validations", redeem("o", `"customer_id":"ann","discount_amount":500`), both},
		{"/v1/validations", redeem("o", `"customer_id":null,"discount_amount":0`), ""},
		{"/v1/redemptions", redeem("o", `"customer_id": "ann","discount_amount": 500`), both},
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

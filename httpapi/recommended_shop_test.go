package httpapi

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

// recommendedShop is a project with the recommended defaults, 30% off sneakers, the 10% code TEN and the gift
// card CARD. Its requests use a SHOP key unless they name another caller.
type recommendedShop struct{ *team }

// jsonFields holds the values of a response by path, such as "order.items.0.amount".
type jsonFields map[string]string

func startRecommendedShop(t *testing.T) recommendedShop {
	t.Helper()

	s := recommendedShop{startTeam(t, "null")}
	s.admin(post, "/v1/vouchers/TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	s.admin(post, "/v1/vouchers/CARD", `{"gift":{"amount":2500}}`)
	s.admin(post, "/v1/campaigns", `{"name":"Sneakers","campaign_type":"PROMOTION","automatic":true,"sale":true,"promotion":{"tiers":[{"name":"Sneaker sale",
		"action":{"discount":{"type":"PERCENT","percent_off":30,"effect":"APPLY_TO_ITEMS","applicable_to":[{"source_id":"sneaker"}]}}}]}}`)

	for _, role := range []string{"SHOP", "CHECKOUT"} {
		key := s.admin(post, "/v1/keys", `{"role":"`+role+`"}`)
		s.sessions[role] = key["app_id"] + " " + key["app_token"]
	}

	return s
}

// call returns the fields of a response, which may be an error.
func (s recommendedShop) call(who, method, path, body string, header ...string) jsonFields {
	s.t.Helper()

	status, text := s.send(who, method, path, body, header...)

	response, err := shopsim.ParseResponse(status, []byte(text))
	if err != nil {
		s.t.Fatal(err)
	}

	return response.Fields
}

func (s recommendedShop) admin(method, path, body string) jsonFields {
	s.t.Helper()

	return s.has(s.call("first", method, path, body), jsonFields{"outcome": ""})
}

// post sends a request of the shop, and checks its response.
func (s recommendedShop) post(path, body string, want jsonFields, header ...string) jsonFields {
	s.t.Helper()

	return s.has(s.call("SHOP", post, path, body, header...), want)
}

func (s recommendedShop) get(path string, want jsonFields) jsonFields {
	s.t.Helper()

	return s.has(s.call("first", get, path, ""), want)
}

// has requires the given values, where "" means absent.
func (s recommendedShop) has(got, want jsonFields) jsonFields {
	s.t.Helper()

	for _, path := range slices.Sorted(maps.Keys(want)) {
		if got[path] != want[path] {
			s.t.Errorf("%s = %q, want %q %s", path, got[path], want[path], got["details"])
		}
	}

	return got
}

// wantEvents requires the number of an order's events of one type.
func (s recommendedShop) wantEvents(order, kind string, want int) {
	s.t.Helper()

	events, got := s.get("/v1/events?limit=100", jsonFields{"has_more": "false"}), 0

	for path, number := range events {
		if event, ok := strings.CutSuffix(path, "data.order_source_id"); ok && number == order && events[event+"type"] == kind {
			got++
		}
	}

	if got != want {
		s.t.Errorf("%s has %d %s events, want %d", order, got, kind, want)
	}
}

// sneakerCart costs 90.00, or 81.00 with TEN.
func sneakerCart(order, status string, codes ...string) string {
	var redeemables []string
	for _, code := range codes {
		redeemables = append(redeemables, fmt.Sprintf(`{"object":"voucher","id":%q}`, code))
	}

	return fmt.Sprintf(`{"options":{"automatic_promotions":true},"redeemables":[%s],"customer":{"source_id":"ann"},
		"order":{"source_id":%q,"status":%q,"items":[{"product_id":"sneaker","price":10000,"metadata":{"note":"for Bo"}},{"product_id":"cap","price":2000}]}}`,
		strings.Join(redeemables, ","), order, status)
}

func withFields(body, fields string) string { return "{" + fields + "," + body[1:] }

func withoutPromotions(body string) string {
	return strings.Replace(body, `"automatic_promotions":true`, "", 1)
}

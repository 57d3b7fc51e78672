package httpapi

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// Ann is a customer whom the shop knows well. Each of her values begins with "told", and a request for her says one of her names.
const (
	annWhole = `{"source_id":"told-77","email":"told@shop.example","name":"told Ann Lee","phone":"+353871234567","description":"told","birthdate":"1990-01-01",
		"address":{"city":"told-city","line_1":"told-street"},"metadata":{"size":"told-size"}}`
	annSent  = `"customer":{"email":"told@shop.example"}`
	annOrder = `"order":{"amount":2000,"source_id":"{ORDER}","metadata":{"deliver_to":"told-street"},"items":[{"product_id":"p","quantity":2,"price":1000,"metadata":{"engraving":"told"}}]},
		"metadata":{"gift_for":"told-friend"},"tracking_id":"told-77"`
)

// checkoutCases has each route that a key of a checkout may call, with a request that names Ann by her e-mail address or what she has used.
var checkoutCases = []givingCase{
	{"validations.create", post, "/v1/validations", `{"redeemables":[{"object":"voucher","id":"SAVE"}],"order":{"amount":2000},` + annSent + `}`},
	{"validations.create", post, "/v1/validations", `{"redeemables":[{"object":"voucher","id":"SAVE"}],"session":{"type":"LOCK","key":"s1"},"order":{"amount":2000},` + annSent + `}`},
	{"vouchers.release_session", del, "/v1/vouchers/SAVE/sessions/s1", ``},
	{"sessions.end", del, "/v1/sessions/s1", ``},
	{"explain", post, "/v1/explain", `{"redeemables":[{"object":"voucher","id":"SAVE"},{"object":"voucher","id":"RULED"}],"order":{"amount":2000},` + annSent + `}`},
	{"find", post, "/v1/find", `{"text":"told@shop.example"}`},
	{"find", post, "/v1/find", `{"text":"{USED}"}`},
	{"find", post, "/v1/find", `{"text":"SAVE"}`},
	{"vouchers.get", get, "/v1/vouchers/SAVE", ``},
	{"vouchers.get", get, "/v1/vouchers/CARD-ANN", ``},
	{"vouchers.timeline", get, "/v1/vouchers/SAVE/timeline", ``},
	{"vouchers.timeline", get, "/v1/vouchers/CARD-ANN/timeline", ``},
	{"vouchers.validate", post, "/v1/vouchers/SAVE/validate", `{"order":{"amount":2000},` + annSent + `}`},
	{"vouchers.validate", post, "/v1/vouchers/RULED/validate", `{"order":{"amount":2000},` + annSent + `}`},
	{"vouchers.redemptions", get, "/v1/vouchers/SAVE/redemption", ``},
	{"vouchers.publications", get, "/v1/vouchers/CARD-ANN/publications", ``},
	{"validation_rules.test", post, "/v1/validation-rules/{RULE}/test", `{"samples":[{"order":{"amount":2000},` + annSent + `}]}`},
	{"validation_rules.validate", post, "/v1/validation-rules/{RULE}/validation", `{"order":{"amount":2000},` + annSent + `}`},
	{"promotions.validate", post, "/v1/promotions/validation", `{"order":{"amount":2000},` + annSent + `}`},
	{"prices.list", post, "/v1/prices", `{"order":{"items":[{"source_id":"tea","price":2000}]},` + annSent + `}`},
	{"qualifications.create", post, "/v1/qualifications", `{"order":{"amount":2000},` + annSent + `}`},
	{"qualifications.create", post, "/v1/qualifications", `{"scenario":"CUSTOMER_WALLET","order":{"amount":2000},` + annSent + `}`},
	{"qualifications.vouchers", post, "/v1/vouchers/qualification", `{"order":{"amount":2000},` + annSent + `}`},
	{"qualifications.campaigns", post, "/v1/campaigns/qualification", `{"order":{"amount":2000},` + annSent + `}`},
	{"members.rewards", get, "/v1/loyalties/members/POINTS/rewards", ``},
	{"promotions.validate_tier", post, "/v1/promotions/tiers/{TIER}/validation", `{"order":{"amount":2000},` + annSent + `}`},
	{"loyalty_tiers.of_member", get, "/v1/loyalties/members/POINTS/tiers", ``},
	{"oauth.introspect", post, "/v1/oauth/introspect", `token=sat_1`},
	{"oauth.revoke", post, "/v1/oauth/token/revoke", `token=sat_1`},
	{"project.get", get, "/v1/project", ``},
	{"branches.list", get, "/v1/branches", ``},
	{"branches.get", get, "/v1/branches/north", ``},
	{"till.day", get, "/v1/till/day", ``},
	{"till.sale", get, "/v1/till/sales/{SALE}", ``},
	{"till.promotions", post, "/v1/till/promotions", `{"order":{"amount":2000},` + annSent + `}`},

	{"redemptions.create", post, "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"SAVE"}],"order":{"amount":2000},` + annSent + `}`},
	{"redemptions.create", post, "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"SAVE"},{"object":"voucher","id":"SAVE-2"}],"order":{"amount":2000},` + annSent + `}`},
	{"redemptions.create", post, "/v1/redemptions?dry=true", `{"redeemables":[{"object":"voucher","id":"SAVE"}],"order":{"amount":2000},` + annSent + `}`},
	{"redemptions.create", post, "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"SAVE"}],"order":{"source_id":"USED","amount":2000},` + annSent + `}`}, // sent again
	{"redemptions.batch", post, "/v1/redemptions/batch", `{"redemptions":[{"redeemables":[{"object":"voucher","id":"SAVE"}],` + annSent + `},
		{"redeemables":[{"object":"voucher","id":"SAVE"}],"customer":{"source_id":"bob","name":"Bob"}}]}`},
	{"vouchers.redeem", post, "/v1/vouchers/SAVE/redemption", `{"order":{"amount":2000},` + annSent + `}`},
	{"promotions.redeem_tier", post, "/v1/promotions/tiers/{TIER}/redemption", `{"order":{"amount":2000},` + annSent + `}`},
	{"members.redeem", post, "/v1/loyalties/members/POINTS/redemption", `{"reward":{"id":"{REWARD}"}}`},
	{"members.of_program.redeem", post, "/v1/loyalties/{CLUB}/members/POINTS/redemption", `{"reward":{"id":"{REWARD}"}}`},
	{"vouchers.activate", post, "/v1/vouchers/BLANK/activation", `{"amount":2500,"source_id":"17"}`},
	{"orders.change", post, "/v1/orders/USED-3/changes", `{"order":{"amount":1900}}`},
	{"redemptions.returns", post, "/v1/redemptions/{USED-3}/returns", `{"items":[{"line":0,"quantity":1}]}`},
	{"orders.returns", post, "/v1/orders/USED-4/returns", `{"items":[{"line":0,"quantity":1}]}`},
	{"orders.rollbacks", post, "/v1/orders/USED-4/rollbacks", `{}`},
	{"redemptions.rollback", post, "/v1/redemptions/{USED}/rollback", `{}`},
	{"redemptions.rollbacks", post, "/v1/redemptions/{USED-2}/rollbacks", `{}`},
}

func (n *realServer) prepareAnn() {
	n.t.Helper()
	n.must("ANN", "id", post, "/v1/customers", annWhole)
	n.must("", "", post, "/v1/branches", `{"source_id":"north","name":"North"}`)
	n.must("RULE", "id", post, "/v1/validation-rules", `{"name":"r","rules":{"1":{"name":"customer.metadata","property":"size","conditions":{"$is":["L"]}},"logic":"1"}}`)
	const named = `"metadata":{"Recipient name":"told Ann Lee","card":"blue"}` // as lists of cards were imported
	const discount = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`
	for _, code := range []string{"SAVE", "SAVE-2", "RULED"} {
		n.must("", "", post, "/v1/vouchers/"+code, discount[:len(discount)-1]+","+named+"}")
	}
	n.must("", "", post, "/v1/validation-rules/{RULE}/assignments", `{"voucher":"RULED"}`)
	n.must("", "", post, "/v1/campaigns", `{"name":"Thanks","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	n.must("", "", post, "/v1/vouchers/CARD-ANN", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},`+named+`}`)
	n.must("", "", post, "/v1/publications", `{"customer":{"source_id":"told-77"},"voucher":{"code":"CARD-ANN"},"metadata":{"by":"told-letter"}}`)
	n.must("", "", post, "/v1/campaigns/Thanks/vouchers/BLANK", `{"gift":{"amount":0},`+named+`}`)
	n.must("", "", post, "/v1/products", `{"source_id":"present","gift_card":{"campaign":"Thanks","min_amount":1,"max_amount":5000}}`)
	n.must("", "", put, "/v1/project", `{"card_sales_a_day":5000}`)
	n.must("PROMOTION", "id", post, "/v1/campaigns", `{"campaign_type":"PROMOTION","name":"Summer"}`)
	n.must("TIER", "id", post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"t","action":{"discount":{"type":"AMOUNT","amount_off":100}}}`)
	n.must("CLUB", "id", post, "/v1/loyalties", `{"name":"Club","type":"AUTO_UPDATE","voucher":{"loyalty_card":{"points":100}}}`)
	n.must("", "", post, "/v1/campaigns/{CLUB}/vouchers/POINTS", `{`+named+`}`)
	n.must("", "", post, "/v1/publications", `{"customer":{"source_id":"told-77"},"voucher":{"code":"POINTS"}}`)
	n.must("COUPONS", "id", post, "/v1/campaigns", `{"name":"Spring","type":"AUTO_UPDATE","voucher":`+discount+`}`)
	n.must("REWARD", "id", post, "/v1/rewards", `{"name":"c","parameters":{"campaign":{"id":"{COUPONS}"}}}`)
	n.must("", "", post, "/v1/rewards/{REWARD}/assignments", `{"campaign":"{CLUB}","parameters":{"loyalty":{"points":9}}}`)
	for _, name := range []string{"USED", "USED-2", "USED-3", "USED-4"} {
		n.must(name, "id", post, "/v1/vouchers/SAVE/redemption", `{"customer":{"source_id":"told-77"},`+strings.ReplaceAll(annOrder, "{ORDER}", name)+`}`)
	}
	n.must("SALE", "id", get, "/v1/orders/USED", "")
}

// The key of a checkout lies in a shop's front systems. Without it whoever has one reads who a customer is whose address he knows.
func TestCheckoutKeyCannotReadCustomers(t *testing.T) {
	n := startReal(t)
	n.prepareAnn()
	key, limits := n.key(`{"role":"CHECKOUT"}`), staff.KeyLimits(staff.Checkout, nil)
	for _, r := range allRoutes() {
		if r.access <= accessToken || r.access >= accessClient || !r.access.allows(engine.RoleCheckout) || !limits.May(r.area, r.right()) {
			continue
		}
		if !slices.ContainsFunc(checkoutCases, func(c givingCase) bool { return c.route == r.name }) {
			t.Errorf("%s (%s %s): what does a checkout learn there of a customer? Add it to checkoutCases", r.name, r.method, r.path)
		}
	}
	for _, c := range checkoutCases {
		status, response := n.ask(key, c.method, c.path, c.body)
		if status >= 300 {
			t.Errorf("%s: %s %s: %d %s", c.route, c.method, c.path, status, response)
		}
		if strings.Contains(strings.ReplaceAll(response, `told@shop.example`, ""), "told") {
			t.Errorf("%s: %s %s tells %s", c.route, c.method, c.path, response)
		}
	}
	for _, body := range []string{`{"last":10}`, `{"samples":[{` + annSent + `}],"rules":{"1":{"name":"customer.name","conditions":{"$starts_with":["told"]}},"logic":"1"}}`} {
		if status, response := n.ask(key, post, "/v1/validation-rules/{RULE}/test", body); status != 403 {
			t.Errorf("rules that a checkout makes up ask about customers: %d %s", status, response)
		}
	}
}

// Without it a till that prints what it has sent itself prints nothing.
func TestCheckoutEchoesRequestData(t *testing.T) {
	n := startReal(t)
	n.prepareAnn()
	key := n.key(`{"role":"CHECKOUT"}`)
	f := func(path, body string, want ...string) {
		t.Helper()
		status, response := n.ask(key, post, path, body)
		for _, input := range want {
			input = strings.ReplaceAll(input, "{ANN}", n.ids["ANN"])
			if status != 200 || !strings.Contains(response, input) {
				t.Errorf("%s: %d %s, want %s", path, status, response, input)
			}
		}
	}
	const input = `"customer":{"source_id":"bob","name":"Bob","metadata":{"a":1}},"metadata":{"b":2},"order":{"amount":2000,"metadata":{"c":3}}`
	want := []string{`"source_id":"bob"`, `"name":"Bob"`, `"metadata":{"a":1}`, `"metadata":{"b":2}`, `"metadata":{"c":3}`}
	f("/v1/vouchers/SAVE/redemption", `{`+input+`}`, want...)
	f("/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"SAVE"}],`+input+`}`, want...)
	f("/v1/redemptions/batch", `{"redemptions":[{"redeemables":[{"object":"voucher","id":"SAVE"}],`+input+`}]}`, want...)
	f("/v1/validations", `{"redeemables":[{"object":"voucher","id":"SAVE"}],`+input+`}`, `"metadata":{"c":3}`)
	f("/v1/redemptions/{USED}/rollback", `{"metadata":{"d":4}}`, `"metadata":{"d":4}`, `"customer":{"id":"{ANN}"`)
}

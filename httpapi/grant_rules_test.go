package httpapi

import "testing"

// Without it a marketer frees the money of cards that are good for large orders only.
func TestMarketersCannotRelaxCardRules(t *testing.T) {
	n := startReal(t)
	const large, small = `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[5000000]}},"logic":"1"}}`, `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1]}},"logic":"1"}}`
	n.must("RULE", "id", post, "/v1/validation-rules", large)
	n.must("OTHER", "id", post, "/v1/validation-rules", small)
	n.must("CARDS", "id", post, "/v1/campaigns", `{"name":"Cards","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000}}}`)
	n.must("ASSIGNED", "id", post, "/v1/validation-rules/{RULE}/assignments", `{"campaign":"{CARDS}"}`)
	n.must("OF-CARD", "id", post, "/v1/validation-rules", large)
	n.must("", "", post, "/v1/vouchers/SINGLE", `{"type":"GIFT_VOUCHER","gift":{"amount":5000},"validation_rules":["{OF-CARD}"]}`)
	n.must("OF-COUPON", "id", post, "/v1/validation-rules", large)
	n.must("", "", post, "/v1/vouchers/COUPON", `{"discount":{"type":"AMOUNT","amount_off":100},"validation_rules":["{OF-COUPON}"]}`)
	offers := n.key(`{"role":"USER","scopes":["offers","codes"]}`)
	for _, c := range []struct {
		method, path, body string
		want               int
	}{
		{del, "/v1/validation-rules/{RULE}/assignments/{ASSIGNED}", ``, 403},
		{put, "/v1/validation-rules/{RULE}", small, 403},
		{put, "/v1/campaigns/{CARDS}", `{"validation_rules":["{OTHER}"]}`, 403},
		{put, "/v1/validation-rules/{OF-CARD}", small, 403},
		{put, "/v1/vouchers/SINGLE", `{"validation_rules":[]}`, 403},
		{put, "/v1/campaigns/{CARDS}", `{"validation_rules":[]}`, 403},
		{put, "/v1/validation-rules/{OF-COUPON}", small, 200},
		{put, "/v1/vouchers/COUPON", `{"validation_rules":[]}`, 200},
	} {
		if status, response := n.ask(offers, c.method, c.path, c.body); status != c.want {
			t.Errorf("without the scope balances: %s %s %s: %d %s", c.method, c.path, c.body, status, response)
		}
		if c.method == del || c.want == 200 {
			continue
		}
		if status, response := n.ask("admin", c.method, c.path, c.body); status >= 300 {
			t.Errorf("an admin: %s %s %s: %d %s", c.method, c.path, c.body, status, response)
		}
	}
}

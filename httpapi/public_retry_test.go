package httpapi

import "testing"

func TestRepeatedPublicRedemptionWithoutCodes(t *testing.T) {
	n := startTeam(t, "null")
	n.want(200, "olga", put, "/v1/project", `{"public_keys":{"origins":["https://shop.example"],"allow":["redeem"]}}`)
	n.want(200, "olga", post, "/v1/campaigns", `{"name":"Automatic","campaign_type":"PROMOTION","automatic":true,`+
		`"promotion":{"tiers":[{"name":"Automatic","action":{"discount":{"type":"PERCENT","percent_off":20}}}]}}`)

	key := n.want(200, "olga", post, "/v1/keys", `{"role":"CLIENT"}`)
	page := []string{"X-Client-Application-Id", n.field(key, "app_id"), "X-Client-Token", n.field(key, "app_token"), "Origin", "https://shop.example"}

	checkout := func(number string) string {
		return `{"options":{"automatic_promotions":true},"customer":{"email":"ann@example.com"},` +
			`"order":{"source_id":"` + number + `","items":[{"source_id":"tea","price":1000,"quantity":1}]}}`
	}

	n.want(200, "page", post, "/client/v1/redemptions", checkout("by-page"), page...)
	n.want(200, "first", post, "/v1/redemptions", checkout("by-server"))

	for _, number := range []string{"by-page", "by-server"} {
		response := n.want(409, "page", post, "/client/v1/redemptions", checkout(number), page...)

		if got := n.field(response, "key"); got != "idempotency_key_conflict" {
			t.Errorf("key for %s = %q, want idempotency_key_conflict", number, got)
		}
	}
}

package httpapi

import "testing"

// Without it 20,000 forints that are put on a card in euros are 20,000 euros.
func TestCurrencyMismatch(t *testing.T) {
	n := startReal(t) // its project is in USD
	n.must("", "", post, "/v1/vouchers/CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":9000,"currency":"EUR"}}`)
	n.must("", "", post, "/v1/vouchers/POINTS", `{"type":"LOYALTY_CARD","loyalty_card":{"points":9}}`)
	n.must("CARDS", "id", post, "/v1/campaigns", `{"name":"Cards","type":"AUTO_UPDATE","voucher":{"type":"GIFT_VOUCHER","gift":{"amount":5000,"currency":"EUR"}}}`)
	n.must("USED", "id", post, "/v1/vouchers/CARD/redemption", `{"gift":{"credits":3000,"currency":"EUR"},"order":{"amount":3000,"currency":"EUR"}}`)
	n.must("", "", post, "/v1/customers", `{"source_id":"ann"}`)
	f := func(method, path, before, own, after string) {
		t.Helper()
		for currency, fits := range map[string]bool{"HUF": false, "XQQ": false, own: true} {
			if currency == "" {
				continue
			}
			body := before + `,"currency":"` + currency + `"` + after
			if status, response := n.ask("admin", method, path, body); fits != (status < 300) || !fits && status != 400 {
				t.Errorf("%s %s: %d %s", path, body, status, response)
			}
		}
	}
	f(post, "/v1/vouchers/CARD/balance", `{"amount":100`, "EUR", `}`)
	f(post, "/v1/vouchers/POINTS/balance", `{"amount":100`, "", `}`)
	f(post, "/v1/redemptions/{USED}/rollback", `{"amount":1000`, "EUR", `}`)
	f(post, "/v1/vouchers/CARD/redemption", `{"gift":{"credits":100`, "EUR", `},"order":{"amount":1000,"currency":"EUR"}}`)
	f(put, "/v1/customers/ann/earlier-orders", `{"count":1,"amount":1000`, "USD", `}`)
	f(post, "/v1/products", `{"source_id":"p","price":1000`, "USD", `}`)
	f(post, "/v1/campaigns", `{"name":"Friends","type":"AUTO_UPDATE","campaign_type":"REFERRAL_PROGRAM","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}},
		"referral_program":{"referee_reward":{"related_object_parent":{"id":"{CARDS}"},"amount":100`, "EUR", `}}}`)
	f(post, "/v1/campaigns", `{"name":"Limited","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}},"limits":[{"scope":"per_campaign","discount_amount":100`, "", `}]}`)
}

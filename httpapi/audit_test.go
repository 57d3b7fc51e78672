package httpapi

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// auditedCases change objects of every kind that the audit log knows, beside givingCases.
var auditedCases = []givingCase{
	{"campaign", put, "/v1/campaigns/{DISCOUNTS}", `{"voucher":{"discount":{"type":"PERCENT","percent_off":20,"amount_limit":500}},"limits":[{"scope":"per_campaign","discount_amount":100000}],"session_ttl_max":60}`},
	{"campaign", put, "/v1/campaigns/{DISCOUNTS}", `{"voucher":{"discount":{"percent_off":25}},"limits":[{"scope":"per_campaign","discount_amount":200000}]}`},
	{"campaign", put, "/v1/campaigns/{LONG}", `{"voucher":{"discount":{"amount_off":300}}}`},
	{"voucher", put, "/v1/vouchers/SINGLE", `{"redemption":{"quantity":5},"discount":{"amount_off":250}}`},
	{"voucher", post, "/v1/vouchers/SINGLE/disable", ``},
	{"voucher", del, "/v1/vouchers/CARD-OPEN?force=true", ``},
	{"vouchers", post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{PAUSED}","delete":true,"force":true}`},
	{"voucher_terms", post, "/v1/validation-rules/{RULE}/assignments", `{"voucher":"SINGLE"}`},
	{"project", put, "/v1/project", `{"rollback_window_seconds":86400,"time_zone":"Europe/Berlin","stacking_rules":{"redeemables_limit":3}}`},
	{"product", post, "/v1/products", `{"name":"Tea","source_id":"tea","price":1000}`},
	{"product", put, "/v1/products/tea", `{"price":1200}`},
	{"sku", post, "/v1/products/tea/skus", `{"sku":"green","source_id":"green","price":1000}`},
	{"product_collection", post, "/v1/product-collections", `{"type":"STATIC","name":"Teas","products":[{"id":"tea","object":"product"}]}`},
	{"category", post, "/v1/categories", `{"name":"sale","hierarchy":3}`},
	{"metadata_schema", post, "/management/v1/projects/{PROJECT}/metadata-schemas", `{"related_object":"order","properties":{"color":{"type":"string","eq":["red","blue"],"optional":true}}}`},
	{"segment", post, "/v1/segments", `{"type":"static","name":"Friends","customers":["ann"]}`},
	{"promotion_tier", put, "/v1/promotions/tiers/{TIER}", `{"action":{"discount":{"type":"AMOUNT","amount_off":200}}}`},
	{"promotion_stack", post, "/v1/promotions/{PROMOTION}/stacks", `{"name":"Both","tiers":{"ids":["{TIER}","{TIER-2}"]}}`},
	{"staff_member", post, "/staff/v1/members", `{"email":"mia@shop.example","name":"Mia","role":"marketer"}`},
	{"key", post, "/v1/keys", `{"name":"till","role":"CHECKOUT","networks":["192.0.2.0/24"],"expires_at":"2099-01-01T00:00:00Z"}`},
	{"customer", put, "/v1/customers/ann", `{"name":"Ann"}`},
	{"campaign", del, "/v1/campaigns/{GIFTS}?force=true", ``},
}

// auditedLines are some of what an accountant looks for.
var auditedLines = []string{
	`campaign.updated Spring voucher.discount.percent_off: 20 -> 25 `,
	`campaign.updated Spring voucher.discount.amount_limit:  -> 500 USD`,
	`campaign.updated Spring limits.per_campaign.discount_amount: 100000 -> 200000 USD`,
	`campaign.updated Long voucher.discount.amount_off: 200 -> 300 USD`,
	`campaign.updated Thanks voucher.gift_amount: 5000 -> 6000 USD`,
	`campaign.updated Thanks expiration_date: "2097-01-02T00:00:00.000Z" -> "2098-01-02T00:00:00.000Z" `,
	`campaign.updated Thanks validation_rules: "r" ->  `,
	`campaign.updated Club voucher.points: 10 -> 50 `,
	`campaign.balances_ended Thanks balance: `,
	`voucher.updated  redemption.quantity: 1 -> 5 `,
	`voucher.updated  discount.amount_off: 200 -> 250 USD`,
	`voucher.disabled  active: true -> false `,
	`voucher.deleted …OPEN balance: 5000 -> 0 USD`,
	`voucher.balance_changed …INTS points: 10 -> 15 `,
	`vouchers.deleted  balance: 5000 -> 0 USD`,
	`promotion_tier.updated `,
	`product.updated tea price: 1000 -> 1200 USD`,
	`earning_rule.updated  active: false -> true `,
	`project.updated default goodwill_a_day:  -> 100 USD`,
	`project.updated default rollback_window_seconds: 0 -> 86400 `,
	`validation_rule.updated r definition.rules.1.conditions.$more_than: 1000 -> 1 USD`,
}

// Without it the audit log has a discount as "AQEBoI0G", an end as 4007923200000, and says nothing of the money that ended with a
// campaign: an accountant cannot read who has changed what.
func TestTheAuditLogIsReadable(t *testing.T) {
	n := startReal(t)
	n.prepare()
	n.must("LONG", "id", post, "/v1/campaigns", `{"name":"Long","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":200}},"metadata":{"note":"`+strings.Repeat("x", 400)+`"}}`)
	n.must("", "", post, "/v1/vouchers/SINGLE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":200}}`)
	n.must("PROMOTION", "id", post, "/v1/campaigns", `{"campaign_type":"PROMOTION","name":"Summer"}`)
	n.must("TIER", "id", post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"t","action":{"discount":{"type":"AMOUNT","amount_off":100}}}`)
	n.must("TIER-2", "id", post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"u","action":{"discount":{"type":"AMOUNT","amount_off":100}}}`)
	n.must("PROJECT", "id", get, "/v1/project", ``)
	for _, c := range append(givingCases[:len(givingCases):len(givingCases)], auditedCases...) {
		if status, response := n.ask("admin", c.method, c.path, c.body); status >= 300 {
			t.Errorf("%s: %s %s: %d %s", c.route, c.method, c.path, status, response)
		}
	}
	var lines strings.Builder
	seen := map[string]bool{}
	for cursor := ""; ; {
		status, response := n.ask("owner", get, "/staff/v1/audit?limit=100&cursor="+cursor, "")
		var list wire.List[wire.AuditEntry]
		if err := json.Unmarshal([]byte(response), &list); err != nil || status != 200 {
			t.Fatal(status, err, response)
		}
		for _, entry := range list.Data {
			object, _, _ := strings.Cut(entry.Event, ".")
			seen[object] = true
			for _, c := range entry.Changes {
				line := fmt.Sprintf("%s %s %s: %s -> %s %s", entry.Event, entry.ResourceName, c.Field, []byte(c.Before), []byte(c.After), c.Currency)
				lines.WriteString(line + "\n")
				for _, value := range []json.RawMessage{c.Before, c.After} {
					if reason := unreadable(c.Field, value, c.Currency); reason != "" {
						t.Errorf("%s: %s", reason, line)
					}
				}
			}
		}
		if cursor = list.NextCursor; !list.HasMore {
			break
		}
	}
	for _, c := range auditedCases {
		if !seen[c.route] {
			t.Errorf("nothing about a %s is in the log", c.route)
		}
	}
	for _, line := range auditedLines {
		if !strings.Contains(lines.String(), line) {
			t.Errorf("the log does not say %s", line)
		}
	}
	if t.Failed() {
		t.Log(lines.String())
	}
}

// unreadable says why an accountant cannot read a value.
func unreadable(field string, value json.RawMessage, currency string) string {
	var v any
	if len(value) == 0 {
		return ""
	}
	if err := json.Unmarshal(value, &v); err != nil {
		return err.Error()
	}
	switch v := v.(type) {
	case string:
		if b, err := base64.StdEncoding.DecodeString(v); err == nil {
			if _, _, err := discount.DecodeDiscount(b); err == nil {
				return "a discount in bytes"
			}
		}
		if strings.HasSuffix(v, " bytes") {
			return "only a length"
		}
	case float64:
		money := strings.Contains(field, "amount") || strings.HasSuffix(field, "price") || strings.HasSuffix(field, "balance")
		if v > 1e11 {
			return "a time in milliseconds"
		}
		if money && currency == "" {
			return "money without a currency"
		}
	case bool:
	default:
		return "JSON"
	}
	return ""
}

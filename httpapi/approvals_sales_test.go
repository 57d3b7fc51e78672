package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestSaleSettingsNeedApproval(t *testing.T) {
	const (
		excluding = `"discount":{"type":"PERCENT","percent_off":10,"exclude_sale_items":true}`
		including = `"discount":{"type":"PERCENT","percent_off":10,"exclude_sale_items":false}`
	)

	n := startTeam(t, "null")
	n.want(200, "ivo", post, "/v1/campaigns", `{"name":"Shoes","campaign_type":"PROMOTION","automatic":true}`)
	n.want(200, "ivo", post, "/v1/campaigns", `{"name":"Ten","voucher":{"type":"DISCOUNT_VOUCHER",`+excluding+`}}`)
	n.keep("TIER", "ivo", post, "/v1/promotions/{PROMOTION}/tiers", `{"name":"ten","action":{`+excluding+`}}`)
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	for _, edit := range []struct{ path, body, field string }{
		{"/v1/campaigns/Shoes", `{"sale":true}`, "sale"},
		{"/v1/campaigns/Shoes", `{"sale":false}`, "sale"},
		{"/v1/campaigns/Ten", `{"voucher":{` + including + `}}`, "exclude_sale_items"},
		{"/v1/promotions/tiers/{TIER}", `{"action":{` + including + `}}`, "exclude_sale_items"},
	} {
		n.has(n.want(403, "first", put, edit.path, edit.body), wire.KeyReleaseRequired)

		request := n.asks("ivo", put, edit.path, edit.body)
		n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, `"`+edit.field+`"`)
	}
}

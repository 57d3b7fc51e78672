package httpapi

import (
	"cmp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Planted values. A response that contains a marker has disclosed the value.
const (
	personMarker = "zzperson"
	codeMarker   = "ZZCODE"
	formula      = "=ZZFORMULA(1)"

	plantedCart     = `"customer":{"id":"{customerId}"},"order":{"amount":5000}`
	plantedCheckout = `{"redeemables":[{"object":"voucher","id":"{code}"}],` + plantedCart + `}`
	tenPercent      = `"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`
)

// plantedShop lists the requests that build the shop. Each result's ID is kept under a name, which
// is the path parameter that it fills if there is one.
var plantedShop = []struct{ name, path, body string }{
	{"customerId", "/v1/customers", `{"source_id":"@zzperson","name":"=zzperson","email":"zzperson@walk.example","address":{"city":"zzperson"},"metadata":{"note":"zzperson"}}`},
	{"OTHER", "/v1/customers", `{"source_id":"other"}`},
	{"branchId", "/v1/branches", `{"name":"{F}","source_id":"harbour"}`},
	{"tillId", "/v1/tills", `{"name":"{F}","branch_id":"{branchId}"}`},
	{"categoryId", "/v1/categories", `{"name":"{F}"}`},
	{"productId", "/v1/products", `{"source_id":"{F}","name":"{F}","price":100}`},
	{"skuId", "/v1/products/{productId}/skus", `{"source_id":"sku"}`},
	{"productCollectionId", "/v1/product-collections", `{"name":"{F}","products":[{"id":"{productId}"}]}`},
	{"segmentId", "/v1/segments", `{"name":"{F}","type":"static","customers":["{customerId}"]}`},
	{"metadataSchemaId", "/management/v1/projects/{projectId}/metadata-schemas", `{"related_object":"product","properties":{}}`},
	{"ruleId", "/v1/validation-rules", `{"name":"{F}","rules":{"1":{"name":"customer.email","conditions":{"$ends_with":["@walk.example"]}}}}`},

	{"campaignId", "/v1/campaigns", `{"name":"{F}","type":"AUTO_UPDATE","category":"{F}","validation_rules":["{ruleId}"],` + tenPercent + `}`},
	{"COUPON", "/v1/campaigns/{campaignId}/vouchers/ZZCODE-0001", `{"additional_info":"{F}"}`},
	{"code", "/v1/campaigns/{GIFTS}/vouchers/ZZCODE-0002", `{"gift":{"amount":900000}}`},
	{"", "/v1/publications", `{"customer":{"id":"{customerId}"},"voucher":{"code":"ZZCODE-0002"},"metadata":{"note":"zzperson"}}`},
	{"redemptionId", "/v1/vouchers/{COUPON}/redemption", `{"customer":{"id":"{customerId}"},"metadata":{"note":"zzperson"},
		"order":{"source_id":"{F}","status":"PAID","metadata":{"note":"zzperson"},"items":[{"source_id":"cup","price":5000,"quantity":2,"metadata":{"note":"zzperson"}}]}}`},
	{"", "/v1/vouchers/{code}/redemption", `{` + plantedCart + `,"metadata":{"note":"zzperson"}}`},
	{"orderId", "/v1/orders", `{"source_id":"{F}2","status":"PAID","amount":700,"customer":{"id":"{customerId}"},"metadata":{"note":"zzperson"}}`},
	{"", "/v1/events", `{"event":"visit","customer":{"id":"{customerId}"},"metadata":{"note":"zzperson"}}`},

	{"promotionTierId", "/v1/promotions/{PROMOTION}/tiers", `{"name":"{F}","action":{"discount":{"type":"AMOUNT","amount_off":5}}}`},
	{"TIER", "/v1/promotions/{PROMOTION}/tiers", `{"name":"second","action":{"discount":{"type":"AMOUNT","amount_off":5}}}`},
	{"stackId", "/v1/promotions/{PROMOTION}/stacks", `{"name":"{F}","tiers":{"ids":["{promotionTierId}","{TIER}"]}}`},
	{"CLUB", "/v1/loyalties", `{"name":"Club","type":"AUTO_UPDATE","voucher":{"loyalty_card":{"points":10},"code_config":{"pattern":"########"}}}`},
	{"memberId", "/v1/campaigns/{CLUB}/vouchers/ZZCODE-0003", `{}`},
	{"", "/v1/publications", `{"customer":{"id":"{customerId}"},"voucher":{"code":"ZZCODE-0003"}}`},
	{"earningRuleId", "/v1/loyalties/{CLUB}/earning-rules", `[{"loyalty":{"type":"FIXED","points":1}}]`},
	{"loyaltyTierId", "/v1/loyalties/{CLUB}/tiers", `[{"name":"Silver","points":{"from":1}}]`},
	{"rewardId", "/v1/rewards", `{"name":"{F}","parameters":{"campaign":{"id":"{campaignId}"}}}`},
	{"assignmentId", "/v1/rewards/{rewardId}/assignments", `{"campaign":"{CLUB}","parameters":{"loyalty":{"points":1}}}`},
	{"FRIENDS", "/v1/campaigns", referral("Friends", `"referrer_reward":{"campaign":"{campaignId}"}`)},
	{"REFERRAL", "/v1/campaigns/{FRIENDS}/vouchers/ZZCODE-0004", `{}`},
	{"", "/v1/publications", `{"customer":{"id":"{customerId}"},"voucher":{"code":"ZZCODE-0004"}}`},

	{"asyncActionId", "/v1/campaigns/{campaignId}/import", `[{"code":"ZZCODE-0001"},{"code":"{F}","redemption":{"quantity":-5}}]`},
	{"PINS", "/v1/campaigns/{GIFTS}/vouchers?vouchers_count=2", `{"draw_pin":true}`},
	{"SPARE", "/v1/campaigns", `{"name":"Spare",` + tenPercent + `}`},
	{"", "/v1/campaigns/{SPARE}/vouchers/ZZCODE-0006", `{}`},
	{"DELETION", "/v1/vouchers/bulk/matching", `{"campaign_id":"{SPARE}","delete":true}`},
	{"backtestId", "/v1/campaigns/{campaignId}/backtests", `{}`},
	{"planId", "/v1/promotion-plans/importCSV", "id,name,type,value,products\nP-1,{F},percent_off,5,*\n"},
	{"exportId", "/v1/exports", `{"exported_object":"order"}`},
	{"", "/v1/campaigns/{RUNS}/vouchers/ZZCODE-0005", `{}`},
	{"requestId", "/v1/requests", `{"campaign_id":"{RUNS}"}`},
}

// walkPaths adapts the paths whose parameters need another object, or which need a query.
var walkPaths = strings.NewReplacer(
	"/loyalties/{campaignId}", "/loyalties/{CLUB}",
	"/promotions/{campaignId}", "/promotions/{PROMOTION}",
	"/campaigns/{campaignId}/results", "/campaigns/{PROMOTION}/results",
	"/promotions/results", "/promotions/results?campaign_ids={PROMOTION}",
	"/referrals/{campaignId}/members/{memberId}", "/referrals/{FRIENDS}/members/{REFERRAL}",
	"/referrals/members/{memberId}", "/referrals/members/{REFERRAL}",
	"/campaigns/{campaignId}/transactions", "/campaigns/{GIFTS}/transactions",
	"{asyncActionId}/pins.csv", "{PINS}/pins.csv",
	"{asyncActionId}/deleted.csv", "{DELETION}/deleted.csv",
	"{offerId}", "{campaignId}?customer={customerId}",
	"{resource}", "product",
	"{userId}", "{ivo}",
)

// walkBodies holds request bodies by route. Other routes get an empty object.
var walkBodies = map[string]string{
	"validations.create":        plantedCheckout,
	"redemptions.create":        plantedCheckout,
	"redemptions.batch":         `{"redemptions":[` + plantedCheckout + `]}`,
	"redemptions.returns":       `{"items":[{"source_id":"cup","quantity":1}]}`,
	"orders.returns":            `{"items":[{"source_id":"cup","quantity":1}]}`,
	"explain":                   `{"redeemables":[{"object":"voucher","id":"{COUPON}"}],` + plantedCart + `}`,
	"find":                      `{"text":"0002"}`,
	"vouchers.validate":         `{` + plantedCart + `}`,
	"vouchers.redeem":           `{` + plantedCart + `}`,
	"vouchers.balance":          `{"amount":1,"reason":"late"}`,
	"vouchers.preview":          `{"all":true,"change":{"active":false}}`,
	"publications.create":       `{"customer":{"id":"{customerId}"},"campaign":{"name":"Runs"}}`,
	"validation_rules.test":     `{"last":5}`,
	"validation_rules.validate": `{` + plantedCart + `}`,
	"promotions.validate":       `{` + plantedCart + `}`,
	"promotions.validate_tier":  `{` + plantedCart + `}`,
	"promotions.redeem_tier":    `{` + plantedCart + `}`,
	"prices.list":               `{"customer":{"id":"{customerId}"},"order":{"items":[{"source_id":"cup","price":5000}]}}`,
	"qualifications.create":     `{` + plantedCart + `}`,
	"qualifications.vouchers":   `{` + plantedCart + `}`,
	"qualifications.campaigns":  `{` + plantedCart + `}`,
	"loyalties.estimate":        `{` + plantedCart + `}`,
	"till.promotions":           `{` + plantedCart + `}`,
	"members.redeem":            `{"reward":{"id":"{rewardId}"}}`,
}

// unplanted lists the reads for which the shop has no object. The walk sees only their errors.
var unplanted = []string{
	"webhooks.get", "webhooks.deliveries", "sinks.get", "sources.get", "sources.dead_letters", // need a remote service
	"oauth.introspect", "oauth.revoke", "project.stacking",
}

func startPlantedShop(t *testing.T) *team {
	t.Helper()

	n := startTeam(t, "null")
	n.ids["F"] = formula
	n.keep("projectId", "olga", get, "/v1/project", "")

	for _, step := range plantedShop {
		response := strings.Trim(n.want(200, "olga", post, step.path, step.body), "[]\n")
		if step.name != "" {
			n.ids[step.name] = cmp.Or(n.field(response, "id"), n.field(response, "async_action_id"))
		}
	}
	n.want(400, "olga", post, "/v1/vouchers/ZZCODE-0001/redemption", `{"customer":{"id":"{OTHER}"},"order":{"amount":1}}`) // a decline
	n.want(200, "ravi", post, "/v1/requests/{requestId}/release", "")

	for _, job := range []string{"async-actions/{asyncActionId}", "async-actions/{PINS}", "backtests/{backtestId}", "exports/{exportId}"} {
		await.Until(t, job, func() bool { return n.field(n.want(200, "olga", get, "/v1/"+job, ""), "status") == wire.AsyncDone })
	}
	await.Until(t, "the requested file", func() bool {
		status, _ := n.send("olga", get, "/v1/requests/{requestId}/file", "")
		return status == 200
	})

	return n
}

// portalCookie signs a customer in to the portal.
func (n *team) portalCookie(customer string) string {
	n.t.Helper()

	_, token, _ := strings.Cut(n.field(n.want(200, "olga", post, "/v1/customers/"+customer+"/portal-link", `{}`), "path"), "#")
	_, body, response := n.asStaff("", post, "/portal/v1/session", `{"token":"`+token+`"}`)
	for _, cookie := range response.Cookies() {
		if cookie.Name == cookiePortal {
			return cookiePortal + "=" + cookie.Value
		}
	}

	n.t.Fatalf("no portal session: %s", body)
	return ""
}

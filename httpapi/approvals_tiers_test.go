package httpapi

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	minimumOrder = `{"name":"minimum","rules":{"1":{"name":"order.amount","conditions":{"$more_than":[%d]}}}}`
	tierWithRule = `{"name":"top","validation_rules":["{MINIMUM}"],"expiration_date":"2097-01-01","action":{"discount":` +
		`{"type":"PERCENT","percent_off":87,"applicable_to":[{"object":"products_collection","id":"cheap"}]}}}`
)

// startLadder is startTeam with campaign approvals, and a running tier that has a rule.
func startLadder(t *testing.T) *team {
	t.Helper()

	n := startTeam(t, "null")
	n.want(200, "ivo", post, "/v1/product-collections", fmt.Sprintf(cheapProducts, "cheap"))
	n.keep("MINIMUM", "ivo", post, "/v1/validation-rules", fmt.Sprintf(minimumOrder, 20000))
	n.keep("TIER", "ivo", post, "/v1/promotions/{PROMOTION}/tiers", tierWithRule)
	n.keep("ON-TIER", "ivo", post, "/v1/validation-rules/{MINIMUM}/assignments", `{"promotion_tier":"{TIER}"}`)
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	return n
}

func ladderCampaign(name string, draft bool, tiers int) string {
	return fmt.Sprintf(`{"name":%q,"draft":%t,"campaign_type":"PROMOTION","validation_rules":["{RULE}"],"promotion":{"tiers":[%s]}}`,
		name, draft, strings.Repeat(tierWithRule+",", tiers-1)+tierWithRule)
}

func TestTierRuleNeedsApproval(t *testing.T) {
	const rule = "/v1/validation-rules/{MINIMUM}"

	n := startLadder(t)
	n.want(200, "ivo", put, rule, `{"name":"renamed"}`)
	n.has(n.want(403, "first", put, rule, fmt.Sprintf(minimumOrder, 1)), wire.KeyReleaseRequired)

	request := n.asks("ivo", put, rule, fmt.Sprintf(minimumOrder, 1))
	n.has(n.want(200, "ivo", get, rule, ""), "[20000]")
	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, `{"field":"campaigns","after":["Sale"]}`)

	request = n.asks("ivo", del, rule+"/assignments/{ON-TIER}", "")
	n.has(n.want(200, "ivo", get, rule, ""), "[1]", `"assignments_count":1`)
	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, `{"field":"tier","after":"top"}`)
	n.has(n.want(200, "ivo", get, rule, ""), `"assignments_count":0`)

	// Adding a rule needs no approval unless the tier changes too. Nor does deleting the tier.
	n.want(403, "ivo", put, "/v1/promotions/tiers/{TIER}", `{"expiration_date":null,"validation_rules":["{MINIMUM}"]}`)
	n.has(n.want(200, "ivo", get, rule, ""), `"assignments_count":0`)
	n.want(200, "ivo", put, "/v1/promotions/tiers/{TIER}", `{"validation_rules":["{MINIMUM}"]}`)
	n.want(200, "ivo", del, "/v1/promotions/tiers/{TIER}", "")
}

func TestRejectedTierUpdateKeepsItsRule(t *testing.T) {
	const tier = "/v1/promotions/tiers/{TIER}"

	n := startLadder(t)

	for update, key := range map[string]string{
		`{"validation_rules":[]}`:                wire.KeyReleaseRequired,
		`{"validation_rules":["{RULE}"]}`:        wire.KeyReleaseRequired,
		`{"active":false,"validation_rules":[]}`: wire.KeyForbidden,
	} {
		n.has(n.want(403, "ivo", put, tier, update), key)
		n.has(n.want(200, "ivo", get, tier, ""), n.ids["MINIMUM"])
	}

	n.want(200, "ivo", put, tier, `{"active":false,"validation_rules":["{MINIMUM}"]}`)
	n.want(200, "ivo", put, tier, `{"validation_rules":[]}`)
	n.want(403, "ivo", post, tier+"/enable", "")
}

func TestApprovalCoversTheWholeOffer(t *testing.T) {
	const manyTiers = 45 // their terms do not fit in a request

	for name, tc := range map[string]struct {
		path, body string
		tiers      int
	}{
		"create":       {"/v1/campaigns", ladderCampaign("New", false, 1), 1},
		"create large": {"/v1/campaigns", ladderCampaign("New", false, 30), 30},
		"launch":       {"/v1/campaigns/Ladder/enable", "", 1},
		"launch large": {"/v1/campaigns/Ladder/enable", "", manyTiers},
	} {
		t.Run(name, func(t *testing.T) {
			n := startLadder(t)
			n.want(200, "ivo", post, "/v1/campaigns/{PROMOTION}/disable", "")
			n.want(200, "ivo", post, "/v1/campaigns", ladderCampaign("Ladder", true, tc.tiers))

			request := n.asks("ivo", post, tc.path, tc.body)
			shown := n.want(200, "olga", get, request, "")
			n.has(shown, `"status":"waiting"`, "[20000]", "[1000]", `"collection":"cheap"`, "[500]", "2097-01-02T00")

			if got := strings.Count(shown, `"percent_off":87`); got != tc.tiers {
				t.Errorf("tiers shown = %d, want %d", got, tc.tiers)
			}

			for _, edit := range [][2]string{
				{"/v1/validation-rules/{MINIMUM}", fmt.Sprintf(minimumOrder, 1)},
				{"/v1/product-collections/cheap", allProducts},
			} {
				n.want(200, "ivo", put, edit[0], edit[1])
				n.has(n.want(200, "olga", get, request, ""), `"status":"stale"`)
				n.want(409, "olga", post, request+"/release", "")

				request = n.asks("ivo", post, tc.path, tc.body)
			}

			n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`)
		})
	}
}

func TestApprovalOfNewCodeCampaignShowsItsSets(t *testing.T) {
	n := startLadder(t)
	voucher := `{"type":"DISCOUNT_VOUCHER",` + strings.TrimPrefix(fmt.Sprintf(halfOff, "cheap"), "{")

	request := n.asks("ivo", post, "/v1/campaigns", `{"name":"New","validation_rules":["{MINIMUM}"],"voucher":`+voucher+`}`)
	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, "[20000]", `"collection":"cheap"`)
}

func TestGenerousTierEditNeedsApproval(t *testing.T) {
	const (
		tier     = "/v1/promotions/tiers/{TIER}"
		discount = `{"action":{"discount":{"type":"PERCENT",%s}}}`
		limit    = `{"limits":[{"scope":"per_code","redemptions":%d}]}`
	)

	n := startLadder(t)

	for _, update := range []string{
		`{"name":"best","banner":"Save"}`,
		`{"start_date":"2090-01-01","expiration_date":"2096-01-01"}`,
		fmt.Sprintf(limit, 10),
		fmt.Sprintf(discount, `"percent_off":20`),
	} {
		n.want(200, "ivo", put, tier, update)
	}

	for _, update := range []string{
		`{"start_date":null}`,
		`{"expiration_date":null}`,
		`{"expiration_date":"2096-01-02"}`,
		`{"category":"joint"}`,
		`{"action":{"discount":{"type":"AMOUNT","amount_off":1}}}`,
		fmt.Sprintf(limit, 11),
		fmt.Sprintf(discount, `"percent_off":20.01`),
		fmt.Sprintf(discount, `"percent_off":20,"exclude_sale_items":true`), // an exclusive offer then joins the sales
		fmt.Sprintf(discount, `"percent_off":10,"applicable_to":null`),
	} {
		n.has(n.want(403, "ivo", put, tier, update), wire.KeyReleaseRequired)
	}

	request := n.asks("ivo", put, tier, fmt.Sprintf(discount, `"percent_off":25`))
	competing := n.asks("ravi", put, tier, fmt.Sprintf(discount, `"percent_off":30`))
	n.has(n.want(200, "ivo", get, tier, ""), `"percent_off":20`)
	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, `"percent_off":20`, `"percent_off":25`)
	n.want(409, "olga", post, competing+"/release", "")

	request = n.asks("ivo", put, tier, `{"validation_rules":["{RULE}"]}`)
	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`)
	n.has(n.want(200, "ivo", get, tier, ""), `"percent_off":25`, n.ids["RULE"])
}

func TestStartingATierNeedsApproval(t *testing.T) {
	const tiers = "/v1/promotions/{PROMOTION}/tiers"

	n := startLadder(t)
	n.want(200, "ivo", post, "/v1/promotions/tiers/{TIER}/disable", "")

	for path, body := range map[string]string{"/v1/promotions/tiers/{TIER}/enable": "", tiers: tierWithRule} {
		before := n.want(200, "ivo", get, tiers, "")
		request := n.asks("ivo", post, path, body)

		if after := n.want(200, "ivo", get, tiers, ""); after != before {
			t.Errorf("%s: tiers before approval = %s, want %s", path, after, before)
		}

		done := n.want(200, "olga", post, request+"/release", "")
		n.has(done, `"status":"done"`, `"field":"enabled_tiers"`, `"percent_off":87`, "[20000]")
		n.has(n.want(200, "ivo", get, "/v1/promotions/tiers?is_available=true", ""), n.field(done, "result_id"))
		n.has(n.want(200, "ivo", get, "/v1/promotions/tiers/"+n.field(done, "result_id"), ""), n.ids["MINIMUM"])
	}

	// The approver saw the rule as it was, although the promotion does not use it yet.
	n.keep("UNUSED", "ivo", post, "/v1/validation-rules", strings.Replace(fmt.Sprintf(minimumOrder, 500), "minimum", "unused", 1))
	request := n.asks("ivo", post, tiers, strings.Replace(tierWithRule, "MINIMUM", "UNUSED", 1))
	n.want(200, "ivo", put, "/v1/validation-rules/{UNUSED}", `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[1]}}}}`)
	n.want(409, "olga", post, request+"/release", "")
}

package httpapi

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const winterPromotion = `{"name":"Winter","source_id":"W","campaign_type":"PROMOTION","automatic":true,
	"validation_rules":["{MINIMUM}"],"limits":[{"scope":"per_campaign","discount_amount":7777}],"promotion":{"tiers":[]}}`

// startWinter is startTeam with campaign approvals, and a running promotion with a rule and a collection.
func startWinter(t *testing.T) *team {
	t.Helper()

	n := startTeam(t, "null")
	n.want(200, "ivo", post, "/v1/product-collections", fmt.Sprintf(cheapProducts, "cheap"))
	n.keep("MINIMUM", "ivo", post, "/v1/validation-rules", fmt.Sprintf(minimumOrder, 50000))
	n.want(200, "ivo", post, "/v1/campaigns", winterPromotion)
	n.keep("TIER", "ivo", post, "/v1/promotions/Winter/tiers", strings.Replace(tierWithRule, "{MINIMUM}", "{RULE}", 1))
	n.want(200, "olga", put, "/v1/project", `{"releases":{"campaigns":true}}`)

	return n
}

// reviewed returns what the approver of a request sees.
func (n *team) reviewed(t *testing.T, request string) string {
	t.Helper()

	shown := n.want(200, "olga", get, request, "")

	var waiting wire.Request
	if err := json.Unmarshal([]byte(shown), &waiting); err != nil {
		t.Fatal(err)
	}

	if waiting.About.Type == wire.ObjectPromotionPlan {
		return n.want(200, "olga", get, "/v1/promotion-plans/"+waiting.About.ID, "")
	}

	return shown
}

func TestEveryStartShowsTheWholeOffer(t *testing.T) {
	const (
		campaign, tier = "/v1/campaigns/Winter", "/v1/promotions/tiers/{TIER}"
		past, future   = `{"expiration_date":"2021-01-01"}`, `{"expiration_date":"2090-01-01"}`
	)

	type call struct{ method, path, body string }

	t.Parallel()

	for name, tc := range map[string]struct{ stop, start call }{
		"extended campaign": {call{put, campaign, past}, call{put, campaign, future}},
		"extended tier":     {call{put, tier, past}, call{put, tier, future}},
		"added tier":        {call{put, tier, past}, call{post, "/v1/promotions/Winter/tiers", tierWithRule}},
		"reopened by plan":  {call{put, campaign, past}, call{post, importPlanPath, "id,start_date,expiration_date\nW,,2090-01-01\n"}},
		"resumed by plan":   {call{post, campaign + "/disable", ""}, call{post, importPlanPath, "id,active\nW,yes\n"}},
	} {
		t.Run(name, func(t *testing.T) {
			n := startWinter(t)
			n.want(200, "ivo", tc.stop.method, tc.stop.path, tc.stop.body)
			n.want(200, "ivo", put, "/v1/validation-rules/{MINIMUM}", fmt.Sprintf(minimumOrder, 1234))

			request := n.asks("ivo", tc.start.method, tc.start.path, tc.start.body)
			n.has(n.reviewed(t, request), `"budget":7777`, `"percent_off":87`, "[1234]", "[1000]", "[500]")
			n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`)
		})
	}
}

func TestUndoShowsTheOfferThatItStarts(t *testing.T) {
	n := startWinter(t)
	job := n.field(n.want(202, "ivo", post, "/v1/promotion-plans/bulk/matching", `{"action":"end","ids":["W"]}`), "async_action_id")
	n.want(200, "ivo", put, "/v1/validation-rules/{MINIMUM}", fmt.Sprintf(minimumOrder, 1234))

	n.has(n.reviewed(t, n.asks("ivo", post, "/v1/promotion-plans/"+job+"/undo", "")), `"percent_off":87`, "[1234]", `"prices":[`)
}

func TestEditOfARunningOfferShowsOnlyTheEdit(t *testing.T) {
	n := startWinter(t)

	shown := n.reviewed(t, n.asks("ivo", put, "/v1/promotions/tiers/{TIER}", `{"expiration_date":null}`))
	if strings.Contains(shown, "starting_campaign") {
		t.Errorf("request = %s, want only the changed date", shown)
	}
}

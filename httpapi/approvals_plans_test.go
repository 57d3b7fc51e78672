package httpapi

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const (
	importPlanPath = "/v1/promotion-plans/importCSV"
	cheapPlan      = "id,type,value,collections\nP-1,percent_off,20,spare\nP-2,amount_off,1,spare\n"
)

func startPlanning(t *testing.T) *team {
	t.Helper()

	n := startTeam(t, allReleases)
	n.keep("SPARE", "ivo", post, "/v1/product-collections", fmt.Sprintf(cheapProducts, "spare"))

	return n
}

func TestOneApprovalCoversAPlan(t *testing.T) {
	const export = "/v1/promotion-plans/export.csv"

	n := startPlanning(t)
	n.has(n.want(403, "first", post, importPlanPath, cheapPlan), wire.KeyReleaseRequired)
	n.has(n.want(403, "sue", post, importPlanPath, cheapPlan), wire.KeyForbidden)

	request := n.asks("ivo", post, importPlanPath, cheapPlan)
	if again := n.asks("ivo", post, importPlanPath, cheapPlan); again != request {
		t.Errorf("a retry created %s, want %s", again, request)
	}

	var waiting wire.Request
	if err := json.Unmarshal([]byte(n.want(200, "olga", get, request, "")), &waiting); err != nil {
		t.Fatal(err)
	}

	plan := "/v1/promotion-plans/" + waiting.About.ID
	n.has(n.want(200, "olga", get, plan, ""), `"new":2`, `{"field":"value","before":"","after":"20"}`)
	n.has(n.want(403, "ivo", post, plan+"/apply", ""), wire.KeyReleaseRequired)
	n.want(404, "ivo", get, "/v1/campaigns/P-1", "")

	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`, `"result_id":"aa_`)
	n.has(n.want(200, "ivo", get, export, ""), "P-1,P-1,percent_off,20,", "P-2,P-2,amount_off,1.00,")

	// Only what can cost more needs approval, also in an undo.
	for _, edit := range []string{"id,value\nP-1,21\n", "id,sale\nP-1,yes\n", "id,budget\nP-1,100.01\n", "id,products,collections\nP-1,*,\n"} {
		n.has(n.want(403, "ivo", post, importPlanPath, edit), wire.KeyReleaseRequired)
	}

	lowered := n.field(n.want(202, "ivo", post, importPlanPath, "id,value\nP-1,10\n"), "async_action_id")
	ended := n.field(n.want(202, "ivo", post, "/v1/promotion-plans/bulk/matching", `{"action":"end","ids":["P-2"]}`), "async_action_id")

	for _, job := range []string{lowered, ended} {
		undo := n.asks("ivo", post, "/v1/promotion-plans/"+job+"/undo", "")
		n.has(n.want(200, "olga", post, undo+"/release", ""), `"status":"done"`)
	}

	n.has(n.want(200, "ivo", get, export, ""), "P-1,P-1,percent_off,20,", "P-2,P-2,amount_off,1.00,")
}

func TestWideningACollectionOutdatesAPlan(t *testing.T) {
	n := startPlanning(t)
	request := n.asks("ivo", post, importPlanPath, cheapPlan)

	n.want(200, "ivo", put, "/v1/product-collections/{SPARE}", `{"name":"spare","type":"AUTO_UPDATE","filter":{"price":{"conditions":{"$more_than":[0]}}}}`)
	n.has(n.want(200, "olga", get, request, ""), `"status":"stale"`)
	n.has(n.want(409, "olga", post, request+"/release", ""), wire.KeyOutdatedCopy)
}

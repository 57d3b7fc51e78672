package httpapi

import (
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestMappingIsSavedOnceItsPlanIsApplied(t *testing.T) {
	const (
		file   = "id,type,value,products,Buyer,expiration_date\nA,percent_off,5,*,Mia,2080-01-07\n"
		mapped = importPlanPath + "?map=Buyer%3Dignore&map=expiration_date%3Dignore"
	)

	n := startTeam(t, allReleases)
	n.has(n.want(403, "ivo", post, mapped, file), wire.KeyReleaseRequired)

	request := n.asks("ivo", post, mapped, file)
	n.has(n.want(200, "olga", get, "/v1/import-answers", ""), `"total":0`)

	n.has(n.want(200, "olga", post, request+"/release", ""), `"status":"done"`)
	n.has(n.want(200, "olga", get, "/v1/import-answers", ""), `["Buyer=ignore"]`)

	n.has(n.want(202, "olga", post, importPlanPath, file), `"notes":[`)
	n.has(n.want(200, "olga", get, "/v1/campaigns/A", ""), `"expiration_date":"2080-01-08`)
}

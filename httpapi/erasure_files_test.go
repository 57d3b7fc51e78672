package httpapi

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
)

const zoesEmail = "zoe@example.com"

func startShopWithZoe(t *testing.T) *cardShop {
	t.Helper()

	s := startCardShop(t)
	s.admin(post, "/v1/customers", `{"source_id":"zoe","email":"`+zoesEmail+`"}`)

	return s
}

// exportLink returns the paths of a finished export and of its file.
func (s *cardShop) exportLink(request string) (export, file string) {
	s.t.Helper()

	export = "/v1/exports/" + s.admin(post, "/v1/exports", request)["id"]
	await.Until(s.t, "the export", func() bool { return s.admin(get, export, "")["status"] == "DONE" })
	_, query, _ := strings.Cut(s.admin(get, export, "")["result.url"], "?")

	return export, export + "?" + query
}

func TestErasureWithdrawsExports(t *testing.T) {
	s := startShopWithZoe(t)
	s.admin(post, "/v1/redemptions", redemptionOf("ONE-OFF", "zoe", `"order":{"amount":1000}`))

	const customers = `{"exported_object":"customer","parameters":{"fields":["email"]}}`

	export, customersFile := s.exportLink(customers)
	_, emailsFile := s.exportLink(`{"exported_object":"redemption","parameters":{"fields":["id","customer.email"]}}`)
	_, redemptionsFile := s.exportLink(`{"exported_object":"redemption"}`)
	_, codesFile := s.exportLink(`{"exported_object":"voucher"}`)

	outlet := []string{headerProject, s.admin(post, "/management/v1/projects", `{"name":"outlet"}`)["id"]}
	s.want(200, "olga", post, "/v1/customers", `{"source_id":"elsewhere"}`, outlet...)
	s.want(200, "olga", del, "/v1/customers/elsewhere", "", outlet...)

	s.team.has(s.want(200, "", get, customersFile, ""), zoesEmail)
	s.team.has(s.want(200, "", get, emailsFile, ""), zoesEmail)

	s.admin(del, "/v1/customers/zoe", "")

	s.want(404, "", get, customersFile, "")
	s.want(404, "", get, emailsFile, "")
	s.get(export, jsonFields{"status": "ERROR", "result.url": ""})
	s.want(200, "", get, redemptionsFile, "")
	s.want(200, "", get, codesFile, "")

	_, newFile := s.exportLink(customers)
	s.lacks(s.want(200, "", get, newFile, ""), zoesEmail)
}

func TestErasureReachesTrackingIDs(t *testing.T) {
	s := startShopWithZoe(t)

	const tracking = `"tracking_id":"` + zoesEmail + `"`

	redeem := func(number, codes string) {
		s.admin(post, "/v1/redemptions", `{`+codes+`,`+tracking+`,"customer":{"source_id":"zoe"},`+orderOf(number, "PAID", mugLine)+`}`)
	}
	redeem("rolled-back", oneOff)
	redeem("returned", `"redeemables":[{"object":"voucher","id":"ONE-OFF"},{"object":"voucher","id":"OTHER"}]`)
	s.admin(post, "/v1/orders/rolled-back/rollbacks", `{`+tracking+`}`)
	s.admin(post, "/v1/orders/returned/returns", `{`+tracking+`,"items":[{"line":0}]}`)
	s.admin(post, "/v1/redemptions", withFields(redemptionOf("OTHER", "ann", `"order":{"amount":1000}`), `"tracking_id":"anns"`))

	s.team.has(s.want(200, "first", get, "/v1/redemptions", ""), tracking)
	s.admin(del, "/v1/customers/zoe", "")

	for _, path := range []string{"/v1/redemptions", "/v1/events?limit=100", "/v1/vouchers/ONE-OFF/redemption", "/v1/vouchers/ONE-OFF/timeline", "/v1/orders/returned/changes"} {
		s.lacks(s.want(200, "first", get, path, ""), zoesEmail)
	}
	s.team.has(s.want(200, "first", get, "/v1/redemptions", ""), `"tracking_id":"anns"`)
}

func TestErasureReachesFailedRows(t *testing.T) {
	s := startShopWithZoe(t)

	s.admin(post, "/management/v1/projects/"+s.admin(get, "/v1/project", "")["id"]+"/metadata-schemas", `{"related_object":"customer","properties":{"age":{"type":"number","optional":true}}}`)

	job := "/v1/async-actions/" + s.admin(post, "/v1/customers/bulk/async", `[{"source_id":"`+zoesEmail+`","metadata":{"age":"old"}},{"source_id":"ann"}]`)["async_action_id"]
	await.Until(t, "the job", func() bool { return s.admin(get, job, "")["status"] == "DONE" })

	s.team.has(s.want(200, "first", get, job, ""), zoesEmail)
	s.team.has(s.want(200, "first", get, job+"/rejects.csv", ""), zoesEmail)

	s.admin(del, "/v1/customers/zoe", "")

	s.get(job, jsonFields{"result.failed.0.row": "1", "result.failed.0.code": ""})
	s.lacks(s.want(200, "first", get, job+"/rejects.csv", ""), zoesEmail)
}

package cli

import (
	"strings"
	"testing"
)

func TestCampaignsAndRollback(t *testing.T) {
	t.Parallel()
	file := write(t, "campaign.json", `{"name":"other","campaign_type":"PROMOTION"}`)

	for _, tc := range []struct {
		args, body, output string
		code               int
	}{
		{"campaigns", "", "second-page", exitOK},
		{"campaigns create autumn --percent 10 --limit none --draft",
			`{"name":"autumn","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}},"draft":true}`, "camp_1", exitOK},
		{"campaigns create autumn --file " + file, `{"name":"autumn","campaign_type":"PROMOTION"}`, "camp_1", exitOK},
		{"campaigns create autumn --limit 1 --file " + file, "", "--file", exitUsage},
		{"campaigns create autumn", "", "--percent", exitUsage},
		{"rollback r_1 --amount 500 --reason damaged", `{"reason":"damaged","amount":500}`, " 5.00 EUR", exitOK},
	} {
		server := newFake(t, map[string]reply{
			"GET /v1/project":    done(`{"currency":"EUR"}`),
			"POST /v1/campaigns": done(`{"id":"camp_1","name":"autumn"}`),

			"GET /v1/campaigns?limit=100&order=-created_at":          done(`{"data_ref":"campaigns","campaigns":[{"name":"a"}],"has_more":true,"next_cursor":"c"}`),
			"GET /v1/campaigns?cursor=c&limit=100&order=-created_at": done(`{"data_ref":"campaigns","campaigns":[{"name":"second-page"}]}`),

			"POST /v1/redemptions/r_1/rollbacks": done(`{"rollbacks":[{"id":"rr_1","gift":{"amount":500},"order":{"currency":"EUR"}}]}`),
		})

		r := call(t, server.connected(t, strings.Fields(tc.args)...)...)
		var sent string
		for _, request := range server.requests {
			sent += request.body
		}

		if r.code != tc.code || sent != tc.body || !strings.Contains(r.out+r.err, tc.output) {
			t.Errorf("%q sent %s and gave %v", tc.args, sent, r)
		}
	}
}

package httpapi

import (
	"strings"
	"testing"
)

func TestMarketersChangeCodesButNoCards(t *testing.T) {
	n := startReal(t)
	n.prepare()
	n.must("MADE", "async_action_id", post, "/v1/campaigns/{GIFTS}/vouchers?vouchers_count=2", `{}`)
	n.finished("MADE")

	for _, c := range []struct {
		name, method, path, body string
		want                     int
	}{
		{"import", post, "/v1/vouchers/importCSV", "Code,Discount,Usage limit\nFLYER-1001,10%,1\n", 202},
		{"import into a campaign", post, "/v1/campaigns/{DISCOUNTS}/import", `[{"code":"FLYER-1002"}]`, 202},
		{"create", post, "/v1/campaigns/{DISCOUNTS}/vouchers/FLYER-1003", `{}`, 200},
		{"edit", put, "/v1/vouchers/FLYER-1003", `{"additional_info":"Page 2"}`, 200},
		{"bulk edit", post, "/v1/vouchers/bulk/matching", `{"campaign_id":"{DISCOUNTS}","change":{"active":false}}`, 202},

		{"import into a named card campaign", post, "/v1/vouchers/import", `[{"code":"CARD-NAMED","campaign":"Thanks"}]`, 403},
		{"import a blank card", post, "/v1/vouchers/import", `[{"code":"CARD-EMPTY","type":"LOYALTY_CARD","loyalty_card":{"points":0}}]`, 403},
		{"shorten a card", put, "/v1/vouchers/CARD-OPEN", `{"expiration_date":"2020-01-01"}`, 403},
		{"disable a card", post, "/v1/vouchers/CARD-OPEN/disable", ``, 403},
		{"delete a card", del, "/v1/vouchers/CARD-OPEN?force=true", ``, 403},
		{"list a card", post, "/v1/vouchers/bulk/async", `[{"code":"CARD-OPEN","active":false}]`, 403},
		{"disable all", post, "/v1/vouchers/bulk/matching", `{"all":true,"change":{"active":false}}`, 403},
		{"delete all", post, "/v1/vouchers/bulk/matching", `{"all":true,"delete":true,"force":true}`, 403},
		{"undo cards", post, "/v1/async-actions/{MADE}/undo", ``, 403},
	} {
		if status, response := n.ask("marketer", c.method, c.path, c.body); status != c.want {
			t.Errorf("%s: status = %d, want %d: %s", c.name, status, c.want, response)
		}
	}
}

func TestMarketersReadNoCellsOfOtherImports(t *testing.T) {
	n := startReal(t)
	n.prepare()
	n.must("IMPORT", "async_action_id", post, "/v1/campaigns/{DISCOUNTS}/import", `[{"code":"SECRET-1001"},{"code":"SECRET-1001"}]`)
	n.finished("IMPORT")

	for who, want := range map[string]bool{"admin": true, "marketer": false} {
		_, job := n.ask(who, get, "/v1/async-actions/{IMPORT}", "")

		if strings.Contains(job, `"details"`) != want || strings.Contains(job, "SECRET") != want {
			t.Errorf("%s: details and code shown = %t, want %t: %s", who, !want, want, job)
		}
	}
}

package cli

import (
	"strings"
	"testing"
)

func TestExplainPromotions(t *testing.T) {
	t.Parallel()

	const priced = `{"valid":true,"order":{"currency":"EUR",
		"items":[{"source_id":"shoe","adjustments":[{"offer":"p1","quantity":2,"amount":6000}]},{"source_id":"sock"}],
		"offers":[{"id":"p1","name":"Brand","level":"ITEM","amount":6000},{"id":"TEN","level":"ORDER","amount":1000}]},
		"promotions":[{"id":"p1","name":"Brand","applied":true},{"name":"Shoes","reason":"outbid","lines":[0],"lost_to":["p1"]},
		{"name":"Big","reason":"ineligible","key":"order_rules_violated","details":"too small"}]}`

	for _, tc := range []struct{ name, args, response, want string }{
		{"winners", "--amount 1", priced, "1 shoe Brand 2 60.00 EUR 2 sock none order TEN 10.00 EUR"},
		{"outbid", "--amount 1", priced, "REASON Shoes 1 others save at least as much on its items: Brand"},
		{"ineligible", "TEN --automatic-promotions --amount 1", priced, "Big not eligible (order_rules_violated): too small"},
		{"no match", "--amount 1", `{"valid":true,"order":{}}`, "No automatic promotion"},
		{"declined code", "TEN --automatic-promotions --amount 1", `{"key":"not_found"}`, "Omit the code"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			server := newFake(t, map[string]reply{"POST /v1/explain": done(tc.response)})

			r := call(t, server.connected(t, strings.Fields("explain "+tc.args)...)...)
			if r.code != exitOK || !strings.Contains(strings.Join(strings.Fields(r.out), " "), tc.want) {
				t.Fatalf("got %v, want %q", r, tc.want)
			}

			sent := server.requests[0].body
			if !strings.Contains(sent, `"automatic_promotions":true`) || strings.Contains(sent, "voucher") != strings.HasPrefix(tc.args, "TEN") {
				t.Errorf("sent %s", sent)
			}
		})
	}

	if r := call(t, newFake(t, nil).connected(t, "explain")...); r.code != exitUsage || !strings.Contains(r.err, "--item") {
		t.Errorf("without a code or cart: %v", r)
	}
}

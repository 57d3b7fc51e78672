package cli

import (
	"strings"
	"testing"
)

func TestBacktest(t *testing.T) {
	t.Parallel()
	const finished = `{"id":"bt_1","status":"DONE","report":{"currency":"GBP","time_zone":"Europe/London","net_cost":1234,"exhausted_at":"2025-07-01T09:00:00Z"}}`
	const failed = `{"id":"bt_1","status":"FAILED","error":{"code":400,"key":"invalid_payload","outcome":"not_done","field":"from"}}`
	const defaults = `{"uptake_percent":100,"seed":1}`
	for _, tc := range []struct {
		args, job, body, output string
		succeeds                bool
	}{
		{"--from 2025-06-01 --to 2025-08-01 --uptake 2.5% --seed 7 --with a,b --with c --codes 0", finished,
			`{"from":"2025-06-01","to":"2025-08-01","uptake_percent":2.5,"seed":7,"with":["a,b","c"],"vouchers_count":0}`, "12.34 GBP", true},
		{"", finished, defaults, "2025-07-01 10:00 BST", true},
		{"--automatic-promotions", finished, `{"uptake_percent":100,"seed":1,"automatic_promotions":true}`, "12.34 GBP", true},
		{"-o json", finished, defaults, `"net_cost": 1234`, true},
		{"--results -", finished, defaults, "order_id", true},
		{"", failed, defaults, "invalid_payload", false},
		{"--uptake half", "", "", "--uptake", false},
		{"--orders missing.csv", "", "", "missing.csv", false},
	} {
		server := newFake(t, map[string]reply{
			"POST /v1/campaigns/sale/backtests": done(`{"id":"bt_1","status":"ENQUEUED"}`),
			"GET /v1/backtests/bt_1":            done(tc.job),
			"GET /v1/backtests/bt_1/orders.csv": done("order_id\n"),
		})
		r := call(t, server.connected(t, strings.Fields("backtest sale "+tc.args)...)...)
		var sent string
		for _, request := range server.requests {
			sent += request.body
		}
		if (r.code == exitOK) != tc.succeeds || sent != tc.body || !strings.Contains(r.out+r.err, tc.output) {
			t.Errorf("%q sent %s and gave %v", tc.args, sent, r)
		}
	}
}

func TestBacktestSendsMapping(t *testing.T) {
	t.Parallel()
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/sale/backtests/upload?map=A%3Dsource_id&map=B%3Dcreated_at&seed=1&uptake_percent=100": done(`{"id":"bt_1"}`),
		"POST /v1/campaigns/sale/backtests/preview?map=A%3Dsource_id&map=B%3Dcreated_at":                          done(`{"mapping":[{"key":"A","means":"source_id"}]}`),
		"GET /v1/backtests/bt_1": done(`{"id":"bt_1","status":"DONE","report":{"currency":"GBP","time_zone":"UTC"}}`),
	})
	file, entries := write(t, "orders.csv", "A,B\n"), write(t, "orders.map", "A=source_id\n")
	if r := call(t, server.connected(t, "backtest", "sale", "--orders", file, "--map", "B=created_at", "--map-file", entries)...); r.code != exitOK || !strings.Contains(r.out, "→ source_id") {
		t.Error(r)
	}
}

func TestBacktestStopsAtOpenMapping(t *testing.T) {
	t.Parallel()
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/sale/backtests/preview": done(`{"refused":["no amounts"],"mapping":[{"key":"Sales","kind":"column","state":"open","means":"items.amount"}]}`),
	})

	r := call(t, server.connected(t, "backtest", "sale", "--orders", write(t, "orders.csv", "Sales\n"))...)
	if r.code == exitOK || len(server.requests) != 1 || !strings.Contains(r.err, "Sales=items.amount") {
		t.Error(r)
	}
}

func TestBacktestWarnsBeforeAnyCost(t *testing.T) {
	t.Parallel()
	server := newFake(t, map[string]reply{
		"POST /v1/campaigns/sale/backtests": done(`{"id":"bt_1"}`),
		"GET /v1/backtests/bt_1": done(`{"id":"bt_1","status":"DONE","report":{"currency":"GBP","days":[{"gross_cost":100}],
			"warnings":[{"kind":"skipped_orders","orders":6,"total_orders":100}]}}`),
	})

	r := call(t, server.connected(t, "backtest", "sale")...)
	if beforeCost, _, _ := strings.Cut(r.out, "GBP"); !strings.Contains(beforeCost, "6 of 100 orders") {
		t.Error(r)
	}
}

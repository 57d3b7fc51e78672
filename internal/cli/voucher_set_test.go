package cli

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a flag changes something else than it says, or the last day of a sale ends when
// it begins.
func TestSetRequest(t *testing.T) {
	server := newFake(t, map[string]reply{
		"GET /v1/vouchers/SPRING":  done(`{"code":"SPRING","campaign_id":"camp_1"}`),
		"GET /v1/campaigns/camp_1": done(`{"id":"camp_1","voucher":{"type":"DISCOUNT_VOUCHER"}}`),
		"GET /v1/project":          done(`{"time_zone":"Europe/Berlin"}`),
		"PUT /v1/vouchers/SPRING":  done(voucherJSON), "PUT /v1/campaigns/camp_1": done(`{"id":"camp_1"}`),
	})
	sends := func(want string, args ...string) {
		t.Helper()
		if r := call(t, server.connected(t, args...)...); r.code != 0 {
			t.Errorf("%v: %+v", args, r)
		}
		sent := server.requests[len(server.requests)-1].body
		for _, r := range server.requests {
			if r.body != "" {
				sent = r.body // the change; what follows only shows it
			}
		}
		if sent != want {
			t.Errorf("%v sends %s, want %s", args, sent, want)
		}
	}
	sends(`{"discount":{"type":"PERCENT","percent_off":12.5},"redemption":{"quantity":200,"per_customer":null}}`,
		"voucher", "set", "SPRING", "--limit", "200", "--per-customer", "none", "--percent", "12.5")
	sends(`{"start_date":"2027-01-01T09:00:00.000Z","expiration_date":"2027-01-31T23:00:00.000Z"}`,
		"voucher", "set", "SPRING", "--from", "2027-01-01T10:00:00+01:00", "--until", "2027-01-31")
	sends(`{"expiration_date":null,"metadata":{"n":7,"source":"flyer"}}`,
		"voucher", "set", "SPRING", "--until", "none", "--metadata", "source=flyer", "--metadata", "n=7")
	sends(`{"voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null}}}`,
		"campaign", "set", "camp_1", "--amount", "500", "--limit", "none")
	sends(`{"active":false,"discount":{"type":"PERCENT","percent_off":20}}`, "voucher", "set", "SPRING", "--percent", "20%", "--active", "false")
	sends(`{"active":true,"discount":{"type":"PERCENT","percent_off":12.5}}`, "voucher", "set", "SPRING", "--percent", "12,5 %", "--active=true")
	for _, args := range [][]string{{}, {"--active", "maybe"}, {"--active"}, {"--percent", "%"}, {"--percent", "1,250,0"}, {"--limit", "0"}, {"--limit", "many"}, {"--percent", "x"}, {"--until", "soon"}, {"--percent", "5", "--amount", "5"}} {
		if r := call(t, server.connected(t, append([]string{"voucher", "set", "SPRING"}, args...)...)...); r.code != exitUsage {
			t.Errorf("%v: %+v", args, r)
		}
	}
}

// Without this a mistyped name ends the program with a trace of its code, or gives an empty file that looks
// like an answer.
func TestSetNotFound(t *testing.T) {
	server := newFake(t, map[string]reply{
		"GET /v1/campaigns/spring%20sale": refusal(wire.KeyNotFound), "GET /v1/campaigns/nope": refusal(wire.KeyNotFound), "GET /v1/vouchers/nope": refusal(wire.KeyNotFound),
		"GET /v1/refusals?campaign=nope&limit=20": list(`[]`), "GET /v1/refusals/counts?campaign=nope": list(`[]`),
		"POST /v1/exports": done(`{"id":"exp_1"}`), "GET /v1/exports/exp_1": done(`{"id":"exp_1","status":"DONE","rows":0}`), "DELETE /v1/exports/exp_1": done(`{}`),
	})
	for _, args := range [][]string{
		{"campaign", "set", "spring sale", "--until", "2027-01-31"}, {"campaign", "set", "nope", "--limit", "3"},
		{"voucher", "set", "nope", "--until", "2027-01-31"}, {"campaign", "nope"}, {"voucher", "nope"},
		{"refusals", "--campaign", "nope"}, {"refusals", "--counts", "--campaign", "nope"}, {"export", "redemption", "--campaign", "nope"},
	} {
		if r := call(t, server.connected(t, args...)...); r.code != exitNotFound || r.out != "" {
			t.Errorf("%v: %+v", args, r)
		}
	}
}

// Without this a code that is over is shown as one that works, or budgets are numbers without a unit.
func TestDateOutput(t *testing.T) {
	server := newFake(t, map[string]reply{
		"GET /v1/vouchers/OLD":                    done(`{"code":"OLD","active":true,"expiration_date":"2001-01-01T00:00:00.000Z"}`),
		"GET /v1/vouchers/LATER":                  done(`{"code":"LATER","active":true,"start_date":"2099-01-01T00:00:00.000Z"}`),
		"GET /v1/vouchers/OLD/timeline?limit=100": list(`[]`), "GET /v1/vouchers/LATER/timeline?limit=100": list(`[]`),
		"GET /v1/campaigns/Sale": done(`{"id":"camp_1","name":"Sale","active":true,"expiration_date":"2001-01-01T00:00:00.000Z",
			"limits":[{"scope":"per_campaign","period":"day","discount_amount":5000},{"scope":"per_identifier","identifier":"device","redemptions":3}]}`),
		"GET /v1/campaigns/camp_1/summary?defaults=scrip": done(`{"vouchers":{"total":20},"redemptions":{"total_succeeded":7,"total_rolled_back":1},
			"limits":[{"scope":"per_campaign","period":"day","discount_amount":5000,"used":750}]}`),
		"GET /v1/project": done(`{"currency":"EUR"}`),
	})
	f := func(args []string, says ...string) {
		t.Helper()
		r := call(t, server.connected(t, args...)...)
		for _, want := range says {
			if r.code != exitOK || !strings.Contains(strings.Join(strings.Fields(r.out), " "), want) {
				t.Errorf("%v: %+v, want %q", args, r, want)
			}
		}
	}
	f([]string{"voucher", "OLD"}, "State expired")
	f([]string{"voucher", "LATER"}, "State enabled, not yet started")
	f([]string{"campaign", "Sale"}, "State expired since 2001-01-01", "Limit 50.00 EUR off orders, per_campaign a day", "Limit 3 redemptions, per_identifier device",
		"Used 7.50 EUR of 50.00 EUR off orders", "Codes 20", "Redeemed 6")
}

// Without this a sale is taken for prolonged while its codes end as before, a campaign that was switched on is still off,
// and nobody learns how a card gets money.
func TestSetOutput(t *testing.T) {
	const sale = `{"id":"camp_1","name":"Sale","active":true,"vouchers_count":`
	server := newFake(t, map[string]reply{
		"GET /v1/project": done(`{"currency":"EUR","time_zone":"Europe/Berlin"}`), "GET /v1/campaigns/Sale": done(sale + `2}`), "GET /v1/campaigns/Empty": done(sale + `0}`),
		"PUT /v1/campaigns/Sale": done(sale + `2,"notices":["Used up."]}`), "PUT /v1/campaigns/Empty": done(sale + `0}`),
		"POST /v1/campaigns/Sale/disable": done(`{"name":"Sale","active":false,"vouchers_count":2}`), "POST /v1/campaigns/Sale/enable": done(sale + `2}`),
		"PUT /v1/vouchers/CARD": refusal(wire.KeyInvalidVoucher), "GET /v1/vouchers/CARD": done(`{"code":"CARD","type":"GIFT_VOUCHER"}`),
		"PUT /v1/vouchers/TEA": refusal(wire.KeyInvalidVoucher), "GET /v1/vouchers/TEA": done(`{"code":"TEA","type":"DISCOUNT_VOUCHER"}`),
	})
	f := func(want, not string, args ...string) {
		t.Helper()
		r := call(t, server.connected(t, args...)...)
		if values := strings.Join(strings.Fields(r.out+r.err), " "); !strings.Contains(values, want) || strings.Contains(values, not) {
			t.Errorf("%v: %s, want %q and not %q", args, values, want, not)
		}
	}
	f("Codes with their own limit or an earlier expiration keep it.", "own discount", "campaign", "set", "Sale", "--until", "2027-01-31", "--limit", "3")
	f("Campaign Sale", "keep it", "campaign", "set", "Empty", "--until", "2027-01-31")
	f("Campaign Sale", "keep it", "campaign", "set", "Sale", "--metadata", "a=b")
	f("State disabled Notice Used up. Notice Codes with their own limit", "enabled", "campaign", "set", "Sale", "--limit", "3", "--active", "false")
	f("State enabled", "Used up", "campaign", "set", "Sale", "--active", "true") // nothing else is sent
	f("POST /v1/vouchers/CARD/balance", "unknown", "voucher", "set", "CARD", "--amount", "1000")
	f(wire.KeyInvalidVoucher, "balance", "voucher", "set", "TEA", "--amount", "1000")
	f(wire.KeyInvalidVoucher, "balance", "voucher", "set", "CARD", "--limit", "3")
}

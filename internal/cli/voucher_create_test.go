package cli

import (
	"testing"
)

func TestVoucherCreate(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name string
		args []string
		code int
		body string // of the request that creates the voucher, if any
	}{
		{"percent", []string{"NEW", "--percent", "10", "--limit", "5", "--per-customer", "1"}, exitOK,
			`{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":5,"per_customer":1}}`},
		{"unlimited", []string{"NEW", "--amount", "500", "--limit", "none", "--active", "false", "--metadata", "a=b"}, exitOK,
			`{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":500},"redemption":{"quantity":null},"active":false,"metadata":{"a":"b"}}`},
		{"generated code", []string{"--balance", "2500", "--from", "none", "--until", "2027-01-31"}, exitOK,
			`{"type":"GIFT_VOUCHER","gift":{"amount":2500},"expiration_date":"2027-01-31T23:00:00.000Z"}`},
		{"no value", []string{"NEW"}, exitUsage, ""},
		{"two values", []string{"NEW", "--percent", "10", "--balance", "5"}, exitUsage, ""},
		{"invalid limit", []string{"NEW", "--percent", "10", "--limit", "0"}, exitUsage, ""},
		{"invalid date", []string{"NEW", "--percent", "10", "--until", "soon"}, exitUsage, ""},
		{"shows a code named create", []string{"--events", "2"}, exitOK, ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			server := newFake(t, map[string]reply{
				"GET /v1/project":                          done(`{"time_zone":"Europe/Berlin","currency":"EUR"}`),
				"POST /v1/vouchers/NEW":                    done(voucherJSON),
				"POST /v1/vouchers":                        done(giftJSON),
				"GET /v1/vouchers/create":                  done(giftJSON),
				"GET /v1/vouchers/create/timeline?limit=2": list(`[]`),
			})
			args := append([]string{"voucher", "create", "--key", "k-1"}, tc.args...)
			if r := call(t, server.connected(t, args...)...); r.code != tc.code {
				t.Fatalf("want exit %d, got %v", tc.code, r)
			}
			var sent string
			for _, r := range server.requests {
				sent += r.body
				if r.body != "" && r.key != "k-1" {
					t.Errorf("idempotency key %q, want k-1", r.key)
				}
			}
			if sent != tc.body {
				t.Errorf("sent %s, want %s", sent, tc.body)
			}
		})
	}
}

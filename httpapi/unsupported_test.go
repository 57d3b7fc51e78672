package httpapi

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this the older official clients create live codes named enable and
// disable, or learn only that something is not there.
func TestLegacyActionsNameTheirReplacement(t *testing.T) {
	n := start(t, Limits{})
	f := func(path, call string) {
		t.Helper()
		for _, body := range []string{"", `{"campaign":"spring","customer":{"source_id":"ann"}}`, `["A","B"]`, "null"} {
			e := n.wantError(n.as("user", "POST", path, body), 404, wire.KeyNotSupported)
			if !strings.Contains(e.Details, call) || n.engine.took() != "" {
				t.Errorf("%s: %q, want %q", path, e.Details, call)
			}
		}
	}
	f("/v1/vouchers/enable", "POST /v1/vouchers/{code}/enable")
	f("/v1/vouchers/disable", "POST /v1/vouchers/{code}/disable")
	f("/v1/vouchers/disable/", "POST /v1/vouchers/{code}/disable") // as the PHP client writes it

	// A code of that name, issued by an earlier release, is one like others.
	reach := func(method, path, want string) {
		t.Helper()
		if a := n.as("user", method, path, ""); a.status >= 300 || n.engine.took() != want {
			t.Errorf("%s %s: %d %s", method, path, a.status, a.body)
		}
	}
	reach("GET", "/v1/vouchers/publish", "Voucher publish")
	reach("DELETE", "/v1/vouchers/publish", "DeleteVoucher publish")
	reach("POST", "/v1/vouchers/publish/redemption", "Redeem publish")
	reach("POST", "/v1/vouchers/enable/disable", "SetVoucherEnabled enable false")
}

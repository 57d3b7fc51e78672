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
	reach := func(method, path, route string) {
		t.Helper()

		a := n.as("user", method, path, "")
		if fields, got := a.fields(t), n.lastRoute(); got != route || fields["key"] == wire.KeyNotSupported {
			t.Errorf("%s %s: route = %s, want %s: %s", method, path, got, route, a.body)
		}
	}
	reach("GET", "/v1/vouchers/publish", "vouchers.get")
	reach("DELETE", "/v1/vouchers/publish", "vouchers.delete")
	reach("POST", "/v1/vouchers/publish/redemption", "vouchers.redeem")
	reach("POST", "/v1/vouchers/enable/disable", "vouchers.disable")
}

func TestUnsupportedRequestsNameTheCause(t *testing.T) {
	n := start(t, Limits{})

	for _, c := range []struct{ method, path, want string }{
		{post, "/management/v1/projects/p/users", "POST /management/v1/projects/users/invite"},
		{del, "/management/v1/projects/p", "Allowed methods: GET"},
		{get, "/management/v1/projects/p/branding", "/projects/p/branding;"},
		{get, "/client/v1/rewards/CODE", "/client/v1/rewards/…"},
	} {
		e := n.wantError(n.as("admin", c.method, c.path, ""), 404, wire.KeyNotSupported)
		if !strings.Contains(e.Details, c.want) {
			t.Errorf("%s %s: details = %q, want %q in them", c.method, c.path, e.Details, c.want)
		}
	}
}

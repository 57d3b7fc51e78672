package httpapi

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// TestStaleFollowerRoutes in engine/test calls every route on a real follower.
func TestRouteWithoutPolicyWaitsForTheBarrier(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})
	n.stopAtBarrier()

	n.wantError(n.as("user", del, "/v1/vouchers/A", ""), 503, wire.KeyUnavailable)
	n.wantError(n.as("user", post, "/v1/vouchers/importCSV", csvFile, "Content-Type", "text/csv"), 503, wire.KeyUnavailable)
	n.wantError(n.as("user", get, "/v1/codes.csv", ""), 503, wire.KeyUnavailable)
	n.wantError(n.as("user", get, "/v1/events/stream?from=beginning", ""), 503, wire.KeyUnavailable)

	if calls := n.engine.took(); calls != "" {
		t.Errorf("calls = %q, want none", calls)
	}

	n.engine.barrierErr = nil
	n.wantResponse(n.as("user", get, "/v1/vouchers/A", ""), 200)
}

func TestCommandsWaitForTheBarrier(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})
	n.stopAtBarrier()

	for _, kind := range []string{wire.CommandPutOrder, wire.CommandPutCustomer, wire.CommandChangeOrder, wire.CommandReturn, wire.CommandRollBack} {
		command := wire.Command{Type: kind, OrderID: "o1", RedemptionID: "r_1", Body: []byte(`{"source_id":"new"}`)}

		err := n.server.CarryOut(t.Context(), n.engine.admin, "key", &command)
		if failure, _ := toWireError(err); failure.Key != wire.KeyUnavailable {
			t.Errorf("%s: error = %v, want %s", kind, err, wire.KeyUnavailable)
		}
	}
}

func TestBarriersPerRequest(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})

	fullPart := strings.TrimSuffix(redeemBody, "}") + strings.Repeat(" ", batchPartBytes) + "}"
	longBatch := `{"redemptions":[` + fullPart + "," + redeemBody + `]}`

	for _, c := range []struct {
		name, method, path, body string
		want                     int64
	}{
		{"read", get, "/v1/vouchers/A", "", 1},
		{"download", get, "/v1/campaigns/spring/codes.csv", "", 1},
		{"order", put, "/v1/orders/o1", `{"status":"PAID"}`, 1},
		{"batch in two parts", post, "/v1/redemptions/batch", longBatch, 2},
		{"redemption", post, "/v1/redemptions", redeemBody, 0},
		{"validation", post, "/v1/validations", redeemBody, 0},
		{"declines", get, "/v1/refusals", "", 0},
	} {
		n.wantResponse(n.as("user", c.method, c.path, c.body), 200)

		if got := n.engine.barriers.Swap(0); got != c.want {
			t.Errorf("%s: barriers = %d, want %d", c.name, got, c.want)
		}
	}
}

func TestUnfencedResponseIsWithheld(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})
	n.allowPages()

	link := n.setUp(post, "/staff/v1/members", `{"email":"mia@shop.example","role":"support"}`)
	unknown := reject(wire.KeyOutcomeUnknown, "")
	n.engine.fenceErr = unknown

	status, body, response := n.asStaff("", post, "/staff/v1/links", `{"token":"`+link["token"]+`","password":"`+goodPassword+`"}`)
	n.wantError(answer{status, response.Header, body}, unknown.Code, wire.KeyOutcomeUnknown)
	if cookies := response.Cookies(); len(cookies) != 0 {
		t.Errorf("cookies = %v, want none", cookies)
	}

	download := n.as("user", get, "/v1/codes.csv", "")
	n.wantError(download, unknown.Code, wire.KeyOutcomeUnknown)
	if name := download.header.Get("Content-Disposition"); name != "" {
		t.Errorf("Content-Disposition = %q, want none", name)
	}

	page := n.page(get, "/client/v1/validate?code=SPRING", "")
	n.wantError(page, unknown.Code, wire.KeyOutcomeUnknown)
	if origin := page.header.Get("Access-Control-Allow-Origin"); origin != goodOrigin {
		t.Errorf("allowed origin = %q, want %q", origin, goodOrigin)
	}
}

func TestUnfencedDownloadBreaks(t *testing.T) {
	t.Parallel()
	n := start(t, Limits{})

	n.engine.onExport = func(_ context.Context, w io.Writer) error {
		n.engine.mu.Lock()
		defer n.engine.mu.Unlock()
		n.engine.fenceErr = reject(wire.KeyOutcomeUnknown, "")

		_, err := io.WriteString(w, "Code\n")

		return err
	}

	if n.whole("/v1/codes.csv") {
		t.Error("the download ended as if it were complete")
	}
}

package httpapi

import (
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/auth/staff"
)

// tokenScopes has Voucherify's server-side scopes. Each opens the paths below /v1/SCOPE.
var tokenScopes = strings.Fields(`vouchers promotions campaigns exports publications validations qualifications
	redemptions customers orders products skus validation-rules validation-rules-assignments segments events rewards
	assets task-results loyalties consents async-actions product-collections categories metadata-schemas locations
	referrals trash-bin templates`)

// beyondScope has the routes for which the scope in their path is not enough, and what else they need.
var beyondScope = map[string]string{
	"POST /v1/customers/{customerId}/token":       "api",
	"POST /v1/customers/{customerId}/portal-link": "api",
	"GET /v1/events":                                    "api",
	"POST /v1/events/test":                              "api",
	"POST /v1/async-actions/{asyncActionId}/undo":       "api",
	"GET /v1/events/stream":                             "exports",
	"GET /v1/campaigns/{campaignId}/codes.csv":          "exports",
	"GET /v1/async-actions/{asyncActionId}/rejects.csv": "exports",
	"GET /v1/async-actions/{asyncActionId}/deleted.csv": "exports",
	"GET /v1/async-actions/{asyncActionId}/pins.csv":    "exports",
}

var pathParameter = regexp.MustCompile(`\{\w+\}`)

// requestToken requests a token for an ADMIN key.
func (n *team) requestToken(status int, scope string) string {
	n.t.Helper()

	form := url.Values{"grant_type": {"client_credentials"}, "scope": {scope}}

	return n.want(status, "first", post, tokenPath, form.Encode(), "Content-Type", "application/x-www-form-urlencoded")
}

func (n *team) bearer(scope string) []string {
	n.t.Helper()

	return []string{"Authorization", "Bearer " + n.field(n.requestToken(200, scope), "access_token")}
}

func TestScopedTokenOpensOnlyItsRoutes(t *testing.T) {
	n := startTeam(t, "null")

	for _, scope := range append(slices.Clone(tokenScopes), "campaigns async-actions exports") {
		bearer, granted := n.bearer(scope), strings.Fields(scope)

		for _, r := range allRoutes() {
			takesKeys := r.access == accessRead || r.access == accessChange || r.access == accessAdmin
			if !takesKeys {
				continue
			}

			isInScope := slices.ContainsFunc(granted, func(name string) bool { return strings.HasPrefix(r.path+"/", "/v1/"+name+"/") })
			extra, needsMore := beyondScope[r.method+" "+r.path]
			want := isInScope && (!needsMore || slices.Contains(granted, extra)) || strings.HasPrefix(r.path, "/v1/oauth/")

			status, response := n.send("", r.method, pathParameter.ReplaceAllString(r.path, "missing"), "", bearer...)
			if got := status != 403 || !strings.Contains(response, "The token requires the scope"); got != want {
				t.Errorf("scope %q opens %s %s = %t, want %t: %d %.100s", scope, r.method, r.path, got, want, status, response)
			}
		}
	}
}

func TestTokenScopeRequests(t *testing.T) {
	n := startTeam(t, "null")

	for requested, want := range map[string]string{
		"":                            "api",
		"api client_api":              "api",
		"validations api":             "api",
		"vouchers  validations":       "validations vouchers",
		"validations client_validate": "validations",
	} {
		issued := n.requestToken(200, requested)
		form := "access_token=" + n.field(issued, "access_token")
		state := n.want(200, "first", post, "/v1/oauth/introspect", form, "Content-Type", "application/x-www-form-urlencoded")

		if got, reported := n.field(issued, "scope"), n.field(state, "scope"); got != want || reported != want {
			t.Errorf("scope %q = %q, introspected as %q, want %q", requested, got, reported, want)
		}
	}

	for _, invalid := range []string{"validation", "keys", "validations codes:read", "client_api"} {
		if got := n.field(n.requestToken(400, invalid), "error"); got != "invalid_scope" {
			t.Errorf("scope %q: error = %q, want invalid_scope", invalid, got)
		}
	}
}

func TestTokenForValidationsCreatesNoCard(t *testing.T) {
	n := startTeam(t, "null")

	const card = `{"gift":{"amount":100000}}`
	validations := n.bearer("validations")

	n.want(200, "", post, "/v1/validations", `{"redeemables":[{"object":"voucher","id":"CARD-0001"}],"order":{"amount":100}}`, validations...)
	n.want(403, "", post, "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"CARD-0001"}],"order":{"amount":100}}`, validations...)
	n.want(403, "", post, "/v1/vouchers", card, validations...)
	n.want(200, "", post, "/v1/vouchers", card, n.bearer("vouchers")...)
}

func TestScopedTokensNeedNoAdminRoute(t *testing.T) {
	for _, r := range allRoutes() {
		if (r.access == accessAdmin || r.area == staff.Access) && r.scopes() != 0 {
			t.Errorf("%s is open to the scope %s", r.name, r.scopes())
		}
	}
}

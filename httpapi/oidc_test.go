package httpapi

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/dev/oidctest"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a forged or foreign answer of the provider lets somebody in, or a group without a role.
func TestSingleSignOn(t *testing.T) {
	c := oidctest.New(t)
	n := start(t, Limits{})
	if status, response, _ := n.asStaff("", http.MethodPost, "/staff/v1/provider", ""); status != 400 {
		t.Errorf("without a provider: %d %s", status, response)
	}
	n.server.UseProvider(&Provider{Issuer: c.URL, ClientID: oidctest.ClientID, PublicURL: "https://shop.example/scrip/", Scopes: []string{"email"}, GroupsClaim: "groups",
		Roles: map[string]staff.Role{"shop": staff.Till, "office": staff.Support}})
	f := func(claims map[string]any, code string, disturb func(cookie, state *string), want int, saw string) (response string) {
		t.Helper()
		status, response, res := n.asStaff("", http.MethodPost, "/staff/v1/provider", "")
		var to struct{ URL string }
		if err := json.Unmarshal([]byte(response), &to); err != nil || status != 200 || len(res.Cookies()) != 1 {
			t.Fatalf("%d %s %v", status, response, err)
		}
		c.SetClaims(claims)
		back := c.Authorize(to.URL)
		if at := back.Host + back.Path; at != "shop.example/scrip/console/entered" {
			t.Errorf("the provider sends people to %s", at)
		}
		cookie, state := res.Cookies()[0].Value, back.Query().Get("state")
		if disturb != nil {
			disturb(&cookie, &state)
		}
		status, response, _ = n.asStaff("", http.MethodPost, "/staff/v1/provider/session", `{"code":"`+code+`","state":"`+state+`"}`, "Cookie", cookieProvider+"="+cookie)

		got := ""
		if status == http.StatusOK {
			user := parse[wire.StaffSession](t, response).Member
			got = fmt.Sprint(user.Email, " ", user.Name, " ", user.Role)
		}
		if status != want || got != saw {
			t.Errorf("%v: %d %q %s", claims, status, got, response)
		}
		return response
	}
	mia := func(more ...any) map[string]any {
		all := map[string]any{"email": "mia@shop.example", "name": "Mia", "groups": []string{"others", "shop", "office"}}
		for i := 0; i < len(more); i += 2 {
			all[more[i].(string)] = more[i+1]
		}
		return all
	}
	f(mia(), "good", nil, 200, "mia@shop.example Mia support")
	f(mia("email_verified", true, "groups", []string{"shop"}), "good", nil, 200, "mia@shop.example Mia till")
	f(mia("email_verified", false), "good", nil, 403, "")
	f(mia("email_verified", "false"), "good", nil, 403, "") // AWS Cognito writes texts
	f(mia("email_verified", 0), "good", nil, 403, "")
	f(mia("email_verified", "true"), "good", nil, 200, "mia@shop.example Mia support")
	f(mia("groups", "shop"), "good", nil, 200, "mia@shop.example Mia till")
	many := f(mia("groups", nil, "_claim_names", map[string]any{"groups": "src1"}, "_claim_sources", map[string]any{"src1": map[string]any{"endpoint": "https://graph.example/groups"}}), "good", nil, 403, "") // Entra ID, beyond 200
	if !strings.Contains(many, "omitted your groups") {
		t.Errorf("who is in too many groups is told %s", many)
	}
	f(mia("groups", []string{"others"}), "good", nil, 403, "")
	f(mia("groups", nil), "good", nil, 403, "")
	f(mia("nonce", "of another sign-in"), "good", nil, 401, "")
	f(mia("aud", "another program"), "good", nil, 503, "")
	f(mia("iss", "https://elsewhere.example"), "good", nil, 503, "")
	f(mia("exp", 1), "good", nil, 503, "")
	f(mia(), "bad", nil, 503, "")
	c.SetUserInfo(map[string]any{"email": "mia@shop.example", "email_verified": true, "groups": []string{"shop"}})
	f(map[string]any{"name": "Mia"}, "good", nil, 200, "mia@shop.example Mia till")
	f(mia("groups", nil), "good", nil, 200, "mia@shop.example Mia till")
	f(mia("groups", []string{"others"}), "good", nil, 403, "") // the ID token has a say before
	c.SetUserInfo(map[string]any{"email": "mia@shop.example", "groups": []string{"shop"}, "sub": "8"})
	f(map[string]any{"name": "Mia"}, "good", nil, 503, "")
	c.SetUserInfo(nil)
	f(mia(), "good", func(_, state *string) { *state = "forged" }, 401, "")
	f(mia(), "good", func(cookie, state *string) { *cookie, *state = "", "" }, 401, "")
	f(mia(), "good", func(cookie, _ *string) { *cookie = (*cookie)[:strings.LastIndex(*cookie, ".")] + ".another" }, 503, "") // PKCE
}

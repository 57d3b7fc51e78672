package httpapi

import (
	"net/http"
	"slices"
	"testing"
)

func TestFailedPortalLinkSignsOutAnotherCustomer(t *testing.T) {
	n := startTeam(t, "null")

	// open returns the status of a link, and whether the browser is still signed in.
	open := func(cookie, token string) (int, bool) {
		status, _, response := n.asStaff("", post, "/portal/v1/session", `{"token":`+token+`}`, "Cookie", cookie)
		clears := func(c *http.Cookie) bool { return c.Name == cookiePortal && c.Value == "" }

		return status, !slices.ContainsFunc(response.Cookies(), clears)
	}
	usedLink := func(customer string) string {
		n.want(200, "olga", post, "/v1/customers", `{"source_id":"`+customer+`"}`)
		token := `"` + n.field(n.want(200, "olga", post, "/v1/customers/"+customer+"/portal-link", `{}`), "token") + `"`
		if status, _ := open("", token); status != 200 {
			t.Fatalf("first use of a link = %d", status)
		}

		return token
	}

	anns, bobs := usedLink("ann"), usedLink("bob")
	phone := n.portalCookie("ann")

	for name, c := range map[string]struct {
		token  string
		status int
	}{
		"their own used link":          {anns, 200},
		"another customer's used link": {bobs, 401},
		"a truncated link":             {anns[:40] + `"`, 401},
		"a malformed request":          {`7`, 400},
	} {
		if status, isSignedIn := open(phone, c.token); status != c.status || isSignedIn != (c.status == 200) {
			t.Errorf("%s: status = %d, signed in = %t, want %d", name, status, isSignedIn, c.status)
		}
	}

	if status, _ := open("", anns); status != 401 {
		t.Errorf("a used link without a session = %d, want 401", status)
	}
}

package cli

import (
	"encoding/json"
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// adminWithKey lets another owner in, and returns the flags of a key that she has made.
func adminWithKey(t *testing.T, dir, server, ops, email string) []string {
	t.Helper()
	r := call(t, "staff", "link", "--new", email, "--data", dir, "--ops", ops)
	token := regexp.MustCompile(`#(\S+)`).FindStringSubmatch(r.out)
	if token == nil {
		t.Fatal(r)
	}
	var cookies []*http.Cookie
	var key wire.APIKey
	for _, step := range [][2]string{{"/staff/v1/links", `{"token":"` + token[1] + `","password":"correct horse battery"}`}, {"/v1/keys", `{"role":"ADMIN"}`}} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server+step[0], strings.NewReader(step[1]))
		if err != nil {
			t.Fatal(err)
		}
		req.Header = http.Header{"Content-Type": {"application/json"}, "X-Scrip-Console": {"1"}, "Connection": {"close"}}
		for _, c := range cookies {
			req.AddCookie(c)
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		cookies, err = res.Cookies(), json.NewDecoder(res.Body).Decode(&key)
		if res.Body.Close(); err != nil || res.StatusCode != http.StatusOK {
			t.Fatal(step[0], res.Status, err)
		}
	}
	return []string{"--server", server, "--app-id", key.AppID, "--app-token", key.Secret}
}

// Without this the command line is a way around the second person, or a dead end before her.
func TestRequestAndApprove(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "data")
	s := serveOn(t, dir, dir)
	own, _, err := server.ReadCredentials(dir)
	if err != nil || own.OpsURL == "" {
		t.Fatal(own.OpsURL, err)
	}
	olga, ravi := adminWithKey(t, dir, s.url, own.OpsURL, "olga@shop.example"), adminWithKey(t, dir, s.url, own.OpsURL, "ravi@shop.example")
	f := func(who []string, code int, want string, args ...string) string {
		t.Helper()
		r := call(t, append(args, who...)...)
		if r.code != code || !strings.Contains(r.out+r.err, want) {
			t.Fatalf("%v: %v", args, r)
		}
		return r.out + r.err
	}
	f(olga, exitOK, "", "generate", "--campaign", "club", "--count", "2", "--create",
		write(t, "club.json", `{"name":"club","voucher":{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}}`))
	cl, err := client.New(client.Config{URL: s.url, AppID: olga[3], AppToken: olga[5]})
	if err == nil {
		defer cl.Close()
		_, err = cl.UpdateProject(t.Context(), &wire.ProjectUpdate{Releases: wire.Some(wire.ReleasesUpdate{CodesAbove: wire.Some[int64](2)})})
	}
	if err != nil {
		t.Fatal(err)
	}
	more := []string{"generate", "--campaign", "club", "--count", "3"}
	asked := func() string {
		t.Helper()
		return regexp.MustCompile(`ask_\w+`).FindString(f(olga, exitUnauthorized, "scrip requests show ask_", append(more, "--ask", "for the flyer")...))
	}
	f(ravi, exitOK, "requires a key with the role ADMIN", "requests")
	f(olga, exitUnauthorized, "--ask REASON", more...)
	f(ravi, exitOK, "declined", "requests", "decline", asked(), "--reason", "not yet")
	f(olga, exitOK, "withdrawn", "requests", "withdraw", asked())
	f(olga, exitOK, "code", "export", "voucher", "--campaign", "club", "--keep", "posters")
	if stored, err := cl.KeptCodes(t.Context(), "club"); err != nil || stored.Kept != 2 {
		t.Errorf("%+v, %v", stored, err)
	}
	id := asked()
	f(ravi, exitOK, "for the flyer", "requests")
	f(ravi, exitOK, wire.AsyncGenerate, "requests", "show", id)
	f(ravi, exitOK, "Key owner", "requests", "show", id)
	f(olga, exitUnauthorized, "You cannot approve your own request", "requests", "release", id)
	f(olga, exitUnauthorized, "a key with the role ADMIN", "requests", "decline", id)
	f(ravi, exitOK, "done", "requests", "release", id)

	if _, err := cl.UpdateProject(t.Context(), &wire.ProjectUpdate{Releases: wire.Some(wire.ReleasesUpdate{Campaigns: wire.Some(true)})}); err != nil {
		t.Fatal(err)
	}

	const promotion = `{"name":"thanks","campaign_type":"PROMOTION","promotion":{"tiers":[{"name":"t","action":{"discount":{"type":"AMOUNT","amount_off":8700}}}]}}`

	created := f(olga, exitUnauthorized, "ask_", "generate", "--campaign", "thanks", "--count", "1", "--create", write(t, "thanks.json", promotion), "--ask", "launch")
	for _, want := range []string{"tiers[0].discount", `"amount_off":87.00`} {
		f(ravi, exitOK, want, "requests", "show", regexp.MustCompile(`ask_\w+`).FindString(created))
	}
}

// Without it who releases reads cents as euros.
func TestApprovalRequestFormatsMoney(t *testing.T) {
	f := func(field, value, want string) {
		t.Helper()
		if got := changedValue(field, []byte(value), "EUR"); got != want {
			t.Errorf("%s: %s, want %s", field, got, want)
		}
	}
	f("budget", "170000", "1700.00 EUR")
	f("balance", "", "none")
	f("limits", `[{"discount_amount":2000},{"redemptions":5}]`, `[{"discount_amount":20.00 EUR},{"redemptions":5}]`)
	f("gift_amount", "500", "5.00 EUR")
	f("releases.card_above", "25000", "250.00 EUR")
	f("goodwill_a_day", "2000", "20.00 EUR")
	f("releases.codes_above", "1000", "1000")
}

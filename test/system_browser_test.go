//go:build system

package test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// browserMax ends a browser that hangs; it takes a few seconds.
const browserMax = time.Minute

// shopPage asks for a code as voucherify.js does, cookies included, redeems it, and writes what
// it may read into the page.
const shopPage = `<!doctype html><title>shop</title><pre id="said">nothing</pre><script>
const headers = {'X-Client-Application-Id': %q, 'X-Client-Token': %q, 'X-Voucherify-Channel': 'Voucherify.js'}
async function ask(path, options) {
  const answer = await fetch(%q + '/client/v1/' + path, {credentials: 'include', headers, ...options})
  const body = await answer.json()
  return answer.status + ' ' + (body.key || body.reason || body.valid || body.result)
}
(async () => {
  const said = []
  for (const [path, options] of [
    ['validate?code=PAGE&amount=1000'],
    ['redeem?code=PAGE', {method: 'POST', headers: {...headers, 'Content-Type': 'application/json'}, body: '{"customer":{"source_id":"ann"}}'}],
    ['validate?code=PAGE&amount=1000'],
    ['validate'],
  ]) said.push(await ask(path, options).catch(e => 'blocked'))
  document.getElementById('said').textContent = said.join('; ')
})()
</script>`

// Without this a browser does not let a shop's page read an answer, since a header is missing
// that no other client looks at; or it lets the pages of others.
func TestSystemBrowserOnAnotherOrigin(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir())
	c := clientOf(t, s.url, s.transport(), client.Retry{Attempts: 1})
	key, err := c.CreateKey(t.Context(), &wire.APIKeyCreate{Role: "CLIENT"})
	if err != nil {
		t.Fatal(err)
	}
	site := func() *httptest.Server {
		page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "text/html; charset=utf-8")
			fmt.Fprintf(w, shopPage, key.AppID, key.Secret, s.url)
		}))
		t.Cleanup(page.Close)
		return page
	}
	shop, stranger := site(), site()
	_, err = c.UpdateProject(t.Context(), &wire.ProjectUpdate{PublicKeys: wire.Some(wire.PublicKeysUpdate{
		Origins: wire.Some([]string{shop.URL}), Allow: wire.Some([]string{"redeem"})})})
	if err != nil {
		t.Fatal(err)
	}
	if _, err = c.CreateVoucher(t.Context(), "PAGE", &wire.VoucherCreate{Type: wire.VoucherDiscount,
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](300)}}); err != nil {
		t.Fatal(err)
	}
	for _, f := range []struct{ url, want string }{
		{stranger.URL, "blocked; blocked; blocked; blocked"},
		{shop.URL, "200 true; 200 SUCCESS; 200 The code cannot be applied.; 400 invalid_query_params"},
	} {
		if dom := browse(t, f.url); !strings.Contains(dom, ">"+f.want+"<") {
			t.Errorf("the page at %s does not say %q:\n%s", f.url, f.want, dom[max(0, len(dom)-600):])
		}
	}
}

// browse returns a page as the browser has it once its script is done.
func browse(t *testing.T, url string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), browserMax)
	defer cancel()
	cmd := exec.CommandContext(ctx, "chromium", "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-first-run",
		"--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-extensions",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1", "--user-data-dir="+t.TempDir(),
		"--virtual-time-budget=20000", "--dump-dom", url)
	dom, err := cmd.Output()
	if err != nil {
		t.Fatalf("chromium: %v (is it there? tools/scripts/browser-deps.sh installs it)", err)
	}
	return string(dom)
}

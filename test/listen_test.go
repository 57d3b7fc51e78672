//go:build e2e

package test

import (
	"bufio"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a developer cannot try a receiver on a laptop: nothing comes, or the
// signature is one that the receiver refuses.
func TestWebhookListen(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir())
	type heard struct {
		head http.Header
		body []byte
	}
	came := make(chan heard, 100)
	shop := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		came <- heard{r.Header, body}
	}))
	defer shop.Close()
	scrip := func(args ...string) string {
		t.Helper()
		out, err := command(t, append(args, "--data", s.dir, "--server", s.url)...).CombinedOutput()
		if err != nil {
			t.Errorf("%q: %v\n%s", args, err, out)
		}
		return string(out)
	}
	listen := command(t, "webhook", "listen", "--forward-to", shop.URL+"/hooks", "--data", s.dir, "--server", s.url)
	said, err := listen.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := listen.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	shown := bufio.NewScanner(out)
	if err := listen.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(said)
	if !lines.Scan() {
		t.Fatal("it does not say how it signs")
	}
	_, secret, _ := strings.Cut(lines.Text(), "with the secret ")
	receiver, err := standardwebhooks.NewWebhook(secret)
	if err != nil {
		t.Fatal(lines.Text(), err)
	}
	arrives := func(text string) {
		t.Helper()
		for got := range came {
			if err := receiver.Verify(got.body, got.head); err != nil {
				t.Errorf("%s: %v", got.body, err)
			}
			if strings.Contains(string(got.body), text) {
				return
			}
		}
	}
	// The stream begins a moment after the first line.
	for !strings.Contains(scrip("events", "trigger", "redemption.succeeded"), "Listeners") {
	}
	arrives(`"test":true`)
	if _, err := s.once().CreateVoucher(t.Context(), "HEARD-1", &wire.VoucherCreate{Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](100)}}); err != nil {
		t.Fatal(err)
	}
	arrives(`"code":"HEARD-1"`)

	// Who has not started the program yet is told so.
	shop.Close()
	scrip("events", "trigger", "order.paid")
	for shown.Scan() && !strings.Contains(shown.Text(), "start your receiver") {
	}
	if !strings.Contains(shown.Text(), "order.paid") {
		t.Errorf("%q says nothing of a receiver that is away", shown.Text())
	}
	if err := listen.Process.Signal(os.Interrupt); err != nil {
		t.Fatal(err)
	}
	for shown.Scan() {
		t.Errorf("after Ctrl-C it says %q", shown.Text())
	}
	if err := listen.Wait(); err != nil {
		t.Errorf("Ctrl-C is an error: %v", err)
	}

	for _, wrong := range []string{"127.0.0.1:3000", "ftp://127.0.0.1/hooks", "http://"} {
		out, err := command(t, "webhook", "listen", "--forward-to", wrong, "--data", s.dir, "--server", s.url).CombinedOutput()
		if err == nil || !strings.Contains(string(out), "--forward-to must") {
			t.Errorf("%s: %v, %s", wrong, err, out)
		}
	}
}

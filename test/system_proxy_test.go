//go:build system

package test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// nginxConf is nginx as it comes, which speaks HTTP/1.0 to the server behind it. Only files and
// addresses are the test's, and the last line, by which a download waits for whoever reads it.
const nginxConf = `
daemon off;
pid %[1]s/nginx.pid;
error_log %[1]s/error.log;
events {}
http {
  access_log off;
  client_body_temp_path %[1]s/body; proxy_temp_path %[1]s/proxy; fastcgi_temp_path %[1]s/f; uwsgi_temp_path %[1]s/u; scgi_temp_path %[1]s/s;
  server { listen %[2]s; location / { proxy_pass %[3]s; } }
  proxy_max_temp_file_size 0;
}
`

const haproxyConf = `
defaults
  mode http
  timeout connect 5s
  timeout client 50s
  timeout server 50s
frontend shop
  bind %[2]s
  default_backend scrip
backend scrip
  server one %[3]s
`

// proxy starts a proxy in front of a server and returns its address.
func proxy(t *testing.T, program, conf, server string, args ...string) string {
	t.Helper()
	system, err := filepath.Abs("../bin/system")
	if err != nil {
		t.Fatal(err)
	}
	dir, address := t.TempDir(), suite.FreeAddress(t)
	file := filepath.Join(dir, "conf")
	if err := os.WriteFile(file, fmt.Appendf(nil, conf, dir, address, server), 0o600); err != nil {
		t.Fatal(err)
	}
	var said tail
	cmd := exec.Command(filepath.Join(system, "usr/sbin", program), append(args, file)...)
	cmd.Env = append(os.Environ(), "LD_LIBRARY_PATH="+filepath.Join(system, "usr/lib/x86_64-linux-gnu"))
	cmd.Stdout, cmd.Stderr = &said, &said
	if err := cmd.Start(); err != nil {
		t.Fatalf("%v: 'make test-system' unpacks it", err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(os.Interrupt)
		_ = cmd.Wait()
		if t.Failed() {
			t.Logf("%s said: %s", program, said.String())
		}
	})
	eventually(t, program, func() bool {
		c, err := net.Dial("tcp", address)
		if err == nil {
			_ = c.Close()
		}
		return err == nil
	})
	return "http://" + address
}

// Without this a shop with an ordinary proxy gets no downloads and no events, or half a list of
// codes that looks whole.
func TestSystemBehindProxies(t *testing.T) {
	t.Parallel()
	s := start(t, t.TempDir())
	direct := clientOf(t, s.url, s.transport(), client.Retry{Attempts: 1})
	const codes = 300_000
	made, err := direct.CreateCampaign(t.Context(), &wire.CampaignCreate{Name: "Letter", VouchersCount: wire.Some[int64](codes),
		Voucher: &wire.CampaignVoucher{
			Type: wire.VoucherDiscount, Discount: &wire.Discount{Type: wire.DiscountPercent, PercentOff: wire.Some(wire.Percent(1000))},
		}})
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "the codes", func() bool {
		c, err := direct.Campaign(t.Context(), made.ID)
		return err == nil && c.VouchersCount == codes
	})
	for name, url := range map[string]string{
		"nginx":   proxy(t, "nginx", nginxConf, s.url, "-c"),
		"haproxy": proxy(t, "haproxy", haproxyConf, strings.TrimPrefix(s.url, "http://"), "-db", "-f"),
	} {
		t.Run(name, func(t *testing.T) { behindProxy(t, direct, url, made.ID, codes) })
	}
}

func behindProxy(t *testing.T, direct *client.Client, url, campaign string, codes int) {
	key, err := direct.CreateKey(t.Context(), &wire.APIKeyCreate{Role: "USER"})
	if err != nil {
		t.Fatal(err)
	}
	web := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	ask := func(ctx context.Context, method, path, body string) *http.Response {
		t.Helper()
		req, err := http.NewRequestWithContext(ctx, method, url+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header = http.Header{"X-App-Id": {key.AppID}, "X-App-Token": {key.Secret}, "Content-Type": {"application/json"}}
		res, err := web.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = res.Body.Close() })
		if res.StatusCode != http.StatusOK {
			text, _ := io.ReadAll(res.Body)
			t.Fatalf("%s %s: %d %s", method, path, res.StatusCode, text)
		}
		return res
	}
	ctx, leave := context.WithTimeout(t.Context(), waitMax)
	defer leave()
	events := bufio.NewScanner(ask(ctx, "GET", "/v1/events/stream?from=now", "").Body)
	events.Scan() // the first line says where the stream begins

	code := "PROXY-" + filepath.Base(t.Name())
	ask(ctx, "POST", "/v1/vouchers/"+code, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"PERCENT","percent_off":10}}`)
	ask(ctx, "POST", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"`+code+`"}],"order":{"amount":1000}}`)
	for !strings.Contains(events.Text(), code) {
		if !events.Scan() {
			t.Fatalf("the stream of events ended: %v", events.Err())
		}
	}

	list := "/v1/campaigns/" + campaign + "/codes.csv"
	lines, in := 0, bufio.NewScanner(ask(ctx, "GET", list, "").Body)
	for in.Scan() {
		lines++
	}
	if in.Err() != nil || lines != codes+1 {
		t.Errorf("%d lines of %d codes, %v", lines, codes, in.Err())
	}

	// A download that breaks off, here since its key ends, does not look whole.
	half := ask(ctx, "GET", list, "").Body
	if _, err := io.CopyN(io.Discard, half, 64<<10); err != nil {
		t.Fatal(err)
	}
	if err := direct.RevokeKey(t.Context(), key.ID); err != nil {
		t.Fatal(err)
	}
	if n, err := io.Copy(io.Discard, half); err == nil {
		t.Errorf("a download that was broken off ended in order after %d bytes", n)
	}
}

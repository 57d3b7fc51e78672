package httpapi

import (
	"context"
	"net"
	"net/http"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/wire"
)

// startOps serves operators' paths for a real engine with a fake node.
func startOps(t *testing.T) (*testServer, *fakeNode, *Ops) {
	t.Helper()
	reg := prometheus.NewRegistry()
	reg.MustRegister(prometheus.NewGauge(prometheus.GaugeOpts{Name: "scrip_test_gauge", Help: "x"}))
	ops, err := NewOps(OpsConfig{Gatherer: reg, SampleContention: true})
	if err != nil {
		t.Fatal(err)
	}
	node := operateFakeNode(t, ops)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	n := &testServer{t: t, addr: ln.Addr().String(), client: &http.Client{Transport: &http.Transport{}, Timeout: waitMax}}
	served := make(chan error, 1)
	go func() { served <- ops.Serve(ln) }()
	t.Cleanup(func() {
		n.client.CloseIdleConnections()
		if err := ops.Shutdown(context.Background()); err != nil {
			t.Error(err)
		}
		if err := <-served; err != nil {
			t.Error(err)
		}
	})
	return n, node, ops
}

// Without this a long start looks like a dead process, and a supervisor ends it again and again.
func TestOpsPortDuringStartup(t *testing.T) {
	ops, err := NewOps(OpsConfig{})
	if err != nil {
		t.Fatal(err)
	}
	f := func(path string, status int, want string) {
		t.Helper()
		var ctx fasthttp.RequestCtx
		ctx.Request.SetRequestURI(path)
		if ops.handle(&ctx); ctx.Response.StatusCode() != status || !strings.Contains(string(ctx.Response.Body()), want) {
			t.Errorf("%s: %d %s", path, ctx.Response.StatusCode(), ctx.Response.Body())
		}
	}
	f("/livez", 200, "ok")
	ops.Guard("a token that nobody knows yet")
	f("/status", 503, "starting")
	ops.Guard("")
	f("/readyz?verbose", 503, "starting")
	ops.Waits("its place: scrip cluster replace n1 n1")
	f("/readyz", 503, "- starting\n- waiting for its place: scrip cluster replace n1 n1\n")
	f("/status", 503, "starting, and is waiting for its place")
	f("/backup", 503, "starting")
	f("/metrics", 200, "")
	ops.Operate(openEngine(t, func(c *engine.Config) { c.Version = "test" }))
	f("/readyz", 200, "ok")
	f("/status", 200, `"version":"test"`)
	f("/digests", 200, `"group":"catalog"`)
	f("/digests", 200, `"equal":true`)
}

// Without this whoever reaches the operators' port lets herself into the console, or probes and scrapers stop.
func TestOpsRequiresToken(t *testing.T) {
	ops, err := NewOps(OpsConfig{})
	if err != nil {
		t.Fatal(err)
	}
	f := func(path, authorization string, status int) {
		t.Helper()
		var ctx fasthttp.RequestCtx
		ctx.Request.SetRequestURI(path)
		ctx.Request.Header.Set(fasthttp.HeaderAuthorization, authorization)
		if ops.handle(&ctx); ctx.Response.StatusCode() != status {
			t.Errorf("%s with %q: %d %s", path, authorization, ctx.Response.StatusCode(), ctx.Response.Body())
		}
	}
	ops.Guard("open sesame")
	f("/debug/pprof/cmdline", "", 401) // while the engine opens
	ops.Operate(openEngine(t))
	for _, path := range []string{"/livez", "/readyz", "/readyz?verbose", "/metrics"} {
		f(path, "", 200)
	}
	for _, path := range []string{"/status", "/audit", "/digests", "/backup", "/clock", "/cluster", "/staff-link", "/access-key", "/signing-key", "/debug/pprof/cmdline", "/nothing"} {
		f(path, "", 401)
		f(path, "Bearer open", 401)
	}
	f("/status", "Bearer open sesame", 200)
	ops.Guard("")
	f("/status", "", 200)
}

// Without this probes get another answer than the node's state, or operators'
// paths stop answering without anybody noticing.
func TestOperations(t *testing.T) {
	n, node, _ := startOps(t)
	f := func(method, path string, status int, want string) {
		t.Helper()
		if a := n.as("", method, path, ""); a.status != status || !strings.Contains(a.body, want) {
			t.Errorf("%s %s: %d %.200s", method, path, a.status, a.body)
		}
	}
	f("GET", "/livez", 200, "ok")
	f("GET", "/readyz", 200, "ok")
	f("HEAD", "/readyz", 200, "")
	f("GET", "/status", 200, `"version":"test"`)
	f("GET", "/metrics", 200, "scrip_test_gauge")
	f("GET", "/debug/pprof/", 200, "goroutine")
	f("GET", "/debug/pprof/goroutine?debug=1", 200, "goroutine profile")
	f("GET", "/v1/vouchers", 404, "")
	f("POST", "/livez", 405, "")

	// A balancer that takes all full nodes out answers nobody.
	node.refuses = "The disk is almost full"
	f("GET", "/readyz", 200, "ok\n")
	f("GET", "/readyz?verbose", 200, "ok\n- writes are rejected, including redemptions: The disk is almost full\n")

	node.refuses, node.backup = "", &opsapi.KeptBackup{Warnings: &[]string{"it belongs to another cluster"}}
	f("GET", "/readyz?verbose", 200, "ok\n- the backup is at risk: it belongs to another cluster\n")

	node.live, node.ready, node.reasons = false, false, []string{"group shard-0 has no leader"}
	f("GET", "/livez", 503, "not live")
	f("GET", "/readyz", 503, "not ready\n")
	f("GET", "/readyz?verbose", 503, "- group shard-0 has no leader")
}

// Without this a page in an operator's browser fills the disk, or a backup goes
// where nobody meant it to go.
func TestBackupOnOpsPort(t *testing.T) {
	n, node, _ := startOps(t)
	f := func(method, query string, status int, want string, headers ...string) {
		t.Helper()
		node.took()
		a := n.as("", method, "/backup"+query, "", headers...)
		if got := node.took(); a.status != status || got != want {
			t.Errorf("%s %s: %d %s, engine saw %q", method, query, a.status, a.body, got)
		}
	}
	f("POST", "?to=/var/backups/x/", 200, "Backup /var/backups/x")
	f("GET", "?to=/var/backups/x", 405, "")
	f("POST", "?to=s3://shop/scrip/", 200, "Backup s3://shop/scrip/")
	f("POST", "?to=relative", 400, "")
	f("POST", "?to=", 400, "")
	f("POST", "", 400, "")
	f("POST", "?to=/x", 403, "", "Origin", "http://evil.example")
	node.err = reject(wire.KeyDiskFull, "")
	f("POST", "?to=/x", 503, "Backup /x")
}

// Without this a clock that jumped cannot be accepted without a restart, or a page in
// an operator's browser accepts one.
func TestClockOnOpsPort(t *testing.T) {
	n, node, _ := startOps(t)
	f := func(method, query string, status int, want, body string, headers ...string) {
		t.Helper()
		node.took()
		a := n.as("", method, "/clock"+query, "", headers...)
		if got := node.took(); a.status != status || got != want || !strings.Contains(a.body, body) {
			t.Errorf("%s %s: %d %s, engine saw %q", method, query, a.status, a.body, got)
		}
	}
	f("GET", "", 200, "", `"refused":true`)
	f("HEAD", "", 200, "", "")
	f("POST", "?at=2026-11-24T09:00:00Z", 200, "AcceptClock 2026-11-24T09:00:00.000Z", `"accepted":true`)
	f("POST", "?at=now", 400, "", "the current time")
	f("POST", "", 400, "", "the current time")
	f("DELETE", "?at=2026-11-24T09:00:00Z", 405, "", "")
	f("POST", "?at=2026-11-24T09:00:00Z", 403, "", "", "Origin", "http://evil.example")
	node.err = reject(wire.KeyInvalidQueryParams, "correct the clock")
	f("POST", "?at=2026-11-24T09:00:00Z", 400, "AcceptClock 2026-11-24T09:00:00.000Z", "correct the clock")
}

// wantOnlyPOST checks that neither a GET nor a page in a browser can call path.
func (n *testServer) wantOnlyPOST(path string) {
	n.t.Helper()

	n.wantResponse(n.as("", get, path, ""), 405)
	n.wantResponse(n.as("", post, path, "", "Origin", "http://page"), 403)
}

// Without this a page in an operator's browser ends every bearer token.
func TestSigningKeyOnOpsPort(t *testing.T) {
	n, _, ops := startOps(t)

	token, err := ops.engine.Access.OAuthToken([]byte("first"), []byte(goodToken), "")
	check(t, err)

	n.wantOnlyPOST("/signing-key")
	if _, valid := ops.engine.Access.AuthenticateBearer([]byte(token.AccessToken)); !valid {
		t.Error("a rejected request revoked the token")
	}

	n.wantResponse(n.as("", post, "/signing-key", ""), 200)
	if _, valid := ops.engine.Access.AuthenticateBearer([]byte(token.AccessToken)); valid {
		t.Error("the token is still valid")
	}
}

// Without this who has lost the last key of a cluster has to stop it, or a page in an operator's browser
// makes one.
func TestAPIKeyOnOpsPort(t *testing.T) {
	n, _, ops := startOps(t)

	const path = "/access-key?name=way+in&role=ADMIN"
	n.wantOnlyPOST(path)
	n.wantResponse(n.as("", post, path, ""), 200, `"name":"way in"`, `"role":"ADMIN"`, `"app_token"`)

	keys, err := ops.engine.Access.FilteredKeys(t.Context(), ops.engine.Campaigns.Default(), "")
	check(t, err)

	if len(keys.Data) != 2 {
		t.Errorf("keys = %d, want the first and the new one", len(keys.Data))
	}
}

// Without this nobody gets back in whose whole team has lost its passwords, or a page in an
// operator's browser makes an owner.
func TestStaffLinkOnOpsPort(t *testing.T) {
	n, _, _ := startOps(t)

	const path = "/staff-link?email=a@b.example"
	n.wantOnlyPOST(path + "&new=true")

	n.wantResponse(n.as("", post, path, ""), 404)
	n.wantResponse(n.as("", post, path+"&new=true", ""), 200, `"token"`)
	n.wantResponse(n.as("", post, path, ""), 200, `"token"`)
}

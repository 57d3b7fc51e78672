package cli

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"

	tracepb "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

const callerSpanID = "00f067aa0ba902b7"

// traceReceiver is an OTLP/HTTP collector. It fails the test if an export contains "secret".
type traceReceiver struct {
	t     *testing.T
	mu    sync.Mutex // guards spans
	spans map[string]*tracepb.Span
}

func (c *traceReceiver) ServeHTTP(_ http.ResponseWriter, r *http.Request) {
	var data tracepb.TracesData
	body, err := io.ReadAll(r.Body)
	if err == nil {
		err = proto.Unmarshal(body, &data)
	}
	if err != nil || r.URL.Path != "/v1/traces" || r.Header.Get("Tenant") != "shop" || !bytes.Contains(body, []byte("coupons")) {
		c.t.Errorf("export to %s with %v: %v, %v", r.URL, r.Header, &data, err)
	}
	if bytes.Contains(bytes.ToLower(body), []byte("secret")) {
		c.t.Errorf("spans contain request data: %v", &data)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, resource := range data.ResourceSpans {
		for _, scope := range resource.ScopeSpans {
			for _, span := range scope.Spans {
				c.spans[hex.EncodeToString(span.SpanId)] = span
			}
		}
	}
}

// descendants returns the path from parent to each span below it, such as "/commit/forward".
func (c *traceReceiver) descendants(traceID, parent string) (paths []string) {
	for id, span := range c.spans {
		if hex.EncodeToString(span.TraceId) == traceID && hex.EncodeToString(span.ParentSpanId) == parent {
			paths = append(paths, "/"+span.Name)
			for _, path := range c.descendants(traceID, id) {
				paths = append(paths, "/"+span.Name+path)
			}
		}
	}
	return paths
}

// startTracedCluster starts a leader and a non-voting follower, and returns their API URLs.
func startTracedCluster(t *testing.T, collector string) (nodes []*process, urls []string) {
	env := []string{
		"OTEL_EXPORTER_OTLP_ENDPOINT=" + collector, "OTEL_EXPORTER_OTLP_HEADERS=Tenant=shop", "OTEL_SERVICE_NAME=coupons",
		"SCRIP_APP_ID=secret-app", "SCRIP_APP_TOKEN=" + tracedToken,
	}
	port := suite.FreePorts(t, 4)
	address := func(i int) string { return fmt.Sprint("127.0.0.1:", port+i) }
	for i, flags := range [][]string{{"--node-id", "n1"}, {"--node-id", "n2", "--no-vote", "--join", address(0)}} {
		args := []string{"serve", "--data", t.TempDir(), "--cluster-addr", address(i), "--http-addr", address(2 + i), "--ops-addr", "127.0.0.1:0"}
		node := start(t, env, append(args, flags...)...)
		node.err.await(t, 0, `"msg":"serving"`)
		nodes, urls = append(nodes, node), append(urls, "http://"+address(2+i))
	}
	return nodes, urls
}

const tracedToken = "secret-0123456789abcdefghijklmnopqrstuvwxyz"

func postTraced(t *testing.T, url, body, traceparent string, want int) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	r.Header = http.Header{
		"traceparent": strings.Fields(traceparent), "Content-Type": {"application/json"}, "X-App-Id": {"secret-app"}, "X-App-Token": {tracedToken},
		"X-Request-Id": {"secret-request"}, "Idempotency-Key": {"secret-" + traceparent},
	}
	transport := new(http.Transport) // the fast path requires keep-alive
	defer transport.CloseIdleConnections()
	resp, err := transport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if text, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != want {
		t.Fatalf("%s: %d %s, %v; want %d", url, resp.StatusCode, text, err, want)
	}
}

func TestTracesReachTheCollector(t *testing.T) {
	t.Parallel()
	receiver := &traceReceiver{t: t, spans: map[string]*tracepb.Span{}}
	collector := httptest.NewServer(receiver)
	defer collector.Close()
	nodes, urls := startTracedCluster(t, collector.URL)
	leader, follower := urls[0], urls[1]

	const order = `"customer":{"source_id":"secret@example.com"},"order":{"amount":1000}}`
	const redeem = `{"redeemables":[{"object":"voucher","id":"SECRET10"}],` + order
	cases := []struct {
		node, route, body string
		status            int
		stages            string
	}{
		{leader, "/v1/vouchers/{code}", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":null}}`, 200, "commit"},
		{leader, "/v1/redemptions", redeem, 200, "evaluate commit"}, // fast path
		{follower, "/v1/redemptions", redeem, 200, "evaluate commit/forward"},
		{follower, "/v1/vouchers/{code}/redemption", "{" + order, 200, "evaluate commit/forward"}, // fasthttp
		{follower, "/v1/redemptions/batch", `{"redemptions":[` + redeem + `]}`, 200, "evaluate commit/forward"},
		{follower, "/v1/validations", redeem, 200, "evaluate"},
		{leader, "/v1/redemptions", strings.Replace(redeem, "SECRET10", "SECRET20", 1), 404, "evaluate"},
	}
	traceID := func(i int) string { return fmt.Sprintf("%032x", i+1) }
	for i, tc := range cases {
		postTraced(t, tc.node+strings.Replace(tc.route, "{code}", "SECRET10", 1), tc.body, "00-"+traceID(i)+"-"+callerSpanID+"-01", tc.status)
	}
	unsampled := traceID(len(cases))
	postTraced(t, leader+"/v1/redemptions", redeem, "00-"+unsampled+"-"+callerSpanID+"-00", 200)
	twoParents := "00-" + unsampled + "-" + callerSpanID + "-01 00-" + traceID(len(cases)+1) + "-" + callerSpanID + "-01"
	postTraced(t, leader+"/v1/redemptions", redeem, twoParents, 200)
	for _, node := range slices.Backward(nodes) { // shutdown flushes the spans
		node.signal(t, syscall.SIGTERM)
		if code := node.end(t); code != exitOK {
			t.Fatalf("exit %d\n%s", code, &node.err)
		}
	}
	collector.Close()

	for i, tc := range cases {
		got := receiver.descendants(traceID(i), callerSpanID)
		for stage := range strings.FieldsSeq(tc.stages) {
			if !slices.Contains(got, "/POST "+tc.route+"/"+stage) {
				t.Errorf("case %d: no %s in %q", i, stage, got)
			}
		}
		if tc.node == leader && strings.Contains(strings.Join(got, " "), "forward") {
			t.Errorf("case %d: the leader forwarded: %q", i, got)
		}
	}
	if got := append(receiver.descendants(unsampled, callerSpanID), receiver.descendants(traceID(len(cases)+1), callerSpanID)...); got != nil {
		t.Errorf("an unsampled request, or one with two parents, has the spans %q", got)
	}
}

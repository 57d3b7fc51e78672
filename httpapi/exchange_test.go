package httpapi

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a form that curl sends by default is read as JSON, or a small
// compressed body becomes a large one.
func TestContentTypes(t *testing.T) {
	n := start(t, Limits{})
	f := func(contentType string, status int) {
		t.Helper()
		if a := n.as("user", "POST", "/v1/redemptions", redeemBody, "Content-Type", contentType); a.status != status {
			t.Errorf("%q: %d %s", contentType, a.status, a.body)
		}
	}
	f("application/json", 200)
	f("Application/JSON ; charset=utf-8", 200)
	f("application/x-www-form-urlencoded", 415)
	f("text/plain", 415)
	f("application/jsonx", 415)
	f("multipart/form-data; boundary=x", 415)
	n.wantError(n.as("user", "POST", "/v1/redemptions", redeemBody, "Content-Encoding", "gzip"), 415, wire.KeyUnsupportedMediaType)
	// Without a body there is nothing to have a type.
	if a := n.as("user", "POST", "/v1/campaigns/spring/vouchers", "", "Content-Type", "text/plain"); a.status != 200 {
		t.Errorf("an empty body: %d %s", a.status, a.body)
	}
	if a := n.as("user", "POST", "/v1/campaigns/spring/vouchers", " \r\n "); a.status != 200 {
		t.Errorf("a blank body: %d %s", a.status, a.body)
	}
}

// Without this the bound of a body is one byte off, or holds for one framing only.
func TestBodiesAreBounded(t *testing.T) {
	n := start(t, Limits{BodyBytesInFlight: coupon.BatchBodyBytesMax})
	f := func(path string, size int, chunked bool, status int) {
		t.Helper()
		body := redeemBody + strings.Repeat(" ", size-len(redeemBody))
		req, err := http.NewRequest("POST", "http://"+n.addr+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		if chunked {
			req.ContentLength = -1
		}
		for k, v := range map[string]string{"X-App-Id": "user", "X-App-Token": goodToken, "Content-Type": "application/json"} {
			req.Header.Set(k, v)
		}
		a := n.do(req)
		if a.status != status {
			t.Errorf("%s, %d bytes, chunked %v: %d %s", path, size, chunked, a.status, a.body)
		}
		if status == 413 {
			n.wantError(a, 413, wire.KeyPayloadTooLarge)
		}
	}
	for _, chunked := range []bool{false, true} {
		f("/v1/redemptions", coupon.BodyBytesMax, chunked, 200)
		f("/v1/redemptions", coupon.BodyBytesMax+1, chunked, 413)
		f("/v1/redemptions/batch", coupon.BodyBytesMax+1, chunked, 400) // read, and then no batch
		f("/v1/redemptions/batch", coupon.BatchBodyBytesMax+1, chunked, 413)
	}
	if held := n.server.bodyBytes.Load(); held != 0 {
		t.Errorf("%d bytes are still counted as held", held)
	}
	// Over the bound on all bodies together the answer is "not now", at once.
	n.server.bodyBytes.Add(coupon.BatchBodyBytesMax)
	f("/v1/redemptions", smallBodyBytes, false, 200)
	f("/v1/redemptions", smallBodyBytes+1, false, 503)
	n.server.bodyBytes.Add(-coupon.BatchBodyBytesMax)
	f("/v1/redemptions", smallBodyBytes+1, false, 200)
}

// Without this a key that the engine would cut off or mangle is taken, and two
// requests become one.
func TestIdempotencyKeys(t *testing.T) {
	n := start(t, Limits{})
	f := func(method, path, body, key, want string) {
		t.Helper()
		a := n.as("user", method, path, body, "Idempotency-Key", key)
		if a.status != 200 || n.engine.lastCall().Key != want {
			t.Errorf("%s %s with %q: %d, the engine got %q", method, path, key, a.status, n.engine.lastCall().Key)
		}
	}
	long := strings.Repeat("k", wire.KeyCharsMax)
	f("POST", "/v1/redemptions", redeemBody, "key 1/ä", "key 1/ä")
	f("POST", "/v1/redemptions", redeemBody, long, long)
	n.setUp(post, "/v1/vouchers/CARD", `{"gift":{"amount":100}}`)
	f("POST", "/v1/vouchers/CARD/balance", `{"amount":1}`, "k", "k")
	f("POST", "/v1/validations", redeemBody, "k", "") // changes nothing
	f("GET", "/v1/vouchers/A", "", "k", "")
	f("POST", "/v1/redemptions", redeemBody, "undefined", "") // everybody's key is nobody's
	f("POST", "/v1/redemptions", redeemBody, "[object Object]", "")
	f("POST", "/v1/redemptions", redeemBody, "0", "0")
	n.wantError(n.as("user", "POST", "/v1/redemptions", redeemBody, "Idempotency-Key", long+"k"), 400, wire.KeyInvalidIdempotencyKey)
	n.wantError(n.as("user", "POST", "/v1/redemptions", redeemBody, "Idempotency-Key", "a\tb"), 400, wire.KeyInvalidIdempotencyKey)
	n.wantError(n.as("user", "POST", "/v1/redemptions", redeemBody, "Idempotency-Key", "\xff"), 400, wire.KeyInvalidIdempotencyKey)

	// A proxy that adds a key of its own must not decide which sale is a retry.
	twice := func(first, second string) answer {
		return n.readAnswer(readerOf(n.send(fmt.Sprintf("POST /v1/redemptions HTTP/1.1\r\n"+authHeaders+"Content-Type: application/json\r\n"+
			"Idempotency-Key: %s\r\nIdempotency-Key: %s\r\nContent-Length: %d\r\n\r\n%s", first, second, len(redeemBody), redeemBody))))
	}
	n.wantError(twice("one", "two"), 400, wire.KeyInvalidIdempotencyKey)
	if a := twice("one", "one"); a.status != 200 || n.engine.lastCall().Key != "one" {
		t.Errorf("the same key twice: %d %s", a.status, a.body)
	}
}

// Without this who pays an order in two parts, without keys, takes the repeated answer for a second success.
func TestReplayHeader(t *testing.T) {
	n := start(t, Limits{})
	replayed := false
	n.engine.onRedeem = func(_ context.Context, _ *wire.RedeemRequest, out *wire.RedeemResponse) error {
		out.Redemptions = append(out.Redemptions, wire.Redemption{ID: "r_1", Object: "redemption", Replayed: replayed})
		return nil
	}
	f := func(path, body string) {
		t.Helper()
		want := ""
		if replayed {
			want = "true"
		}
		if a := n.as("user", "POST", path, body); a.status != 200 || a.header.Get("Idempotent-Replayed") != want {
			t.Errorf("%s: %d, %v, want %q", path, a.status, a.header, want)
		}
	}
	for _, replayed = range []bool{false, true} {
		f("/v1/redemptions", redeemBody)
		f("/v1/vouchers/A/redemption", `{"order":{"amount":100}}`)
	}
}

// Without this a shop that goes by the header refunds a return twice.
func TestReplayHeaderOnFollowUps(t *testing.T) {
	n := startReal(t)
	twice := func(key, path, body string) {
		t.Helper()
		for _, want := range []string{"", "true"} {
			if a := n.as("first", "POST", path, body, "Idempotency-Key", key); a.status != 200 || a.header.Get("Idempotent-Replayed") != want {
				t.Errorf("%s: %d, %v, want %q: %s", path, a.status, a.header, want, a.body)
			}
		}
	}
	n.must("", "", "POST", "/v1/vouchers/CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":9000}}`)
	for _, number := range []string{"1", "2", "3"} {
		n.must(number, "id", "POST", "/v1/vouchers/CARD/redemption", `{"order":{"source_id":"`+number+`","items":[{"product_id":"cup","price":500}]}}`)
	}
	twice("a", "/v1/redemptions/"+n.ids["1"]+"/returns", `{"items":[{"line":0}]}`)
	twice("b", "/v1/redemptions/"+n.ids["1"]+"/rollback", `{}`)
	twice("c", "/v1/redemptions/"+n.ids["2"]+"/rollbacks", `{}`)
	twice("d", "/v1/orders/3/changes", `{"redeemables":[]}`)
	twice("e", "/v1/vouchers/CARD/balance", `{"amount":100}`)
}

// Without this a client that asked for little gets much, or is not told that it
// got little.
func TestPreferMinimal(t *testing.T) {
	n := start(t, Limits{})
	full := n.as("user", "POST", "/v1/redemptions", redeemBody)
	small := n.as("user", "POST", "/v1/redemptions", redeemBody, "Prefer", "respond-async, return=minimal")
	if len(small.body) >= len(full.body) || small.header.Get("Preference-Applied") != "return=minimal" {
		t.Errorf("%v %s", small.header, small.body)
	}
	if full.header.Get("Preference-Applied") != "" {
		t.Error("a preference was applied that nobody had")
	}
}

// Without this what one request left in a pooled object reaches the answer of
// the next: another customer's voucher, a code that was not asked for.
func TestPooledObjectsStartEmpty(t *testing.T) {
	n := start(t, Limits{})
	n.as("user", "POST", "/v1/redemptions", `{"redeemables":[{"object":"voucher","id":"OTHER"}],"tracking_id":"t-other","customer":{"source_id":"u-other"}}`)
	n.engine.onRedeem = func(_ context.Context, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
		if len(out.Redemptions) != 0 || out.Order != nil || req.Customer != nil || req.TrackingID != "" {
			return fmt.Errorf("left over: %+v %+v", req, out)
		}
		spare := out.Redemptions[:cap(out.Redemptions)]
		for i := range spare {
			if spare[i].Voucher != nil || spare[i].ID != "" {
				return fmt.Errorf("left over: %+v", spare[i])
			}
		}
		return nil
	}
	for range 20 {
		if a := n.as("user", "POST", "/v1/redemptions", redeemBody); a.status != 200 {
			t.Fatalf("%s %s", a.body, n.log.String())
		}
	}
}

// Without this the server and its logs do not know each other's requests, or a
// caller writes into the logs.
func TestRequestID(t *testing.T) {
	n := start(t, Limits{})
	f := func(given, want string) {
		t.Helper()
		a := n.as("user", "GET", "/v1/vouchers/X", "", "X-Request-Id", given)
		got := a.header.Get("X-Request-Id")
		if want == "" && (got == given || !strings.HasPrefix(got, "req_")) || want != "" && got != want {
			t.Errorf("%q: %q", given, got)
		}
		if n.engine.lastCall().RequestID != got {
			t.Errorf("the engine got %q, the caller %q", n.engine.lastCall().RequestID, got)
		}
	}
	f("trace-1.2:3", "trace-1.2:3")
	f(strings.Repeat("x", requestIDBytesMax), strings.Repeat("x", requestIDBytesMax))
	f(strings.Repeat("x", requestIDBytesMax+1), "")
	f("a b", "")
	f("ä", "")
	f("", "")
	if one, other := newRequestID(), newRequestID(); one == other {
		t.Errorf("two ids are equal: %s", one)
	}
}

// Without this one request that meets a mistake of ours takes all others along.
func TestPanicEndsOneRequest(t *testing.T) {
	n := start(t, Limits{})
	n.engine.onRedeem = nil
	a := n.as("user", "POST", "/v1/redemptions/batch", `{"redemptions":[{"redeemables":[{"object":"voucher","id":"A"}]}]}`)
	if a.status != 200 {
		t.Fatalf("%d %s", a.status, a.body)
	}
	n.engine.onRedeem = panicking
	e := n.wantError(n.as("user", "POST", "/v1/redemptions", redeemBody), 500, wire.KeyInternalError)
	if e.Outcome != wire.Unknown {
		t.Errorf("after a panic nobody knows what happened, but: %s", e.Outcome)
	}
	if logged := n.log.String(); !strings.Contains(logged, "S5: used 4 > 3") || !strings.Contains(logged, e.RequestID) {
		t.Errorf("log: %s", logged)
	}
	n.engine.onRedeem = nil
	n.alive()
}

package httpapi

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a key of the table reaches the caller with another status, without
// its page, or without Retry-After where waiting is what helps.
func TestEveryErrorKeyHasResponse(t *testing.T) {
	n := start(t, Limits{})
	for _, info := range wire.Keys() {
		e := wire.NewError(info.Key, "because")
		e.ResourceID, e.Field = "r_1", "order.amount"
		n.engine.err = fmt.Errorf("wrapped: %w", &e)
		before := time.Now()
		a := n.as("user", "POST", "/v1/redemptions", redeemBody)
		holdRateLimit(t, info, a, before, time.Now())
		got := n.wantError(a, info.Status, info.Key)
		if got.Outcome != info.Family.Outcome() || got.Details != "because" || got.ResourceID != "r_1" || got.Field != "order.amount" {
			t.Errorf("%s: %+v", info.Key, got)
		}
		waits := info.Status == 429 || info.Status == 503 || info.Status == 504
		if waits != (a.header.Get("Retry-After") != "") {
			t.Errorf("%s: Retry-After %q", info.Key, a.header.Get("Retry-After"))
		}
		if _, err := os.Stat("../docs/" + info.Page() + ".md"); err != nil {
			t.Errorf("the link leads nowhere: %v", err)
		}
	}
}

// holdRateLimit holds the headers that clients of Voucherify read beside
// Retry-After: when to come back, as a second of the epoch, with each 429; and no
// limit or remainder, because there is no limiter to take one from.
func holdRateLimit(t *testing.T, info wire.KeyInfo, a answer, before, after time.Time) {
	t.Helper()
	if a.header.Get("X-Rate-Limit-Limit") != "" || a.header.Get("X-Rate-Limit-Remaining") != "" {
		t.Errorf("%s: a limit out of nowhere: %v", info.Key, a.header)
	}
	given := a.header.Get("X-Rate-Limit-Retry")
	if info.Status != http.StatusTooManyRequests {
		if given != "" {
			t.Errorf("%s: X-Rate-Limit-Retry %q", info.Key, given)
		}
		return
	}
	at, err := strconv.ParseInt(given, 10, 64)
	wait, err2 := time.ParseDuration(a.header.Get("Retry-After") + "s")
	if back := time.Unix(at, 0); err != nil || err2 != nil || back.Before(before.Add(wait)) || back.After(after.Add(wait+time.Second)) {
		t.Errorf("%s: X-Rate-Limit-Retry %q between %v and %v, Retry-After %v", info.Key, given, before, after, wait)
	}
}

// Without this an error's text, which may hold a code or a path, reaches callers,
// or an answer that went wrong looks like a success.
func TestUnexpectedErrors(t *testing.T) {
	n := start(t, Limits{})
	var none *wire.Error
	strange := wire.NewError(wire.KeyNotFound, "")
	strange.Code = 200
	f := func(err error, status int, key string) {
		t.Helper()
		n.engine.err = err
		a := n.as("user", "POST", "/v1/redemptions", redeemBody)
		if strings.Contains(a.body, "secret") || a.status != status || !strings.Contains(a.body, key) {
			t.Errorf("%v: %d %s", err, a.status, a.body)
		}
	}
	f(errors.New("open /secret"), 500, wire.KeyInternalError)
	f(none, 500, wire.KeyInternalError)
	f(&strange, 500, wire.KeyNotFound)
	stopped := wire.NewError(wire.KeyTooManyRequests, "")
	stopped.RetryAfter = 300
	n.engine.err = &stopped
	before := time.Now()
	a := n.as("user", "POST", "/v1/redemptions", redeemBody)
	if a.header.Get("Retry-After") != "300" {
		t.Errorf("Retry-After %q of a refusal that lasts five minutes", a.header.Get("Retry-After"))
	}
	holdRateLimit(t, wire.KeyInfo{Key: stopped.Key, Status: stopped.Code}, a, before, time.Now())
	f(&wire.FieldError{Field: "order", Key: wire.KeyInvalidOrder, Message: "is odd"}, 400, wire.KeyInvalidOrder)
	if !strings.Contains(n.log.String(), "open /secret") {
		t.Error("the cause is not in the log")
	}
}

package httpapi

import (
	"net/http"
	"strings"
	"testing"
	"time"
)

// Without it: a client would get old answers without having asked for any, or not learn how old.
func TestStaleReadsAreOptIn(t *testing.T) {
	n := start(t, Limits{})
	call := func(query string, age time.Duration, status int, header string, stale bool) {
		t.Helper()
		n.engine.mu.Lock()
		n.engine.age, n.engine.last.Stale = age, false
		n.engine.mu.Unlock()
		a := n.as("viewer", http.MethodGet, "/v1/vouchers/CODE"+query, "")
		n.engine.mu.Lock()
		defer n.engine.mu.Unlock()
		if a.status != status || a.header.Get(headerDataAge) != header || n.engine.last.Stale != stale {
			t.Errorf("%q: %d, age %q, stale %v: %s", query, a.status, a.header.Get(headerDataAge), n.engine.last.Stale, a.body)
		}
	}
	call("", time.Second, http.StatusOK, "", false)
	call("?consistency=strong", time.Second, http.StatusOK, "", false)
	call("?consistency=stale", 1500*time.Millisecond, http.StatusOK, "1500", true)
	call("?consistency=stale", -1, http.StatusServiceUnavailable, "", false)
	if a := n.as("viewer", http.MethodGet, "/v1/vouchers?consistency=weak", ""); a.status != http.StatusBadRequest || !strings.Contains(a.body, "valid values: strong, stale") {
		t.Errorf("%d %s", a.status, a.body)
	}
}

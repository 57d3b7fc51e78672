package httpapi

import (
	"context"
	"runtime"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a loop in one project takes every place, and the checkout of another is refused.
func TestProjectsShareConcurrencyLimit(t *testing.T) {
	const places = 4
	n := start(t, Limits{Requests: places})
	outlet, _ := n.server.engine.Access.InProject(n.engine.admin, n.setUp(post, "/management/v1/projects", `{"name":"Outlet"}`)["id"])
	n.engine.outlet = outlet.Project
	n.wantResponse(n.as("outlet", post, "/v1/vouchers/X", tenPercentCode), 200)

	began, end := make(chan bool, places), make(chan struct{})
	n.engine.onRedeem = func(context.Context, *wire.RedeemRequest, *wire.RedeemResponse) error {
		began <- true
		<-end
		return nil
	}
	call := func(key string) answer { return n.as(key, "POST", "/v1/vouchers/X/redemption", "{}") }
	if a := n.as("outlet", "GET", "/v1/vouchers/X", ""); a.status != 200 || a.header.Get(headerRateLimit) != "" {
		t.Fatalf("%d %v", a.status, a.header)
	}
	answers := make(chan answer, places)
	for range places {
		go func() { answers <- call("user") }()
	}
	for range places {
		<-began
	}
	a := n.as("user", "GET", "/v1/vouchers/X", "")
	if a.status != 429 || a.header.Get(headerRateLimit) != "4" || a.header.Get(headerRateLimitRemaining) != "0" ||
		a.header.Get(headerRateLimitType) != "api_calls" || a.header.Get(headerRateLimitRetry) == "" || a.header.Get("Retry-After") == "" {
		t.Errorf("one more of the loop: %d %v", a.status, a.header)
	}
	if a := n.as("outlet", "GET", "/v1/vouchers/X", ""); a.status != 200 || a.header.Get(headerRateLimit) != "2" || a.header.Get(headerRateLimitRemaining) != "1" {
		t.Errorf("another project: %d %v", a.status, a.header)
	}
	close(end)
	for range places {
		<-answers
	}
	for n.server.serving.Load() > 0 { // an answer is read before its place is free
		runtime.Gosched()
	}
	if a := n.as("user", "GET", "/v1/vouchers/X", ""); a.status != 200 || a.header.Get(headerRateLimit) != "" {
		t.Errorf("afterwards: %d %v", a.status, a.header)
	}
	if active := n.server.shares.active.Load(); active != 0 {
		t.Errorf("%d projects are served still", active)
	}
}

// Without it the large requests of one project hold up those of another until they are refused.
func TestProjectsTakeTurns(t *testing.T) {
	var l memoryLimit
	var order []uint32
	add := func(project uint32) { l.enqueueLocked(project, &memoryWaiter{bytes: int64(project)}) }
	for range 3 {
		add(1)
	}
	add(2)
	add(2)
	add(3)
	for _, w := range l.queue {
		order = append(order, uint32(w.bytes))
	}
	if want := []uint32{1, 2, 3, 1, 2, 1}; !slices.Equal(order, want) {
		t.Errorf("the order is %d, want %d", order, want)
	}
}

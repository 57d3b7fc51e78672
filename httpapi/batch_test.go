package httpapi

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// batchOf is a batch of so many items, each with about so many bytes of metadata.
func batchOf(items, size int) string {
	all := make([]string, items)
	for i := range all {
		all[i] = fmt.Sprintf(`{"redeemables":[{"object":"voucher","id":"C%d"}],"idempotency_key":"key-%d","metadata":{"a":%q}}`,
			i, i, strings.Repeat("x", size))
	}
	return `{"redemptions":[` + strings.Join(all, ",") + `]}`
}

func resultsOf(t *testing.T, a answer) []wire.BatchResult {
	t.Helper()
	var out struct{ Results []wire.BatchResult }
	if err := json.Unmarshal([]byte(a.body), &out); err != nil || a.status != 200 {
		t.Fatalf("%d %.200s: %v", a.status, a.body, err)
	}
	return out.Results
}

// nothingHeld waits until no large request has room: an answer keeps it until it is sent.
func (n *testServer) nothingHeld() {
	n.t.Helper()
	end := time.Now().Add(waitMax)
	for {
		n.server.memory.mu.Lock()
		taken := n.server.memory.used
		n.server.memory.mu.Unlock()
		if taken == 0 {
			return
		}
		if time.Now().After(end) {
			n.t.Fatalf("%d bytes are held for ever", taken)
		}
		time.Sleep(time.Millisecond) // sleep: between two looks
	}
}

// Without it a batch within all limits comes to a gigabyte at once, or one that is redeemed
// in parts loses, doubles or mixes up items where a part ends.
func TestLargeBatchesAreRedeemedInParts(t *testing.T) {
	n := start(t, Limits{})
	const items = 900
	body := strings.Replace(batchOf(items, 2000), `"id":"C700"`, `"id":7`, 1)
	for _, prefer := range []string{"", "return=minimal"} {
		n.engine.took()
		a := n.as("user", "POST", "/v1/redemptions/batch", body, "Prefer", prefer)
		results := resultsOf(t, a)
		if len(results) != items || a.header.Get("Preference-Applied") != prefer {
			t.Fatalf("%d results, headers %v", len(results), a.header)
		}
		for i, r := range results {
			switch {
			case i == 700:
				if r.Error == nil || r.Status != 400 || !strings.HasPrefix(r.Error.Field, "redemptions[700]") {
					t.Errorf("the item that cannot be read: %+v", r)
				}
			case r.Redemption == nil || r.Redemption.IdempotencyKey != fmt.Sprint("key-", i):
				t.Fatalf("item %d: %+v", i, r)
			}
		}
		if calls := strings.Count(n.engine.took(), "Redeem"); calls != items-1 {
			t.Errorf("%d redemptions", calls)
		}
		n.nothingHeld()
	}
	// What refuses a later part as a whole is told of its items: those before are done.
	done := 0
	n.engine.onRedeem = func(_ context.Context, _ *wire.RedeemRequest, out *wire.RedeemResponse) error {
		if done++; done > 500 {
			return reject(wire.KeyDraining, "")
		}
		out.Redemptions = append(out.Redemptions[:0], wire.Redemption{ID: "r"})
		return nil
	}
	redeemed, rejected := 0, 0
	for _, r := range resultsOf(t, n.as("user", "POST", "/v1/redemptions/batch", body)) {
		switch {
		case r.Redemption != nil && rejected == 0:
			redeemed++
		case r.Error != nil && (r.Status == 503 || r.Status == 400):
			rejected++
		default:
			t.Fatalf("%+v", r)
		}
	}
	if redeemed == 0 || redeemed > 500 || redeemed+rejected != items {
		t.Errorf("%d redeemed, %d refused", redeemed, rejected)
	}
	n.nothingHeld()
}

// Without it large batches that come at once run out of memory together, or out of time. One
// waits for the other; who waits too long is told before anything is done; and small
// requests wait for none of them.
func TestLargeRequestsTakeTurns(t *testing.T) {
	n := start(t, Limits{LargeBytes: 1})
	var mu sync.Mutex
	serving, limit := map[string]int{}, 0
	begun, goOn := make(chan struct{}, 100), make(chan struct{})
	n.engine.onRedeem = func(_ context.Context, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
		out.Redemptions = append(out.Redemptions[:0], wire.Redemption{ID: "r"})
		if id := req.Redeemables[0].ID; id == "C0" {
			mu.Lock()
			serving[id]++
			limit = max(limit, serving[id])
			mu.Unlock()
			begun <- struct{}{}
			<-goOn
			mu.Lock()
			serving[id]--
			mu.Unlock()
		}
		return nil
	}
	large, answers := batchOf(100, 4000), make(chan answer, 8)
	for range cap(answers) {
		go func() { answers <- n.as("user", "POST", "/v1/redemptions/batch", large) }()
	}
	<-begun
	if a := n.as("user", "POST", "/v1/redemptions/batch", strings.ReplaceAll(batchOf(10, 10), "C0", "D0")); len(resultsOf(t, a)) != 10 {
		t.Errorf("a small batch beside a large one: %.200s", a.body)
	}
	close(goOn)
	for range cap(answers) {
		if got := resultsOf(t, <-answers); len(got) != 100 || got[99].Redemption == nil {
			t.Errorf("%d results", len(got))
		}
	}
	if limit != 1 {
		t.Errorf("%d large batches at once, with room for one", limit)
	}
	n.nothingHeld()

	late := start(t, Limits{LargeBytes: 1, LargeWaitMax: time.Millisecond})
	if !late.server.memory.acquire(t.Context(), 1, 10) {
		t.Fatal("no room in an empty server")
	}
	e := late.wantError(late.as("user", "POST", "/v1/redemptions/batch", large), 429, wire.KeyTooManyRequests)
	if e.Outcome != wire.NotDone || strings.Contains(late.engine.took(), "Redeem") {
		t.Errorf("%+v", e)
	}
	late.server.memory.release(10)
	resultsOf(t, late.as("user", "POST", "/v1/redemptions/batch", large))
	late.nothingHeld()
}

package httpapi

import (
	"context"
	"fmt"
	"io"
	"math"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a server that cannot keep up goes on accepting requests, and answers all of
// them late; or one that can keep up refuses some.
func TestConcurrencyLimitTracksSchedulerLatency(t *testing.T) {
	f := func(now int64, waited time.Duration, want int64) {
		t.Helper()
		if got := nextLimit(now, 1024, waited); got != want {
			t.Errorf("limit %d, waited %v: %d, want %d", now, waited, got, want)
		}
	}
	f(1024, 0, 1024)
	f(1024, schedulerWaitMax, 1024)
	f(1024, schedulerWaitMax+1, 896)
	f(896, schedulerWaitMax, 953)
	f(concurrencyMin, time.Hour, concurrencyMin)
	if got := nextLimit(10, 10, time.Hour); got != 10 {
		t.Errorf("a limit of 10 fell to %d", got)
	}
}

func TestOnlyALastingBacklogIsOverload(t *testing.T) {
	var b backlog

	for _, step := range []struct {
		name       string
		length     time.Duration
		hasBacklog bool
		want       bool
	}{
		{"the longest burst", burstMax - schedulerWaitEvery, true, false},
		{"it drains", burstMax, false, false},
		{"another one", burstMax - time.Second, true, false},
		{"a short gap", time.Second, false, false},
		{"it resumes", 2 * time.Second, true, true},
		{"rejected clients back off", burstMax - schedulerWaitEvery, false, true},
		{"the load has ended", schedulerWaitEvery, false, false},
	} {
		for range step.length / schedulerWaitEvery {
			b.advance(schedulerWaitEvery, step.hasBacklog)
		}

		if b.isOverload != step.want {
			t.Errorf("%s: overload = %t, want %t", step.name, b.isOverload, step.want)
		}
	}

	if b.advance(time.Hour, true); b.isOverload {
		t.Error("a burst before an idle hour counts as overload")
	}
}

func TestSchedulerLatencyAloneKeepsTheLimit(t *testing.T) {
	for serving, falls := range map[int64]bool{concurrencyMin: false, concurrencyMin + 1: true} {
		l := newConcurrencyLimit(1024)

		for at := schedulerWaitEvery; at <= 2*burstMax; at += schedulerWaitEvery {
			l.latency = time.Second
			l.allows(serving, l.start.Add(at))

			if at < burstMax && l.current.Load() != 1024 {
				t.Fatalf("limit after %v = %d, want 1024", at, l.current.Load())
			}
		}

		if limit := l.current.Load(); (limit == concurrencyMin) != falls {
			t.Errorf("limit with %d in flight = %d, want the minimum: %t", serving, limit, falls)
		}
	}
}

// Without this one goroutine that waited lowers the limit, or a tenth of them does not.
func TestP90Latency(t *testing.T) {
	buckets := []float64{math.Inf(-1), 0, 0.001, 0.01, 0.1, math.Inf(1)}
	f := func(want time.Duration, counts ...uint64) {
		t.Helper()
		if got := p90Latency(counts, buckets); got != want {
			t.Errorf("%v: %v, want %v", counts, got, want)
		}
	}
	f(0, 0, 0, 0, 0, 0)
	f(0, 0, 100, 0, 0, 9)
	f(10*time.Millisecond, 0, 90, 0, 10, 0)
	f(10*time.Millisecond, 0, 90, 0, 9, 1)
	f(time.Millisecond, 0, 0, 100, 0, 0)
}

// Without this a refused request has had an effect, or its connection is never
// served again.
func TestRejectedConnectionIsServedLater(t *testing.T) {
	n := start(t, Limits{Requests: 1})
	_, leave := n.busy()
	conn := n.send(numbered(0, "POST /v1/redemptions", redeemBody))
	in := readerOf(conn)
	a := n.readAnswer(in)
	if a.status != 429 || a.header.Get("Retry-After") != "1" {
		t.Errorf("%d %v %s", a.status, a.header, a.body)
	}
	leave()
	if took := n.engine.took(); strings.Contains(took, "Redeem") {
		t.Errorf("the engine was asked for %q", took)
	}
	for a.status == 429 { // a test machine may be busy for longer
		if _, err := io.WriteString(conn, numbered(1, "POST /v1/redemptions", redeemBody)); err != nil {
			t.Fatal(err)
		}
		a = n.readAnswer(in)
	}
	if a.status != 200 || a.header.Get("X-Request-Id") != "n1" {
		t.Errorf("%d %v %s", a.status, a.header, a.body)
	}
}

// Without it a large request that cannot be served in time is refused only after half a
// minute, with its whole body in memory, or one that can be is refused; or a later request is
// served before an earlier one.
func TestLargeRequestsThatWouldWaitTooLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limit := &memoryLimit{max: 100, waitMax: 30 * time.Second}
		began := time.Now()
		type end struct {
			who   int
			done  bool
			after time.Duration
		}
		ends := make(chan end, 100)
		call := func(who int, n int64) {
			go func() {
				done := limit.acquire(t.Context(), 1, n)
				if ends <- (end{who, done, time.Since(began)}); done {
					time.Sleep(10 * time.Second) // sleep: it is served so long
					limit.release(n)
				}
			}()
			synctest.Wait()
		}
		for who := range 16 { // two at a time, ten seconds each, and nobody knows it yet
			call(who, 50)
		}
		time.Sleep(15 * time.Second) // sleep: of the bubble
		call(16, 5000)
		time.Sleep(90 * time.Second) // sleep: of the bubble
		synctest.Wait()
		limit.mu.Lock()
		defer limit.mu.Unlock()
		var got []end
		for len(ends) > 0 {
			got = append(got, <-ends)
		}
		for _, e := range got {
			switch {
			case e.who < 6 && (!e.done || e.after != time.Duration(e.who/2)*10*time.Second):
				t.Errorf("%d of those with time: %+v", e.who, e)
			case e.who >= 12 && e.who < 16 && (e.done || e.after > 20*time.Second):
				t.Errorf("%d of the last: %+v", e.who, e)
			case e.who == 16 && (e.done || e.after != 15*time.Second):
				t.Errorf("one that comes when it is known to be in vain: %+v", e)
			}
		}
		if len(got) != 17 || limit.used != 0 {
			t.Errorf("%d ends, %d taken", len(got), limit.used)
		}
	})
}

// Without it a flood would wait in line until everybody's time is up (P10).
func TestOneRequestTooMany(t *testing.T) {
	n := start(t, Limits{Requests: 1})
	entered, leave := make(chan struct{}), make(chan struct{})
	n.engine.onRedeem = func(context.Context, *wire.RedeemRequest, *wire.RedeemResponse) error {
		close(entered)
		<-leave
		return nil
	}
	post := "POST /v1/redemptions HTTP/1.1\r\n" + authHeaders + "Content-Type: application/json\r\n" +
		fmt.Sprintf("Content-Length: %d\r\n\r\n%s", len(redeemBody), redeemBody)
	served := readerOf(n.send(post))
	<-entered
	rejected := n.send(post)
	in := readerOf(rejected)
	if e := n.wantError(n.readAnswer(in), 429, wire.KeyTooManyRequests); e.Outcome != "not_done" {
		t.Errorf("outcome %q", e.Outcome)
	}
	close(leave)
	if a := n.readAnswer(served); a.status != 200 {
		t.Errorf("the first: %d %s", a.status, a.body)
	}
	n.engine.onRedeem = nil
	for status := 429; status != 200; { // a test machine may be busy for longer
		if _, err := io.WriteString(rejected, post); err != nil {
			t.Fatal(err)
		}
		a := n.readAnswer(in)
		if status = a.status; status != 200 && status != 429 {
			t.Fatalf("after the flood, on the same connection: %d %s", a.status, a.body)
		}
	}
}

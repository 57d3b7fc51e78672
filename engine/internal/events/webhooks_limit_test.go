package events

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// runRounds completes rounds with a backlog. millis returns the endpoint's latency under a limit.
func runRounds(c *concurrencyLimit, rounds int, millis func(limit int) int) (lowest, highest int) {
	lowest, highest = c.current, c.current

	for range rounds {
		c.isReached = true

		for round := c.round; c.round == round; {
			c.observe(round, &webhookAttempt{Status: http.StatusOK, Millis: int64(millis(c.current))})
		}

		lowest, highest = min(lowest, c.current), max(highest, c.current)
	}

	return lowest, highest
}

func constant(millis int) func(int) int { return func(int) int { return millis } }

func TestConcurrencyFollowsLatency(t *testing.T) {
	t.Parallel()

	for name, c := range map[string]struct {
		ceiling         int
		millis          func(limit int) int
		lowest, highest int
	}{
		"default":                  {8, constant(100), 8, 8},
		"below the default":        {2, constant(100), 2, 2},
		"steady latency":           {256, constant(100), 256, 256},
		"noise of a fast endpoint": {256, func(limit int) int { return limit / 32 }, 256, 256},
		"endpoint with 40 workers": {256, func(limit int) int { return max(100, 100*limit/40) }, 40, 85},
	} {
		t.Run(name, func(t *testing.T) {
			limit := newConcurrencyLimit(c.ceiling)
			runRounds(limit, 20, c.millis)

			if lowest, highest := runRounds(limit, 200, c.millis); lowest < c.lowest || highest > c.highest {
				t.Errorf("limit = %d to %d, want within %d to %d", lowest, highest, c.lowest, c.highest)
			}
		})
	}
}

func TestConcurrencyRecoversAtANewLatency(t *testing.T) {
	t.Parallel()

	limit := newConcurrencyLimit(256)
	runRounds(limit, 20, constant(100))

	if lowest, _ := runRounds(limit, 30, constant(500)); lowest != 8 || limit.current != 256 {
		t.Errorf("limit fell to %d and ended at %d, want 8 and 256", lowest, limit.current)
	}
}

func TestConcurrencyGrowsOnlyWithABacklog(t *testing.T) {
	t.Parallel()

	limit := newConcurrencyLimit(256)
	for range 100 {
		limit.observe(limit.round, &webhookAttempt{Status: http.StatusOK, Millis: 100})
	}

	if limit.current != 8 {
		t.Errorf("limit = %d, want 8", limit.current)
	}
}

func TestOverloadHalvesConcurrencyOncePerRound(t *testing.T) {
	t.Parallel()

	for status, want := range map[int]int{0: 128, 429: 128, 502: 128, 503: 128, 504: 128, 400: 256, 500: 256} {
		limit := newConcurrencyLimit(256)
		runRounds(limit, 20, constant(100))

		round := limit.round
		for range 100 {
			limit.observe(round, &webhookAttempt{Status: status, Error: "failed"})
		}

		if limit.current != want {
			t.Errorf("status %d: limit = %d, want %d", status, limit.current, want)
		}
	}
}

func TestOccasionalFailuresLeaveConcurrency(t *testing.T) {
	t.Parallel()

	for name, tc := range map[string]struct{ status, oneIn, highest int }{
		"1% bad gateway":       {http.StatusBadGateway, 100, 256},
		"5% without response":  {0, 20, 256},
		"25% bad gateway":      {http.StatusBadGateway, 4, 8},
		"1% too many requests": {http.StatusTooManyRequests, 100, 32},
	} {
		limit := newConcurrencyLimit(256)

		for request := 1; request <= 10_000; request++ {
			attempt := webhookAttempt{Status: http.StatusOK, Millis: 200}
			if request%tc.oneIn == 0 {
				attempt = webhookAttempt{Status: tc.status, Error: "failed"}
			}

			limit.isReached = true
			limit.observe(limit.round, &attempt)
		}

		if limit.current > tc.highest || limit.current < tc.highest/4 {
			t.Errorf("%s: limit = %d, want %d to %d", name, limit.current, tc.highest/4, tc.highest)
		}
	}
}

// gatedReceiver holds each request that its filter selects until the gate is closed.
type gatedReceiver struct {
	receiver

	holds func(m *webhooks.Message) bool
	gate  chan struct{}
	held  atomic.Int32
}

func (r *gatedReceiver) Send(ctx context.Context, m *webhooks.Message) (int, error) {
	if !r.holds(m) {
		return r.receiver.Send(ctx, m)
	}

	r.held.Add(1)

	select {
	case <-r.gate:
		return http.StatusOK, nil
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

func (w *world) createHook(maxConcurrency int64) (*wire.Webhook, error) {
	put := &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{allEvents}, MaxConcurrency: wire.Some(maxConcurrency)}

	return w.events.CreateWebhook(w.Context(), w.Call, put)
}

func TestBacklogIsSentAtTheMaximumConcurrency(t *testing.T) {
	for _, maximum := range []int32{2, 8, 12} {
		t.Run(fmt.Sprint(maximum), func(t *testing.T) {
			const quick, slow = 200, 30

			shop := &gatedReceiver{gate: make(chan struct{})}
			shop.holds = func(m *webhooks.Message) bool { return strings.Contains(string(m.Body), "SLOW-") }

			w := newWorld(t, 1, shop)
			_, err := w.createHook(int64(maximum))
			w.OK(err)

			w.reopen(nil) // builds a backlog
			w.createSome("QUICK-", quick)
			w.createSome("SLOW-", slow)
			w.reopen(shop)

			await.Until(t, "a full window", func() bool { return shop.count() == quick && shop.held.Load() >= maximum })
			if held := shop.held.Load(); held != maximum {
				t.Errorf("requests in flight = %d, want %d", held, maximum)
			}

			close(shop.gate)
			await.Until(t, "the other events", func() bool { return shop.held.Load() == slow })
		})
	}
}

func TestOverdueRequestsLeaveRoomUpToTheMaximum(t *testing.T) {
	const maximum = 44 // beyond the read-ahead

	shop := &gatedReceiver{gate: make(chan struct{})}
	shop.holds = func(m *webhooks.Message) bool { return strings.Contains(string(m.Body), "SLOW-") }

	w := newWorld(t, 1, shop)
	_, err := w.createHook(maximum)
	w.OK(err)

	w.createSome("SLOW-", webhookConcurrency)
	await.Until(t, "a full window", func() bool { return shop.held.Load() == webhookConcurrency })

	w.Create("QUICK", plainCode)
	w.Advance(overdueMin)
	await.Until(t, "the later event", func() bool { return shop.heard("QUICK") })

	w.createSome("ALSO-SLOW-", maximum)

	for want := int32(2 * webhookConcurrency); want < maximum; want += webhookConcurrency {
		await.Until(t, "the next window", func() bool { return shop.held.Load() >= want })
		w.Advance(overdueMin)
	}

	await.Until(t, "the maximum", func() bool { return shop.held.Load() >= maximum })
	if held := shop.held.Load(); held != maximum {
		t.Errorf("requests in flight = %d, want %d", held, maximum)
	}

	close(shop.gate)
}

func TestRequestsOfASlowEndpointAreOverdueLater(t *testing.T) {
	t.Parallel()

	for millis, want := range map[int]time.Duration{100: time.Second, 2000: 8 * time.Second} {
		limit := newConcurrencyLimit(256)
		runRounds(limit, 1, constant(millis))

		if got := limit.overdueAfter(); got != want {
			t.Errorf("at %d ms: overdue after %s, want %s", millis, got, want)
		}
	}
}

func TestRequestInFlightDoesNotEndAPause(t *testing.T) {
	shop := &gatedReceiver{gate: make(chan struct{})}
	shop.holds = func(m *webhooks.Message) bool { return strings.Contains(string(m.Body), "EARLIER") }
	shop.say(&webhooks.Refusal{Status: http.StatusTooManyRequests, After: time.Minute})

	w := newWorld(t, 1, shop)
	hook, err := w.createHook(64)
	w.OK(err)

	d, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentWebhook, hook.ID)
	body, _ := w.events.webhookQueue.bodies.Of(d)
	stored := func() *webhookState { return w.events.webhookState(d, body) }

	w.Create("EARLIER", plainCode)
	w.Create("REJECTED", plainCode)
	await.Until(t, "the pause", func() bool { return stored().Next != 0 })

	close(shop.gate)
	await.Until(t, "the earlier request", func() bool { return stored().Arrived != 0 })

	if got, want := stored().Next, bootstraptest.Epoch+time.Minute.Milliseconds(); got != want {
		t.Errorf("end of the pause = %d, want %d", got, want)
	}

	shop.say(nil)
	w.Advance(time.Minute)
	await.Until(t, "the rejected event", func() bool { return shop.heard("REJECTED") })
}

func TestMaxConcurrencyIsValidatedAndKept(t *testing.T) {
	w, state := newHook(t, &receiver{}, 1)

	for _, step := range []struct {
		put, key string
		want     int64
	}{
		{put: `{}`, want: 8},
		{put: `{"max_concurrency":256}`, want: 256},
		{put: `{"max_concurrency":257}`, key: wire.KeyInvalidPayload, want: 256},
		{put: `{"max_concurrency":0}`, key: wire.KeyInvalidPayload, want: 256},
		{put: `{"active":false}`, want: 256},
		{put: `{"max_concurrency":1}`, want: 1},
		{put: `{"max_concurrency":8}`, want: 8},
	} {
		_, err := w.events.UpdateWebhook(t.Context(), w.Call, state().ID, bootstraptest.Decode[wire.WebhookPut](t, step.put))
		if step.key == "" {
			w.OK(err)
		} else {
			w.Wants(err, step.key)
		}

		if got := state().MaxConcurrency; got != step.want {
			t.Errorf("after %s: max_concurrency = %d, want %d", step.put, got, step.want)
		}
	}
}

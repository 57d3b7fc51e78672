package events

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

func TestLagSurvivesARestartAndClears(t *testing.T) {
	t.Parallel()
	q, endpoint := &queue{away: true}, &receiver{deaf: true}
	w := &world{World: bootstraptest.New(t, 1), queues: q}
	w.begin(endpoint)
	_, err := w.events.CreateSink(t.Context(), w.Call, &wire.SinkPut{Address: "nats://queue.internal"})
	w.OK(err)
	_, err = w.events.CreateSink(t.Context(), w.Call, &wire.SinkPut{Address: "nats://paused.internal", Active: wire.Some(false)})
	w.OK(err)
	_, err = w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{allEvents}})
	w.OK(err)
	w.Create("ONE", plainCode)
	w.Advance(time.Hour)
	w.reopen(endpoint)
	if sink, hook := w.events.sinkLag(), w.events.webhookLag(); sink != time.Hour || hook != time.Hour {
		t.Errorf("sink lag %v, webhook lag %v; want one hour", sink, hook)
	}
	q.set(func() { q.away = false })
	endpoint.set(false)
	await.Until(t, "no lag", func() bool {
		w.Advance(sinkBackoffMax)
		return w.events.sinkLag() == 0 && w.events.webhookLag() == 0
	})
}

func TestFailingSinkEmailsAdminsDaily(t *testing.T) {
	t.Parallel()
	w := &world{World: bootstraptest.New(t, 1), queues: new(queue)}
	w.begin(nil)
	l := manualSink(w.World, w.events, &wire.SinkPut{Address: "nats://queue.internal", Active: wire.Some(false)})
	for _, step := range []struct {
		after  time.Duration
		emails int
	}{{0, 0}, {14 * time.Minute, 0}, {time.Minute, 1}, {23 * time.Hour, 1}, {time.Hour, 2}} {
		w.Advance(step.after)
		l.fail(t.Context(), errors.New("connection refused"))
		if !slices.Equal(w.told, slices.Repeat([]string{mails.SinkFailing}, step.emails)) {
			t.Fatalf("%+v: %q", step, w.told)
		}
	}
}

func TestSkippedEventsAreNotLag(t *testing.T) {
	t.Parallel()

	w := &world{World: bootstraptest.New(t, 1), queues: new(queue)}
	w.begin(new(receiver))

	made, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{wire.EventOrderPaid}})
	w.OK(err)

	d, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentWebhook, made.ID)
	body, _ := w.events.webhookQueue.bodies.Of(d)

	// A checkpoint clears the lag too, so repeat until it clears without one.
	codes := 0
	await.Until(t, "no lag before a checkpoint", func() bool {
		codes++
		w.Create(fmt.Sprint("CODE", codes), plainCode)
		w.Advance(time.Minute)

		await.Until(t, "no lag", func() bool { return w.events.webhookLag() == 0 })

		storedLag, err := w.events.lagAt(d.Project, w.events.webhookState(d, body).Cursor)
		w.OK(err)

		return storedLag > 0
	})
}

package events

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const plainCode = `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`

// newHook is a world with a webhook for all events.
func newHook(t *testing.T, shop *receiver, shards int) (w *world, state func() *wire.Webhook) {
	t.Helper()
	w = newWorld(t, shards, shop)
	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{allEvents}})
	w.OK(err)
	return w, func() *wire.Webhook {
		t.Helper()
		now, err := w.events.Webhook(t.Context(), w.Call, hook.ID)
		w.OK(err)
		return now
	}
}

// refuse makes the receiver refuse the events of codes that begin so.
func (r *receiver) refuse(codes string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.refuses = codes
}

// heard reports whether an event of the code has arrived.
func (r *receiver) heard(code string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.got, func(event wire.Event) bool { return event.Data.Code == code })
}

func (r *receiver) count() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.got)
}

func (w *world) createSome(name string, n int) {
	w.Helper()
	for i := range n {
		w.Create(fmt.Sprint(name, i), plainCode)
	}
}

// Without it one event that its receiver cannot take holds up all others, here and after a restart.
func TestFailedEventBlocksNoOther(t *testing.T) {
	shop := &receiver{refuses: "BAD"}
	w, state := newHook(t, shop, 1)
	w.Create("BAD", plainCode)
	w.createSome("GOOD-", 110)
	await.Until(t, "the webhook", func() bool { return len(shop.types()) == 110 && state().Waiting == 1 })
	if now := state(); now.Error != "the endpoint returned 500" || now.FailingSince == 0 || !now.Active {
		t.Errorf("%+v does not say that an event waits", now)
	}
	w.reopen(shop)
	w.Create("GOOD", plainCode)
	await.Until(t, "the webhook", func() bool { return shop.heard("GOOD") })
	shop.refuse("")
	w.Advance(time.Hour)
	await.Until(t, "the webhook", func() bool { return shop.heard("BAD") && state().Waiting == 0 })
	if now := state(); now.Error != "" || now.FailingSince != 0 {
		t.Errorf("%+v: everything has arrived", now)
	}
	w.Close()
}

// Without it an event that nobody can take ends the webhook for all others, or is tried for ever; and owners and
// admins do not hear of it, or hear of each one.
func TestEventIsAbandoned(t *testing.T) {
	shop := &receiver{refuses: "BAD"}
	w, state := newHook(t, shop, 1)
	w.createSome("BAD-", 3)
	await.Until(t, "the webhook", func() bool { return state().Waiting == 3 })
	w.Advance(webhookRetryPeriod - time.Millisecond)
	w.Create("GOOD", plainCode)
	await.Until(t, "the webhook", func() bool { // it has arrived, and is written down
		sent, err := w.events.WebhookDeliveries(t.Context(), w.Call, state().ID)
		w.OK(err)
		return slices.ContainsFunc(sent.Data, func(d wire.WebhookDelivery) bool { return d.Error == "" })
	})
	w.Advance(time.Hour)
	await.Until(t, "the webhook", func() bool { return state().Waiting == 0 })
	w.mu.Lock()
	if !slices.Equal(w.told, []string{mails.WebhookRefused}) {
		t.Errorf("the admins are told %q", w.told)
	}
	w.mu.Unlock()
	w.Advance(2 * webhookRetryPeriod)
	w.Create("LATER", plainCode)
	await.Until(t, "the webhook", func() bool { return shop.heard("LATER") })
	if now := state(); !now.Active || now.Error != "" || shop.heard("BAD-0") {
		t.Errorf("%+v after events were given up", now)
	}
}

// Without it events that are refused for good hold up the others as soon as there are as many as may wait.
func TestFailingEventsAreEvicted(t *testing.T) {
	shop := &receiver{refuses: "BAD"}
	w, state := newHook(t, shop, 1)
	w.createSome("BAD-", webhookPendingMax)
	await.Until(t, "the webhook", func() bool { return state().Waiting == webhookPendingMax })
	shop.refuse("BAD-1") // 0 and 2 to 9 and so on arrive
	w.Advance(5 * time.Second)
	await.Until(t, "the webhook", func() bool { return state().Waiting == 111 })
	w.Advance(time.Hour) // the others are refused again
	w.createSome("BAD-1-", 200)
	w.Create("GOOD", plainCode)
	await.Until(t, "the webhook", func() bool { return shop.heard("GOOD") })
	if now := state(); !now.Active {
		t.Errorf("%+v", now)
	}
}

// Without it a receiver that is away for long loses what happens meanwhile.
func TestReceiverOutageLosesNothing(t *testing.T) {
	shop := &receiver{deaf: true}
	w, state := newHook(t, shop, 1)
	const many = webhookPendingMax + 50
	w.createSome("ONE-", many)
	await.Until(t, "the webhook", func() bool { return state().Waiting == webhookPendingMax })
	shop.set(false)
	w.Advance(webhookRetryPeriod / 2)
	await.Until(t, "the webhook", func() bool { return len(shop.types()) == many })
}

// Without it an event is lost when a node of v1.1.0 leads for a while: it reads no more of the state than its own.
func TestOlderLeaderRetriesFailedEvents(t *testing.T) {
	shop := &receiver{refuses: "BAD"}
	w, state := newHook(t, shop, 1)
	w.createSome("GOOD-", 20)
	w.Create("BAD", plainCode)
	w.createSome("LATER-", 20)
	await.Until(t, "the webhook", func() bool { return len(shop.types()) == 40 && state().Waiting == 1 })
	w.reopen(nil) // and sends nothing
	hook, ok := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentWebhook, state().ID)
	if !ok {
		t.Fatal("no webhook")
	}
	body, _ := w.events.webhookQueue.bodies.Of(hook)
	kept := w.events.webhookState(hook, body)
	page, err := w.events.Events(t.Context(), w.Call, kept.Cursor, 100)
	w.OK(err)
	bad := slices.IndexFunc(page.Data, func(event wire.Event) bool { return event.Data.Code == "BAD" })
	if bad < 0 {
		t.Fatal("an older leader does not find the event that has not arrived")
	}
	kept.Read, kept.Open, kept.Done = "", nil, nil // as it writes it
	for _, event := range slices.Delete(page.Data, bad, bad+1) {
		kept.Done = append(kept.Done, event.ID)
	}
	came := shop.count()
	w.OK(w.events.putWebhookState(t.Context(), hook, kept))
	shop.refuse("")
	w.reopen(shop)
	w.Create("NEW", plainCode)
	await.Until(t, "the webhook", func() bool { return shop.heard("BAD") && shop.heard("NEW") })
	if again := shop.count() - came - 2; again != 0 {
		t.Errorf("%d events came again", again)
	}
}

// Without it the state of a webhook with long answers finds no room in the catalog, and all is sent again.
func TestWebhookStateFitsDocument(t *testing.T) {
	s := &webhookState{From: strings.Repeat("f", 200), Read: strings.Repeat("r", 200), Cursor: strings.Repeat("c", 200), Error: strings.Repeat("e", 500)}
	for i := range uint64(webhookPendingMax) {
		s.Open = appendPending(s.Open, &pendingEvent{journal: 255, seq: 1<<40 + i, since: bootstraptest.Epoch, next: bootstraptest.Epoch + time.Hour.Milliseconds(), tries: 80})
	}
	for i := range 2 * webhookHistoryMax {
		s.addDelivery(webhookAttempt{ID: fmt.Sprint("ev_", i), Type: wire.EventVoucherCreated, Before: strings.Repeat("b", 200), At: bootstraptest.Epoch, Error: strings.Repeat("e", 500)})
	}
	text, err := s.encode()
	var read webhookState
	if err != nil || len(text) > catalog.RawBytesMax || json.Unmarshal(text, &read) != nil || len(read.pending()) != webhookPendingMax || len(read.Last) < 5 {
		t.Errorf("%d bytes with %d events and %d deliveries: %v", len(text), len(read.pending()), len(read.Last), err)
	}
}

// say makes the receiver answer so, or take events again.
func (r *receiver) say(refusal error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.says = refusal
}

func (r *receiver) requests() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.asked
}

// Without it a receiver that has too much to do gets all events again after a moment, many at once.
func TestBusyReceiverCausesBackoff(t *testing.T) {
	for _, busy := range []*webhooks.Refusal{{Status: 429, After: 2 * time.Minute}, {Status: 503, After: 2 * time.Minute}, {Status: 429}} {
		shop := &receiver{}
		shop.say(busy)
		w, state := newHook(t, shop, 1)
		const many = 3 * webhookConcurrency
		w.createSome("ONE-", many)
		await.Until(t, "the webhook", func() bool { return state().Waiting > 0 })
		before := shop.requests()
		if next, rest := state().NextAt, max(busy.After, 5*time.Second); before > webhookConcurrency || int64(next) != bootstraptest.Epoch+rest.Milliseconds() {
			t.Errorf("%d: %d requests, and the next one at %d", busy.Status, before, int64(next)-bootstraptest.Epoch)
		}
		w.Advance(max(busy.After, 5*time.Second))
		await.Until(t, "the webhook", func() bool { return int64(state().NextAt) > w.Clock.UnixMilli() })
		if more := shop.requests() - before; more != 1 {
			t.Errorf("%d: %d requests to find out that it is still busy", busy.Status, more)
		}
		shop.say(nil)
		w.Advance(time.Hour)
		await.Until(t, "the webhook", func() bool { return len(shop.types()) == many })
		w.Close()
	}
}

// Without it a receiver that says that it is gone is asked for three more days.
func TestAReceiverThatIsGone(t *testing.T) {
	shop := &receiver{}
	shop.say(&webhooks.Refusal{Status: 410})
	w, state := newHook(t, shop, 1)
	w.Create("ONE", plainCode)
	await.Until(t, "the webhook", func() bool { return !state().Active })
	if now := state(); !strings.HasPrefix(now.Error, "Disabled") || shop.requests() != 1 {
		t.Errorf("%+v after %d requests", now, shop.requests())
	}
}

// Without it a receiver that signs what it writes of the parsed body, as the page of Voucherify shows, refuses names
// with such characters.
func TestBodiesHaveNoEscapesThatOthersDoNotWrite(t *testing.T) {
	shop := &receiver{}
	w, _ := newHook(t, shop, 1)
	w.Create("TEA&CAKE", plainCode)
	_, err := w.events.TrackEvent(t.Context(), w.Call, bootstraptest.Decode[wire.CustomEvent](t, `{"event":"said","customer":{"source_id":"a<b"},"metadata":{"text":"<i>\u2028 & \u00e9"}}`))
	w.OK(err)
	await.Until(t, "the webhook", func() bool { return shop.heard("TEA&CAKE") && slices.Contains(shop.types(), wire.EventCustom) })
	shop.mu.Lock()
	defer shop.mu.Unlock()
	for _, body := range shop.bodies {
		if strings.Contains(body, `\u`) {
			t.Errorf("%s has an escape", body)
		}
	}
}

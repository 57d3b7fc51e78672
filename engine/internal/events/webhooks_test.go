package events

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// receiver is a shop's server that takes events, or does not.
type receiver struct {
	mu      sync.Mutex // guards the fields below
	deaf    bool
	refuses string // the code whose events it does not take
	says    error  // instead of taking an event
	got     []wire.Event
	signers [][]string // the new secret, and the old ones
	bodies  []string
	asked   int
}

func (*receiver) CheckURL(url string) error {
	if !strings.HasPrefix(url, "https://") {
		return errors.New("must begin with https://")
	}
	return nil
}

func (r *receiver) Send(_ context.Context, m *webhooks.Message) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.asked++
	var refusal *webhooks.Refusal
	if errors.As(r.says, &refusal) {
		return refusal.Status, refusal
	}
	if r.deaf {
		return 500, errors.New("the endpoint returned 500")
	}
	var event wire.Event
	if err := json.Unmarshal(m.Body, &event); err != nil || event.ID != m.ID {
		return 400, errors.New("no event")
	}
	if r.refuses != "" && strings.HasPrefix(event.Data.Code, r.refuses) {
		return 500, errors.New("the endpoint returned 500")
	}
	r.got, r.signers, r.bodies = append(r.got, event), append(r.signers, append([]string{m.Secret}, m.Former...)), append(r.bodies, string(m.Body))
	return 200, nil
}

func (r *receiver) set(deaf bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.deaf = deaf
}

// types are those of the events that came, each once, in their order of time.
func (r *receiver) types() (all []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	seen := map[string]bool{}
	for _, event := range r.got {
		if !seen[event.ID] {
			seen[event.ID] = true
			all = append(all, event.Type)
		}
	}
	slices.Sort(all)
	return all
}

// world is a base with events, and nothing else.
type world struct {
	*bootstraptest.World
	events *Events
	access *fakeAccess
	queues QueueOpener

	mu   sync.Mutex
	told []string // the mails to the admins; guarded by mu

	customerPuts atomic.Int64 // commands that takes has run
}

func newWorld(t *testing.T, shards int, to WebhookSender) *world {
	t.Helper()
	w := &world{World: bootstraptest.New(t, shards)}
	w.begin(to)
	return w
}

func (w *world) begin(to WebhookSender) {
	w.access = new(fakeAccess)
	w.events = New(w.Base, w.access, noLoyalty{}, to, w.queues)
	w.access.notify = func(_ context.Context, template, _ string, _ map[string]string) {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.told = append(w.told, template)
	}
	w.Lead(w.events.Lead())
}

// reopen closes the directory and opens it again.
func (w *world) reopen(to WebhookSender) {
	w.Helper()
	w.Close()
	w.Open()
	w.begin(to)
}

// Without it events that go out beside each other tear the list of those that have arrived; only the race
// detector sees it.
func TestEventsAreSentConcurrently(t *testing.T) {
	shop := &receiver{deaf: true}
	w := newWorld(t, 1, shop)
	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{wire.EventVoucherCreated}})
	w.OK(err)
	const many = 4 * webhookConcurrency
	for i := range many {
		w.Create(fmt.Sprint("MANY-", i), `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	}
	await.Until(t, "the webhook", func() bool {
		now, err := w.events.Webhook(t.Context(), w.Call, hook.ID)
		w.OK(err)
		return now.Error != ""
	})
	shop.set(false)
	w.Advance(time.Hour)
	await.Until(t, "the webhook", func() bool { return len(shop.types()) == many })
}

// Without it a shop hears nothing of what its receiver has missed, or of what happened while the server was down.
func TestWebhooks(t *testing.T) {
	shop := &receiver{}
	w := newWorld(t, 1, shop)
	w.Create("BEFORE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	_, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "http://shop.example", Events: []string{"*"}})
	w.Wants(err, wire.KeyInvalidPayload)
	_, err = w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{"voucher.exploded"}})
	w.Wants(err, wire.KeyInvalidPayload)
	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{wire.EventVoucherCreated, wire.EventRedemptionSucceeded}})
	w.OK(err)
	if again, err := w.events.Webhook(t.Context(), w.Call, hook.ID); err != nil || again.Secret != "" || hook.Secret == "" {
		t.Errorf("%+v, %v: the secret is told again, or never", again, err)
	}

	w.Create("ONE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	await.Until(t, "the webhook", func() bool { return len(shop.types()) == 1 })
	shop.set(true)
	w.Redeem("ONE", "")
	await.Until(t, "the webhook", func() bool {
		now, err := w.events.Webhook(t.Context(), w.Call, hook.ID)
		w.OK(err)
		return now.Error == "the endpoint returned 500" && now.NextAt > now.FailingSince
	})
	w.reopen(shop)
	w.Create("TWO", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	shop.set(false)
	w.Advance(time.Hour)
	want := []string{wire.EventRedemptionSucceeded, wire.EventVoucherCreated, wire.EventVoucherCreated}
	await.Until(t, "the webhook", func() bool { return len(shop.types()) >= len(want) })
	if got := shop.types(); !slices.Equal(got, want) {
		t.Errorf("%q arrived, want %q", got, want)
	}

	// One sees what was sent, and sends it again.
	var sent *wire.List[wire.WebhookDelivery]
	await.Until(t, "the webhook", func() bool {
		sent, err = w.events.WebhookDeliveries(t.Context(), w.Call, hook.ID)
		w.OK(err)
		return len(sent.Data) > 0 && sent.Data[0].Status == 200
	})
	once, err := w.events.SendWebhookAgain(t.Context(), w.Call, hook.ID, sent.Data[0].ID)
	w.OK(err)
	shop.mu.Lock()
	last := shop.got[len(shop.got)-1].ID
	shop.mu.Unlock()
	if once.Status != 200 || last != sent.Data[0].ID {
		t.Errorf("%+v was sent again, and %s came", once, last)
	}
	_, err = w.events.SendWebhookAgain(t.Context(), w.Call, hook.ID, "ev_nothing")
	w.Wants(err, wire.KeyNotFound)
}

// Without it a receiver that thanks customers for their orders thanks them for those of two years ago.
func TestHistoricalEventsAreOptIn(t *testing.T) {
	f := func(past wire.Opt[bool], want ...string) {
		t.Helper()
		shop := &receiver{}
		w := newWorld(t, 1, shop)
		hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{"*"}, Past: past})
		if w.OK(err); hook.Past != past.Value {
			t.Errorf("%+v", hook)
		}
		for _, order := range []string{`{"source_id":"old","status":"PAID","amount":500,"past":true}`, `{"source_id":"new","amount":500}`} {
			var req wire.OrderPut
			w.OK(req.Decode([]byte(order)))
			_, err := w.Orders.PutOrder(t.Context(), w.Call, &req)
			w.OK(err)
		}
		w.Create("LAST", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
		await.Until(t, "the webhook", func() bool {
			return slices.Contains(shop.types(), wire.EventVoucherCreated) && len(shop.types()) >= len(want)
		})
		if got := shop.types(); !slices.Equal(got, want) {
			t.Errorf("%q arrived, want %q", got, want)
		}
	}
	f(wire.Opt[bool]{}, wire.EventOrderCreated, wire.EventVoucherCreated)
	f(wire.Some(true), wire.EventOrderCreated, wire.EventOrderCreated, wire.EventVoucherCreated)
}

// Without it a receiver that is gone is asked for ever, and nobody knows that events are lost.
func TestWebhookIsDisabled(t *testing.T) {
	shop := &receiver{deaf: true}
	w := newWorld(t, 1, shop)
	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{"*"}})
	w.OK(err)
	w.Create("ONE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	state := func() *wire.Webhook {
		t.Helper()
		now, err := w.events.Webhook(t.Context(), w.Call, hook.ID)
		w.OK(err)
		return now
	}
	await.Until(t, "the webhook", func() bool { return state().FailingSince != 0 })
	w.Advance(webhookRetryPeriod)
	await.Until(t, "the webhook", func() bool { return !state().Active })
	if now := state(); !strings.Contains(now.Error, "returned 500") {
		t.Errorf("%+v does not say why", now)
	}
	shop.set(false)
	on, err := w.events.UpdateWebhook(t.Context(), w.Call, hook.ID, &wire.WebhookPut{Active: wire.Some(true), NewSecret: true})
	w.OK(err)
	if on.Secret == "" || on.Secret == hook.Secret || on.Error != "" {
		t.Errorf("%+v", on)
	}
	w.Create("TWO", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
	await.Until(t, "the webhook", func() bool { return len(shop.types()) > 0 })
	if got := shop.types(); !slices.Equal(got, []string{wire.EventVoucherCreated}) || shop.signers[0][0] != on.Secret {
		t.Errorf("%q came after it was switched on again", got)
	}
	w.OK(w.events.DeleteWebhook(t.Context(), w.Call, hook.ID))
}

package events

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a second new secret shuts out the receiver that still knows the first one, or an old one signs for ever.
func TestOldSecretsSignForADay(t *testing.T) {
	day := webhookOverlap.Milliseconds()
	b := &webhookBody{Secret: "one"}
	f := func(now int64, want ...string) {
		t.Helper()
		if got := b.formerSecrets(now); !slices.Equal(got, want) {
			t.Errorf("%q sign, want %q", got, want)
		}
	}
	f(bootstraptest.Epoch)
	b.rotateSecret("two", bootstraptest.Epoch)
	b.rotateSecret("three", bootstraptest.Epoch+1)
	f(bootstraptest.Epoch+day-1, "two", "one")
	f(bootstraptest.Epoch+day, "two")
	f(bootstraptest.Epoch + day + 1)
	for i := range 10 {
		b.rotateSecret(fmt.Sprint(i), bootstraptest.Epoch)
	}
	if len(b.Former) != formerSecretsMax {
		t.Errorf("%d are kept", len(b.Former))
	}
}

// Without it a leaked secret signs for a day, a receiver that needs a week to change gets one day, or a restart forgets either.
func TestOldSecretGracePeriod(t *testing.T) {
	shop := &receiver{}
	w := newWorld(t, 1, shop)
	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{"*"}})
	w.OK(err)
	codes := 0
	// signs sends an event, and looks at what signed it.
	signs := func(want ...string) {
		t.Helper()
		codes++
		code := fmt.Sprint("CODE-", codes)
		w.Create(code, `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100}}`)
		await.Until(t, "the webhook", func() bool { return shop.heard(code) })
		shop.mu.Lock()
		defer shop.mu.Unlock()
		if got := shop.signers[len(shop.signers)-1]; !slices.Equal(got, want) {
			t.Errorf("%q sign, want %q", got, want)
		}
	}
	change := func(req *wire.WebhookPut, until time.Duration) string {
		t.Helper()
		now, err := w.events.UpdateWebhook(t.Context(), w.Call, hook.ID, req)
		w.OK(err)
		want := wire.Time(0)
		if until != 0 {
			want = wire.Time(w.Core.Clock.UnixMilli() + until.Milliseconds())
		}
		if now.OldSecretUntil != want || (now.Secret != "") != req.NewSecret {
			t.Errorf("%+v: the old secret signs until %s, want %s", now, now.OldSecretUntil, want)
		}
		return now.Secret
	}
	signs(hook.Secret)
	second := change(&wire.WebhookPut{NewSecret: true, OldSecretHours: wire.Some[int64](72)}, 72*time.Hour)
	signs(second, hook.Secret)
	w.Advance(71 * time.Hour)
	w.reopen(shop)
	signs(second, hook.Secret)
	w.Advance(time.Hour)
	signs(second)

	// By itself it is a day, and can be changed until it is over.
	third := change(&wire.WebhookPut{NewSecret: true}, 24*time.Hour)
	change(&wire.WebhookPut{OldSecretHours: wire.Some[int64](48)}, 48*time.Hour)
	w.Advance(47 * time.Hour)
	signs(third, second)
	change(&wire.WebhookPut{OldSecretHours: wire.Some[int64](0)}, 0)
	signs(third)
	change(&wire.WebhookPut{OldSecretHours: wire.Some[int64](1)}, 0)
	signs(third)
	fourth := change(&wire.WebhookPut{NewSecret: true, OldSecretHours: wire.Some[int64](0)}, 0)
	signs(fourth)

	limit := int64(webhookOverlapMax / time.Hour)
	change(&wire.WebhookPut{NewSecret: true, OldSecretHours: wire.Some(limit)}, webhookOverlapMax)
	for _, hours := range []int64{-1, limit + 1} {
		_, err := w.events.UpdateWebhook(t.Context(), w.Call, hook.ID, &wire.WebhookPut{OldSecretHours: wire.Some(hours)})
		w.Wants(err, wire.KeyInvalidPayload)
	}
}

// Without it who asks again for a new secret, since the answer was lost, gets one that signs nothing.
func TestNewSecretIsGeneratedOnce(t *testing.T) {
	w := newWorld(t, 1, &receiver{})
	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{"*"}})
	w.OK(err)
	var drawn []string
	for range 2 {
		now, err := w.events.UpdateWebhook(t.Context(), w.Keyed("again"), hook.ID, &wire.WebhookPut{NewSecret: true})
		w.OK(err)
		drawn = append(drawn, now.Secret)
	}
	if drawn[0] == "" || drawn[0] != drawn[1] {
		t.Errorf("%q", drawn)
	}
}

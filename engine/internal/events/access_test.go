package events

import (
	"crypto/sha256"
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// keyCall creates a key in project, and returns its call on the management routes of w's project.
func (w *world) keyCall(project uint32, class catalog.KeyClass, role string) core.Call {
	w.Helper()
	reply, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()},
		&catalog.CreateKey{Project: project, Class: class, Role: role, Token: sha256.Sum256([]byte(role))})
	w.OK(err)
	return core.Call{Caller: core.Caller{Project: w.Call.Caller.Project, Key: reply.Ordinal, Role: core.RoleAdmin}}
}

func TestQueuesRequireAccessToProjectData(t *testing.T) {
	t.Parallel()
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	ctx, project, source := t.Context(), w.Call.Caller.Project, state().ID
	create := &catalog.CreateProject{Name: "other", Currency: "USD"}
	campaigns.ApplyProjectDefaults(create)
	other, err := w.Core.Change(ctx, catalog.Header{NotAfter: w.Core.NotAfter()}, create)
	w.OK(err)
	sink, err := w.events.CreateSink(ctx, w.Call, &wire.SinkPut{Address: "nats://queue.internal"})
	w.OK(err)
	w.Create("WHOLE-CODE", plainCode)
	q.set(func() { q.messages = append(q.messages, received("", "", redeems("WHOLE-CODE"))) })
	await.Until(t, "the dead letter", func() bool { return state().DeadLetters == 1 })

	admin := w.keyCall(project, catalog.ServerKey, core.RoleAdmin)
	scoped := admin
	scoped.Caller.Limits = staff.KeyLimits(0, []string{"access"})
	errOf := func(_ any, err error) error { return err }
	const elsewhere = "nats://other.internal"
	for _, tc := range []struct {
		name    string
		call    core.Call
		allowed bool
	}{
		{"management key", w.keyCall(project, catalog.ManagementKey, core.RoleManagement), false},
		{"admin key of another project", w.keyCall(other.Ordinal, catalog.ServerKey, core.RoleAdmin), false},
		{"scoped key", scoped, false},
		{"admin key", admin, true},
	} {
		c := tc.call
		letters, err := w.events.DeadLetters(ctx, c, source)
		w.OK(err)
		if len(letters.Data) != 1 {
			t.Fatalf("%s: dead letters %+v", tc.name, letters.Data)
		}
		if body := letters.Data[0].Body; strings.Contains(body, "WHOLE-CODE") != tc.allowed {
			t.Errorf("%s reads the dead letter as %q", tc.name, body)
		}
		for operation, err := range map[string]error{
			"retry":           w.events.RetryDeadLetter(ctx, c, source, letters.Data[0].ID),
			"create source":   errOf(w.events.CreateSource(ctx, c, &wire.SourcePut{Address: elsewhere, KeyID: "key", Active: wire.Some(false)})),
			"redirect source": errOf(w.events.UpdateSource(ctx, c, source, &wire.SourcePut{Address: elsewhere})),
			"source subject":  errOf(w.events.UpdateSource(ctx, c, source, &wire.SourcePut{Subject: "other"})),
			"source key":      errOf(w.events.UpdateSource(ctx, c, source, &wire.SourcePut{KeyID: "other"})),
			"enable source":   errOf(w.events.UpdateSource(ctx, c, source, &wire.SourcePut{Active: wire.Some(true)})),
			"create sink":     errOf(w.events.CreateSink(ctx, c, &wire.SinkPut{Address: elsewhere})),
			"create SQL sink": errOf(w.events.CreateSink(ctx, c, &wire.SinkPut{Address: "postgres://db.internal/shop"})),
			"redirect sink":   errOf(w.events.UpdateSink(ctx, c, sink.ID, &wire.SinkPut{Address: elsewhere})),
			"widen sink":      errOf(w.events.UpdateSink(ctx, c, sink.ID, &wire.SinkPut{CampaignIDs: []string{}})),
			"replay":          errOf(w.events.ReplaySink(ctx, c, sink.ID, &wire.SinkReplay{From: wire.Some(wire.Time(1))})),
		} {
			if tc.allowed && err != nil || !tc.allowed && !core.IsKey(err, wire.KeyForbidden) {
				t.Errorf("%s, %s: %v", tc.name, operation, err)
			}
		}
		w.OK(errOf(w.events.UpdateSource(ctx, c, source, &wire.SourcePut{Name: tc.name, Active: wire.Some(false)})))
		w.OK(errOf(w.events.UpdateSink(ctx, c, sink.ID, &wire.SinkPut{Name: tc.name, Active: wire.Some(false)})))
	}
}

func TestStoredSecretStaysWithItsServer(t *testing.T) {
	t.Parallel()
	w, _ := newInbox(t, new(inbox), 1)
	var omitted wire.Opt[string]
	stored, off := wire.Some("stored"), wire.Some(false)
	for _, tc := range []struct {
		from, to string
		secret   wire.Opt[string]
		allowed  bool
	}{
		{"tls://a.internal", "tls://b.internal", omitted, false},
		{"tls://a.internal", "tls://b.internal", wire.Cleared[string](), false},
		{"tls://a.internal", "tls://a.internal,b.internal", omitted, false},
		{"tls://a.internal", "tls://a.internal:4223", omitted, false},
		{"tls://a.internal", "nats://a.internal", omitted, false},
		{"tls://a.internal", "tls://a.internal/,tls://b.internal", omitted, false},
		{"postgres://a.internal/shop", "postgres://a.internal/shop?sslmode=require", omitted, false},
		{"tls://a.internal", "tls://a.internal", omitted, true},
		{"amqp://a.internal", "amqp://a.internal/shop", omitted, true},
		{"tls://a.internal", "tls://b.internal", stored, true},
		{"tls://a.internal", "tls://b.internal", wire.Some(""), true},
	} {
		check := func(_ any, err error) {
			t.Helper()
			var rejected *wire.Error
			if tc.allowed && err != nil || !tc.allowed && !(errors.As(err, &rejected) && rejected.Key == wire.KeyInvalidPayload) {
				t.Errorf("%+v: %v", tc, err)
			}
		}
		sink, err := w.events.CreateSink(t.Context(), w.Call, &wire.SinkPut{Address: tc.from, Secret: stored, Active: off})
		w.OK(err)
		check(w.events.UpdateSink(t.Context(), w.Call, sink.ID, &wire.SinkPut{Address: tc.to, Secret: tc.secret}))
		if !strings.HasPrefix(tc.from, "postgres") {
			source, err := w.events.CreateSource(t.Context(), w.Call, &wire.SourcePut{Address: tc.from, Secret: stored, Active: off})
			w.OK(err)
			check(w.events.UpdateSource(t.Context(), w.Call, source.ID, &wire.SourcePut{Address: tc.to, Secret: tc.secret}))
		}
	}
}

func TestWebhookOfManagementKeyIsRedacted(t *testing.T) {
	t.Parallel()
	const first, second = "https://a.example", "https://b.example"
	for _, tc := range []struct {
		creator, editor, url, wantCode string
	}{
		{"manager", "admin", first, ""},
		{"admin", "manager", second, ""},
		{"admin", "manager", first, "WHOLE-CODE"},
		{"manager", "admin", second, "WHOLE-CODE"},
	} {
		shop := new(receiver)
		w := newWorld(t, 1, shop)
		calls := map[string]core.Call{"admin": w.Call, "manager": w.keyCall(w.Call.Caller.Project, catalog.ManagementKey, core.RoleManagement)}
		hook, err := w.events.CreateWebhook(t.Context(), calls[tc.creator],
			&wire.WebhookPut{TargetURL: first, Events: []string{wire.EventVoucherCreated}, Active: wire.Some(false)})
		w.OK(err)
		_, err = w.events.UpdateWebhook(t.Context(), calls[tc.editor], hook.ID, &wire.WebhookPut{TargetURL: tc.url, Active: wire.Some(true)})
		w.OK(err)
		w.Create("WHOLE-CODE", plainCode)
		await.Until(t, "the event", func() bool { return len(shop.types()) > 0 })
		w.Close()
		if got := shop.got[0].Data; got.Code != tc.wantCode || got.VoucherID == "" {
			t.Errorf("%+v: received %s", tc, shop.bodies[0])
		}
	}
}

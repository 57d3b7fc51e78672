package events

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/wire"
)

// A webhook sends a project's events to an HTTP endpoint. The journal is its queue, so a backlog
// needs no extra storage.

type webhookBody struct {
	URL    string   `json:"url"`
	Events []string `json:"events"`
	Active bool     `json:"active"`
	Secret string   `json:"secret"`
	// Past includes historical events.
	Past bool `json:"past,omitempty"`
	// Redacted is set if URL was chosen by a caller who cannot read the project's data. Format 4.
	Redacted bool `json:"redacted,omitempty"`
	// MaxConcurrency is 0 for the default. Format 8.
	MaxConcurrency int `json:"max_concurrency,omitempty"`
	// Former holds previous secrets that still sign, newest first.
	Former []formerSecret `json:"former,omitempty"`
	// From is the starting cursor. webhookBody.DisabledReason is set if the server disabled the webhook.
	From           string `json:"from"`
	DisabledReason string `json:"why,omitempty"`
}

func (b *webhookBody) wants(event *wire.Event) bool {
	return matchesTypes(b.Events, b.Past, event)
}

func (b *webhookBody) maxConcurrency() int { return cmp.Or(b.MaxConcurrency, webhookConcurrency) }

// webhooksMax is per project. Each webhook reads all events.
const webhooksMax = 20

var webhookKind = core.DocumentKind{Kind: catalog.DocumentWebhook, Name: "webhook", Op: core.OpWebhook, Invalid: wire.KeyInvalidPayload}

// Webhooks lists the project's webhooks.
func (e *Events) Webhooks(ctx context.Context, c core.Call) (*wire.List[wire.Webhook], error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.Webhook](wire.ListData)
	e.core.Catalog.View().EachDocument(c.Caller.Project, catalog.DocumentWebhook, func(d *catalog.Document) {
		out.Data = append(out.Data, *e.renderWebhook(d, ""))
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// Webhook returns a webhook.
func (e *Events) Webhook(ctx context.Context, c core.Call, id string) (*wire.Webhook, error) {
	d, err := e.core.FindDocument(ctx, &c, webhookKind, id, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	return e.renderWebhook(d, ""), nil
}

// CreateWebhook creates a webhook for future events.
func (e *Events) CreateWebhook(ctx context.Context, c core.Call, req *wire.WebhookPut) (*wire.Webhook, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	if e.core.Catalog.View().CountDocuments(c.Caller.Project, catalog.DocumentWebhook) >= webhooksMax {
		return nil, core.Fail(&c, wire.KeyInvalidPayload, fmt.Sprintf("A project can have at most %d webhooks", webhooksMax))
	}
	body := webhookBody{Active: true, Secret: webhooks.NewSecret()}
	if err := e.changeWebhook(ctx, &c, &body, req); err != nil {
		return nil, err
	}
	text, err := json.Marshal(&body)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	d, err := e.core.CreateDocument(ctx, &c, webhookKind, req, &catalog.PutDocument{Body: text})
	if err != nil {
		return nil, err
	}
	stored, _ := e.webhookQueue.bodies.Of(d) // a retry returns the original secret
	return e.renderWebhook(d, stored.Secret), nil
}

// UpdateWebhook updates the fields set in req. A re-enabled webhook skips the events it missed.
func (e *Events) UpdateWebhook(ctx context.Context, c core.Call, id string, req *wire.WebhookPut) (*wire.Webhook, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	secret := ""
	d, err := e.core.EditDocument(ctx, &c, webhookKind, id, req, func(d *catalog.Document) (string, json.RawMessage, error) {
		known, ok := e.webhookQueue.bodies.Of(d)
		if !ok {
			return "", nil, core.Fail(&c, wire.KeyNotSupported, "The webhook was written by a newer version and cannot be read")
		}
		body := *known
		var err error
		if secret, err = e.changeSecrets(&c, &body, req); err != nil {
			return "", nil, err
		}
		if err := e.changeWebhook(ctx, &c, &body, req); err != nil {
			return "", nil, err
		}
		text, err := json.Marshal(&body)
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	if stored, ok := e.webhookQueue.bodies.Of(d); ok && secret != "" {
		secret = stored.Secret // a retry returns the original secret
	}
	return e.renderWebhook(d, secret), nil
}

func (e *Events) changeWebhook(ctx context.Context, c *core.Call, body *webhookBody, req *wire.WebhookPut) error {
	if e.webhookQueue.sender == nil {
		return core.Fail(c, wire.KeyNotSupported, "Webhooks are disabled on this server")
	}
	if req.TargetURL != "" && req.TargetURL != body.URL {
		body.URL, body.Redacted = req.TargetURL, !e.readsData(c)
	}
	if err := e.webhookQueue.sender.CheckURL(body.URL); err != nil {
		return core.Field(c, wire.KeyInvalidPayload, "target_url", err.Error())
	}
	if req.Events != nil {
		body.Events = sortedUnique(req.Events)
	}
	if err := checkTypes(c, body.Events); err != nil {
		return err
	}
	if err := changeConcurrency(c, body, req); err != nil {
		return err
	}
	body.Past = req.Past.Or(body.Past)
	on := body.Active
	if active, set := req.Active.Get(); set {
		body.Active = active
	}
	if body.From != "" && (on || !body.Active) {
		return nil
	}
	body.DisabledReason = ""
	from, err := e.reports.EventsNow(ctx, *c)
	body.From = from
	return err
}

func changeConcurrency(c *core.Call, body *webhookBody, req *wire.WebhookPut) error {
	wanted, isSet := req.MaxConcurrency.Get()

	switch {
	case !isSet:
		return nil
	case wanted < 1 || wanted > webhookConcurrencyMax:
		return core.Field(c, wire.KeyInvalidPayload, "max_concurrency", fmt.Sprintf("must be from 1 to %d", webhookConcurrencyMax))
	case wanted == webhookConcurrency:
		body.MaxConcurrency = 0
		return nil
	}

	body.MaxConcurrency = int(wanted)

	return nil
}

// DeleteWebhook deletes a webhook.
func (e *Events) DeleteWebhook(ctx context.Context, c core.Call, id string) error {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return err
	}
	return e.core.DeleteDocument(ctx, &c, webhookKind, id)
}

func (e *Events) renderWebhook(d *catalog.Document, secret string) *wire.Webhook {
	out := &wire.Webhook{ID: d.ID, Events: []string{}, Secret: secret, CreatedAt: wire.Time(d.Created), Object: "webhook"}
	if d.Updated != d.Created {
		out.UpdatedAt = wire.Time(d.Updated)
	}
	body, ok := e.webhookQueue.bodies.Of(d)
	if !ok {
		return out
	}
	out.TargetURL, out.Events, out.Active, out.Past, out.Error = body.URL, body.Events, body.Active, body.Past, body.DisabledReason
	out.Redacted, out.MaxConcurrency = body.Redacted, int64(body.maxConcurrency())
	for _, old := range body.formerAt(e.core.Clock.UnixMilli()) {
		out.OldSecretUntil = max(out.OldSecretUntil, wire.Time(old.Until))
	}
	if !body.Active {
		return out
	}
	state := e.webhookState(d, body)
	count, since, next := state.retrySummary()
	if state.Read == "" { // written by v1.1.0
		since, next = state.Failing, state.Next
	}
	if out.Waiting = count; since != 0 {
		out.Error, out.FailingSince, out.NextAt = state.Error, wire.Time(since), wire.Time(next)
	}
	return out
}

// WebhookDeliveries lists recent deliveries, newest first.
func (e *Events) WebhookDeliveries(ctx context.Context, c core.Call, id string) (*wire.List[wire.WebhookDelivery], error) {
	d, err := e.core.FindDocument(ctx, &c, webhookKind, id, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.WebhookDelivery](wire.ListData)
	if body, ok := e.webhookQueue.bodies.Of(d); ok {
		for _, sent := range slices.Backward(e.webhookState(d, body).Last) {
			out.Data = append(out.Data, sent.render())
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

func (s *webhookAttempt) render() wire.WebhookDelivery {
	return wire.WebhookDelivery{ID: s.ID, Type: s.Type, SentAt: wire.Time(s.At), Status: int64(s.Status), Millis: s.Millis, Error: s.Error, Object: "webhook_delivery"}
}

// SendWebhookAgain redelivers a recent event and returns the result.
func (e *Events) SendWebhookAgain(ctx context.Context, c core.Call, id, event string) (*wire.WebhookDelivery, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	d, err := e.core.FindDocument(ctx, &c, webhookKind, id, core.RoleAdmin)
	if err != nil {
		return nil, err
	}
	body, ok := e.webhookQueue.bodies.Of(d)
	if !ok || e.webhookQueue.sender == nil {
		return nil, core.Fail(&c, wire.KeyNotSupported, "Webhooks are disabled on this server")
	}
	last := e.webhookState(d, body).Last
	at := slices.IndexFunc(last, func(s webhookAttempt) bool { return s.ID == event })
	if at < 0 {
		return nil, core.Missing(&c, "delivery", event)
	}
	rebuilt := e.rebuildTestEvent(&last[at], d.Project)
	if rebuilt == nil {
		page, err := e.Events(ctx, core.SystemCall(d.Project), last[at].Before, 1)
		if err != nil {
			return nil, err
		}
		if len(page.Data) == 0 || page.Data[0].ID != event {
			return nil, core.Missing(&c, "event", event)
		}
		rebuilt = &page.Data[0]
	}
	sent, _ := e.sendEvent(ctx, body, rebuilt, last[at].Before) // sent has the error, too
	e.recordDelivery(ctx, d, body, sent)
	out := sent.render()
	return &out, nil
}

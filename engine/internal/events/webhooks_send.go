package events

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog leader delivers webhooks.

// WebhookSender delivers webhooks. *webhooks.Sender implements it.
type WebhookSender interface {
	// CheckURL validates a target URL.
	CheckURL(url string) error
	// Send returns nil once the receiver accepts the event. It must be safe for concurrent use.
	Send(ctx context.Context, m *webhooks.Message) (status int, err error)
}

const (
	pollInterval = 200 * time.Millisecond
	// webhookHistoryMax is the number of deliveries retained.
	webhookHistoryMax = 25
)

type webhookQueue struct {
	sender WebhookSender          // nil disables webhooks
	total  *prometheus.CounterVec // by outcome
	bodies core.DocumentCache[webhookBody]

	// cursors maps the document ordinal of each running worker to the cursor that it would store now.
	cursors sync.Map
}

// runWebhooks delivers events until ctx ends, then waits for those in flight.
func (e *Events) runWebhooks(ctx context.Context) {
	if e.webhookQueue.sender != nil {
		e.serveAll(ctx, catalog.DocumentWebhook, func(d *catalog.Document) func() {
			if body, ok := e.webhookQueue.bodies.Of(d); ok && body.Active {
				return func() { e.serveWebhook(ctx, d, body) }
			}
			return nil
		})
	}
}

// sendEvent makes one delivery attempt.
func (e *Events) sendEvent(ctx context.Context, body *webhookBody, event *wire.Event, before string) (webhookAttempt, error) {
	sent := webhookAttempt{ID: event.ID, Type: event.Type, Before: before, At: e.core.Clock.UnixMilli()}
	if body.Redacted {
		event = redacted(event)
	}
	text, err := webhooks.Body(event)
	if err == nil {
		sendCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), webhooks.SendMax)
		defer cancel()
		defer context.AfterFunc(ctx, func() { time.AfterFunc(core.SendGrace, cancel) })()
		began := time.Now()
		sent.Status, err = e.webhookQueue.sender.Send(sendCtx, &webhooks.Message{
			URL: body.URL, Secret: body.Secret, Former: body.formerSecrets(sent.At), MaxConcurrency: body.maxConcurrency(),
			ID: event.ID, Body: text, At: time.UnixMilli(sent.At),
		})
		sent.Millis = time.Since(began).Milliseconds()
	}
	outcome := "sent"
	if err != nil {
		outcome, sent.Error = "failed", core.SendError(err.Error())
	}
	e.webhookQueue.total.WithLabelValues(outcome).Inc()
	return sent, err
}

// disableWebhook disables a failing webhook and notifies the admins.
func (e *Events) disableWebhook(ctx context.Context, d *catalog.Document, body *webhookBody, cause string) {
	ended := *body
	ended.Active, ended.DisabledReason = false, "Disabled because the endpoint no longer accepts events: "+cause
	text, err := json.Marshal(&ended)
	if err == nil {
		err = e.core.CommitDelivery(ctx, &catalog.PutDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Basis: d.Version, Body: text})
	}
	if err != nil {
		e.core.Log.Debug("failed to disable a webhook", "webhook", d.ID, "error", err)
		return
	}
	e.core.Log.Warn("webhook disabled", "webhook", d.ID, "error", cause)
	e.webhookQueue.total.WithLabelValues("ended").Inc()
	e.access.NotifyAdmins(ctx, d.Project, mails.WebhookEnded, "/console/webhooks", map[string]string{"address": body.URL, "error": cause})
}

func newWebhooksTotal(reg prometheus.Registerer) *prometheus.CounterVec {
	return newTotal(reg, prometheus.CounterOpts{Name: "scrip_engine_webhooks_total",
		Help: "Webhook events by outcome: sent, failed (and retried), or given_up; ended counts disabled webhooks."},
		"sent", "failed", "given_up", "ended")
}

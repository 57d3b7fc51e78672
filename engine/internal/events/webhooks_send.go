package events

import (
	"context"
	"encoding/json"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/webhooks"
	"github.com/scrip-engine/scrip/wire"
)

// The leader of the catalog sends events to webhooks: webhooks_line.go serves one of them, and
// webhooks_state.go keeps how far it has come.

// WebhookSender hands events over, as *webhooks.Sender does.
type WebhookSender interface {
	// CheckURL returns why nothing can be sent to an address.
	CheckURL(url string) error
	// Send returns nil when the receiver has taken the event. It may be called from some goroutines at once.
	Send(ctx context.Context, m *webhooks.Message) (status int, err error)
}

const (
	// webhooksEvery is how often the leader looks for events.
	webhooksEvery = 200 * time.Millisecond
	// webhookLast is how many deliveries one sees.
	webhookLast = 25
)

// webhookQueue is what a node knows of its webhooks.
type webhookQueue struct {
	sender WebhookSender          // nil sends none
	total  *prometheus.CounterVec // by outcome
	bodies core.DocumentCache[webhookBody]
}

// runWebhooks runs until ctx ends, and until no event is on its way.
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

// sendEvent sends one event, and says what came of it.
func (e *Events) sendEvent(ctx context.Context, body *webhookBody, event *wire.Event, before string) (webhookSent, error) {
	sent := webhookSent{ID: event.ID, Type: event.Type, Before: before, At: e.core.Clock.UnixMilli()}
	if body.Redacted {
		event = redacted(event)
	}
	text, err := webhooks.Body(event)
	if err == nil {
		going, cancel := context.WithTimeout(context.WithoutCancel(ctx), webhooks.SendMax)
		defer cancel()
		defer context.AfterFunc(ctx, func() { time.AfterFunc(core.SendGrace, cancel) })()
		began := time.Now()
		sent.Status, err = e.webhookQueue.sender.Send(going, &webhooks.Message{URL: body.URL, Secret: body.Secret, Former: body.formerTexts(sent.At), ID: event.ID, Body: text, At: time.UnixMilli(sent.At)})
		sent.Millis = time.Since(began).Milliseconds()
	}
	outcome := "sent"
	if err != nil {
		outcome, sent.Error = "failed", core.SendError(err.Error())
	}
	e.webhookQueue.total.WithLabelValues(outcome).Inc()
	return sent, err
}

// endWebhook switches a webhook off whose receiver takes nothing any more, and tells those who manage the team.
func (e *Events) endWebhook(ctx context.Context, d *catalog.Document, body *webhookBody, why string) {
	ended := *body
	ended.Active, ended.Why = false, "Disabled because the endpoint no longer accepts events: "+why
	text, err := json.Marshal(&ended)
	if err == nil {
		err = e.core.ChangeSent(ctx, &catalog.PutDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Basis: d.Version, Body: text})
	}
	if err != nil {
		e.core.Log.Debug("failed to disable a webhook", "webhook", d.ID, "error", err)
		return
	}
	e.core.Log.Warn("webhook disabled", "webhook", d.ID, "error", why)
	e.webhookQueue.total.WithLabelValues("ended").Inc()
	e.Tells(ctx, mails.WebhookEnded, "/console/webhooks", map[string]string{"address": body.URL, "error": why})
}

func newWebhooksTotal(reg prometheus.Registerer) *prometheus.CounterVec {
	return newTotal(reg, prometheus.CounterOpts{Name: "scrip_engine_webhooks_total",
		Help: "Webhook events by outcome: sent, failed (and retried), or given_up; ended counts disabled webhooks."},
		"sent", "failed", "given_up", "ended")
}

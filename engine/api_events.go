package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// WebhookSender delivers webhooks. *webhooks.Sender implements it.
	WebhookSender = events.WebhookSender
	// SinkOpener validates sink addresses and connects to them.
	SinkOpener = events.SinkOpener
	// SourceOpener validates source addresses and connects to them.
	SourceOpener = events.SourceOpener
	// Carrier executes a command as an API request by the caller, with an idempotency key.
	Carrier = events.Carrier
)

// CreateWebhook creates a webhook for future events.
func (e *Engine) CreateWebhook(ctx context.Context, c Call, req *wire.WebhookPut) (*wire.Webhook, error) {
	return e.events.CreateWebhook(ctx, c, req)
}

// CreateSink creates a sink for future events.
func (e *Engine) CreateSink(ctx context.Context, c Call, req *wire.SinkPut) (*wire.Sink, error) {
	return e.events.CreateSink(ctx, c, req)
}

// CarryOut sets the executor of queued commands, which wait until it is called.
func (e *Engine) CarryOut(by Carrier) { e.events.CarryOut(by) }

// CreateSource creates a command source that starts at the queue's oldest message.
func (e *Engine) CreateSource(ctx context.Context, c Call, req *wire.SourcePut) (*wire.Source, error) {
	return e.events.CreateSource(ctx, c, req)
}

// DeadLetters lists a source's invalid messages, oldest first.
func (e *Engine) DeadLetters(ctx context.Context, c Call, source string) (*wire.List[wire.DeadLetter], error) {
	return e.events.DeadLetters(ctx, c, source)
}

// DeleteSource deletes a source and its dead letters.
func (e *Engine) DeleteSource(ctx context.Context, c Call, id string) error {
	return e.events.DeleteSource(ctx, c, id)
}

// DropDeadLetter discards a dead letter.
func (e *Engine) DropDeadLetter(ctx context.Context, c Call, source, id string) error {
	return e.events.DropDeadLetter(ctx, c, source, id)
}

// DeleteSink deletes a sink.
func (e *Engine) DeleteSink(ctx context.Context, c Call, id string) error {
	return e.events.DeleteSink(ctx, c, id)
}

// DeleteWebhook deletes a webhook.
func (e *Engine) DeleteWebhook(ctx context.Context, c Call, id string) error {
	return e.events.DeleteWebhook(ctx, c, id)
}

// Events lists events after a cursor, the oldest first; "" is the beginning.
func (e *Engine) Events(ctx context.Context, c Call, cursor string, limit int) (*wire.List[wire.Event], error) {
	return e.events.Events(ctx, c, cursor, limit)
}

// FollowEvents delivers events after a cursor until ctx ends or deliver fails.
func (e *Engine) FollowEvents(ctx context.Context, c Call, cursor string, deliver func(wire.Event) error) error {
	return e.events.FollowEvents(ctx, c, cursor, deliver)
}

// FollowTestEvents delivers the test events requested on this node until ctx ends or deliver fails.
func (e *Engine) FollowTestEvents(ctx context.Context, c Call, deliver func(wire.Event) error) error {
	return e.events.FollowTestEvents(ctx, c, deliver)
}

// ReplaySink resends the events of a time range, then resumes.
func (e *Engine) ReplaySink(ctx context.Context, c Call, id string, req *wire.SinkReplay) (*wire.Sink, error) {
	return e.events.ReplaySink(ctx, c, id, req)
}

// RetryDeadLetter executes a dead letter with its source's permissions. It is deleted once the
// command is applied or declined; a decline is returned as the error.
func (e *Engine) RetryDeadLetter(ctx context.Context, c Call, source, id string) error {
	return e.events.RetryDeadLetter(ctx, c, source, id)
}

// SendTestEvent sends a sample event to listening streams, one receiver or all subscribers, and
// returns the results.
func (e *Engine) SendTestEvent(ctx context.Context, c Call, req *wire.TestEventSend) (*wire.TestEventSent, error) {
	return e.events.SendTestEvent(ctx, c, req)
}

// SendWebhookAgain redelivers a recent event and returns the result.
func (e *Engine) SendWebhookAgain(ctx context.Context, c Call, id string, event string) (*wire.WebhookDelivery, error) {
	return e.events.SendWebhookAgain(ctx, c, id, event)
}

// Sink returns an event sink.
func (e *Engine) Sink(ctx context.Context, c Call, id string) (*wire.Sink, error) {
	return e.events.Sink(ctx, c, id)
}

// Sinks lists the project's event sinks.
func (e *Engine) Sinks(ctx context.Context, c Call) (*wire.List[wire.Sink], error) {
	return e.events.Sinks(ctx, c)
}

// Source returns a command source.
func (e *Engine) Source(ctx context.Context, c Call, id string) (*wire.Source, error) {
	return e.events.Source(ctx, c, id)
}

// Sources lists the project's command sources.
func (e *Engine) Sources(ctx context.Context, c Call) (*wire.List[wire.Source], error) {
	return e.events.Sources(ctx, c)
}

// TrackEvent records a custom event, such as a visit or subscription, in the journal. Any resulting
// referrals and points are processed afterward.
func (e *Engine) TrackEvent(ctx context.Context, c Call, req *wire.CustomEvent) (*wire.CustomEventAnswer, error) {
	return e.events.TrackEvent(ctx, c, req)
}

// UpdateSink updates the fields set in req. A re-enabled sink resumes at its last position.
func (e *Engine) UpdateSink(ctx context.Context, c Call, id string, req *wire.SinkPut) (*wire.Sink, error) {
	return e.events.UpdateSink(ctx, c, id, req)
}

// UpdateSource updates the fields set in req. A re-enabled source resumes at its last position.
func (e *Engine) UpdateSource(ctx context.Context, c Call, id string, req *wire.SourcePut) (*wire.Source, error) {
	return e.events.UpdateSource(ctx, c, id, req)
}

// UpdateWebhook updates the fields set in req. A re-enabled webhook skips the events it missed.
func (e *Engine) UpdateWebhook(ctx context.Context, c Call, id string, req *wire.WebhookPut) (*wire.Webhook, error) {
	return e.events.UpdateWebhook(ctx, c, id, req)
}

// Webhook returns a webhook.
func (e *Engine) Webhook(ctx context.Context, c Call, id string) (*wire.Webhook, error) {
	return e.events.Webhook(ctx, c, id)
}

// WebhookDeliveries lists recent deliveries, newest first.
func (e *Engine) WebhookDeliveries(ctx context.Context, c Call, id string) (*wire.List[wire.WebhookDelivery], error) {
	return e.events.WebhookDeliveries(ctx, c, id)
}

// Webhooks lists the project's webhooks.
func (e *Engine) Webhooks(ctx context.Context, c Call) (*wire.List[wire.Webhook], error) {
	return e.events.Webhooks(ctx, c)
}

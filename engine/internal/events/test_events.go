package events

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/eventtypes"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// Test events are sent synchronously by the node that receives the request. They are neither
// journaled nor retried.

// SendTestEvent sends a sample event to listening streams, one receiver or all subscribers, and
// returns the results.
func (e *Events) SendTestEvent(ctx context.Context, c core.Call, req *wire.TestEventSend) (*wire.TestEventSent, error) {
	if err := e.campaigns.RequireAdmin(ctx, &c); err != nil {
		return nil, err
	}
	kind, known := eventtypes.Of(req.Type)
	if !known {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "type", "must be one of "+strings.Join(wire.EventTypes(), ", "))
	}
	place, err := e.reports.EventsNow(ctx, c)
	if err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	event := eventtypes.Test(&kind, v.Project(c.Caller.Project).ID, time.UnixMilli(e.core.Clock.UnixMilli()))
	event.Cursor = place
	var tries []func() wire.TestEventArrival
	each := func(d *catalog.Document) {
		chosen := req.Receiver == d.ID
		if req.Receiver != wire.TestEventToAll && !chosen {
			return
		}
		if try := e.testSender(ctx, d, event, chosen); try != nil {
			tries = append(tries, try)
		}
	}
	v.EachDocument(c.Caller.Project, catalog.DocumentWebhook, each)
	v.EachDocument(c.Caller.Project, catalog.DocumentSink, each)
	singleReceiver := req.Receiver != "" && req.Receiver != wire.TestEventToAll
	if singleReceiver && len(tries) == 0 {
		return nil, core.Missing(&c, "receiver of events", req.Receiver)
	}
	out := &wire.TestEventSent{Event: event, Receivers: make([]wire.TestEventArrival, len(tries)), Object: "test_event"}
	var wg sync.WaitGroup
	for i, try := range tries {
		wg.Go(func() { out.Receivers[i] = try() })
	}
	if !singleReceiver {
		out.Listeners = e.listeners.broadcast(c.Caller.Project, event)
	}
	wg.Wait()
	return out, nil
}

// testSender returns a function that sends event to a webhook or queue, or nil if it is neither
// subscribed nor chosen.
func (e *Events) testSender(ctx context.Context, d *catalog.Document, event wire.Event, chosen bool) func() wire.TestEventArrival {
	if d.Kind == catalog.DocumentWebhook {
		body, ok := e.webhookQueue.bodies.Of(d)
		if !ok || e.webhookQueue.sender == nil || !chosen && !(body.Active && body.wants(&event)) {
			return nil
		}
		return func() wire.TestEventArrival {
			sent, _ := e.sendEvent(ctx, body, &event, "") // sent has the error, too
			e.recordDelivery(ctx, d, body, sent)
			return wire.TestEventArrival{ID: d.ID, Object: "webhook", Address: body.URL, Status: int64(sent.Status), Error: sent.Error, Millis: sent.Millis}
		}
	}
	body, ok := e.sinks.bodies.Of(d)
	if !ok || e.queues == nil || body.IsTables() || !chosen && !(body.Active && matchesTypes(body.Events, body.Past, &event)) {
		return nil // tables hold state, not events
	}
	return func() wire.TestEventArrival {
		if len(body.Campaigns) > 0 && event.Data.CampaignID != "" {
			// the consumer may expect only these campaigns
			event.Data.CampaignID = body.Campaigns[0]
		}
		began := time.Now()
		out := wire.TestEventArrival{ID: d.ID, Object: "sink", Address: body.Address}
		if err := e.publishTestEvent(ctx, &body.Settings, &event); err != nil {
			out.Error = core.SendError(err.Error())
		}
		out.Millis = time.Since(began).Milliseconds()
		return out
	}
}

// rebuildTestEvent rebuilds a previously sent test event. It returns nil for a real event.
func (e *Events) rebuildTestEvent(sent *webhookAttempt, project uint32) *wire.Event {
	kind, known := eventtypes.Of(sent.Type)
	if sent.Before != "" || !known {
		return nil
	}
	event := eventtypes.Test(&kind, e.core.Catalog.View().Project(project).ID, time.UnixMilli(sent.At))
	event.ID = sent.ID
	return &event
}

// publishTestEvent opens its own connection, since the sink's belongs to the leader.
func (e *Events) publishTestEvent(ctx context.Context, to *queues.Settings, event *wire.Event) error {
	ctx, cancel := context.WithTimeout(ctx, sinkTimeout)
	defer cancel()
	queue, err := e.queues.OpenSink(ctx, to)
	if err != nil {
		return err
	}
	defer queue.Close()
	message, err := messageOf(event)
	if err != nil {
		return err
	}
	return queue.Publish(ctx, message)
}

// listenerBuffer is small because test events are sent manually.
const listenerBuffer = 16

// listeners holds this node's test event streams.
type listeners struct {
	mu  sync.Mutex
	all []*listener // guarded by mu
}

type listener struct {
	project uint32
	events  chan wire.Event
}

// broadcast sends an event to a project's streams and returns how many received it. Full streams are
// skipped.
func (l *listeners) broadcast(project uint32, event wire.Event) (notified int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, subscriber := range l.all {
		if subscriber.project != project {
			continue
		}
		select {
		case subscriber.events <- event:
			notified++
		default:
		}
	}
	return notified
}

func (l *listeners) add(project uint32) *listener {
	l.mu.Lock()
	defer l.mu.Unlock()
	subscriber := &listener{project, make(chan wire.Event, listenerBuffer)}
	l.all = append(l.all, subscriber)
	return subscriber
}

func (l *listeners) remove(subscriber *listener) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.all = slices.DeleteFunc(l.all, func(other *listener) bool { return other == subscriber })
}

// FollowTestEvents delivers the test events requested on this node until ctx ends or deliver fails.
func (e *Events) FollowTestEvents(ctx context.Context, c core.Call, deliver func(wire.Event) error) error {
	if err := e.core.Admit(ctx, &c, core.RoleViewer); err != nil {
		return err
	}
	ctx, cancel := e.reports.UntilExpired(ctx, &c)
	defer cancel()
	me := e.listeners.add(c.Caller.Project)
	defer e.listeners.remove(me)
	for {
		select {
		case event := <-me.events:
			if err := deliver(event); err != nil {
				return err
			}
		case <-ctx.Done():
			return nil
		case <-e.core.Running.Done():
			return nil
		}
	}
}

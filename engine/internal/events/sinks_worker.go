package events

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog leader reads the events of each sink in batches, and moves the sink's position once a
// whole batch is confirmed. sinks_publish.go sends a batch.

const (
	// sinkBatch is the number of events published before the position advances.
	sinkBatch = 1024
	// sinkTimeout bounds connecting and each publish.
	sinkTimeout = 20 * time.Second
	// sinkNotifyAfter is how long a sink fails before admins are emailed.
	sinkNotifyAfter    = 15 * time.Minute
	checkpointInterval = 2 * time.Second
)

type sinkQueue struct {
	total  *prometheus.CounterVec // by outcome
	bodies core.DocumentCache[sinkBody]
}

func (e *Events) runSinks(ctx context.Context) {
	if e.queues != nil {
		e.serveAll(ctx, catalog.DocumentSink, func(d *catalog.Document) func() {
			body, ok := e.sinks.bodies.Of(d)
			switch {
			case !ok || !body.Active:
				return nil
			case body.IsTables():
				return func() { e.serveTables(ctx, d, body) }
			}
			return func() { e.serveSink(ctx, d, body) }
		})
	}
}

// sinkWorker publishes to one sink on the leader. It is owned by one goroutine.
type sinkWorker struct {
	e     *Events
	d     *catalog.Document
	body  *sinkBody
	state *sinkState
	at    reports.EventCursor
	to    queues.Sink // nil while there is no connection
	// pending holds the undelivered events before at; until is the time of the newest.
	pending []*queues.Message
	until   int64
	ahead   *sinkPage // the batch after at, if it has been prefetched

	changed bool // since the state was written
	written time.Time
}

// serveSink publishes events until ctx ends or the sink changes.
func (e *Events) serveSink(ctx context.Context, d *catalog.Document, body *sinkBody) {
	l := &sinkWorker{e: e, d: d, body: body, state: e.sinkState(d, body), written: time.Now()}
	if !l.open(ctx) {
		return
	}
	defer l.close()
	l.serve(ctx, l.step)
}

// serve calls step until ctx ends or the sink changes. step reports whether a backlog remains. Otherwise
// changes accumulate until the next poll, because each batch has a fixed cost here and at the destination.
func (l *sinkWorker) serve(ctx context.Context, step func(context.Context) (more bool)) {
	l.state.Next = 0 // retry immediately after a configuration change
	t := time.NewTicker(pollInterval)
	defer t.Stop()
	for ctx.Err() == nil && l.e.isCurrent(l.d) {
		more := l.state.Next <= l.e.core.Clock.UnixMilli() && step(ctx)
		if l.maybeCheckpoint(ctx); more {
			continue
		}
		select {
		case <-ctx.Done():
		case <-t.C:
		}
	}
	if l.changed {
		l.write(ctx)
	}
}

// open restores the stored position or starts a replay.
func (l *sinkWorker) open(ctx context.Context) bool {
	if r := l.body.Replay; r != nil && r.RequestedAt != l.state.Replay {
		l.state.Replay, l.state.Back, l.state.End = r.RequestedAt, cmp.Or(l.state.Back, l.state.Read), r.Until
		l.state.Read, l.changed = r.From, true
		if r.Until == 0 {
			l.state.Back = ""
		}
	}
	c := core.SystemCall(l.d.Project)
	at, err := l.e.parseEventCursor(&c, l.state.Read)
	if err == nil {
		l.at = at
		return true
	}
	now, err := l.e.reports.EventsNow(ctx, c)
	if err == nil {
		l.at, err = l.e.parseEventCursor(&c, now)
	}
	if err != nil {
		return false // shutting down, or reads are unavailable
	}
	l.e.core.Log.Warn("sink restarted: events after its position were lost", "sink", l.d.ID)
	l.changed = true
	return true
}

// step publishes the next events, and reports whether there may be more to do at once.
func (l *sinkWorker) step(ctx context.Context) (more bool) {
	isRetry := len(l.pending) > 0
	more = isRetry || l.read()

	if len(l.pending) > 0 {
		var prefetch sync.WaitGroup
		if len(l.pending) == sinkBatch && l.ahead == nil {
			prefetch.Go(func() { l.ahead = l.readPage() })
		}
		var err error
		l.pending, err = l.publish(ctx, l.pending)
		prefetch.Wait()
		if len(l.pending) > 0 {
			l.fail(ctx, err)
			return false
		}
		l.state.clearFailure()
		l.state.Until = l.until
	}
	if place := l.e.reports.EventCursorText(l.at); place != l.state.Read {
		l.state.Read, l.changed = place, true
	}
	return more
}

// sinkPage is the result of reading one batch from the journals.
type sinkPage struct {
	messages   []*queues.Message
	invalid    []sinkRejection // events that cannot be encoded
	end        reports.EventCursor
	until      int64 // the time of the last event read
	more       bool
	endsReplay bool
}

// read moves the next batch into rest, and reports whether it ended before the journals did.
func (l *sinkWorker) read() (more bool) {
	p := l.ahead
	if p == nil {
		p = l.readPage()
	}
	l.pending, l.at, l.until, l.ahead = p.messages, p.end, p.until, nil
	for _, r := range p.invalid {
		l.reject(r.ID, r.Type, r.Reason)
	}
	if p.endsReplay {
		c := core.SystemCall(l.d.Project)
		l.endReplay(&c)
	}
	return p.more
}

// readPage reads the batch after l.at. It does not modify l, and may run concurrently with publish.
func (l *sinkWorker) readPage() *sinkPage {
	p := &sinkPage{end: slices.Clone(l.at)}
	c, scan := core.SystemCall(l.d.Project), newEventScan(everyType) // any event can end a replay

	var (
		event wire.Event // large, and on the heap, so the page has only one
		place eventPlace
		err   error
	)

	for len(p.messages) < sinkBatch && !scan.isExhausted() && l.e.hasEventsAfter(p.end) {
		event, place, err = l.e.nextEvent(&c, p.end, scan)
		if err != nil || place.journal == noJournal {
			break // a failed read is retried, and shows as lag
		}
		if l.state.Back != "" && int64(event.CreatedAt) >= l.state.End {
			p.end[place.journal] = place.before // unread the event
			p.endsReplay, p.more = len(p.messages) == 0, true
			return p
		}
		p.until = int64(event.CreatedAt)
		if !l.body.wants(&event) {
			continue
		}
		if m, err := messageOf(&event); err != nil {
			p.invalid = append(p.invalid, sinkRejection{ID: event.ID, Type: event.Type, Reason: err.Error()})
		} else {
			p.messages = append(p.messages, m)
		}
	}

	p.more = len(p.messages) == sinkBatch || scan.isExhausted()

	return p
}

// endReplay returns to the position from before the replay.
func (l *sinkWorker) endReplay(c *core.Call) {
	if at, err := l.e.parseEventCursor(c, l.state.Back); err == nil { // a restore invalidates the saved cursor
		l.at = at
	}
	l.state.Back, l.state.End, l.changed = "", 0, true
}

// orderKey returns the key within which events stay ordered.
func orderKey(d *wire.EventData) string {
	return cmp.Or(d.VoucherID, d.OrderSourceID, d.OrderID, d.CustomerID, d.CampaignID, d.MessageID)
}

// mayShareBroker reports whether the project has a queue sink of the same system with another
// subject. Hosts are not compared, because one broker can have many addresses.
func (l *sinkWorker) mayShareBroker() (shared bool) {
	l.e.core.Catalog.View().EachDocument(l.d.Project, catalog.DocumentSink, func(d *catalog.Document) {
		other, ok := l.e.sinks.bodies.Of(d)
		shared = shared || ok && other.Subject != l.body.Subject && other.SameSystem(&l.body.Settings)
	})
	return shared
}

func messageOf(event *wire.Event) (*queues.Message, error) {
	text, err := webhooks.Body(event)
	if err != nil {
		return nil, &queues.Refusal{Reason: err.Error()}
	}
	return &queues.Message{ID: event.ID, Type: event.Type, Key: orderKey(&event.Data), At: time.UnixMilli(int64(event.CreatedAt)), Body: text}, nil
}

func (l *sinkWorker) reject(id, eventType, reason string) {
	l.e.sinks.total.WithLabelValues("refused").Inc()
	l.e.core.WarnThrottled("sink-refused", "queue permanently rejected an event", "sink", l.d.ID, "event", id, "reason", reason)
	l.state.addRejection(sinkRejection{ID: id, Type: eventType, At: l.e.core.Clock.UnixMilli(), Reason: core.SendError(reason)})
	l.changed = true
}

// fail disconnects and backs off after a failed delivery.
func (l *sinkWorker) fail(ctx context.Context, err error) {
	l.close()
	if ctx.Err() != nil {
		return
	}
	l.e.sinks.total.WithLabelValues("failed").Inc()
	now := l.e.core.Clock.UnixMilli()
	l.state.recordFailure(now, err)
	l.changed = true
	l.e.core.WarnThrottled("sink-failed", "sink failed; retrying", "sink", l.d.ID, "tries", l.state.Tries, "error", l.state.Error)
	if now-l.state.Failing >= sinkNotifyAfter.Milliseconds() && now-l.state.Notified >= notifyInterval.Milliseconds() {
		l.state.Notified = now
		l.e.access.NotifyAdmins(ctx, l.d.Project, mails.SinkFailing, "/console/queues", map[string]string{"address": l.body.Address, "error": l.state.Error})
	}
}

func (l *sinkWorker) close() {
	if l.to != nil {
		l.to.Close()
		l.to = nil
	}
}

// maybeCheckpoint stores the state if a checkpoint is due.
func (l *sinkWorker) maybeCheckpoint(ctx context.Context) {
	if l.changed && time.Since(l.written) > checkpointInterval {
		l.write(ctx)
	}
}

func (l *sinkWorker) write(ctx context.Context) {
	if err := l.e.putSinkState(ctx, l.d, l.state); err != nil {
		l.e.core.Log.Debug("failed to store sink position", "sink", l.d.ID, "error", err)
		now := l.e.sinkState(l.d, l.body)
		l.state.ordinal, l.state.version = now.ordinal, now.version
	} else {
		l.changed = false
	}
	l.written = time.Now()
}

func newSinksTotal(reg prometheus.Registerer) *prometheus.CounterVec {
	return newTotal(reg, prometheus.CounterOpts{Name: "scrip_engine_sinks_total",
		Help: "Sink events by outcome: sent, refused (permanently rejected by the queue), or failed (a batch that is retried)."}, "sent", "refused", "failed")
}

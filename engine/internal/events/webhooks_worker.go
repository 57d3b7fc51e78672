package events

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/delivery/webhooks"
	"github.com/scrip-engine/scrip/internal/sys/workerpool"
)

// Events are retried independently, so a failing one blocks no other. A webhook is disabled when
// all deliveries keep failing.

const (
	// webhookReadAhead is how many events are read beyond the concurrency limit.
	webhookReadAhead = 24
	// webhookPendingMax bounds the pending events so that the state fits in RawBytesMax. The rest
	// wait in the journal.
	webhookPendingMax = 300
	// webhookEvictAfter is how long an event must fail, while others succeed, before it can be
	// evicted.
	webhookEvictAfter = 10 * time.Minute
	// webhookRetryPeriod is how long an event is retried, and how long a webhook may fail before it is
	// disabled.
	webhookRetryPeriod = 3 * 24 * time.Hour
	// webhookRetryAfterMax caps Retry-After. webhookBusyMax caps the backoff for an overloaded receiver
	// that omits it.
	webhookRetryAfterMax = 24 * time.Hour
	webhookBusyMax       = 5 * time.Minute
	// webhookOutageMin is the failure duration that indicates an outage. All pending events are retried
	// as soon as it ends.
	webhookOutageMin = time.Minute
	// notifyInterval is the minimum time between failure emails.
	notifyInterval = 24 * time.Hour
	// webhookCheckpointInterval applies while deliveries are in flight.
	webhookCheckpointInterval = 2 * time.Second
	// webhookIdleCheckpointInterval applies when the cursor has only skipped events.
	webhookIdleCheckpointInterval = 10 * time.Second
)

// webhookWorker delivers to one webhook on the leader. It is owned by one goroutine.
type webhookWorker struct {
	e     *Events
	d     *catalog.Document
	body  *webhookBody
	state *webhookState
	at    reports.EventCursor
	// pending is in read order. webhookWorker.inFlight counts those being sent, and webhookWorker.retrying
	// the retries among them.
	pending            []*pendingEvent
	inFlight, retrying int
	limit              *concurrencyLimit
	results            chan webhookResult
	senders            workerpool.Pool

	changed bool // since the state was written
	written time.Time
}

type webhookResult struct {
	to    *pendingEvent
	round int // of the concurrency limit, when the request began
	sent  webhookAttempt
	err   error
}

// serveWebhook sends events until ctx ends or the webhook changes.
func (e *Events) serveWebhook(ctx context.Context, d *catalog.Document, body *webhookBody) {
	l := &webhookWorker{e: e, d: d, body: body, written: time.Now()}
	l.limit, l.results = newConcurrencyLimit(body.maxConcurrency()), make(chan webhookResult, body.maxConcurrency())

	if l.state = e.webhookState(d, body); !l.open(ctx) {
		return
	}
	defer l.senders.Close()
	defer e.webhookQueue.cursors.Delete(d.Ordinal)

	t := time.NewTicker(pollInterval)
	defer t.Stop()
	for ended := false; !ended && ctx.Err() == nil && l.isCurrent(); {
		l.read(ctx)
		l.send(ctx)
		select {
		case <-ctx.Done():
		case a := <-l.results:
			ended = l.handleResult(ctx, &a)
		case <-t.C:
			e.webhookQueue.cursors.Store(d.Ordinal, l.cursor())
			l.dropResent()
			l.maybeCheckpoint(ctx)
		}
	}
	for l.inFlight > 0 {
		a := <-l.results
		l.handleResult(ctx, &a)
	}
	if l.changed {
		l.write(ctx)
	}
}

// open restores the stored position.
func (l *webhookWorker) open(ctx context.Context) bool {
	c, place := l.call(), l.state.Read
	if place == "" { // written by v1.1.0, which had no per-event retries
		place, l.state.Failing, l.state.Tries, l.state.Next = l.state.Cursor, 0, 0, 0
	}
	at, err := l.e.parseEventCursor(&c, place)
	if err == nil {
		l.at, l.pending = at, l.state.pending()
		return true
	}
	now, err := l.e.reports.EventsNow(ctx, c)
	if err == nil {
		l.at, err = l.e.parseEventCursor(&c, now)
	}
	if err != nil {
		return false // shutting down, or reads are unavailable
	}
	l.e.core.Log.Warn("webhook restarted: events after its position were lost", "webhook", l.d.ID)
	l.changed = true
	return true
}

func (l *webhookWorker) call() core.Call { return core.SystemCall(l.d.Project) }

func (l *webhookWorker) isCurrent() bool {
	now := l.e.core.Catalog.View().Document(l.d.Ordinal)
	return now != nil && now.Version == l.d.Version
}

// read fills the read-ahead buffer from the journals.
func (l *webhookWorker) read(ctx context.Context) {
	c, scan, first := l.call(), newEventScan(l.body.Events), 0
	for _, w := range l.pending {
		if w.since == 0 {
			first++
		}
	}

	wanted := l.window(l.e.core.Clock.UnixMilli()) + webhookReadAhead
	for first < wanted && !scan.isExhausted() && l.e.hasEventsAfter(l.at) && l.ensureCapacity(ctx) {
		event, place, err := l.e.nextEvent(&c, l.at, scan)
		if err != nil || place.journal == noJournal {
			return // read errors are retried later
		}
		if !l.body.wants(&event) {
			continue
		}
		if i := slices.Index(l.state.Done, event.ID); i >= 0 {
			l.state.Done = slices.Delete(l.state.Done, i, i+1)
			continue
		}
		first++
		before := slices.Clone(l.at) // it must follow the events of other types, or a redelivery would read one
		before[place.journal] = place.before

		l.pending = append(l.pending, &pendingEvent{
			journal: place.journal, seq: place.before.Seq + 1, part: place.before.Part,
			event: &event, before: l.e.reports.EventCursorText(before),
		})
	}
}

// ensureCapacity reports whether another event fits. At capacity it evicts the oldest event that keeps
// failing while others succeed. Nothing is evicted during a full outage.
func (l *webhookWorker) ensureCapacity(ctx context.Context) bool {
	if len(l.pending) < webhookPendingMax {
		return true
	}
	now := l.e.core.Clock.UnixMilli()
	for _, w := range l.pending {
		if !w.inFlight && w.passed && now-w.since >= webhookEvictAfter.Milliseconds() {
			l.abandon(ctx, w)
			return true
		}
	}
	l.notifyAdmins(ctx)
	return false
}

// send starts due deliveries, first attempts before retries. An overloaded receiver gets one at a
// time until one succeeds.
func (l *webhookWorker) send(ctx context.Context) {
	now := l.e.core.Clock.UnixMilli()
	if l.state.Next > now {
		return
	}

	limit := l.window(now)
	if l.state.Tries > 0 {
		limit = 1
	}

	for _, retry := range []bool{false, true} {
		for _, w := range l.due(now, retry) {
			if l.inFlight >= limit {
				l.limit.isReached = true
				return
			}
			if retry && l.retrying >= l.limit.retries() {
				return
			}

			l.begin(ctx, w)
		}
	}
}

// window returns how many requests may be in flight: the limit and the overdue ones, up to the maximum.
func (l *webhookWorker) window(now int64) int {
	size, overdueAfter := l.limit.current, l.limit.overdueAfter().Milliseconds()

	for _, w := range l.pending {
		if w.inFlight && now-w.sentAt >= overdueAfter {
			size++
		}
	}

	return min(size, l.limit.ceiling)
}

// due returns the first attempts, or the retries, that can start at now.
func (l *webhookWorker) due(now int64, retry bool) (due []*pendingEvent) {
	for _, w := range l.pending {
		if !w.inFlight && w.next <= now && (w.since != 0) == retry {
			due = append(due, w)
		}
	}

	return due
}

func (l *webhookWorker) begin(ctx context.Context, w *pendingEvent) {
	if w.event == nil {
		c := l.call()
		event, before, ok, err := l.e.eventAt(&c, w.journal, w.position())
		if err != nil {
			return
		}
		if !ok { // old catalog events are not retained
			l.drop(w)
			return
		}
		w.event, w.before = &event, before
	}
	event, before, round := w.event, w.before, l.limit.round
	w.id = event.ID
	w.inFlight, w.sentAt, w.event = true, l.e.core.Clock.UnixMilli(), nil
	l.count(w, 1)
	l.senders.Go(func() {
		sent, err := l.e.sendEvent(ctx, l.body, event, before)
		l.results <- webhookResult{w, round, sent, err} // buffered; never blocks
	})
}

func (l *webhookWorker) count(w *pendingEvent, n int) {
	l.inFlight += n
	if w.since != 0 {
		l.retrying += n
	}
}

func (l *webhookWorker) drop(w *pendingEvent) {
	l.pending, l.changed = slices.DeleteFunc(l.pending, func(other *pendingEvent) bool { return other == w }), true
}

// handleResult records a delivery result and reports whether it disabled the webhook.
func (l *webhookWorker) handleResult(ctx context.Context, a *webhookResult) (ended bool) {
	w, s, now := a.to, l.state, l.e.core.Clock.UnixMilli()
	l.count(w, -1)
	w.inFlight = false
	if a.err != nil && ctx.Err() != nil {
		return false
	}

	s.addDelivery(a.sent)
	l.limit.observe(a.round, &a.sent)
	l.changed = true

	if a.err == nil {
		l.succeed(w, now)
		return false
	}

	if s.Failing == 0 {
		s.Failing = now
	}
	w.passed = w.passed || w.since != 0 && s.Arrived >= w.since
	if w.since == 0 {
		w.since = now
	}
	w.tries++
	w.next, s.Error = now+max(core.SendBackoff(w.tries), l.backoff(a, now)).Milliseconds(), a.sent.Error
	switch {
	case a.sent.Status == http.StatusGone || now-s.Failing >= webhookRetryPeriod.Milliseconds():
		l.e.disableWebhook(ctx, l.d, l.body, s.Error)
		return true
	case now-w.since >= webhookRetryPeriod.Milliseconds():
		l.abandon(ctx, w)
	}
	return false
}

// succeed removes a delivered event, and ends an outage.
func (l *webhookWorker) succeed(w *pendingEvent, now int64) {
	s := l.state

	if s.Failing != 0 && now-s.Failing >= webhookOutageMin.Milliseconds() {
		for _, other := range l.pending {
			other.next = min(other.next, now)
		}
	}
	s.Arrived, s.Failing = now, 0

	// A request that ends during a pause began before it, and is no evidence of recovery.
	if s.Next <= now {
		s.Tries, s.Next = 0, 0
	}

	l.drop(w)
}

// backoff returns the delay that the receiver requested. On overload it pauses all events.
func (l *webhookWorker) backoff(a *webhookResult, now int64) time.Duration {
	var pause time.Duration
	var rejection *webhooks.Refusal
	if errors.As(a.err, &rejection) {
		pause = min(rejection.After, webhookRetryAfterMax)
	}
	if a.sent.Status != http.StatusTooManyRequests && (a.sent.Status != http.StatusServiceUnavailable || pause == 0) {
		return pause
	}
	if l.state.Next <= now { // count concurrent responses once
		l.state.Tries++
	}
	if pause == 0 {
		pause = min(core.SendBackoff(l.state.Tries), webhookBusyMax)
	}
	l.state.Next = max(l.state.Next, now+pause.Milliseconds())
	return pause
}

// abandon stops retrying an event. It remains in GET /v1/events.
func (l *webhookWorker) abandon(ctx context.Context, w *pendingEvent) {
	l.drop(w)
	if !slices.ContainsFunc(l.pending, func(w *pendingEvent) bool { return w.since != 0 }) {
		l.state.Failing = 0 // no retries remain
	}
	l.e.webhookQueue.total.WithLabelValues("given_up").Inc()
	l.e.core.WarnThrottled("mails-webhook-given-up", "webhook delivery abandoned", "webhook", l.d.ID, "tries", w.tries, "error", l.state.Error)
	l.notifyAdmins(ctx)
}

// notifyAdmins sends admins a rate-limited email about failing deliveries.
func (l *webhookWorker) notifyAdmins(ctx context.Context) {
	now := l.e.core.Clock.UnixMilli()
	if l.state.NotifiedAt != 0 && now-l.state.NotifiedAt < notifyInterval.Milliseconds() {
		return
	}
	l.state.NotifiedAt, l.changed = now, true
	l.e.access.NotifyAdmins(ctx, l.d.Project, mails.WebhookRefused, "/console/webhooks", map[string]string{"address": l.body.URL, "error": l.state.Error})
}

// maybeCheckpoint stores the state if a checkpoint is due.
func (l *webhookWorker) maybeCheckpoint(ctx context.Context) {
	since := time.Since(l.written)
	if l.changed && (l.inFlight == 0 || since > webhookCheckpointInterval) || since > webhookIdleCheckpointInterval && l.e.reports.EventCursorText(l.at) != l.state.Read {
		l.write(ctx)
	}
}

func (l *webhookWorker) write(ctx context.Context) {
	l.e.saveWebhookState(ctx, l.d, l.body, l.snapshotState())
	l.written, l.changed = time.Now(), false
}

// snapshotState writes the cursor and pending events to the state and returns it.
func (l *webhookWorker) snapshotState() *webhookState {
	l.state.Open = nil
	for _, w := range l.pending {
		l.state.Open = appendPending(l.state.Open, w)
	}
	l.state.Read, l.state.Cursor = l.e.reports.EventCursorText(l.at), l.cursor()
	return l.state
}

// cursor returns the position before the oldest event that is not yet delivered.
func (l *webhookWorker) cursor() string {
	first := slices.Clone(l.at)
	for _, w := range l.pending {
		if w.position().IsBefore(first[w.journal]) {
			first[w.journal] = w.position()
		}
	}

	return l.e.reports.EventCursorText(first)
}

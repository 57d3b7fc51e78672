package events

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/webhooks"
)

// Events are retried independently, so a failing one blocks no other. A webhook is disabled when
// all deliveries keep failing.

const (
	// webhookAtOnce bounds the events in flight. At most webhookAgainAtOnce are retries, so events
	// that hang the receiver cannot starve new ones.
	webhookAtOnce      = 8
	webhookAgainAtOnce = 4
	webhookAhead       = 4 * webhookAtOnce
	// webhookWaitingMax bounds the pending events so that the state fits in RawBytesMax. The rest
	// wait in the journal.
	webhookWaitingMax = 300
	// webhookHopeless is how long an event must fail, while others succeed, before it can be
	// evicted.
	webhookHopeless = 10 * time.Minute
	// webhookLost is how long an event is retried, and how long a webhook may fail before it is
	// disabled.
	webhookLost = 3 * 24 * time.Hour
	// webhookAloneMax caps Retry-After. webhookBusyMax caps the backoff for an overloaded receiver
	// that omits it.
	webhookAloneMax = 24 * time.Hour
	webhookBusyMax  = 5 * time.Minute
	// webhookBack is the failure duration that indicates an outage. All pending events are retried
	// as soon as it ends.
	webhookBack = time.Minute
	// webhookTold is the minimum time between failure emails.
	webhookTold = 24 * time.Hour
	// webhookNoted applies while deliveries are in flight.
	webhookNoted = 2 * time.Second
	// webhookMoved applies when the cursor has only skipped events.
	webhookMoved = 10 * time.Second
)

// webhookLine delivers to one webhook on the leader. It is owned by one goroutine.
type webhookLine struct {
	e     *Events
	d     *catalog.Document
	body  *webhookBody
	state *webhookState
	at    offers.EventCursor
	// waiting is in read order. webhookLine.going counts those being sent, and webhookLine.again
	// the retries among them.
	waiting      []*webhookWaiting
	going, again int
	answers      chan webhookAnswer

	changed bool // since the state was written
	written time.Time
}

type webhookAnswer struct {
	to   *webhookWaiting
	sent webhookSent
	err  error
}

// serveWebhook sends events until ctx ends or the webhook changes.
func (e *Events) serveWebhook(ctx context.Context, d *catalog.Document, body *webhookBody) {
	l := &webhookLine{e: e, d: d, body: body, answers: make(chan webhookAnswer, webhookAtOnce), written: time.Now()}
	if l.state = e.webhookState(d, body); !l.open(ctx) {
		return
	}
	t := time.NewTicker(webhooksEvery)
	defer t.Stop()
	for ended := false; !ended && ctx.Err() == nil && l.isCurrent(); {
		l.read(ctx)
		l.send(ctx)
		select {
		case <-ctx.Done():
		case a := <-l.answers:
			ended = l.settle(ctx, &a)
		case <-t.C:
			l.keep(ctx)
		}
	}
	for l.going > 0 {
		a := <-l.answers
		l.settle(ctx, &a)
	}
	if l.changed {
		l.write(ctx)
	}
}

// open restores the stored position.
func (l *webhookLine) open(ctx context.Context) bool {
	c, place := l.call(), l.state.Read
	if place == "" { // written by v1.1.0, which had no per-event retries
		place, l.state.Failing, l.state.Tries, l.state.Next = l.state.Cursor, 0, 0, 0
	}
	at, err := l.e.parseEventCursor(&c, place)
	if err == nil {
		l.at, l.waiting = at, l.state.waiting()
		return true
	}
	now, err := l.e.offers.EventsNow(ctx, c)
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

func (l *webhookLine) call() core.Call { return core.OwnCall(l.d.Project) }

func (l *webhookLine) isCurrent() bool {
	now := l.e.core.Catalog.View().Document(l.d.Ordinal)
	return now != nil && now.Version == l.d.Version
}

// read fills the read-ahead buffer from the journals.
func (l *webhookLine) read(ctx context.Context) {
	c, looked, first := l.call(), 0, 0
	for _, w := range l.waiting {
		if w.since == 0 {
			first++
		}
	}
	for first < webhookAhead && looked < eventLooksMax && l.e.eventsBehind(l.at) && l.hasRoom(ctx) {
		before := l.e.offers.EventCursorText(l.at)
		event, journal, err := l.e.nextEvent(&c, l.at, &looked)
		if err != nil || journal == noJournal {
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
		l.waiting = append(l.waiting, &webhookWaiting{journal: journal, seq: l.at[journal], event: &event, before: before})
	}
}

// hasRoom reports whether another event fits. At capacity it evicts the oldest event that keeps
// failing while others succeed. Nothing is evicted during a full outage.
func (l *webhookLine) hasRoom(ctx context.Context) bool {
	if len(l.waiting) < webhookWaitingMax {
		return true
	}
	now := l.e.core.Clock.UnixMilli()
	for _, w := range l.waiting {
		if !w.going && w.passed && now-w.since >= webhookHopeless.Milliseconds() {
			l.giveUp(ctx, w)
			return true
		}
	}
	l.tell(ctx)
	return false
}

// send starts due deliveries, first attempts before retries. An overloaded receiver gets one at a
// time until one succeeds.
func (l *webhookLine) send(ctx context.Context) {
	now, most := l.e.core.Clock.UnixMilli(), webhookAtOnce
	if l.state.Tries > 0 {
		most = 1
	}
	for _, again := range []bool{false, true} {
		for _, w := range slices.Clone(l.waiting) {
			if l.going >= most || again && l.again >= webhookAgainAtOnce || l.state.Next > now {
				return
			}
			if !w.going && w.next <= now && (w.since != 0) == again {
				l.begin(ctx, w)
			}
		}
	}
}

func (l *webhookLine) begin(ctx context.Context, w *webhookWaiting) {
	if w.event == nil {
		c := l.call()
		event, before, ok, err := l.e.eventAt(&c, w.journal, w.seq)
		if err != nil {
			return
		}
		if !ok { // old catalog events are not retained
			l.drop(w)
			return
		}
		w.event, w.before = &event, before
	}
	event, before := w.event, w.before
	w.going, w.event = true, nil
	l.count(w, 1)
	go func() {
		sent, err := l.e.sendEvent(ctx, l.body, event, before)
		l.answers <- webhookAnswer{w, sent, err} // buffered; never blocks
	}()
}

func (l *webhookLine) count(w *webhookWaiting, n int) {
	l.going += n
	if w.since != 0 {
		l.again += n
	}
}

func (l *webhookLine) drop(w *webhookWaiting) {
	l.waiting, l.changed = slices.DeleteFunc(l.waiting, func(other *webhookWaiting) bool { return other == w }), true
}

// settle records a delivery result and reports whether it disabled the webhook.
func (l *webhookLine) settle(ctx context.Context, a *webhookAnswer) (ended bool) {
	w, s, now := a.to, l.state, l.e.core.Clock.UnixMilli()
	l.count(w, -1)
	w.going = false
	if a.err != nil && ctx.Err() != nil {
		return false
	}
	s.note(a.sent)
	l.changed = true
	if a.err == nil {
		if s.Failing != 0 && now-s.Failing >= webhookBack.Milliseconds() {
			for _, other := range l.waiting {
				other.next = min(other.next, now)
			}
		}
		s.Arrived, s.Failing, s.Tries, s.Next = now, 0, 0, 0
		l.drop(w)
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
	w.next, s.Error = now+max(core.SendPause(w.tries), l.pause(a, now)).Milliseconds(), a.sent.Error
	switch {
	case a.sent.Status == http.StatusGone || now-s.Failing >= webhookLost.Milliseconds():
		l.e.endWebhook(ctx, l.d, l.body, s.Error)
		return true
	case now-w.since >= webhookLost.Milliseconds():
		l.giveUp(ctx, w)
	}
	return false
}

// pause returns the delay that the receiver requested. On overload it pauses all events.
func (l *webhookLine) pause(a *webhookAnswer, now int64) time.Duration {
	var pause time.Duration
	var refusal *webhooks.Refusal
	if errors.As(a.err, &refusal) {
		pause = min(refusal.After, webhookAloneMax)
	}
	if a.sent.Status != http.StatusTooManyRequests && (a.sent.Status != http.StatusServiceUnavailable || pause == 0) {
		return pause
	}
	if l.state.Next <= now { // count concurrent responses once
		l.state.Tries++
	}
	if pause == 0 {
		pause = min(core.SendPause(l.state.Tries), webhookBusyMax)
	}
	l.state.Next = max(l.state.Next, now+pause.Milliseconds())
	return pause
}

// giveUp stops retrying an event. It remains in GET /v1/events.
func (l *webhookLine) giveUp(ctx context.Context, w *webhookWaiting) {
	l.drop(w)
	if !slices.ContainsFunc(l.waiting, func(w *webhookWaiting) bool { return w.since != 0 }) {
		l.state.Failing = 0 // no retries remain
	}
	l.e.webhookQueue.total.WithLabelValues("given_up").Inc()
	l.e.core.WarnSeldom("mails-webhook-given-up", "webhook delivery abandoned", "webhook", l.d.ID, "tries", w.tries, "error", l.state.Error)
	l.tell(ctx)
}

// tell sends admins a rate-limited email about failing deliveries.
func (l *webhookLine) tell(ctx context.Context) {
	now := l.e.core.Clock.UnixMilli()
	if l.state.Told != 0 && now-l.state.Told < webhookTold.Milliseconds() {
		return
	}
	l.state.Told, l.changed = now, true
	l.e.Tells(ctx, mails.WebhookRefused, "/console/webhooks", map[string]string{"address": l.body.URL, "error": l.state.Error})
}

// keep stores the state if a checkpoint is due.
func (l *webhookLine) keep(ctx context.Context) {
	since := time.Since(l.written)
	if l.changed && (l.going == 0 || since > webhookNoted) || since > webhookMoved && l.e.offers.EventCursorText(l.at) != l.state.Read {
		l.write(ctx)
	}
}

func (l *webhookLine) write(ctx context.Context) {
	l.e.keepWebhookState(ctx, l.d, l.body, l.packed())
	l.written, l.changed = time.Now(), false
}

// packed writes the cursor and pending events to the state and returns it.
func (l *webhookLine) packed() *webhookState {
	first := slices.Clone(l.at)
	l.state.Open = nil
	for _, w := range l.waiting {
		first[w.journal] = min(first[w.journal], w.seq-1)
		l.state.Open = appendWaiting(l.state.Open, w)
	}
	l.state.Read, l.state.Cursor = l.e.offers.EventCursorText(l.at), l.e.offers.EventCursorText(first)
	return l.state
}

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

// Each event of a webhook is tried by itself: what a receiver refuses, or does not answer, holds up no other. The
// webhook as a whole ends when nothing arrives any more.

const (
	// webhookAtOnce is how many events are on their way. webhookAgainAtOnce of them were refused before: an event
	// that lets the receiver hang takes no place from those behind it.
	webhookAtOnce      = 8
	webhookAgainAtOnce = 4
	// webhookAhead is how many events are read before they can be sent.
	webhookAhead = 4 * webhookAtOnce
	// webhookWaitingMax is how many events may wait for another try, so that the state of a webhook has room in a
	// document of the catalog (RawBytesMax). More wait in the journal.
	webhookWaitingMax = 300
	// webhookHopeless is for how long an event is refused, while others arrive, until it has to make room for them.
	webhookHopeless = 10 * time.Minute
	// webhookLost is for how long an event is tried, and for how long a receiver may take nothing.
	webhookLost = 3 * 24 * time.Hour
	// webhookAloneMax is for how long a receiver may ask to be left alone, and webhookBusyMax for how long it is if it
	// has too much to do and does not say.
	webhookAloneMax = 24 * time.Hour
	webhookBusyMax  = 5 * time.Minute
	// webhookBack is for how long nothing has arrived if the receiver was away, and not a single event at fault:
	// all that waits is tried at once when it is back.
	webhookBack = time.Minute
	// webhookTold is how often a mail says that events do not arrive.
	webhookTold = 24 * time.Hour
	// webhookNoted is how long what was done need not be written down while there is more to do.
	webhookNoted = 2 * time.Second
	// webhookMoved is the same for a place behind events that are not for the webhook.
	webhookMoved = 10 * time.Second
)

// webhookLine is what the leader has of a webhook that it serves. One goroutine uses it.
type webhookLine struct {
	e     *Events
	d     *catalog.Document
	body  *webhookBody
	state *webhookState
	at    offers.EventCursor
	// waiting are in the order in which they were read. Of going are on their way, again of them not for the first time.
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

// serveWebhook sends events until ctx ends, or until the webhook is another one.
func (e *Events) serveWebhook(ctx context.Context, d *catalog.Document, body *webhookBody) {
	l := &webhookLine{e: e, d: d, body: body, answers: make(chan webhookAnswer, webhookAtOnce), written: time.Now()}
	if l.state = e.webhookState(d, body); !l.open(ctx) {
		return // it is tried again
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

// open finds the place where the last leader stopped.
func (l *webhookLine) open(ctx context.Context) bool {
	c, place := l.call(), l.state.Read
	if place == "" { // a leader of v1.1.0 has written it, for which one event was as bad as all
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
		return false // this node stops, or cannot read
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

// read takes the next events from the journals, as far as they can be sent soon.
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
			return // what cannot be read now is read later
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

// hasRoom reports whether another event may wait. When there are too many the first one gives way that was refused
// while others arrived. If nothing arrives, none is at fault, and all stay where they are.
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

// send begins to send what is due. What was not tried yet comes first. A receiver that was busy gets one event, and
// more when it has taken that.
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
			return // it is tried again
		}
		if !ok { // of the oldest events of campaigns nothing is kept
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
		l.answers <- webhookAnswer{w, sent, err} // has a place for each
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

// settle notes what came of an event, and reports whether the webhook has ended by it.
func (l *webhookLine) settle(ctx context.Context, a *webhookAnswer) (ended bool) {
	w, s, now := a.to, l.state, l.e.core.Clock.UnixMilli()
	l.count(w, -1)
	w.going = false
	if a.err != nil && ctx.Err() != nil {
		return false // we have ended it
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

// pause is for how long the receiver wants to be left alone. If it is busy, that holds for all events.
func (l *webhookLine) pause(a *webhookAnswer, now int64) time.Duration {
	var pause time.Duration
	var refusal *webhooks.Refusal
	if errors.As(a.err, &refusal) {
		pause = min(refusal.After, webhookAloneMax)
	}
	if a.sent.Status != http.StatusTooManyRequests && (a.sent.Status != http.StatusServiceUnavailable || pause == 0) {
		return pause
	}
	if l.state.Next <= now { // else it has said so to others that were on their way
		l.state.Tries++
	}
	if pause == 0 {
		pause = min(core.SendPause(l.state.Tries), webhookBusyMax)
	}
	l.state.Next = max(l.state.Next, now+pause.Milliseconds())
	return pause
}

// giveUp sends an event no more. It stays in GET /v1/events.
func (l *webhookLine) giveUp(ctx context.Context, w *webhookWaiting) {
	l.drop(w)
	if !slices.ContainsFunc(l.waiting, func(w *webhookWaiting) bool { return w.since != 0 }) {
		l.state.Failing = 0 // nothing is tried any more
	}
	l.e.webhookQueue.total.WithLabelValues("given_up").Inc()
	l.e.core.WarnSeldom("mails-webhook-given-up", "webhook delivery abandoned", "webhook", l.d.ID, "tries", w.tries, "error", l.state.Error)
	l.tell(ctx)
}

// tell says by mail, now and then, that events do not arrive.
func (l *webhookLine) tell(ctx context.Context) {
	now := l.e.core.Clock.UnixMilli()
	if l.state.Told != 0 && now-l.state.Told < webhookTold.Milliseconds() {
		return
	}
	l.state.Told, l.changed = now, true
	l.e.Tells(ctx, mails.WebhookRefused, "/console/webhooks", map[string]string{"address": l.body.URL, "error": l.state.Error})
}

// keep writes down how far the webhook has come, if it is time for that.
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

// packed brings the state up to date.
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

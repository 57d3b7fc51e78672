package events

import (
	"cmp"
	"context"
	"errors"
	"hash/fnv"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/sinks"
	"github.com/scrip-engine/scrip/webhooks"
	"github.com/scrip-engine/scrip/wire"
)

// The leader of the catalog publishes the events of each sink in batches. Those of one code go one after the other, each
// when the one before it has arrived; those of different codes go beside each other. The next batch waits for the last one.

const (
	// sinkBatch is how many events are published before the place is moved, and sent again after a crash.
	sinkBatch = 1024
	// sinkLanes is how many are on their way at once: RabbitMQ writes many messages to its disk together, and keeps each
	// waiting for that.
	sinkLanes = 128
	// sinkAnswer is how long a queue may take for one.
	sinkAnswer = 20 * time.Second
	// sinkNoted is how long a place need not be written down.
	sinkNoted = 2 * time.Second
)

// sinkQueue is what a node knows of its sinks.
type sinkQueue struct {
	total  *prometheus.CounterVec // by outcome
	bodies core.DocumentCache[sinkBody]
}

// runSinks runs until ctx ends.
func (e *Events) runSinks(ctx context.Context) {
	if e.Queues != nil {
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

// sinkLine is what the leader has of a sink that it serves. One goroutine uses it.
type sinkLine struct {
	e     *Events
	d     *catalog.Document
	body  *sinkBody
	state *sinkState
	at    offers.EventCursor
	to    sinks.Sink // nil while there is no connection
	// rest are events before at that have not arrived, and until is when the newest of them happened.
	rest  []wire.Event
	until int64

	changed bool // since the state was written
	written time.Time
}

// serveSink publishes events until ctx ends, or until the sink is another one.
func (e *Events) serveSink(ctx context.Context, d *catalog.Document, body *sinkBody) {
	l := &sinkLine{e: e, d: d, body: body, state: e.sinkState(d, body), written: time.Now()}
	if !l.open(ctx) {
		return // it is tried again
	}
	defer l.close()
	l.serve(ctx, l.step)
}

// serve takes one step after the other until ctx ends, or until the sink is another one. A step reports whether there may be
// more to do at once.
func (l *sinkLine) serve(ctx context.Context, step func(context.Context) (more bool)) {
	l.state.Next = 0 // who has corrected a mistake wants to see it
	t := time.NewTicker(webhooksEvery)
	defer t.Stop()
	for ctx.Err() == nil && l.e.isCurrent(l.d) {
		more := l.state.Next <= l.e.core.Clock.UnixMilli() && step(ctx)
		if l.keep(ctx); more {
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

// open finds the place where the last leader stopped, or where a replay begins.
func (l *sinkLine) open(ctx context.Context) bool {
	if r := l.body.Replay; r != nil && r.Asked != l.state.Replay {
		l.state.Replay, l.state.Back, l.state.End = r.Asked, cmp.Or(l.state.Back, l.state.Read), r.Until
		l.state.Read, l.changed = r.From, true
		if r.Until == 0 {
			l.state.Back = ""
		}
	}
	c := core.OwnCall(l.d.Project)
	at, err := l.e.parseEventCursor(&c, l.state.Read)
	if err == nil {
		l.at = at
		return true
	}
	now, err := l.e.offers.EventsNow(ctx, c)
	if err == nil {
		l.at, err = l.e.parseEventCursor(&c, now)
	}
	if err != nil {
		return false // this node stops, or cannot read
	}
	l.e.core.Log.Warn("sink restarted: events after its position were lost", "sink", l.d.ID)
	l.changed = true
	return true
}

// step publishes the next events, and reports whether there may be more to do at once.
func (l *sinkLine) step(ctx context.Context) (more bool) {
	if len(l.rest) == 0 {
		more = l.read()
	}
	if had := len(l.rest); had > 0 {
		var err error
		l.rest, err = l.publish(ctx, l.rest)
		l.state.Sent += int64(had - len(l.rest))
		if len(l.rest) > 0 {
			l.fail(ctx, err)
			return false
		}
		l.state.works()
		l.state.Until, more = l.until, true
	}
	if place := l.e.offers.EventCursorText(l.at); place != l.state.Read {
		l.state.Read, l.changed = place, true
	}
	return more
}

// read takes the next events from the journals into rest, and reports whether there may be more behind them.
func (l *sinkLine) read() (more bool) {
	c, looked := core.OwnCall(l.d.Project), 0
	for len(l.rest) < sinkBatch && looked < eventLooksMax && l.e.eventsBehind(l.at) {
		before := slices.Clone(l.at)
		event, journal, err := l.e.nextEvent(&c, l.at, &looked)
		if err != nil || journal == noJournal {
			return err == nil && looked >= eventLooksMax // what cannot be read now is read later
		}
		if l.state.Back != "" && int64(event.CreatedAt) >= l.state.End {
			if len(l.rest) == 0 {
				l.endReplay(&c)
			} else { // these first
				l.at = before
			}
			return true
		}
		if l.until = int64(event.CreatedAt); l.body.wants(&event) {
			l.rest = append(l.rest, event)
		}
		more = true
	}
	return more
}

// endReplay goes on where the sink was before.
func (l *sinkLine) endReplay(c *core.Call) {
	if at, err := l.e.parseEventCursor(c, l.state.Back); err == nil { // else a restore has come between, and all is behind it
		l.at = at
	}
	l.state.Back, l.state.End, l.changed = "", 0, true
}

// orderKey is the same for all events of a code, or else of an order, a customer or a campaign: these keep their order.
func orderKey(d *wire.EventData) string {
	return cmp.Or(d.VoucherID, d.OrderSourceID, d.OrderID, d.CustomerID, d.CampaignID, d.MessageID)
}

// laneOf is the same for all events with one key.
func laneOf(d *wire.EventData) int {
	h := fnv.New32a()
	_, _ = h.Write([]byte(orderKey(d))) // never fails
	return int(h.Sum32() % sinkLanes)
}

// publish hands the events over, and returns those that have not arrived, and why one of them has not.
func (l *sinkLine) publish(ctx context.Context, batch []wire.Event) (left []wire.Event, err error) {
	if l.to == nil {
		connecting, cancel := context.WithTimeout(ctx, sinkAnswer)
		defer cancel()
		if l.to, err = l.e.Queues.OpenSink(connecting, &l.body.Settings); err != nil {
			l.to = nil
			return batch, err
		}
	}
	shared := l.mayShareBroker()
	var lanes [sinkLanes][]wire.Event
	for i := range batch {
		n := laneOf(&batch[i].Data)
		lanes[n] = append(lanes[n], batch[i])
	}
	var going sync.WaitGroup
	var mu sync.Mutex // guards left, err and the state
	for _, lane := range lanes {
		if len(lane) == 0 {
			continue
		}
		going.Go(func() {
			for i := range lane {
				failed := l.send(ctx, &lane[i], shared)
				if failed == nil {
					continue
				}
				mu.Lock()
				var refusal *sinks.Refusal
				if errors.As(failed, &refusal) {
					l.refuse(&lane[i], refusal)
					mu.Unlock()
					continue
				}
				left, err = append(left, lane[i:]...), failed
				mu.Unlock()
				return
			}
		})
	}
	going.Wait()
	return left, err
}

// mayShareBroker reports whether the project has a queue sink of the same system with another
// subject. Hosts are not compared, because one broker can have many addresses.
func (l *sinkLine) mayShareBroker() (shared bool) {
	l.e.core.Catalog.View().EachDocument(l.d.Project, catalog.DocumentSink, func(d *catalog.Document) {
		other, ok := l.e.sinks.bodies.Of(d)
		shared = shared || ok && other.Subject != l.body.Subject && other.SameSystem(&l.body.Settings)
	})
	return shared
}

func (l *sinkLine) send(ctx context.Context, event *wire.Event, shared bool) error {
	message, err := messageOf(event)
	if err != nil {
		return err
	}
	message.Shared = shared
	ctx, cancel := context.WithTimeout(ctx, sinkAnswer)
	defer cancel()
	if err = l.to.Publish(ctx, message); err == nil {
		l.e.sinks.total.WithLabelValues("sent").Inc()
	}
	return err
}

func messageOf(event *wire.Event) (*sinks.Message, error) {
	text, err := webhooks.Body(event)
	if err != nil {
		return nil, &sinks.Refusal{Reason: err.Error()}
	}
	return &sinks.Message{ID: event.ID, Type: event.Type, Key: orderKey(&event.Data), At: time.UnixMilli(int64(event.CreatedAt)), Body: text}, nil
}

func (l *sinkLine) refuse(event *wire.Event, r *sinks.Refusal) {
	l.e.sinks.total.WithLabelValues("refused").Inc()
	l.e.core.WarnSeldom("sink-refused", "queue permanently rejected an event", "sink", l.d.ID, "event", event.ID, "reason", r.Reason)
	l.state.refuse(sinkRefused{ID: event.ID, Type: event.Type, At: l.e.core.Clock.UnixMilli(), Reason: core.SendError(r.Reason)})
	l.state.Sent-- // step counts it with those that have arrived
	l.changed = true
}

// fail notes that events have not arrived, and leaves the queue alone for a moment.
func (l *sinkLine) fail(ctx context.Context, err error) {
	l.close()
	if ctx.Err() != nil {
		return // we have ended it
	}
	l.e.sinks.total.WithLabelValues("failed").Inc()
	l.state.fails(l.e.core.Clock.UnixMilli(), err)
	l.changed = true
}

func (l *sinkLine) close() {
	if l.to != nil {
		l.to.Close()
		l.to = nil
	}
}

// keep writes down how far the sink has come, if it is time for that.
func (l *sinkLine) keep(ctx context.Context) {
	if l.changed && time.Since(l.written) > sinkNoted {
		l.write(ctx)
	}
}

func (l *sinkLine) write(ctx context.Context) {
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

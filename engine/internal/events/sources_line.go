package events

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/sinks"
	"github.com/scrip-engine/scrip/wire"
)

// The leader of the catalog reads each source in batches. What is about one order, code or customer is carried out in its
// order, and everything else side by side. The queue is told when all of a batch is durable. So whatever dies, some messages
// come again, and none is lost; those that come again are known (sources_message.go).

const (
	// sourceBatch is how many messages are read before the queue is told, and come again after a crash.
	sourceBatch = 1024
	// sourceWorkers is how many commands are on their way at once: they share each write to the disk, and leave most
	// places to requests of others.
	sourceWorkers = 128
)

// Carrier carries a command out as if it were a request of the caller's, with a key for retries.
type Carrier func(ctx context.Context, c core.Caller, key string, cmd *wire.Command) error

// sourceQueue is what a node knows of its sources.
type sourceQueue struct {
	total  *prometheus.CounterVec // by outcome
	bodies core.DocumentCache[sourceBody]
	mu     sync.RWMutex
	carry  Carrier // guarded by mu; nil until there is a server
}

// CarryOut has messages carried out from now on. Without it they wait.
func (e *Events) CarryOut(by Carrier) {
	e.sources.mu.Lock()
	defer e.sources.mu.Unlock()
	e.sources.carry = by
}

func (e *Events) carrier() Carrier {
	e.sources.mu.RLock()
	defer e.sources.mu.RUnlock()
	return e.sources.carry
}

// runSources runs until ctx ends.
func (e *Events) runSources(ctx context.Context) {
	opener, ok := e.Queues.(SourceOpener)
	if !ok {
		return
	}
	e.serveAll(ctx, catalog.DocumentSource, func(d *catalog.Document) func() {
		body, ok := e.sources.bodies.Of(d)
		if !ok || !body.Active || e.carrier() == nil || e.node.Recovery != nil || body.Generation != e.generation() {
			return nil
		}
		return func() { e.serveSource(ctx, opener, d, body) }
	})
}

// sourceLine is what the leader has of a source that it reads. One goroutine uses it.
type sourceLine struct {
	e      *Events
	d      *catalog.Document
	body   *sourceBody
	opener SourceOpener
	state  *sourceState
	from   sinks.Source // nil while there is no connection
	// rest has come from there, and is not done with.
	rest []*inMessage
	lag  int64 // see setLag

	changed bool // since the state was written
	written time.Time
}

// serveSource reads until ctx ends, or until the source is another one.
func (e *Events) serveSource(ctx context.Context, opener SourceOpener, d *catalog.Document, body *sourceBody) {
	l := &sourceLine{e: e, d: d, body: body, opener: opener, state: e.sourceState(d), written: time.Now()}
	l.state.Next = 0 // who has corrected a mistake wants to see it
	defer l.close()
	defer l.setLag(0)
	t := time.NewTicker(webhooksEvery)
	defer t.Stop()
	for ctx.Err() == nil && e.isCurrent(d) {
		if l.state.Next <= e.core.Clock.UnixMilli() {
			err := l.step(ctx)
			if err == nil {
				l.keep(ctx)
				continue // reading has waited
			}
			l.fail(ctx, err)
		}
		l.keep(ctx)
		select {
		case <-ctx.Done():
		case <-t.C:
		}
	}
	if l.changed {
		l.write(ctx)
	}
}

// ready returns why commands cannot be applied now. The source does not connect until they can:
// a RabbitMQ quorum queue drops messages that are delivered too often without an acknowledgment.
func (l *sourceLine) ready() error {
	caller, ok := l.e.ActsAs(l.d.Project, l.body.KeyID)
	if !ok {
		return errKeyEnded
	}
	if err := l.e.checkDeadLetterRoom(l.d); err != nil {
		return err
	}
	return l.e.core.MayChange(&core.Call{Caller: caller})
}

// step carries out the next messages.
func (l *sourceLine) step(ctx context.Context) error {
	if l.from == nil {
		if err := l.ready(); err != nil {
			return err
		}
		opening, cancel := context.WithTimeout(ctx, sinkAnswer)
		defer cancel()
		from, err := l.opener.OpenSource(opening, &l.body.Settings, sinks.From{Name: l.d.ID, Place: l.state.Place})
		if err != nil {
			return err
		}
		l.from = from
	}
	if len(l.rest) == 0 {
		got, err := l.from.Receive(ctx, sourceBatch)
		if err == nil {
			err = l.measureLag(ctx, len(got))
		}
		if err == nil && len(got) > 0 {
			err = l.trackStream(ctx, sinks.StreamOf(got[0].Place))
		}
		if err == nil {
			err = l.reportGaps(ctx)
		}
		if err != nil {
			l.close()
			return err
		}
		for i := range got {
			l.rest = append(l.rest, readMessage(&got[i]))
		}
	}
	if !l.e.isCurrent(l.d) { // switched off, or with other rights, while we waited: what has come is for the next one
		l.close()
		return nil
	}
	if len(l.rest) > 0 {
		var err error
		if l.rest, err = l.take(ctx, l.rest); len(l.rest) > 0 {
			return err
		}
		place, err := l.from.Done(ctx)
		if err != nil {
			l.close()
			return err
		}
		l.state.Place, l.state.At, l.changed = place, l.e.core.Clock.UnixMilli(), true
	}
	l.changed = l.changed || l.state.Failing != 0
	l.state.works()
	return nil
}

// take carries messages out, and returns those that have to wait, and why one of them has.
func (l *sourceLine) take(ctx context.Context, batch []*inMessage) (left []*inMessage, err error) {
	caller, ok := l.e.ActsAs(l.d.Project, l.body.KeyID)
	if !ok {
		return batch, errKeyEnded
	}
	if err := l.e.offers.KnowsMessages(ctx, &core.Call{Caller: caller}); err != nil {
		return batch, err
	}
	if err := l.e.lookUp(ctx, l.d.Project, batch); err != nil {
		return batch, err
	}
	place := make(chan struct{}, sourceWorkers)
	order := turns{map[string]*inMessage{}, map[string][]string{}}
	var going sync.WaitGroup
	for _, m := range batch {
		order.begin(m)
		going.Go(func() {
			defer close(m.over)
			if m.failed = m.awaitOthers(); m.failed != nil {
				return
			}
			place <- struct{}{}
			defer func() { <-place }()
			if m.failed = ctx.Err(); m.failed == nil {
				m.failed = l.carryOut(ctx, caller, m)
			}
		})
	}
	going.Wait()
	for _, m := range batch {
		if m.failed != nil {
			if left = append(left, m); err == nil || errors.Is(err, errWaits) {
				err = m.failed
			}
			continue
		}
		l.count(m.outcome)
	}
	return left, err
}

func (l *sourceLine) carryOut(ctx context.Context, caller core.Caller, m *inMessage) (err error) {
	var why error
	m.outcome, why, err = l.e.carryOut(ctx, caller, m, l.body.policy(l.state))
	if err == nil && m.outcome == messageDead {
		m.outcome, err = l.e.bury(ctx, &core.Call{Caller: caller}, l.d, m, why)
	}
	return err
}

func (l *sourceLine) count(outcome string) {
	l.e.sources.total.WithLabelValues(outcome).Inc()
	l.changed = true
	switch outcome {
	case messageTaken:
		l.state.Taken++
	case messageRefused:
		l.state.Refused++
	case messageKnown:
		l.state.Known++
	}
}

// fail leaves the source alone for a moment.
func (l *sourceLine) fail(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return // we have ended it
	}
	l.e.sources.total.WithLabelValues("failed").Inc()
	l.state.fails(l.e.core.Clock.UnixMilli(), err)
	l.changed = true
	l.e.core.WarnSeldom("source-failed", "source failed; retrying", "source", l.d.ID, "tries", l.state.Tries, "error", l.state.Error)
	if errors.As(err, new(stopped)) {
		l.close() // the next connection also checks the stream for gaps
		l.tell(ctx)
	}
}

// stopped is why nothing is taken until somebody does something.
type stopped string

const errKeyEnded = stopped("the source's API key is expired or revoked: assign another key")

func (s stopped) Error() string { return string(s) }

// tell says by mail, now and then, that the source has stopped.
func (l *sourceLine) tell(ctx context.Context) {
	now := l.e.core.Clock.UnixMilli()
	if l.state.Told != 0 && now-l.state.Told < webhookTold.Milliseconds() {
		return
	}
	l.state.Told = now
	l.e.Tells(ctx, mails.SourceStopped, "/console/queues", map[string]string{"address": l.body.Address, "error": l.state.Error})
}

// close forgets what has come and is not done with: it comes again.
func (l *sourceLine) close() {
	if l.from != nil {
		l.from.Close()
		l.from, l.rest = nil, nil
	}
}

// keep writes down how far the source has come, if it is time for that.
func (l *sourceLine) keep(ctx context.Context) {
	if l.changed && time.Since(l.written) > sinkNoted {
		l.write(ctx)
	}
}

// write is save for progress that may be lost: keep retries it.
func (l *sourceLine) write(ctx context.Context) {
	if err := l.save(ctx); err != nil {
		l.e.core.Log.Debug("failed to store source position", "source", l.d.ID, "error", err)
	}
}

// save replicates the state.
func (l *sourceLine) save(ctx context.Context) error {
	text, err := json.Marshal(l.state)
	if err == nil {
		err = l.e.putState(ctx, l.d, catalog.DocumentSourceState, text, &l.state.ordinal, &l.state.version)
	}
	if err != nil {
		now := l.e.sourceState(l.d)
		l.state.ordinal, l.state.version = now.ordinal, now.version
	} else {
		l.changed = false
	}
	l.written = time.Now()
	return err
}

func newSourcesTotal(reg prometheus.Registerer) *prometheus.CounterVec {
	return newTotal(reg, prometheus.CounterOpts{Name: "scrip_engine_sources_total",
		Help: "Source messages by outcome: taken, refused (declined), known (duplicate), dead (dead letter), gap (a range that the stream removed unread), or failed (a batch that is retried)."},
		messageTaken, messageRefused, messageKnown, messageDead, messageGap, "failed")
}

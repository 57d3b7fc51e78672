package events

import (
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/wire"
)

// The catalog leader reads each source in batches. Messages for the same order, code or customer
// run in order, and others concurrently. A batch is acknowledged once it is durable, so a crash
// causes only redeliveries, which are deduplicated.

const (
	// sourceBatch is the number of messages per acknowledgment.
	sourceBatch = 1024
	// sourceWorkers bounds concurrent commands: enough to share disk writes while leaving most
	// capacity to other requests.
	sourceWorkers = 128
)

// carrier executes a command as an API request by the caller, with an idempotency key.
type carrier func(ctx context.Context, c core.Caller, key string, cmd *wire.Command) error

type sourceQueue struct {
	total  *prometheus.CounterVec // by outcome
	bodies core.DocumentCache[sourceBody]
	mu     sync.RWMutex
	carry  carrier // guarded by mu; nil until there is a server
}

// CarryOut sets the executor of queued commands, which wait until it is called.
func (e *Events) CarryOut(by carrier) {
	e.sources.mu.Lock()
	defer e.sources.mu.Unlock()
	e.sources.carry = by
}

func (e *Events) carrier() carrier {
	e.sources.mu.RLock()
	defer e.sources.mu.RUnlock()
	return e.sources.carry
}

func (e *Events) runSources(ctx context.Context) {
	if e.queues == nil {
		return
	}
	e.serveAll(ctx, catalog.DocumentSource, func(d *catalog.Document) func() {
		body, ok := e.sources.bodies.Of(d)
		if !ok || !body.Active || e.carrier() == nil || e.node.Recovery != nil || body.Generation != e.generation() {
			return nil
		}
		return func() { e.serveSource(ctx, d, body) }
	})
}

// sourceWorker consumes one source on the leader. It is owned by one goroutine.
type sourceWorker struct {
	e     *Events
	d     *catalog.Document
	body  *sourceBody
	state *sourceState
	from  queues.Source // nil while there is no connection
	// pending holds received messages that are not yet processed.
	pending []*inMessage
	lag     int64 // see setLag

	changed bool // since the state was written
	written time.Time
}

// serveSource consumes messages until ctx ends or the source changes.
func (e *Events) serveSource(ctx context.Context, d *catalog.Document, body *sourceBody) {
	l := &sourceWorker{e: e, d: d, body: body, state: e.sourceState(d), written: time.Now()}
	l.state.Next = 0 // retry immediately after a configuration change
	defer l.close()
	defer l.setLag(0)
	t := time.NewTicker(pollInterval)
	defer t.Stop()
	for ctx.Err() == nil && e.isCurrent(d) {
		if l.state.Next <= e.core.Clock.UnixMilli() {
			err := l.step(ctx)
			if err == nil {
				l.maybeCheckpoint(ctx)
				continue // Receive already blocks
			}
			l.fail(ctx, err)
		}
		l.maybeCheckpoint(ctx)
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
func (l *sourceWorker) ready() error {
	caller, ok := l.e.access.ActsAs(l.d.Project, l.body.KeyID)
	if !ok {
		return errKeyInactive
	}
	if err := l.e.checkDeadLetterCapacity(l.d); err != nil {
		return err
	}
	return l.e.core.CheckWritable(&core.Call{Caller: caller})
}

// step processes the next batch.
func (l *sourceWorker) step(ctx context.Context) error {
	if l.from == nil {
		if err := l.ready(); err != nil {
			return err
		}
		opening, cancel := context.WithTimeout(ctx, sinkTimeout)
		defer cancel()
		from, err := l.e.queues.OpenSource(opening, &l.body.Settings, queues.From{Name: l.d.ID, Place: l.state.Place})
		if err != nil {
			return err
		}
		l.from = from
	}
	if len(l.pending) == 0 {
		got, err := l.from.Receive(ctx, sourceBatch)
		if err == nil {
			err = l.measureLag(ctx, len(got))
		}
		if err == nil && len(got) > 0 {
			err = l.trackStream(ctx, queues.StreamOf(got[0].Place))
		}
		if err == nil {
			err = l.reportGaps(ctx)
		}
		if err != nil {
			l.close()
			return err
		}
		for i := range got {
			l.pending = append(l.pending, readMessage(&got[i]))
		}
	}
	if !l.e.isCurrent(l.d) { // changed during Receive: leave the messages to the next worker
		l.close()
		return nil
	}
	if len(l.pending) > 0 {
		var err error
		if l.pending, err = l.processBatch(ctx, l.pending); len(l.pending) > 0 {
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
	l.state.clearFailure()
	return nil
}

// processBatch executes a batch. It returns the messages to retry and the error of one of them.
func (l *sourceWorker) processBatch(ctx context.Context, batch []*inMessage) (left []*inMessage, err error) {
	caller, ok := l.e.access.ActsAs(l.d.Project, l.body.KeyID)
	if !ok {
		return batch, errKeyInactive
	}
	if err := l.e.core.Barrier(ctx, &core.Call{Caller: caller}); err != nil {
		return batch, err
	}
	if err := l.e.resolveSubjects(ctx, l.d.Project, batch); err != nil {
		return batch, err
	}
	place := make(chan struct{}, sourceWorkers)
	order := dependencies{map[string]*inMessage{}, map[string][]string{}}
	var wg sync.WaitGroup
	for _, m := range batch {
		order.add(m)
		wg.Go(func() {
			defer close(m.done)
			if m.failed = m.awaitPredecessors(); m.failed != nil {
				return
			}
			place <- struct{}{}
			defer func() { <-place }()
			if m.failed = ctx.Err(); m.failed == nil {
				m.failed = l.execute(ctx, caller, m)
			}
		})
	}
	wg.Wait()
	for _, m := range batch {
		if m.failed != nil {
			if left = append(left, m); err == nil || errors.Is(err, errBlocked) {
				err = m.failed
			}
			continue
		}
		l.count(m.outcome)
	}
	return left, err
}

func (l *sourceWorker) execute(ctx context.Context, caller core.Caller, m *inMessage) (err error) {
	var cause error
	m.outcome, cause, err = l.e.executeMessage(ctx, caller, m, l.body.policy(l.state))
	if err == nil && m.outcome == messageDead {
		m.outcome, err = l.e.storeDeadLetter(ctx, &core.Call{Caller: caller}, l.d, m, cause)
	}
	return err
}

func (l *sourceWorker) count(outcome string) {
	l.e.sources.total.WithLabelValues(outcome).Inc()
	l.changed = true
	switch outcome {
	case messageApplied:
		l.state.Taken++
	case messageDeclined:
		l.state.Refused++
	case messageDuplicate:
		l.state.Known++
	}
}

// fail records a failure and backs off.
func (l *sourceWorker) fail(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return
	}
	l.e.sources.total.WithLabelValues("failed").Inc()
	l.state.recordFailure(l.e.core.Clock.UnixMilli(), err)
	l.changed = true
	l.e.core.WarnThrottled("source-failed", "source failed; retrying", "source", l.d.ID, "tries", l.state.Tries, "error", l.state.Error)
	if errors.As(err, new(stoppedError)) {
		l.close() // the next connection also checks the stream for gaps
		l.notifyAdmins(ctx)
	}
}

// stoppedError pauses a source until an operator intervenes.
type stoppedError string

const errKeyInactive = stoppedError("the source's API key is expired or revoked: assign another key")

func (s stoppedError) Error() string { return string(s) }

// notifyAdmins sends admins a rate-limited email that the source has stopped.
func (l *sourceWorker) notifyAdmins(ctx context.Context) {
	now := l.e.core.Clock.UnixMilli()
	if l.state.NotifiedAt != 0 && now-l.state.NotifiedAt < notifyInterval.Milliseconds() {
		return
	}
	l.state.NotifiedAt = now
	l.e.access.NotifyAdmins(ctx, l.d.Project, mails.SourceStopped, "/console/queues", map[string]string{"address": l.body.Address, "error": l.state.Error})
}

// close disconnects and drops unprocessed messages, which are redelivered.
func (l *sourceWorker) close() {
	if l.from != nil {
		l.from.Close()
		l.from, l.pending = nil, nil
	}
}

// maybeCheckpoint stores the state if a checkpoint is due.
func (l *sourceWorker) maybeCheckpoint(ctx context.Context) {
	if l.changed && time.Since(l.written) > checkpointInterval {
		l.write(ctx)
	}
}

// write is save for progress that may be lost; sourceWorker.maybeCheckpoint retries it.
func (l *sourceWorker) write(ctx context.Context) {
	if err := l.save(ctx); err != nil {
		l.e.core.Log.Debug("failed to store source position", "source", l.d.ID, "error", err)
	}
}

// save replicates the state.
func (l *sourceWorker) save(ctx context.Context) error {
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
		messageApplied, messageDeclined, messageDuplicate, messageDead, messageGap, "failed")
}

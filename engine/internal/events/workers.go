package events

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const allEvents = "*"

// matchesTypes reports whether an event has one of the types. Historical events match only if past is set.
func matchesTypes(types []string, past bool, event *wire.Event) bool {
	return (past || !event.Data.Past) && includesType(types, event.Type)
}

var everyType = []string{allEvents}

func includesType(types []string, eventType string) bool {
	return slices.Contains(types, eventType) || slices.Contains(types, allEvents)
}

func sortedUnique(texts []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(texts)))
}

func checkTypes(c *core.Call, types []string) error {
	if len(types) == 0 {
		return core.Field(c, wire.KeyInvalidPayload, "events", "must list at least one event type, or * for all")
	}
	for _, kind := range types {
		if kind != allEvents && !slices.Contains(wire.EventTypes(), kind) {
			return core.Field(c, wire.KeyInvalidPayload, "events", fmt.Sprintf("contains the unknown event type %q; valid types: %s", kind, strings.Join(wire.EventTypes(), ", ")))
		}
	}
	return nil
}

// workerSet tracks the documents that have a worker on this node.
type workerSet struct {
	mu   sync.Mutex
	busy map[uint32]bool // guarded by mu
}

// claim claims a document, or returns false if it already has a worker.
func (s *workerSet) claim(ordinal uint32) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.busy[ordinal] {
		return false
	}
	if s.busy == nil {
		s.busy = map[uint32]bool{}
	}
	s.busy[ordinal] = true
	return true
}

func (s *workerSet) release(ordinal uint32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.busy, ordinal)
}

// serveAll runs one worker per document of a kind until ctx ends, then waits for them. serve
// returns nil to skip a document.
func (e *Events) serveAll(ctx context.Context, kind catalog.DocumentKind, serve func(*catalog.Document) func()) {
	var sending sync.WaitGroup
	defer sending.Wait()
	t := time.NewTicker(pollInterval)
	defer t.Stop()
	for {
		v := e.core.Catalog.View()
		for _, p := range v.Projects() {
			v.EachDocument(p.Ordinal, kind, func(d *catalog.Document) {
				if run := serve(d); run != nil && e.serving.claim(d.Ordinal) {
					sending.Go(func() {
						defer e.serving.release(d.Ordinal)
						run()
					})
				}
			})
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

// retryState is the backoff state of a failing queue.
type retryState struct {
	// Failing is the time of the first failure, Tries the attempts since, and Next the time of the
	// next one.
	Failing int64  `json:"failing,omitempty"`
	Tries   int    `json:"tries,omitempty"`
	Next    int64  `json:"next,omitempty"`
	Error   string `json:"error,omitempty"`
}

// sinkBackoffMax is short so that recovery is prompt.
const sinkBackoffMax = time.Minute

// recordFailure records a failure and schedules the retry.
func (t *retryState) recordFailure(now int64, err error) {
	if t.Failing == 0 {
		t.Failing = now
	}
	t.Tries++
	t.Next, t.Error = now+min(core.SendBackoff(t.Tries), sinkBackoffMax).Milliseconds(), core.SendError(err.Error())
}

func (t *retryState) clearFailure() { *t = retryState{} }

// isCurrent reports that a document has not changed since it was read.
func (e *Events) isCurrent(d *catalog.Document) bool {
	now := e.core.Catalog.View().Document(d.Ordinal)
	return now != nil && now.Version == d.Version
}

// putState stores a worker's state in a child document and updates *ordinal and *version.
func (e *Events) putState(ctx context.Context, owner *catalog.Document, kind catalog.DocumentKind, text []byte, ordinal *uint32, version *uint64) error {
	put := &catalog.PutDocument{Project: owner.Project, Kind: kind, Document: *ordinal, Basis: *version, Key: owner.ID, Body: text}
	if *ordinal == 0 {
		put.Parent = owner.Ordinal
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), core.DeliveryWriteTimeout)
	defer cancel()
	reply, err := e.core.Change(ctx, catalog.Header{NotAfter: e.core.NotAfter()}, put)
	if err != nil {
		return err
	}
	if written := e.core.Catalog.View().Document(reply.Ordinal); written != nil {
		*ordinal, *version = written.Ordinal, written.Version
	}
	return nil
}

// newTotal returns a counter with every outcome initialized to zero.
func newTotal(reg prometheus.Registerer, opts prometheus.CounterOpts, outcomes ...string) *prometheus.CounterVec {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	total := prometheus.NewCounterVec(opts, []string{"outcome"})
	for _, outcome := range outcomes {
		total.WithLabelValues(outcome)
	}
	reg.MustRegister(total)
	return total
}

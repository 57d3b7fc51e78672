package follower

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
)

func TestRecordsWaitOnlyForThoseThatShareAKey(t *testing.T) {
	s := newShop(t, "a-1", "ignored", "aab-2", "b-3", "c-4", "c-5")

	consumer := s.consumer(func(order string) error {
		if order == "a-1" {
			await.Until(t, "the other lane", func() bool { return s.hasHandled("c-5") })
		}

		return nil
	})

	var syncs atomic.Int32
	consumer.Sync = func(context.Context) error {
		syncs.Add(1)
		return nil
	}

	s.OK(New(s.Core, s.cursor(), consumer).Round(t.Context()))
	s.wantHandled("c-4", "c-5", "a-1", "aab-2", "b-3")

	if got := syncs.Load(); got != 4 {
		t.Errorf("syncs = %d, want 4: one for the new records, and one for each record that waited", got)
	}
}

func TestLanesAreBounded(t *testing.T) {
	s := newShop(t, "a", "b", "c", "d", "e")

	var attempts atomic.Int32
	consumer := s.consumer(func(string) error {
		attempts.Add(1)
		return ErrLater
	})
	consumer.Lanes = 3

	f := New(s.Core, s.cursor(), consumer)

	for round, want := range []int32{3, 1} { // after a pause, only the oldest is tried
		s.OK(f.Round(t.Context()))

		if got := attempts.Swap(0); got != want {
			t.Errorf("round %d: attempts = %d, want %d", round, got, want)
		}
	}
}

func TestCheckpointStaysBelowAnUnfinishedRecord(t *testing.T) {
	s := newShop(t, "a-1", "b-2", "a-3", "ab-4")

	failure, cursor := errInjected, s.cursor()
	f := New(s.Core, cursor, s.consumer(func(order string) error {
		if order != "b-2" || failure == nil {
			return nil
		}

		await.Until(t, "a later record", func() bool { return s.hasHandled("a-3") })

		return failure
	}))

	if err := f.Round(t.Context()); !errors.Is(err, errInjected) {
		t.Fatalf("error = %v, want %v", err, errInjected)
	}
	s.wantHandled("a-1", "a-3")
	s.OK(cursor.Save(t.Context()))

	stored, _ := s.Core.Catalog.View().DocumentByRef(cursor.Project, cursor.Document, cursor.Key)
	if want := fmt.Sprintf(`{"after":[%d]}`, s.Core.Shards[0].State.LastSeq()-3); string(stored.Body) != want {
		t.Errorf("checkpoint = %s, want %s, as v1.5.0 stores it", stored.Body, want)
	}

	nextLeader := s.consumer(succeed)
	nextLeader.Lanes = 1
	s.OK(New(s.Core, s.cursor(), nextLeader).Round(t.Context()))
	s.wantHandled("b-2", "a-3", "ab-4")

	failure = nil
	s.OK(f.Round(t.Context()))
	s.wantHandled("b-2", "ab-4")
}

// unsavedCursor loses every staged checkpoint.
type unsavedCursor struct{ *JournalCursor }

func (c unsavedCursor) Advance(_ context.Context, unfinished []views.Ref) error {
	_, err := c.Stage(unfinished)

	return err
}

func TestUncommittedStageDeliversItsRecordsAgain(t *testing.T) {
	s := newShop(t, "a-1", "a-2")
	f := New(s.Core, unsavedCursor{s.cursor()}, s.consumer(succeed))

	for range 2 {
		s.OK(f.Round(t.Context()))
		s.wantHandled("a-1", "a-2")
	}
}

func TestArchivedRecordsAreDelivered(t *testing.T) {
	s := newShop(t, "a-1", "a-2")
	s.ArchiveEarly()
	s.PutOrder(`{"source_id":"a-3","amount":100}`)

	s.OK(New(s.Core, s.cursor(), s.consumer(succeed)).Round(t.Context()))
	s.wantHandled("a-1", "a-2", "a-3")
}

func TestLagExcludesTheConfiguredDelay(t *testing.T) {
	s := newShop(t, "a")

	var result error
	consumer := s.consumer(func(string) error { return result })
	consumer.NotBefore = func(rec *journal.Record) int64 { return rec.Stamp + time.Hour.Milliseconds() }
	f := New(s.Core, s.cursor(), consumer)

	for i, step := range []struct {
		wait, lag time.Duration
		result    error
		handled   []string
	}{
		{wait: 59 * time.Minute},
		{wait: 3 * time.Minute, result: ErrLater, lag: 2 * time.Minute},
		{wait: time.Minute, handled: []string{"a"}},
	} {
		result = step.result
		s.Advance(step.wait)
		s.OK(f.Round(t.Context()))
		s.wantHandled(step.handled...)

		if got := f.lag(); got != step.lag {
			t.Errorf("step %d: lag = %v, want %v", i, got, step.lag)
		}
	}
}

func TestBlockedWorkerReportsLagAndDelaysNoOther(t *testing.T) {
	s := newShop(t, "a")

	blocked := s.consumer(succeed)
	blocked.Sync = func(ctx context.Context) error {
		<-ctx.Done()
		return ctx.Err()
	}
	consumers := []Consumer{blocked, s.consumer(succeed)}

	registry := prometheus.NewRegistry()
	s.Core.Registerer = registry
	NewGroup(s.Core, GroupConfig{Name: "idle"})

	lag := func() float64 {
		return bootstraptest.Gathered(t, registry, "scrip_engine_consumer_lag_seconds")["test"]
	}

	group := NewGroup(s.Core, GroupConfig{
		Name:     "test",
		Interval: time.Millisecond,
		Scopes:   func(catalog.View) []uint32 { return []uint32{0, 1} },
		NewWorker: func(_ catalog.View, scope uint32) Worker {
			f := New(s.Core, s.cursor(), consumers[scope])

			return Worker{Round: f.Round, Followers: []*Follower{f}}
		},
	})

	ctx, resign := context.WithCancel(t.Context())
	var leading sync.WaitGroup
	leading.Go(func() { group.Run(ctx) })

	await.Until(t, "the other worker", func() bool { return s.hasHandled("a") })
	s.Advance(time.Minute)
	await.Until(t, "a minute of lag", func() bool { return lag() == 60 })

	resign()
	leading.Wait()

	if got := lag(); got != 0 {
		t.Errorf("lag of a former leader = %v, want 0", got)
	}
}

func TestLocksAreAcquiredTogether(t *testing.T) {
	var locks Locks
	a, b := CardKey(0, 1), CardKey(0, 2)

	unlock := locks.Lock(a, a)

	busy := locks.tryLock([]Key{b, a}, make(chan struct{}))
	if busy == nil {
		t.Fatal("a held key was acquired again")
	}

	locks.Lock(b)()
	unlock()
	<-busy
	locks.Lock(b, a)()
}

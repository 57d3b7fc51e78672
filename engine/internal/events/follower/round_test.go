package follower

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// gate holds the handler of one order until it is opened.
type gate struct {
	order           string
	entered, opened chan struct{}
}

func newGate(order string) *gate { return &gate{order, make(chan struct{}), make(chan struct{})} }

func (g *gate) handle(order string) error {
	if order == g.order {
		close(g.entered)
		<-g.opened
	}

	return nil
}

func TestFailingRecordHoldsOnlyItsKeys(t *testing.T) {
	s := newShop(t, "a-1", "b-2", "ac-3")

	failure := errInjected
	consumer := s.consumer(failOn("a-1", &failure))
	consumer.Lanes = 1
	f := New(s.Core, s.cursor(), consumer)

	s.wantRound(f, errInjected)
	s.wantHandled("b-2")

	s.put("c-4", "b-5")
	s.Advance(time.Minute)
	s.wantRound(f, errInjected)
	s.wantHandled("b-5")

	if got := f.lag(); got != time.Minute {
		t.Errorf("lag = %v, want 1m0s", got)
	}

	if f.isCaughtUp.Load() {
		t.Error("caught up, although later records have overtaken a failing one")
	}

	failure = nil
	s.wantRound(f, nil)
	s.wantHandled("a-1", "ac-3", "c-4")

	if !f.isCaughtUp.Load() {
		t.Error("not caught up after the last record")
	}
}

func TestPanicFailsOnlyItsRecord(t *testing.T) {
	s := newShop(t, "a-1", "b-2")

	consumer := s.consumer(func(order string) error {
		if order == "a-1" {
			panic("a fault in a worker")
		}

		return nil
	})

	s.wantRound(New(s.Core, s.cursor(), consumer), errPanicked)
	s.wantHandled("b-2")
}

func TestSlowRecordDoesNotDelayNewOnes(t *testing.T) {
	s := newShop(t, "a-1", "a-2")

	slow := newGate("a-1")
	poll, wait := s.startRound(New(s.Core, s.cursor(), s.consumer(slow.handle)))
	<-slow.entered

	for range turnPolls {
		poll()
	}

	s.put("b-3")
	poll()
	await.Until(t, "the new record", func() bool { return s.hasHandled("b-3") })

	close(slow.opened)
	wait()
}

func TestRoundEndsAfterItsTurn(t *testing.T) {
	s := newShop(t, "a-1", "a-2", "a-3")

	first, second := newGate("a-1"), newGate("a-2")
	f := New(s.Core, s.cursor(), s.consumer(func(order string) error { return errors.Join(first.handle(order), second.handle(order)) }))
	poll, wait := s.startRound(f)

	<-first.entered
	poll()
	close(first.opened)

	<-second.entered
	for range turnPolls - 1 {
		poll()
	}
	close(second.opened)

	wait()
	s.wantHandled("a-1", "a-2")

	s.wantRound(f, nil)
	s.wantHandled("a-3")
}

func TestOnlyUnfinishedRecordsFillTheWindow(t *testing.T) {
	s := newShop(t, "a-1", "a-2", "b-3", "b-4", "b-5", "a-6", "b-7")

	failure := errInjected
	consumer := s.consumer(failOn("a-1", &failure))
	consumer.Lanes = 1

	f := New(s.Core, s.cursor(), consumer)
	f.capacity = 3

	s.wantRound(f, errInjected)
	s.wantHandled("b-3", "b-4", "b-5")

	failure = nil
	s.wantRound(f, nil)
	s.wantHandled("a-1", "a-2", "a-6", "b-7")
}

func TestRecordWithoutKeysHoldsAllLaterOnes(t *testing.T) {
	s := newShop(t, "a-1", "b-2", "c-3")

	failure, consumer := errInjected, s.consumer(succeed)
	keysOf := consumer.Keys

	consumer.Lanes = 1
	consumer.Keys = func(rec *journal.Record) ([]Key, error) {
		keys, err := keysOf(rec)

		return keys, errors.Join(err, failOn("b-2", &failure)(string(rec.OrderName())))
	}
	f := New(s.Core, s.cursor(), consumer)

	s.wantRound(f, errInjected)
	s.wantHandled("a-1")

	failure = nil
	s.wantRound(f, nil)
	s.wantHandled("b-2", "c-3")
}

func TestPauseReportsItsCauseAndHoldsAllRecords(t *testing.T) {
	s := newShop(t, "a-1", "b-2")

	failure := Pause(errInjected)
	consumer := s.consumer(failOn("a-1", &failure))
	consumer.Lanes = 1
	f := New(s.Core, s.cursor(), consumer)

	for range 2 {
		s.wantRound(f, errInjected)
		s.wantHandled()
	}

	failure = nil
	s.wantRound(f, nil)
	s.wantHandled("a-1", "b-2")
}

func TestReplacedCheckpointDiscardsTheWindow(t *testing.T) {
	s := newShop(t, "a-1", "a-2")

	failure, cursor := errInjected, s.cursor()
	f := New(s.Core, cursor, s.consumer(failOn("a-1", &failure)))
	s.wantRound(f, errInjected)

	stored, _ := s.Core.Catalog.View().DocumentByRef(cursor.Project, cursor.Document, cursor.Key)
	s.OK(s.Core.PutSystemDocument(t.Context(), cursor.Project, cursor.Document, cursor.Key, stored, JournalEnd(s.Core)))
	s.put("a-3")

	s.wantRound(f, nil)
	s.wantHandled("a-3")
}

func TestRewindAppliesANewDelay(t *testing.T) {
	s := newShop(t, "a")

	var delay time.Duration
	failure := ErrLater

	consumer := s.consumer(failOn("a", &failure))
	consumer.NotBefore = func(rec *journal.Record) int64 { return rec.Stamp + delay.Milliseconds() }
	f := New(s.Core, s.cursor(), consumer)
	s.wantRound(f, nil)

	delay, failure = time.Hour, nil
	f.Rewind()
	s.wantRound(f, nil)
	s.wantHandled()

	s.Advance(time.Hour)
	s.wantRound(f, nil)
	s.wantHandled("a")
}

func TestCheckpointStaysBelowADelayedRecord(t *testing.T) {
	s := newShop(t, "a")

	cursor, consumer := s.cursor(), s.consumer(succeed)
	consumer.NotBefore = func(rec *journal.Record) int64 { return rec.Stamp + 1 }

	s.wantRound(New(s.Core, cursor, consumer), nil)
	s.OK(cursor.Save(t.Context()))
	s.wantHandled()

	s.wantRound(New(s.Core, s.cursor(), s.consumer(succeed)), nil)
	s.wantHandled("a")
}

func TestMergeOrdersTheWaitingRecords(t *testing.T) {
	s := newShop(t)
	for _, order := range []string{"ann-1", "bob-2", "bob-3", "cat-4"} {
		s.PutOrder(fmt.Sprintf(`{"source_id":%q,"customer":{"source_id":%q},"amount":100}`, order, order[:3]))
	}

	annFails, bobFails := errInjected, errInjected
	consumer := s.consumer(func(order string) error {
		return errors.Join(failOn("ann-1", &annFails)(order), failOn("bob-2", &bobFails)(order))
	})
	consumer.Keys = func(rec *journal.Record) ([]Key, error) { return CustomerKeys(s.Core, rec.Customer), nil }
	f := New(s.Core, s.cursor(), consumer)

	s.wantRound(f, errInjected)
	s.wantHandled("cat-4")

	_, err := s.Customers.MergeCustomers(t.Context(), s.Call, "ann", &wire.CustomerMerge{From: "bob"})
	s.OK(err)

	bobFails = nil
	s.wantRound(f, errInjected)
	s.wantHandled()

	annFails = nil
	s.wantRound(f, nil)
	s.wantHandled("ann-1", "bob-2", "bob-3")
}

// faultyLedger applies each order once, and fails at random before or after doing so.
type faultyLedger struct {
	mu      sync.Mutex
	random  *rand.Rand
	applied []string
}

func (l *faultyLedger) handle(order string) error {
	l.mu.Lock()
	defer l.mu.Unlock()

	fault := l.random.IntN(8)
	if fault > 1 && !slices.Contains(l.applied, order) {
		l.applied = append(l.applied, order)
	}

	return map[int]error{0: errInjected, 1: ErrLater, 2: errInjected}[fault]
}

func TestEffectsKeepTheirOrderThroughFaults(t *testing.T) {
	const lanes, count = "abcdefgh", 120

	for seed := range uint64(4) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			s, random := newShop(t), rand.New(rand.NewPCG(seed, 0))
			ledger := &faultyLedger{random: rand.New(rand.NewPCG(seed, 1))}

			var orders []string
			var cursor *JournalCursor
			var f *Follower

			for step := 0; len(ledger.applied) < count; step++ {
				if step == 100*count {
					t.Fatalf("applied = %d, want %d", len(ledger.applied), count)
				}

				for range min(4, count-len(orders)) {
					order := fmt.Sprintf("%c%c-%d", lanes[random.IntN(len(lanes))], lanes[random.IntN(len(lanes))], len(orders))
					orders = append(orders, order)
					s.put(order)
				}

				if step%7 == 0 { // a new leader
					cursor = s.cursor()
					f = New(s.Core, cursor, s.consumer(ledger.handle))
					f.capacity = 16
				}

				if err := f.Round(t.Context()); !errors.Is(err, errInjected) {
					s.OK(err)
				}
				if random.IntN(2) == 0 {
					s.OK(cursor.Save(t.Context()))
				}
			}

			for _, lane := range lanes {
				if got, want := inLane(ledger.applied, lane), inLane(orders, lane); !slices.Equal(got, want) {
					t.Errorf("lane %c = %v, want %v", lane, got, want)
				}
			}
		})
	}
}

func inLane(orders []string, lane rune) []string {
	return slices.DeleteFunc(slices.Clone(orders), func(order string) bool { return !strings.ContainsRune(order, lane) })
}

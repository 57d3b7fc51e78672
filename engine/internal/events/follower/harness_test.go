package follower

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/journal"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

var errInjected = errors.New("injected failure")

// shop follows order writes. An order's source ID lists its lanes, then its name: "ab-1" is in a and b.
type shop struct {
	*bootstraptest.World

	mu      sync.Mutex
	handled []string
}

func newShop(t *testing.T, orders ...string) *shop {
	s := &shop{World: bootstraptest.New(t, 1)}

	cursor := s.cursor()
	s.OK(s.Core.PutSystemDocument(t.Context(), cursor.Project, cursor.Document, cursor.Key, nil, JournalEnd(s.Core)))

	s.put(orders...)

	return s
}

func (s *shop) put(orders ...string) {
	for _, order := range orders {
		s.PutOrder(`{"source_id":"` + order + `","amount":100}`)
	}
}

func (s *shop) cursor() *JournalCursor {
	return &JournalCursor{Core: s.Core, Kinds: []journal.Kind{journal.KindSale}, Project: s.Call.Caller.Project, Document: catalog.DocumentDueState, Key: "test"}
}

// consumer records the orders for which handle succeeds.
func (s *shop) consumer(handle func(order string) error) Consumer {
	return Consumer{
		Wants: func(rec *journal.Record) bool { return string(rec.OrderName()) != "ignored" },
		Keys: func(rec *journal.Record) (keys []Key, _ error) {
			lanes, _, _ := strings.Cut(string(rec.OrderName()), "-")
			for _, lane := range lanes {
				keys = append(keys, Key{order: string(lane)})
			}

			return keys, nil
		},
		Handle: func(_ context.Context, rec *journal.Record) error {
			if err := handle(string(rec.OrderName())); err != nil {
				return err
			}

			s.mu.Lock()
			defer s.mu.Unlock()
			s.handled = append(s.handled, string(rec.OrderName()))

			return nil
		},
	}
}

func succeed(string) error { return nil }

// failOn returns a handler that fails for one order while *failure is set.
func failOn(failing string, failure *error) func(string) error {
	return func(order string) error {
		if order == failing {
			return *failure
		}

		return nil
	}
}

// wantRound runs a round and compares its error.
func (s *shop) wantRound(f *Follower, want error) {
	s.Helper()

	if err := f.Round(s.Context()); !errors.Is(err, want) {
		s.Fatalf("error = %v, want %v", err, want)
	}
}

// startRound runs a round in the background. Each call of poll returns once the round has taken it.
func (s *shop) startRound(f *Follower) (poll, wait func()) {
	polls, result := make(chan time.Time), make(chan error, 1)
	f.polls = polls

	go func() { result <- f.Round(s.Context()) }()

	return func() { polls <- time.Time{} }, func() { s.OK(<-result) }
}

func (s *shop) hasHandled(order string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()

	return slices.Contains(s.handled, order)
}

// wantHandled compares and resets the handled orders, in the order in which they finished.
func (s *shop) wantHandled(want ...string) {
	s.Helper()

	if !slices.Equal(s.handled, want) {
		s.Errorf("handled = %v, want %v", s.handled, want)
	}

	s.handled = nil
}

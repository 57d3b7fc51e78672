package follower

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/shard"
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

	for _, order := range orders {
		s.PutOrder(`{"source_id":"` + order + `","amount":100}`)
	}

	return s
}

func (s *shop) cursor() *JournalCursor {
	return &JournalCursor{Core: s.Core, Kinds: []shard.Kind{shard.KindSale}, Project: s.Call.Caller.Project, Document: catalog.DocumentDueState, Key: "test"}
}

// consumer records the orders for which handle succeeds.
func (s *shop) consumer(handle func(order string) error) Consumer {
	return Consumer{
		Wants: func(rec *shard.Record) bool { return string(rec.OrderName()) != "ignored" },
		Keys: func(rec *shard.Record) (keys []Key, _ error) {
			lanes, _, _ := strings.Cut(string(rec.OrderName()), "-")
			for _, lane := range lanes {
				keys = append(keys, Key{order: string(lane)})
			}

			return keys, nil
		},
		Handle: func(_ context.Context, rec *shard.Record) error {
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

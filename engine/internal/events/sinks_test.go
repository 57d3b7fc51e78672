package events

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// plainBroker has no sources, and leaves every message of a batch to Publish.
type plainBroker struct{}

func (plainBroker) PublishBatch(context.Context, []*queues.Message, []bool, bool) error { return nil }

func (plainBroker) CheckSource(*queues.Settings) error { return errors.ErrUnsupported }

func (plainBroker) OpenSource(context.Context, *queues.Settings, queues.From) (queues.Source, error) {
	return nil, errors.ErrUnsupported
}

// queue keeps what comes, like one of the shop's, and fails as one does.
type queue struct {
	plainBroker

	mu      sync.Mutex // guards the fields below
	away    bool
	flaky   *rand.Rand // takes some messages and loses the answer, and loses others
	refuses string     // the code whose events it will never take
	got     []wire.Event
	asked   *queues.Settings
}

func (q *queue) CheckSink(s *queues.Settings) error { return s.Check() }

func (q *queue) OpenSink(_ context.Context, s *queues.Settings) (queues.Sink, error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.asked = s; q.away {
		return nil, errors.New("connection refused")
	}
	return q, nil
}

func (q *queue) OpenTables(context.Context, *queues.Settings, string) (queues.Tables, error) {
	return nil, errors.New("no database")
}

func (q *queue) Close() {}

func (q *queue) Publish(_ context.Context, m *queues.Message) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	lost := errors.New("connection lost")
	if q.away || q.flaky != nil && q.flaky.IntN(20) == 0 {
		return lost
	}
	var event wire.Event
	if err := json.Unmarshal(m.Body, &event); err != nil || event.ID != m.ID || event.Type != m.Type || m.Key != event.Data.VoucherID || time.UnixMilli(int64(event.CreatedAt)) != m.At {
		return fmt.Errorf("%+v is no event: %w", m, err)
	}
	if q.refuses != "" && event.Data.Code == q.refuses {
		return &queues.Refusal{Reason: "too large"}
	}
	if !slices.ContainsFunc(q.got, func(other wire.Event) bool { return other.ID == event.ID }) { // as by the id of the message
		q.got = append(q.got, event)
	}
	if q.flaky != nil && q.flaky.IntN(20) == 0 {
		return lost
	}
	return nil
}

func (q *queue) set(change func()) {
	q.mu.Lock()
	defer q.mu.Unlock()
	change()
}

// types are those of the events of a code, as they came.
func (q *queue) types(code string) (all []string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, event := range q.got {
		if event.Data.Code == code {
			all = append(all, event.Type)
		}
	}
	return all
}

func (q *queue) count() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.got)
}

// newSink is a world with a sink for all events.
func newSink(t *testing.T, q *queue, shards int, put *wire.SinkPut) (w *world, state func() *wire.Sink) {
	t.Helper()
	w = &world{World: bootstraptest.New(t, shards), queues: q}
	w.begin(nil)
	put.Address = "nats://queue.internal"
	made, err := w.events.CreateSink(t.Context(), w.Call, put)
	w.OK(err)
	return w, func() *wire.Sink {
		t.Helper()
		now, err := w.events.Sink(t.Context(), w.Call, made.ID)
		w.OK(err)
		return now
	}
}

// Without it a warehouse that reads the queue has a code that was deleted before it was made, or lacks one: whatever the
// queue loses, and while another node begins to lead.
func TestAQueueGetsEveryEventInTheOrderOfItsCode(t *testing.T) {
	rng := suite.Rand(t)
	q := &queue{flaky: rand.New(rand.NewPCG(rng.Uint64(), 1))}
	w, _ := newSink(t, q, 1, &wire.SinkPut{})
	const codes = 40
	for i := range codes {
		w.Create(fmt.Sprint("C", i), plainCode)
	}
	for round := range 3 {
		for i := range codes {
			_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, fmt.Sprint("C", i), round%2 == 1)
			w.OK(err)
		}
		w.reopen(nil)
	}
	want := []string{wire.EventVoucherCreated, wire.EventVoucherDisabled, wire.EventVoucherEnabled, wire.EventVoucherDisabled}
	await.Until(t, "all events", func() bool {
		w.Advance(sinkBackoffMax)
		return q.count() >= codes*len(want)
	})
	for i := range codes {
		if got := q.types(fmt.Sprint("C", i)); !slices.Equal(got, want) {
			t.Fatalf("C%d: %q", i, got)
		}
	}
	w.Close()
}

// Without it one event that is too large for the queue ends all others, and nobody learns which one is missing.
func TestPermanentRejectionIsRecorded(t *testing.T) {
	q := &queue{refuses: "BAD"}
	w, state := newSink(t, q, 1, &wire.SinkPut{Events: []string{wire.EventVoucherCreated}})
	w.Create("BAD", plainCode)
	w.Create("GOOD", plainCode)
	await.Until(t, "the refusal", func() bool { return len(state().Refused) == 1 && state().Sent >= 1 })
	now := state()
	if r := now.Refused[0]; r.Type != wire.EventVoucherCreated || r.Reason != "too large" || now.Sent != 1 || now.Error != "" || !slices.Equal(q.types("GOOD"), []string{wire.EventVoucherCreated}) {
		t.Errorf("%+v", now)
	}
	q.set(func() { q.away = true })
	w.Create("LATER", plainCode)
	await.Until(t, "the failure", func() bool { return state().Error != "" })
	if now := state(); now.FailingSince == 0 || now.NextAt <= now.FailingSince {
		t.Errorf("%+v does not say since when", now)
	}
	q.set(func() { q.away = false })
	await.Until(t, "the event", func() bool {
		w.Advance(sinkBackoffMax)
		return len(q.types("LATER")) == 1 && state().Error == ""
	})
}

// Without it who corrects a wrong password looks at the old error for a minute, and corrects it again.
func TestAChangedSinkIsTriedAtOnce(t *testing.T) {
	q := &queue{away: true}
	w, state := newSink(t, q, 1, &wire.SinkPut{Secret: wire.Some("wrong")})
	w.Create("ONE", plainCode)
	await.Until(t, "the failure", func() bool { return state().Error != "" })
	q.set(func() { q.away = false })
	_, err := w.events.UpdateSink(t.Context(), w.Call, state().ID, &wire.SinkPut{Secret: wire.Some("right")})
	w.OK(err)
	await.Until(t, "the event", func() bool { return len(q.types("ONE")) == 1 && state().Error == "" })
}

// Without it who has lost the messages of a day has to copy them by hand.
func TestSinkReplay(t *testing.T) {
	q := new(queue)
	w, state := newSink(t, q, 1, &wire.SinkPut{})
	var at []wire.Time
	for _, code := range []string{"ONE", "TWO", "THREE"} {
		w.Create(code, plainCode)
		at = append(at, wire.Time(w.Clock.UnixMilli()))
		w.Advance(time.Hour)
	}
	await.Until(t, "all events", func() bool { return q.count() == 3 })
	q.set(func() { q.got = nil })
	_, err := w.events.ReplaySink(t.Context(), w.Call, state().ID, &wire.SinkReplay{From: wire.Some(at[1]), Until: wire.Some(at[2])})
	w.OK(err)
	await.Until(t, "the second one", func() bool { return len(q.types("TWO")) == 1 })
	w.Create("FOUR", plainCode)
	await.Until(t, "the next one", func() bool { return len(q.types("FOUR")) == 1 })
	if n := q.count(); n != 2 {
		t.Errorf("%d events came, want the one of the window and the next one", n)
	}
	_, err = w.events.ReplaySink(t.Context(), w.Call, state().ID, &wire.SinkReplay{})
	w.Wants(err, wire.KeyInvalidPayload)
}

// Without it everybody who may see a sink knows the password of the shop's queue, or a mistake is found out by what does not arrive.
func TestSinksAreChecked(t *testing.T) {
	q := new(queue)
	w, state := newSink(t, q, 1, &wire.SinkPut{User: wire.Some("scrip"), Secret: wire.Some("hidden")})
	w.Create("ONE", plainCode)
	await.Until(t, "the event", func() bool { return q.count() == 1 })
	shown, err := json.Marshal(state())
	w.OK(err)
	if q.asked.Secret != "hidden" || q.asked.User != "scrip" || strings.Contains(string(shown), "hidden") {
		t.Errorf("asked with %+v, and shown as %s", q.asked, shown)
	}
	for _, bad := range []wire.SinkPut{{Address: "http://queue"}, {Subject: "a b"}, {Events: []string{"voucher.sold"}}, {CampaignIDs: []string{"camp_1"}}} {
		_, err := w.events.UpdateSink(t.Context(), w.Call, state().ID, &bad)
		w.Wants(err, wire.KeyInvalidPayload)
	}
	c := w.Call
	c.Caller.Role = core.RoleViewer
	if _, err := w.events.Sinks(t.Context(), c); err == nil {
		t.Error("anybody sees the queues")
	}
	w.OK(w.events.DeleteSink(t.Context(), w.Call, state().ID))
}

package events

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/delivery/queues"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

// inbox is a queue of the shop that keeps everything, and is read from its beginning by whoever comes.
type inbox struct {
	queue
	messages []queues.Received // guarded by mu, like what follows
	done     int               // up to where it was told that everything is durable
	readers  []string          // the sources that were opened
	lost     *rand.Rand        // loses connections, also after a batch was carried out
}

func (q *inbox) CheckSource(s *queues.Settings) error { return s.CheckSource() }

func (q *inbox) OpenSource(_ context.Context, _ *queues.Settings, from queues.From) (queues.Source, error) {
	q.set(func() { q.readers = append(q.readers, from.Name) })
	return &inboxReader{q: q}, nil
}

func (q *inbox) put(id, body string) {
	q.set(func() {
		q.messages = append(q.messages, queues.Received{ID: id, Place: fmt.Sprint("inbox/", len(q.messages)), Body: []byte(body)})
	})
}

func (q *inbox) isDone() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.done == len(q.messages)
}

type inboxReader struct {
	q  *inbox
	at int
}

func (r *inboxReader) Receive(_ context.Context, limit int) ([]queues.Received, error) {
	r.q.mu.Lock()
	defer r.q.mu.Unlock()
	got := r.q.messages[r.at:min(len(r.q.messages), r.at+min(limit, 10))]
	r.at += len(got)
	return slices.Clone(got), nil
}

func (r *inboxReader) Done(context.Context) (string, error) {
	r.q.mu.Lock()
	defer r.q.mu.Unlock()
	if r.q.lost != nil && r.q.lost.IntN(3) == 0 {
		return "", errors.New("connection lost")
	}
	r.q.done = max(r.q.done, r.at)
	return fmt.Sprint(r.at), nil
}

func (*inboxReader) Backlog(context.Context) (int64, error) { return 0, nil }

func (*inboxReader) TakeGaps() []string { return nil }

func (*inboxReader) Close() {}

// newInbox is a world that takes commands from a queue.
func newInbox(t *testing.T, q *inbox, shards int) (w *world, state func() *wire.Source) {
	t.Helper()
	w = &world{World: bootstraptest.New(t, shards), queues: q}
	w.begin(nil)
	w.takes()
	made, err := w.events.CreateSource(t.Context(), w.Call, &wire.SourcePut{Address: "nats://queue.internal", KeyID: "key"})
	w.OK(err)
	return w, func() *wire.Source {
		t.Helper()
		now, err := w.events.Source(t.Context(), w.Call, made.ID)
		w.OK(err)
		return now
	}
}

// takes has commands carried out, as the server does.
func (w *world) takes() {
	w.access.actsAs = func(uint32, string) (core.Caller, bool) { return w.Call.Caller, true }
	w.events.CarryOut(func(ctx context.Context, caller core.Caller, key string, cmd *wire.Command) error {
		c := core.Call{Caller: caller, Key: key}
		switch cmd.Type {
		case wire.CommandRedeem:
			var req wire.RedeemRequest
			if err := req.Decode(cmd.Body); err != nil {
				return err
			}
			return w.Redemption.Redeem(ctx, c, &req, new(wire.RedeemResponse))
		case wire.CommandPutCustomer:
			w.customerPuts.Add(1)
			return nil
		case wire.CommandPutOrder:
			var req wire.OrderPut
			if err := req.Decode(cmd.Body); err != nil {
				return err
			}
			_, err := w.Orders.PutOrder(ctx, c, &req)
			return err
		}
		return core.Field(&c, wire.KeyInvalidPayload, "type", "is unknown")
	})
}

func (w *world) used(code string) int64 { return w.Voucher(code).Redemption.RedeemedQuantity }

func redeems(code string) string {
	return `{"type":"redemption.create","body":{"redeemables":[{"object":"voucher","id":"` + code + `"}]}}`
}

// Without it a shop that has its queue read from the beginning, in the next minute or after years, redeems everything once more.
func TestQueueRedeliveryIsIdempotent(t *testing.T) {
	rng := suite.Rand(t)
	q := &inbox{lost: rand.New(rand.NewPCG(rng.Uint64(), 1))}
	w, state := newInbox(t, q, 1)
	const codes = 30
	w.Create("ONCE", `{"type":"DISCOUNT_VOUCHER","discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":1}}`)
	for i := range codes {
		code := fmt.Sprint("C", i)
		w.Create(code, plainCode)
		id := fmt.Sprint("m", i)
		q.put(id, redeems(code))
		if i%3 != 0 {
			q.put(id, redeems(code))
		}
	}
	q.put("first", redeems("ONCE"))
	q.put("second", redeems("ONCE")) // which is refused, for good
	check := func(when string) {
		t.Helper()
		await.Until(t, "all messages "+when, func() bool { w.Advance(sinkBackoffMax); return q.isDone() })
		for i := range codes {
			if n := w.used(fmt.Sprint("C", i)); n != 1 {
				t.Fatalf("%s: C%d was redeemed %d times", when, i, n)
			}
		}
	}
	check("at first")
	await.Until(t, "the counts", func() bool { s := state(); return s.Taken == codes+1 && s.Refused == 1 && s.Known >= codes*2/3 })
	again := func() {
		q.set(func() { q.done = 0 })
		w.reopen(nil)
		w.takes()
	}
	again()
	check("after a restart")
	w.Advance(72 * time.Hour)
	for _, g := range w.Core.Shards {
		w.OK(w.Node.ArchiveOld(t.Context(), g))
		if archived, _ := g.State.Archived(); archived == 0 {
			t.Fatal("nothing was archived")
		}
	}
	_, err := w.Vouchers.UpdateVoucher(t.Context(), w.Call, "ONCE", bootstraptest.Decode[wire.VoucherUpdate](t, `{"redemption":{"quantity":5}}`))
	w.OK(err)
	again()
	check("days later")
	if n := w.used("ONCE"); n != 1 {
		t.Errorf("what was refused is redeemed when the queue is read again: %d uses", n)
	}
	w.Close()
}

// Without it an order is paid after it was cancelled, since the first message had to wait.
func TestMessagesAboutOneOrderKeepTheirOrder(t *testing.T) {
	q := new(inbox)
	w, _ := newInbox(t, q, 1)
	carry, fails := w.events.carrier(), 0
	w.events.CarryOut(func(ctx context.Context, caller core.Caller, key string, cmd *wire.Command) error {
		if strings.Contains(string(cmd.Body), `"PAID"`) && fails < 3 {
			fails++
			return core.Fail(new(core.Call), wire.KeyUnavailable, "later")
		}
		return carry(ctx, caller, key, cmd)
	})
	for i, status := range []string{"CREATED", "PAID", "FULFILLED", "CANCELED"} {
		q.put(fmt.Sprint(i), `{"type":"order.put","body":{"source_id":"17","amount":1000,"status":"`+status+`"}}`)
	}
	await.Until(t, "all messages", func() bool { w.Advance(sinkBackoffMax); return q.isDone() })
	events, err := w.events.Events(t.Context(), w.Call, "", 100)
	w.OK(err)
	var types []string
	for _, event := range events.Data {
		types = append(types, event.Type)
	}
	if want := []string{wire.EventOrderCreated, wire.EventOrderPaid, wire.EventOrderUpdated, wire.EventOrderCanceled}; !slices.Equal(types, want) || fails != 3 {
		t.Errorf("%q after %d failures, want %q", types, fails, want)
	}
}

// Without it a message that nobody can read is lost, or ends all others behind it.
func TestInvalidCommandIsDeadLettered(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("TEA", plainCode)
	w.Create("POT", plainCode)
	q.put("a", "hello")
	q.put("b", `{"type":"redemption.steal"}`)
	q.set(func() { q.messages = append(q.messages, queues.Received{Body: []byte(redeems("POT"))}) }) // of a queue without places
	q.put("c", redeems("TEA"))
	q.put("c", redeems("OTHER"))
	await.Until(t, "all messages", func() bool { return q.isDone() && state().Taken == 1 })
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	reasons := map[string]wire.DeadLetter{}
	for _, l := range letters.Data {
		reasons[l.Reason] = l
	}
	without := reasons[noID]
	if len(letters.Data) != 4 || state().DeadLetters != 4 || reasons["the message is not a JSON object"].Body != "hello" || reasons["another message already used this ID"].MessageID != "c" || without.Body != redeems("POT") {
		t.Fatalf("%+v", letters.Data)
	}
	id := state().ID
	w.OK(w.events.RetryDeadLetter(t.Context(), w.Call, id, without.ID))
	if n := w.used("POT"); n != 1 {
		t.Errorf("%d uses", n)
	}
	w.Wants(w.events.RetryDeadLetter(t.Context(), w.Call, id, without.ID), wire.KeyNotFound)
	w.Wants(w.events.RetryDeadLetter(t.Context(), w.Call, id, reasons["the message is not a JSON object"].ID), wire.KeyInvalidPayload)
	w.OK(w.events.DropDeadLetter(t.Context(), w.Call, id, reasons["the message is not a JSON object"].ID))
	if n := state().DeadLetters; n != 2 {
		t.Errorf("%d are left", n)
	}
	events, err := w.events.Events(t.Context(), w.Call, "", 100)
	w.OK(err)
	if slices.ContainsFunc(events.Data, func(e wire.Event) bool { return e.Type == wire.EventMessageRefused }) {
		t.Error("a dead letter is told as a refusal")
	}
	q.put("late", `{"type":"redemption.create","body":{"redeemables":[{"object":"voucher","id":"NONE"}],"order":{"source_id":"18","amount":100}}}`)
	await.Until(t, "the refusal", func() bool { return state().Refused == 1 })
	events, err = w.events.Events(t.Context(), w.Call, "", 100)
	w.OK(err)
	if last := events.Data[len(events.Data)-1]; last.Type != wire.EventMessageRefused || last.Data.MessageID != "late" || last.Data.OrderID != "18" || last.Data.Error != wire.KeyNotFound || last.Data.Command != wire.CommandRedeem {
		t.Errorf("%+v", last)
	}
}

// Without it a message without an id is as many dead letters as connections have ended, and each of them redeems.
func TestDeadLetterWithoutIDIsDeduplicated(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("POT", plainCode)
	for range 2 {
		for range 3 {
			q.set(func() { q.messages = append(q.messages, queues.Received{Body: []byte(redeems("POT"))}) })
		}
		await.Until(t, "the dead letter", func() bool { return q.isDone() && state().DeadLetters > 0 })
		letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
		w.OK(err)
		if len(letters.Data) != 1 {
			t.Fatalf("%+v", letters.Data)
		}
		w.OK(w.events.RetryDeadLetter(t.Context(), w.Call, state().ID, letters.Data[0].ID))
		if n := w.used("POT"); n != 1 {
			t.Errorf("%d uses", n)
		}
	}
}

// Without it a list of a thousand messages that were packed well needs gigabytes.
func TestDeadLetterListShowsExcerpt(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("POT", plainCode)
	q.set(func() {
		q.messages = append(q.messages, queues.Received{Body: []byte(strings.Repeat(" ", 2*deadLetterPreviewBytes) + redeems("POT"))})
	})
	await.Until(t, "the dead letter", func() bool { return state().DeadLetters == 1 })
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	if one := letters.Data[0]; len(one.Body) != deadLetterPreviewBytes || one.Truncated {
		t.Errorf("%d bytes, truncated: %v", len(one.Body), one.Truncated)
	}
	w.OK(w.events.RetryDeadLetter(t.Context(), w.Call, state().ID, letters.Data[0].ID))
	if n := w.used("POT"); n != 1 {
		t.Errorf("%d uses: the whole message is tried again", n)
	}
}

// Without it a copy that somebody looks into takes the commands of the shop from the server that it was restored from.
func TestRestoredSourceIsDisabled(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("TEA", plainCode)
	await.Until(t, "the source", func() bool { q.mu.Lock(); defer q.mu.Unlock(); return len(q.readers) > 0 })
	w.Close()
	w.Open()
	w.OK(w.Node.ProposeGeneration(t.Context()))
	w.begin(nil)
	w.takes()
	if s := state(); s.Active || s.Error != errRestored {
		t.Errorf("%+v", s)
	}
	q.set(func() { q.readers = nil })
	q.put("m", redeems("TEA"))
	other, err := w.events.CreateSource(t.Context(), w.Call, &wire.SourcePut{Address: "nats://queue.internal", KeyID: "key"})
	w.OK(err)
	await.Until(t, "another source", q.isDone)
	q.set(func() {
		if !slices.Equal(q.readers, []string{other.ID}) {
			t.Errorf("%q read, and only %s may", q.readers, other.ID)
		}
	})
	_, err = w.events.UpdateSource(t.Context(), w.Call, state().ID, &wire.SourcePut{Active: wire.Some(true)})
	w.OK(err)
	await.Until(t, "the message", func() bool { s := state(); return s.Active && s.Error == "" && s.Known == 1 })
}

// Without it a queue that is read again brings back everything that somebody has dropped.
func TestDroppedDeadLetterDoesNotReappear(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Create("TEA", plainCode)
	q.put("a", "hello")
	q.put("", "hello")
	await.Until(t, "the dead letters", func() bool { return q.isDone() && state().DeadLetters == 2 })
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	for _, l := range letters.Data {
		w.OK(w.events.DropDeadLetter(t.Context(), w.Call, state().ID, l.ID))
	}
	q.set(func() { q.done = 0 })
	w.reopen(nil)
	w.takes()
	q.put("a", redeems("TEA")) // the sender has corrected it
	await.Until(t, "all messages", func() bool { return q.isDone() && state().Taken == 1 })
	if s := state(); s.DeadLetters != 0 || s.Known != 2 || w.used("TEA") != 1 {
		t.Errorf("%+v, %d uses", s, w.used("TEA"))
	}
}

// Without it a command is lost whose id another one had a moment before.
func TestLateIDConflictIsDeadLettered(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.events.CarryOut(func(ctx context.Context, caller core.Caller, _ string, cmd *wire.Command) error {
		if cmd.Type == wire.CommandRedeem { // and another node has taken its id
			if err := w.Domain.RecordMessage(ctx, &core.Call{Caller: caller}, w.Core.MessageOf(caller.Project, dedupByID+"a", []byte("another")), nil); err != nil {
				return err
			}
		}
		return core.Fail(new(core.Call), wire.KeyIdempotencyKeyConflict, "")
	})
	q.put("a", redeems("TEA"))
	q.put("b", `{"type":"order.put"}`) // whose own key was taken
	await.Until(t, "the messages", func() bool { s := state(); return q.isDone() && s.DeadLetters+int(s.Refused) == 2 })
	letters, err := w.events.DeadLetters(t.Context(), w.Call, state().ID)
	w.OK(err)
	if len(letters.Data) != 1 || letters.Data[0].Reason != errOtherMessage.Error() || letters.Data[0].MessageID != "a" {
		t.Errorf("%+v", letters.Data)
	}
}

// Without it commands wait for weeks, and nobody knows.
func TestStoppedSourceNotifiesAdmins(t *testing.T) {
	q := new(inbox)
	w, state := newInbox(t, q, 1)
	w.Close()
	w.Open()
	w.begin(nil)
	var open atomic.Bool
	w.access.actsAs = func(uint32, string) (core.Caller, bool) { return w.Call.Caller, open.Load() }
	input := make(chan string, 1)
	w.access.notify = func(_ context.Context, template, page string, values map[string]string) {
		input <- template + " " + page + " " + values["error"]
	}
	w.events.CarryOut(func(context.Context, core.Caller, string, *wire.Command) error { return nil })
	notified := func(cause string) {
		t.Helper()
		await.Until(t, "the mail", func() bool { w.Advance(sinkBackoffMax); return len(input) > 0 })
		if got := <-input; got != mails.SourceStopped+" /console/queues "+cause {
			t.Error(got)
		}
	}
	q.put("a", "hello")
	notified("the source's API key is expired or revoked: assign another key")
	source, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, catalog.DocumentSource, state().ID)
	var filling sync.WaitGroup
	for i := range deadLettersMax {
		filling.Go(func() {
			_, err := w.Core.Change(t.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, &catalog.PutDocument{
				Project: source.Project, Kind: catalog.DocumentDeadLetter, Parent: source.Ordinal, Key: fmt.Sprint(i), Body: []byte("{}")})
			if err != nil {
				t.Error(err)
			}
		})
	}
	filling.Wait()
	open.Store(true)
	w.Advance(notifyInterval)
	notified("1000 dead letters are pending: retry or discard them")
}

// Without it a customer is changed by an older message after a newer one, or redeems before she is in the segment.
func TestMessagesAboutOneCustomerKeepTheirOrder(t *testing.T) {
	w, _ := newInbox(t, new(inbox), 1)
	f := func(first, second string, want bool) {
		t.Helper()
		order := dependencies{map[string]*inMessage{}, map[string][]string{}}
		one := readMessage(&queues.Received{ID: "1", Body: []byte(`{"type":"customer.put","body":` + first + `}`)})
		other := readMessage(&queues.Received{ID: "2", Body: []byte(`{"type":"redemption.create","body":{"customer":` + second + `}}`)})
		w.OK(w.events.resolveSubjects(t.Context(), w.Call.Caller.Project, []*inMessage{one, other}))
		order.add(one)
		order.add(other)
		if got := slices.Contains(other.after, one); got != want {
			t.Errorf("%s after %s: %v", second, first, got)
		}
	}
	f(`{"source_id":"mia"}`, `{"source_id":"mia"}`, true)
	f(`{"email":"mia@shop.example"}`, `{"email":" Mia@Shop.example"}`, true)
	f(`{"phone":"+49 30 123456"}`, `{"phone":"+4930123456"}`, true)
	f(`{"email":"mia@shop.example"}`, `{"email":"ben@shop.example"}`, false)
	f(`{}`, `{}`, false)
}

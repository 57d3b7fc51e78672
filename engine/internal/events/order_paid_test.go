package events

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/reports"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

const paidOrder = `{"source_id":"o","status":"PAID","amount":1000}`

var createdAndPaid = []string{wire.EventOrderCreated, wire.EventOrderPaid}

// eventsAfter reads the event list in pages of one, each from the cursor of the previous page.
func (w *world) eventsAfter(cursor string) (all []wire.Event) {
	w.Helper()

	for {
		page, err := w.events.Events(w.Context(), w.Call, cursor, 1)
		w.OK(err)

		all, cursor = append(all, page.Data...), page.NextCursor
		if !page.HasMore {
			return all
		}
	}
}

func (w *world) wantTypes(events []wire.Event, want ...string) {
	w.Helper()

	var got []string
	for _, event := range events {
		got = append(got, event.Type)
	}

	if !slices.Equal(got, want) {
		w.Fatalf("events = %v, want %v", got, want)
	}
}

func TestOrderCreatedAsPaidHasTwoEvents(t *testing.T) {
	t.Parallel()

	bootstraptest.EachShards(t, func(t *testing.T, shards int) {
		w := newWorld(t, shards, nil)
		w.PutOrder(paidOrder)

		events := w.eventsAfter("")
		w.wantTypes(events, createdAndPaid...)

		created, paid := events[0], events[1]
		if paid.ID == created.ID || paid.Data.OrderID != created.Data.OrderID || paid.Data.Amount.Value != 1000 {
			t.Errorf("order.paid is %s with %+v, want its own ID and the data of order.created", paid.ID, paid.Data)
		}

		w.wantTypes(w.eventsAfter(created.Cursor), wire.EventOrderPaid)
		w.wantTypes(w.eventsAfter(paid.Cursor))

		w.PutOrder(`{"source_id":"o","status":"FULFILLED"}`)
		w.wantTypes(w.eventsAfter(paid.Cursor), wire.EventOrderUpdated)
	})
}

func TestOtherNewOrdersHaveOneEvent(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1, nil)
	w.PutOrder(`{"source_id":"unpaid","amount":1000}`)
	w.PutOrder(`{"source_id":"canceled","status":"CANCELED","amount":1000}`)

	w.wantTypes(w.eventsAfter(""), wire.EventOrderCreated, wire.EventOrderCreated)
}

func TestOlderRecordsKeepTheirEventsAndCursors(t *testing.T) {
	t.Parallel()

	recorded, before := bootstraptest.Recorded(t, "format7-paid-order")
	w := &world{World: recorded}
	w.begin(nil)
	w.PutOrder(`{"source_id":"new","status":"PAID","amount":1000}`)

	after := w.eventsAfter("")
	w.wantTypes(after, wire.EventOrderCreated, wire.EventOrderCreated, wire.EventOrderPaid)
	w.wantTypes(w.eventsAfter(before["cursor"]), createdAndPaid...)
	w.wantTypes(w.eventsAfter(after[0].Cursor), createdAndPaid...) // this cursor is past the notes of the upgrade

	if after[0].ID != before["id"] {
		t.Errorf("the old event is %s, want %s", after[0].ID, before["id"])
	}
}

func TestWebhookRetriesBothEventsAfterARestart(t *testing.T) {
	t.Parallel()

	shop := &receiver{deaf: true}
	w, state := newHook(t, shop, 1)
	w.PutOrder(paidOrder)
	await.Until(t, "two failures", func() bool { return state().Waiting == 2 })

	w.reopen(shop)
	shop.set(false)
	w.Advance(time.Hour)
	await.Until(t, "the retries", func() bool { return state().Waiting == 0 })

	if got := slices.Sorted(slices.Values(shop.types())); !slices.Equal(got, createdAndPaid) {
		t.Errorf("delivered events = %v, want %v", got, createdAndPaid)
	}
}

func TestWebhookCheckpointPrecedesAnUndeliveredSecondEvent(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1, nil)
	w.PutOrder(paidOrder)

	last := w.Core.Shards[0].State.LastSeq()
	worker := webhookWorker{e: w.events, at: reports.EventCursor{{}, {Seq: last}}, pending: []*pendingEvent{{journal: 1, seq: last, part: 1}}}

	w.wantTypes(w.eventsAfter(worker.cursor()), wire.EventOrderPaid)
}

func TestWebhookForOneTypeCanRedeliver(t *testing.T) {
	t.Parallel()

	shop := new(receiver)
	w := newWorld(t, 1, shop)

	hook, err := w.events.CreateWebhook(t.Context(), w.Call, &wire.WebhookPut{TargetURL: "https://shop.example", Events: []string{wire.EventOrderPaid}})
	w.OK(err)

	w.PutOrder(paidOrder)
	paid := w.eventsAfter("")[1]

	await.Until(t, "a redelivery", func() bool {
		_, err := w.events.SendWebhookAgain(t.Context(), w.Call, hook.ID, paid.ID)
		return err == nil
	})

	if got := shop.types(); !slices.Equal(got, []string{wire.EventOrderPaid}) || shop.count() != 2 {
		t.Errorf("%d deliveries of %v, want two of order.paid", shop.count(), got)
	}
}

func TestSinkBatchCanEndInsideARecord(t *testing.T) {
	t.Parallel()

	w := newWorld(t, 1, nil)
	w.Create("FIRST", plainCode)
	for range sinkBatch / 2 {
		w.PutOrder(`{"status":"PAID","amount":1000}`)
	}

	body := new(sinkBody)
	body.Events = everyType

	// Each page is read by a new leader, from the stored position.
	state := new(sinkState)
	for _, want := range []int{sinkBatch, 1, 0} {
		worker := sinkWorker{e: w.events, d: &catalog.Document{Project: w.Call.Caller.Project}, body: body, state: state}
		if !worker.open(t.Context()) {
			t.Fatal("the sink cannot read its position")
		}

		page := worker.readPage()
		if len(page.messages) != want || want == 1 && page.messages[0].Type != wire.EventOrderPaid {
			t.Fatalf("the page has %d events, want %d", len(page.messages), want)
		}

		state.Read = w.Reports.EventCursorText(page.end)
	}
}

package redemption_test

import (
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func newSplitPaymentWorld(t *testing.T) *world {
	t.Helper()

	w := newWorld(t, 1)
	w.reusableCode("SIXTY", `"type":"PERCENT","percent_off":60`, "")
	w.reusableCode("HALF", `"type":"PERCENT","percent_off":50`, "")
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	w.Create("OTHER", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)

	return w
}

func (w *world) wantCardCharged(want int64) {
	w.Helper()

	if got := 100000 - w.Voucher("CARD").Gift.Balance.Value; got != want {
		w.Errorf("card charged = %d, want %d", got, want)
	}
}

func TestSecondRequestWaitsForLaggingViews(t *testing.T) {
	t.Parallel()

	faults := map[string]func(*world) func(){"frozen": (*world).FreezeViews, "discarded": (*world).DiscardViews}
	cases := []struct {
		first, second string
		firstTotal    int64
		result        any // the order total or an error key
		charged       int64
	}{
		{"SIXTY", "CARD", 4000, 0, 4000},
		{"OTHER", "CARD", 0, wire.KeyNoEffect, 0},
		{"SIXTY", "HALF", 4000, 2000, 0},
	}

	for name, fault := range faults {
		for _, c := range cases {
			t.Run(name+" "+c.first+" then "+c.second, func(t *testing.T) {
				t.Parallel()

				w, order := newSplitPaymentWorld(t), cartOf("a", 10000)
				resume := fault(w)

				w.wantTotal(c.firstTotal, c.first, order)
				w.wantTotal(wire.KeyUnavailable, c.second, order)
				w.wantCardCharged(0)

				resume()
				w.wantTotal(c.result, c.second, order)
				w.wantCardCharged(c.charged)
			})
		}
	}
}

func TestLaggingViewsReplayButDoNotQuote(t *testing.T) {
	w, order := newSplitPaymentWorld(t), ","+cartOf("a", 10000)
	defer w.DiscardViews()()

	first, err := w.Try("key", "SIXTY", order)
	w.OK(err)

	retry, err := w.Try("key", "SIXTY", order)
	w.OK(err)

	if retry.ID != first.ID {
		t.Errorf("retry = %s, want %s", retry.ID, first.ID)
	}

	err = w.Redemption.Validate(t.Context(), w.Call, bootstraptest.Request(t, "CARD", order), new(wire.ValidationResponse))
	w.Wants(err, wire.KeyUnavailable)
}

func TestStoredOrderIsReadWithoutViews(t *testing.T) {
	w := newSplitPaymentWorld(t)
	w.PutOrder(`{"source_id":"a","amount":6500}`)
	defer w.DiscardViews()()

	w.wantTotal(0, "CARD", `"order":{"source_id":"a"}`)
	w.wantCardCharged(6500)
}

// After a restart the shard does not track old orders, so it can rule out nothing.
func TestCardsWaitWhileOldOrdersAreUnindexed(t *testing.T) {
	w := newSplitPaymentWorld(t)
	w.wantTotal(4000, "SIXTY", cartOf("old", 10000))
	w.PutOrder(`{"source_id":"stored","amount":6500}`)

	w.Advance(30 * 24 * time.Hour)
	w.OK(w.Node.ArchiveOld(t.Context(), w.Core.Shards[0]))
	w.wantTotal(4000, "SIXTY", cartOf("recent", 10000))

	_, err := w.Core.Shards[0].Log.Snapshot(t.Context())
	w.OK(err)
	w.Close()
	w.Open()

	resume := w.DiscardViews()
	w.wantTotal(wire.KeyUnavailable, "CARD", cartOf("old", 10000))
	w.wantTotal(wire.KeyUnavailable, "HALF", cartOf("recent", 10000))
	w.wantTotal(wire.KeyUnavailable, "HALF", `"order":{"source_id":"stored"}`)
	w.wantTotal(5000, "HALF", cartOf("new", 10000))

	resume()
	w.wantTotal(0, "CARD", cartOf("old", 10000))
	w.wantCardCharged(4000)
}

func TestCommittedOrderWriteIsNotReportedAsNotDone(t *testing.T) {
	w := newWorld(t, 1)
	req := new(wire.OrderPut)
	w.OK(req.Decode([]byte(`{"source_id":"a","amount":6500,"status":"CANCELED"}`))) // its response reads the views

	resume := w.FreezeViews()
	_, err := w.Orders.PutOrder(t.Context(), w.Keyed("key"), req)
	w.Wants(err, wire.KeyOutcomeUnknown)

	resume()
	order, err := w.Orders.Order(t.Context(), w.Call, "a")
	w.OK(err)

	if order.Amount != 6500 {
		t.Errorf("amount = %d, want 6500", order.Amount)
	}
}

func TestUnindexedOrderNamesALowDisk(t *testing.T) {
	const order = `,"order":{"source_id":"a","amount":10000}`

	w := newSplitPaymentWorld(t)
	defer w.FreezeViews()()

	w.Redeem("SIXTY", order)

	_, err := w.Try("", "CARD", order)
	w.Wants(err, wire.KeyUnavailable)

	if !strings.Contains(err.Error(), "disk") {
		t.Errorf("error = %q, want the disk as the cause", err)
	}
}

package redemption_test

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

const (
	parcelOrder = `,"customer":"ann","order":{"source_id":"o","amount":10000}`
	parcelKey   = parcelOrder + `,"session":{"key":"o"}`
	parcelHold  = parcelOrder + `,"session":{"key":"o","multi_capture":true}`
)

func (w *world) wantReserved(balance, locked int64) {
	w.Helper()
	if g := w.Voucher("CARD").Gift; g.Balance.Value != balance || g.LockedBalance.Value != locked {
		w.Fatalf("the card has %d with %d reserved, want %d with %d", g.Balance.Value, g.LockedBalance.Value, balance, locked)
	}
}

func TestMultiCaptureLifecycle(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":12000}}`)
	w.reserves("CARD", parcelKey, "")
	w.reserves("CARD", parcelHold, "")
	w.Redeem("CARD", parcelKey+paidBy(4000))
	w.wantReserved(8000, 6000)
	w.reserves("CARD", parcelHold, "") // a late retry
	w.reopen()
	w.wantReserved(8000, 6000)
	_, err := w.Try("too much", "CARD", parcelKey+paidBy(6001))
	w.Wants(err, wire.KeyInvalidAmount)
	w.reserves("CARD", inCart("ann", "phone", "")+paidBy(2001), wire.KeyLockedBySession)
	w.OK(w.Changes.ChangeOrder(t.Context(), w.Call, "o", bootstraptest.Decode[wire.OrderChange](w, `{"session":{"key":"o"}}`), new(wire.RedeemResponse)))
	w.wantReserved(8000, 6000)

	_, err = w.Core.Shards[0].Log.Snapshot(t.Context())
	w.OK(err)
	w.reopen()
	w.Advance(7*24*time.Hour - time.Millisecond)
	w.Redeem("CARD", parcelKey+paidBy(4000))
	w.wantReserved(4000, 2000)
	w.Advance(time.Millisecond)
	w.wantReserved(4000, 0)

	w.reserves("CARD", parcelHold, "")
	w.OK(w.Redemption.EndSession(t.Context(), w.Call, "o"))
	w.wantReserved(4000, 0)
	w.reserves("CARD", parcelHold, "")
	w.Redeem("CARD", parcelKey)
	w.reserves("CARD", parcelHold, "")
	w.wantReserved(2000, 0)
}

func TestMultiCaptureConcurrentRetries(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":30000}}`)
	w.reserves("CARD", parcelHold, "")
	var ids [5][2]string
	var wg sync.WaitGroup
	for parcel := range ids {
		wg.Go(func() { w.reserves("CARD", parcelHold, "") })
		for attempt := range 2 {
			wg.Go(func() {
				if red, err := w.Try(fmt.Sprint("parcel-", parcel), "CARD", parcelHold+paidBy(3000)); err == nil {
					ids[parcel][attempt] = red.ID
				} else if bootstraptest.KeyOf(err) != wire.KeyInvalidAmount {
					t.Error(err)
				}
			})
		}
	}
	wg.Wait()
	results := map[string]int{}
	for _, pair := range ids {
		results[pair[0]]++
		if pair[0] != pair[1] {
			t.Errorf("a retry has another result: %q", pair)
		}
	}
	if len(results) != 4 || results[""] != 2 {
		t.Errorf("got %q, want three distinct captures", ids)
	}
	w.wantReserved(21000, 1000)
}

func TestMultiCaptureRejections(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":10000}}`)
	w.Create("TWICE", `{"gift":{"amount":10000},"redemption":{"quantity":2}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10},"redemption":{"quantity":null}}`)
	const hours = parcelOrder + `,"session":{"key":"o","multi_capture":true,"ttl_unit":"HOURS","ttl":%d}`
	w.reserves("CARD", fmt.Sprintf(hours, 720), "")
	for _, tc := range []struct{ code, more, field string }{
		{"CARD", fmt.Sprintf(hours, 721), "session.ttl"},
		{"CARD", parcelKey, "session.key"},
		{"CARD", inCart("ann", "o", `,"multi_capture":true`), "order.source_id"},
		{"TWICE", parcelHold, "redeemables[0]"},
		{"TEN", parcelHold, "redeemables[0]"},
	} {
		err := w.Redemption.Validate(t.Context(), w.Call, bootstraptest.Request(w, tc.code, tc.more), new(wire.ValidationResponse))
		if e, ok := errors.AsType[*wire.Error](err); !ok || e.Field != tc.field {
			t.Errorf("%s%s: got %v, want an error in %s", tc.code, tc.more, err, tc.field)
		}
	}
	w.wantReserved(10000, 10000)
}

func TestReturnBetweenCaptures(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":10000}}`)
	cart := "," + cartOf("o", 5000, 5000) + `,"session":{"key":"o","multi_capture":true}`
	w.reserves("CARD", cart, "")
	first := w.Redeem("CARD", cart+paidBy(5000))
	items := []wire.ReturnItem{{Line: wire.Some[int64](0)}}
	for _, dry := range []bool{true, false} {
		_, err := w.Orders.Return(t.Context(), w.Call, first.ID, &wire.ReturnRequest{Items: items, Dry: dry})
		w.Wants(err, wire.KeyInvalidRollbackParams)
	}
	w.wantReserved(5000, 5000)

	_, err := w.Try("second parcel", "CARD", cart+paidBy(5000))
	w.OK(err)
	_, err = w.Orders.Return(t.Context(), w.Call, first.ID, &wire.ReturnRequest{Items: items})
	w.OK(err)
	w.wantReserved(5000, 0)
}

const parcelSession = `,"session":{"key":"s","multi_capture":true}`

// reserveParcels sells two items for 45.00 each after a discount, and reserves credits on CARD.
func reserveParcels(t *testing.T, credits int64) (w *world, cart, id string) {
	w = newWorld(t, 1)
	w.Create("CARD", `{"gift":{"amount":10000}}`)
	w.Create("TEN", `{"discount":{"type":"PERCENT","percent_off":10}}`)
	cart = "," + cartOf("o", 5000, 5000)
	id = w.Redeem("TEN", cart).ID
	w.reserves("CARD", cart+parcelSession+paidBy(credits), "")
	w.wantReserved(10000, credits)
	return w, cart + parcelSession, id
}

func TestUncapturedAmountIsNotRefunded(t *testing.T) {
	t.Parallel()
	// The first parcel captures 45.00, the order is changed, and the first item is returned.
	for name, c := range map[string]struct {
		reserved           int64
		openAtChange       bool
		lines              []int64
		due, cash, credits int64
	}{
		"second item dropped":      {9000, false, []int64{5000}, 0, 0, 4500},
		"dropped before release":   {9000, true, []int64{5000}, 0, 0, 4500},
		"remainder paid in cash":   {9000, false, []int64{5000, 5000}, 4500, 2250, 2250},
		"cash deposit is refunded": {7000, false, []int64{5000}, -2000, 0, 4500},
	} {
		t.Run(name, func(t *testing.T) {
			w, cart, id := reserveParcels(t, c.reserved)
			change := func(due int64, lines ...int64) {
				t.Helper()
				req := bootstraptest.Decode[wire.OrderChange](t, fmt.Sprintf(`{"difference_due":%d,%s}`, due, cartOf("o", lines...)))
				w.OK(w.Changes.ChangeOrder(t.Context(), w.Keyed(fmt.Sprint("change-", w.Keys.Add(1))), "o", req, new(wire.RedeemResponse)))
			}
			first := &wire.ReturnRequest{Items: []wire.ReturnItem{{Line: wire.Some[int64](0)}}}
			_, err := w.Orders.Return(t.Context(), w.Call, id, first)
			w.Wants(err, wire.KeyInvalidRollbackParams)
			w.Redeem("CARD", cart+paidBy(4500))
			if c.openAtChange {
				change(0, 5000, 5000)
				change(c.due, c.lines...)
			}
			w.OK(w.Redemption.EndSession(t.Context(), w.Call, "s"))
			if !c.openAtChange {
				w.ArchiveEarly()
				_, err = w.Orders.Return(t.Context(), w.Call, id, first)
				w.Wants(err, wire.KeyInvalidRollbackParams)
				change(c.due, c.lines...)
			}
			refund, err := w.Orders.Return(t.Context(), w.Call, id, first)
			w.OK(err)
			if refund.Amount != c.cash {
				t.Errorf("cash refund %d, want %d", refund.Amount, c.cash)
			}
			w.wantReserved(5500+c.credits, 0)
		})
	}
}

func TestCancelReleasesMultiCapture(t *testing.T) {
	t.Parallel()
	for _, captured := range []int64{0, 4500} {
		w, cart, _ := reserveParcels(t, 9000)
		w.reserves("CARD", ","+cartOf("other", 700)+`,"session":{"key":"other","multi_capture":true}`, "")
		if captured > 0 {
			w.Redeem("CARD", cart+paidBy(captured))
		}
		_, err := w.Core.Shards[0].Log.Snapshot(t.Context())
		w.OK(err)
		w.reopen()
		setStatus := func(status string) {
			update := &wire.OrderPut{Order: wire.Order{Status: status}, KeepCodes: wire.Some(status == wire.OrderCanceled)}
			_, err := w.Orders.UpdateOrder(t.Context(), w.Keyed(status), "o", update)
			w.OK(err)
		}
		setStatus(wire.OrderCanceled)
		w.wantReserved(10000, 700)

		setStatus("CREATED")
		w.reserves("CARD", cart, "")
		setStatus(wire.OrderCanceled) // a late retry
		w.wantReserved(10000, 9700)
	}
}

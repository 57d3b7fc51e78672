package test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// paidOrder is what a shop sends at each change of a paid order: all but its number, its
// amount and its customer is different each time.
func paidOrder(number, status string, amount int) string {
	return fmt.Sprintf(`,"customer":{"source_id":"ann","name":%q},"order":{"source_id":%q,"status":%q,"amount":%d,"metadata":{"at":%q}},"metadata":{"at":%q}`,
		status, number, status, amount, status, status)
}

// Without it a gift card pays for an order again when the order is shipped, and again when it
// is delivered, weeks later: its redemption is in the history by then.
func TestRetriedPaidOrderPaysOnce(t *testing.T) {
	eachShards(t, func(t *testing.T, w *world) {
		w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
		w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
		w.shop().Add(w.shop().TenPercent("ten", "", "").ID, "ONCE", `{}`)
		w.shop().Add(w.shop().TenPercent("gone", "", "").ID, "GONE", `{}`)
		codes := []string{"MANY", "ONCE", "GONE", "CARD"} // which pays what they leave
		first := map[string]string{}
		for _, code := range codes {
			r, err := w.shop().Try("", code, paidOrder("o-1", "PAID", 3000))
			w.ok(err)
			first[code] = r.ID
		}
		w.ok(func() error {
			_, err := w.vouchers.SetVoucherEnabled(context.Background(), w.c, "GONE", false)
			return err
		}())
		check := func(when string) {
			t.Helper()
			for _, code := range codes {
				r, err := w.shop().Try("", code, paidOrder("o-1", "FULFILLED", 3000))
				if err != nil || r.ID != first[code] || !r.Replayed || w.used(code) != 1 {
					t.Errorf("%s, %s is sent again: %+v, %v, used %d times", when, code, r, err, w.used(code))
				}
				_, err = w.shop().Try("", code, paidOrder("o-1", "FULFILLED", 3001))
				w.wants(err, wire.KeyIdempotencyKeyConflict)
			}
			if b := w.shop().Voucher("CARD").Gift.Balance.Value; b != 10000-2349 {
				t.Fatalf("%s the card has %d", when, b)
			}
		}
		check("at once")
		w.reopen()
		check("after a restart")
		w.advance(2 * day)
		check("after two days")
		w.reopen()
		check("after two days and a restart")
		w.archiveAll()
		if w.archivedRecords() == 0 {
			t.Fatal("nothing was archived")
		}
		check("from the history")
		w.reopen()
		check("from the history, after a restart")

		_, err := w.shop().Try("", "CARD", paidOrder("o-2", "PAID", 3000))
		w.ok(err)
		for i, code := range []string{"MANY", "ONCE", "CARD"} {
			_, err = w.orders.Rollback(context.Background(), w.c, first[code], &wire.RollbackRequest{})
			w.ok(err)
			_, err = w.shop().Try("", code, paidOrder("o-1", "CANCELED", 3000))
			w.wants(err, wire.KeyOrderRulesViolated)
			again, err := w.shop().Try("", code, paidOrder("o-1", "PAID", 3000))
			if err != nil || again.ID == first[code] || again.Replayed {
				t.Errorf("%d: decided anew: %+v, %v", i, again, err)
			}
		}
	})
}

// Of several codes each is redeemed once for an order, whoever else it is sent with.
func TestRetriedStacksPayOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	w.shop().Add(w.shop().TenPercent("ten", "", "").ID, "TEN", `{}`)
	first, err := w.tryStack("", "OFF CARD", paidOrder("o-1", "PAID", 3000))
	w.ok(err)
	check := func(when string) {
		t.Helper()
		again, err := w.tryStack("", "OFF CARD", paidOrder("o-1", "FULFILLED", 3000))
		if err != nil || again.Parent.ID != first.Parent.ID || len(again.Redemptions) != 2 || !again.Parent.Replayed {
			t.Fatalf("%s: %v, %s", when, err, again.AppendJSON(nil))
		}
		for _, codes := range []string{"CARD", "OFF", "CARD OFF", "TEN CARD", "TEN OFF CARD", "OFF"} {
			if _, err := w.tryStack("", codes, paidOrder("o-1", "PAID", 3000)); bootstraptest.KeyOf(err) != wire.KeyIdempotencyKeyConflict {
				t.Errorf("%s, %s: %v", when, codes, err)
			}
		}
		if w.used("CARD") != 1 || w.used("OFF") != 1 || w.used("TEN") != 0 {
			t.Errorf("%s: used %d, %d and %d times", when, w.used("CARD"), w.used("OFF"), w.used("TEN"))
		}
	}
	check("at once")
	w.advance(day + 1)
	w.reopen()
	check("after a day")
	w.archiveAll()
	check("from the history")
	_, err = w.orders.Rollback(context.Background(), w.c, first.Redemptions[0].ID, &wire.RollbackRequest{})
	w.ok(err)
	_, err = w.tryStack("", "OFF CARD", paidOrder("o-1", "PAID", 3000))
	w.wants(err, wire.KeyAlreadyRolledBack)
	_, err = w.orders.Rollback(context.Background(), w.c, first.Parent.ID, &wire.RollbackRequest{})
	w.ok(err)
	if again, err := w.tryStack("", "OFF CARD", paidOrder("o-1", "PAID", 3000)); err != nil || again.Parent.Replayed {
		t.Errorf("decided anew: %v", err)
	}
}

// A checkout with keys and a connector without them may know the same order.
func TestKeysBesideOrders(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Add(w.shop().TenPercent("ten", "", "").ID, "TEN", `{}`)
	for _, code := range []string{"TEN", "CARD"} {
		paid, err := w.shop().Try("checkout", code, paidOrder("o-1", "PAID", 3000))
		w.ok(err)
		for range 2 {
			again, err := w.shop().Try("", code, paidOrder("o-1", "FULFILLED", 3000))
			if err != nil || again.ID != paid.ID {
				t.Errorf("%s without a key: %+v, %v", code, again, err)
			}
			_, err = w.shop().Try("", code, paidOrder("o-1", "FULFILLED", 3001))
			w.wants(err, wire.KeyIdempotencyKeyConflict)
			w.advance(day + 1)
			w.archiveAll()
		}
	}
	more, err := w.shop().Try("second payment", "CARD", paidOrder("o-1", "PAID", 3000))
	if err != nil || !more.Replayed || w.shop().Voucher("CARD").Gift.Balance.Value != 7300 {
		t.Errorf("the order is paid: %+v, %v", more, err)
	}
}

// A project from before keeps its setting: then only keys count.
func TestOrderIDsUnusableAsKeys(t *testing.T) {
	w := newWorld(t, 1)
	w.keySource("header")
	w.shop().Create("MANY", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	for range 2 {
		_, err := w.shop().Try("", "MANY", paidOrder("o-1", "PAID", 3000))
		w.ok(err)
	}
	if n := w.used("MANY"); n != 2 {
		t.Errorf("the code was used %d times", n)
	}
}

// An order that is over redeems nothing, whoever asks and however.
func TestCancelledOrdersRedeemNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":10000}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	cancelled := paidOrder("o-1", "CANCELED", 3000)
	for _, code := range []string{"CARD", "OFF"} {
		if e := w.shop().Declined(code, cancelled, wire.KeyOrderRulesViolated); !strings.Contains(e.Details, "cancelled") {
			t.Errorf("%s: %+v", code, e)
		}
		_, err := w.shop().Try("", code, cancelled)
		w.wants(err, wire.KeyOrderRulesViolated)
	}
	for _, mode := range []string{"ALL", "PARTIAL"} {
		_, err := w.tryStack("", "OFF CARD", cancelled+`,"options":{"application_mode":"`+mode+`"}`)
		w.wants(err, wire.KeyOrderRulesViolated)
	}
}

// Many workers of a shop may notice one change of an order at once.
func TestOneOrderIsSentByManyAtOnce(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":100000}}`)
	w.shop().Create("OFF", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	for round := range 20 {
		order := fmt.Sprint("o-", round)
		var ids sync.Map
		var wg sync.WaitGroup
		for i := range 8 {
			wg.Go(func() {
				codes := "CARD"
				if round%2 == 1 {
					codes = "OFF CARD"
				}
				out, err := w.tryStack("", codes, paidOrder(order, []string{"PAID", "FULFILLED"}[i%2], 1000))
				if err != nil {
					t.Errorf("%s: %v", order, err)
					return
				}
				ids.Store(out.Redemptions[0].ID, true)
			})
		}
		wg.Wait()
		n := 0
		ids.Range(func(any, any) bool { n++; return true })
		if n != 1 || w.used("CARD") != int64(round)+1 {
			t.Fatalf("%s: %d redemptions, used %d times", order, n, w.used("CARD"))
		}
	}
}

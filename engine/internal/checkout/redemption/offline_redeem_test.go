package redemption_test

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	isSold     = `"sold":true`
	tenPercent = `{"discount":{"type":"PERCENT","percent_off":10}`
)

// gave is a code of a sale with what it took off each line.
func gave(code string, lines ...int64) string {
	sum := int64(0)
	for _, off := range lines {
		sum += off
	}
	return fmt.Sprintf(`%s,"given":{"amount":%d,"items":%s}`, code, sum, strings.ReplaceAll(fmt.Sprint(lines), " ", ","))
}

// sells tells a sale, and wants what goes beyond, as "TEN 600 quantity_exceeded".
func (w *world) sells(beyond string, fields ...string) *wire.RedeemResponse {
	w.Helper()
	out, err := w.redeemAll(append(fields, isSold)...)
	w.OK(err)
	w.areBeyond(out.BeyondLimit, beyond)
	return out
}

func (w *world) areBeyond(entries []wire.BeyondLimit, want string) {
	w.Helper()
	var got []string
	for i := range entries {
		got = append(got, fmt.Sprint(entries[i].Code, " ", entries[i].Amount, " ", entries[i].Key))
	}
	if strings.Join(got, ", ") != want {
		w.Errorf("beyond the limit: %q, want %q", got, want)
	}
}

func (w *world) beyondLimit(status string) []wire.BeyondLimit {
	w.Helper()
	list, err := w.Redemption.BeyondLimit(w.Context(), w.Call, queries.BeyondLimitQuery{Status: status, Page: queries.Page{Limit: 100, Number: 1}})
	w.OK(err)
	return list.Data
}

func (w *world) uses(code string, want int64) {
	w.Helper()
	if got := w.Voucher(code).Redemption.RedeemedQuantity; got != want {
		w.Errorf("%s was used %d times, want %d", code, got, want)
	}
}

// Without this the shop gave 6.00 and Scrip writes 7.48, or the sale is no redemption like the others.
func TestOfflineSaleStoresReportedAmount(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", tenPercent+`,"redemption":{"quantity":null}}`)
	sale := []string{naming(gave("TEN", 400, 200, 0)), cartOf("1", 4000, 2000, 1482), ofAnn[1:]}
	first := w.sells("", sale...)
	w.shares(first.Order, "400+0 200+0 0+0")
	w.shares(w.order("1"), "400+0 200+0 0+0")

	w.Advance(3 * 24 * time.Hour)
	w.OK(w.Node.ArchiveOld(t.Context(), w.Core.Shards[0]))
	w.Call.Key = "whichever"
	if again := w.sells("", sale...); !again.Replayed() || again.Redemptions[0].ID != first.Redemptions[0].ID {
		t.Errorf("%s", jsonOf(t, again))
	}
	w.Call.Key = ""
	w.uses("TEN", 1)

	back, err := w.Orders.Return(t.Context(), w.Call, first.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](w, `{"items":[{"line":1},{"line":2}]}`))
	if w.OK(err); back.Amount != 1800+1482 {
		t.Errorf("%s", jsonOf(t, back))
	}
	changed, err := w.changeOrder("1", cartOf("1", 4000, 1000))
	if w.OK(err); changed.DifferenceDue.Value != 900 {
		t.Errorf("%s", jsonOf(t, changed))
	}
	_, err = w.Orders.Rollbacks(t.Context(), w.Call, changed.Parent.ID, &wire.RollbackRequest{})
	w.OK(err)
	w.uses("TEN", 0)

	// Without lines it is shared; what was redeemed before the answer was lost stays as it is.
	w.shares(w.sells("", naming(`TEN,"given":{"amount":300}`), cartOf("2", 4000, 2000)).Order, "200+0 100+0")
	w.shares(w.sells("", naming(`TEN,"given":{"amount":900}`), cartOf("3", 4000, 2000)).Order, "600+0 300+0")
	plain := w.Redeem("TEN", ","+cartOf("4", 4000))
	if told := w.sells("", naming(gave("TEN", 500)), cartOf("4", 4000)); told.Redemptions[0].ID != plain.ID {
		t.Errorf("%s", jsonOf(t, told))
	}
}

// Without this Scrip adds a second gift to an order that has one, or a code that took nothing stays unused.
func TestOfflineSaleStoresReportedLines(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"p1","price":995}`)
	w.Create("GIFT", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"p1","effect":"ADD_NEW_ITEMS"}}`)
	w.Create("SHIP", `{"discount":{"type":"UNIT","unit_off":1,"unit_type":"prod_5h1pp1ng","effect":"ADD_MISSING_ITEMS"}}`)
	out := w.sells("", naming(gave("GIFT", 0, 995), gave("SHIP", 0, 0)), cartOf("1", 4000, 995))
	w.shares(out.Order, "0+0 995+0")
	w.uses("GIFT", 1)
	w.uses("SHIP", 1)
	back, err := w.Orders.Return(t.Context(), w.Call, out.Parent.ID, bootstraptest.Decode[wire.ReturnRequest](w, `{"items":[{"line":0},{"line":1}]}`))
	if w.OK(err); back.Amount != 4000 {
		t.Errorf("%s", jsonOf(t, back))
	}
}

// Without this a sale is redeemed beyond a limit (P2), is lost, or stands in the list twice.
func TestOverLimitUseIsRecordedNotRedeemed(t *testing.T) {
	w := newWorld(t, 1)
	for _, code := range []string{"USED", "OFF", "FINE"} {
		w.Create(code, tenPercent+`}`)
	}
	w.Create("OVER", tenPercent+`,"expiration_date":"2027-01-16T00:00:00Z"}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":2000}}`)
	w.TenPercent("budget", `,"limits":[{"scope":"per_campaign","discount_amount":650}]`, "")
	w.Add("budget", "DEAR", `{}`)
	used := w.Redeem("USED", `,"order":{"amount":100}`)
	_, err := w.Vouchers.SetVoucherEnabled(t.Context(), w.Call, "OFF", false)
	w.OK(err)
	w.Advance(48 * time.Hour)

	const all = "USED 1 quantity_exceeded, CARD 1000 gift_amount_exceeded, OFF 2 voucher_disabled, OVER 3 voucher_expired, NONE 4 not_found, DEAR 50 budget_exceeded"
	some := []string{naming(gave("USED", 1), "CARD"+paidBy(3000), gave("OFF", 2), gave("OVER", 3), gave("NONE", 4), gave("FINE", 5), gave("DEAR", 700)), cartOf("1", 6000)}
	alone := []string{naming(gave("USED", 600)), cartOf("2", 6000)}
	w.shares(w.sells(all, some...).Order, "5+2000")
	entry := w.sells("USED 600 quantity_exceeded", alone...)
	if len(entry.Redemptions) != 0 || entry.Order.TotalAmount != 5400 || entry.BeyondLimit[0].OrderSourceID != "2" || entry.BeyondLimit[0].Currency != "USD" {
		t.Errorf("%s", jsonOf(t, entry))
	}
	w.sells("CARD 5 gift_amount_exceeded", naming("CARD"+paidBy(5)), cartOf("3", 6000))
	w.Ledger("CARD", 0)
	w.uses("USED", 1)

	// It stays so, though the code is free again, and though somebody has dealt with it.
	_, err = w.Orders.Rollback(t.Context(), w.Call, used.ID, &wire.RollbackRequest{})
	w.OK(err)
	_, err = w.Redemption.UpdateBeyondLimit(t.Context(), w.Call, entry.BeyondLimit[0].ID, &wire.BeyondLimitUpdate{Status: wire.BeyondDone})
	w.OK(err)
	w.reopen()
	w.sells(all, some...)
	if again := w.sells("USED 600 quantity_exceeded", naming(gave("used", 600)), alone[1]); again.BeyondLimit[0].Status != wire.BeyondDone {
		t.Errorf("%s", jsonOf(t, again))
	}

	// With another code, the report is no repetition.
	w.Create("MORE", tenPercent+`}`)
	w.sells("USED 600 quantity_exceeded", naming(gave("USED", 600), gave("MORE", 5)), alone[1])
	w.uses("MORE", 1)

	w.uses("USED", 0)
	w.areBeyond(w.beyondLimit(wire.BeyondDone), "USED 600 quantity_exceeded")
	if open := w.beyondLimit(wire.BeyondOpen); len(open) != 7 {
		t.Errorf("%s", jsonOf(t, open))
	}
}

// Without this a crash between the redemption and the list loses what went beyond.
func TestRetryRecordsOverLimitAfterCrash(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("FINE", tenPercent+`}`)
	_, err := w.redeemAll(naming("FINE", "NONE"), cartOf("1", 6000), `"options":{"application_mode":"PARTIAL"}`) // the same record, without an entry
	w.OK(err)
	w.sells("NONE 4 not_found", naming(gave("FINE", 600), gave("NONE", 4)), cartOf("1", 6000))
	w.areBeyond(w.beyondLimit(""), "NONE 4 not_found")
}

// Without this outboxes that send at once redeem a last use twice, or an order is both redeemed and listed.
func TestConcurrentOfflineSales(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("THREE", tenPercent+`,"redemption":{"quantity":3}}`)
	var all sync.WaitGroup
	for i := range 24 {
		all.Go(func() {
			out, err := w.redeemAll(isSold, naming(gave("THREE", 7)), cartOf("order-"+strconv.Itoa(i%8), 100))
			if err != nil || len(out.Redemptions)+len(out.BeyondLimit) != 1 {
				t.Errorf("%v: %s", err, jsonOf(t, out))
			}
		})
	}
	all.Wait()
	w.uses("THREE", 3)
	if listed := w.beyondLimit(""); len(listed) != 5 {
		t.Errorf("%s", jsonOf(t, listed))
	}
}

// Without this a checkout's key says what discounts it likes, and a sale is listed that a moment's patience would redeem.
func TestRejectedOfflineSaleWritesNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("ONCE", tenPercent+`}`)
	f := func(key, field string, fields ...string) {
		t.Helper()
		_, err := w.redeemAll(fields...)
		if reason, _ := err.(*wire.Error); reason == nil || reason.Key != key || reason.Field != field {
			t.Errorf("%v: %v, want %s of %s", fields, err, key, field)
		}
	}
	cart, fine := cartOf("1", 4000, 2000), naming(gave("ONCE", 400, 200), gave("NONE", 1, 1))
	f(wire.KeyInvalidPayload, "redeemables[0].given", fine, cart)
	f(wire.KeyInvalidPayload, "redeemables[0].given", isSold, naming("ONCE"), cart)
	f(wire.KeyInvalidPayload, "order.source_id", isSold, fine, `"order":{"amount":6000}`)
	f(wire.KeyInvalidPayload, "redeemables[0].given.items", isSold, naming(gave("ONCE", 400)), cart)
	f(wire.KeyInvalidPayload, "redeemables[0].given.items", isSold, naming(`ONCE,"given":{"amount":5,"items":[3,3]}`), cart)
	f(wire.KeyInvalidAmount, "redeemables[1].given", isSold, naming(gave("NONE", 1, 1), gave("ONCE", 0, 2001)), cart)
	f(wire.KeyInvalidAmount, "redeemables[0].given", isSold, naming(`ONCE,"given":{"amount":7,"items":[3,3]}`), cart)
	f(wire.KeyNotSupported, "sold", isSold, fine, cart, `"dry":true`)
	w.PutOrder(`{"source_id":"gone","amount":6000,"status":"CANCELED"}`)
	f(wire.KeyOrderRulesViolated, "order.source_id", isSold, fine, cartOf("gone", 4000, 2000))

	shop := w.Call
	w.Call.Caller.Limits = staff.KeyLimits(staff.Checkout, nil)
	f(wire.KeyForbidden, "sold", isSold, fine, cart)
	w.Call = shop
	core.CallerState(&w.Call.Caller).Shopper = new(core.CheckedShopper)
	f(wire.KeyForbidden, "sold", isSold, fine, cart)
	w.Call = shop
	w.Call.Caller.Limits = staff.KeyLimits(staff.Shop, nil)

	w.reserves("ONCE", inCart("bob", "bob", ""), "")
	f(wire.KeyLockedBySession, "", isSold, fine, cart)
	w.uses("ONCE", 0)
	w.areBeyond(w.beyondLimit(""), "")
	w.Advance(time.Hour)
	w.sells("NONE 2 not_found", fine, cart)
}

// Without this an order that the shop has edited by its own rules has other cents here.
func TestOfflineChangeStoresReportedAmount(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("budget", `,"limits":[{"scope":"per_campaign","discount_amount":700}]`, "")
	w.Add("budget", "TEN", `{}`)
	w.Create("NEW", tenPercent+`}`)
	w.sells("", naming(gave("TEN", 400, 200)), cartOf("1", 4000, 2000))
	change := func(shares, beyond string, codes ...string) {
		t.Helper()
		for range 2 {
			out, err := w.changeOrder("1", isSold, naming(codes...), cartOf("1", 4000, 2000, 1000))
			w.OK(err)
			w.areBeyond(out.BeyondLimit, beyond)
			w.shares(w.order("1"), shares)
		}
	}
	change("400+0 200+0 0+0", "", gave("TEN", 400, 200, 0))
	change("401+0 201+0 58+0", "NONE 3 not_found", gave("TEN", 400, 200, 50), gave("NEW", 0, 0, 7), gave("NONE", 1, 1, 1))
	change("400+0 200+0 200+0", "TEN 150 quantity_exceeded", gave("TEN", 400, 200, 200))
	_, err := w.changeOrder("1", isSold, cartOf("1", 4000))
	w.Wants(err, wire.KeyInvalidPayload)
	_, err = w.changeOrder("1", isSold, naming(gave("TEN", 0, 0, 1001)), cartOf("1", 4000, 2000, 1000))
	w.Wants(err, wire.KeyInvalidAmount)
	w.Call.Key = "last" // a change that leaves no code is known again by its key alone
	change("1+0 1+0 1+0", "NONE 3 not_found", gave("NONE", 1, 1, 1))
	w.uses("TEN", 0)
}

// Without this a card that has paid before the shop tells its codes moves their cents to other lines.
func TestOfflineSaleAfterCardPayment(t *testing.T) {
	w := newWorld(t, 1)
	w.Create("TEN", tenPercent+`}`)
	w.Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`)
	w.Redeem("CARD", ","+cartOf("1", 4000, 1000)+paidBy(3000))
	told := w.sells("", naming(gave("TEN", 400, 1000)), cartOf("1", 4000, 1000))
	w.shares(w.order("1"), "400+3000 1000+0")
	back, err := w.Orders.Return(t.Context(), w.Call, told.Redemptions[0].ID, bootstraptest.Decode[wire.ReturnRequest](w, `{"items":[{"line":1}],"dry":true}`))
	if w.OK(err); back.Amount != 0 {
		t.Errorf("%s", jsonOf(t, back))
	}
	for _, credits := range []int64{1000, 3500} {
		changed, err := w.changeOrder("1", isSold, naming(gave("TEN", 400), "CARD"+paidBy(credits)), cartOf("1", 4000))
		w.OK(err)
		w.areBeyond(changed.BeyondLimit, "")
		w.Ledger("CARD", 5000-credits)
	}
}

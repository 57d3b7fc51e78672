package test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without this all customers whom a shop brings along have ordered today, and nobody of them is one who stayed away.
func TestHistoricalOrderKeepsItsDate(t *testing.T) {
	w := newWorld(t, 1)
	at := func(days int64) wire.Time { return wire.Time(w.clock.UnixMilli() - days*day) }
	put := func(number string, days, amount int64, more string) (*wire.OrderCalculated, error) {
		return w.putOrder(fmt.Sprintf(`{"source_id":%q,"customer":{"source_id":"ann"},"status":"PAID","amount":%d,"created_at":%q%s}`,
			number, amount, time.UnixMilli(int64(at(days))).UTC().Format(time.RFC3339Nano), more))
	}
	last := func(days, amount int64) {
		t.Helper()
		c, err := w.customers.Customer(t.Context(), w.c, "ann")
		if w.ok(err); c.Summary.Orders.LastOrderDate != at(days) || c.Summary.Orders.LastOrderAmount != amount {
			t.Errorf("she ordered last for %d at %d, want %d at %d", c.Summary.Orders.LastOrderAmount, c.Summary.Orders.LastOrderDate, amount, at(days))
		}
	}
	const past = `,"past":true`
	for _, o := range [...]struct{ days, amount int64 }{{300, 1000}, {100, 2000}, {500, 3000}} {
		out, err := put(fmt.Sprint("old-", o.days), o.days, o.amount, past)
		if w.ok(err); out.CreatedAt != at(o.days) || !out.Past {
			t.Errorf("an order of %d days ago is from %d", o.days, out.CreatedAt)
		}
	}
	last(100, 2000)
	for _, body := range []string{past, ""} { // the list is imported once more, and corrected
		out, err := put("old-500", 500, 3500, body)
		if w.ok(err); out.CreatedAt != at(500) || out.Amount != 3500 {
			t.Errorf("%+v", out)
		}
	}
	last(100, 2000)
	if _, err := put("tomorrow", -1, 100, past); err == nil || err.(*wire.Error).Field != "created_at" {
		t.Errorf("an order of tomorrow is past: %v", err)
	}
	if out, err := w.putOrder(`{"source_id":"plain","amount":100,"past":true,"created_at":"2019-01-05T10:00:00Z"}`); err != nil || out.Status != wire.OrderPaid {
		t.Errorf("what a customer has ordered before is no cart: %+v, %v", out, err)
	}
	if out, err := put("new", 50, 700, ""); err != nil || out.CreatedAt != at(0) {
		t.Errorf("an order of today: %+v, %v", out, err)
	}
	last(0, 700)
}

// Without it a card gets its money once more for an order that was cancelled, and paid back, before the shop moved.
func TestOrderCancelledBeforeMigrationRefundsNothing(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().Create("CARD", `{"type":"GIFT_VOUCHER","gift":{"amount":3000},"redemption":{"quantity":null}}`)
	const past = `,"past":true,"created_at":"2020-01-05T10:00:00Z"`
	for _, order := range []struct{ number, credits, cancelled string }{{"then", "2000", past}, {"now", "100", ""}} {
		w.shop().Redeem("CARD", `,"order":{"source_id":"`+order.number+`","amount":5000},"gift":{"credits":`+order.credits+`}`+past)
		_, err := w.putOrder(`{"source_id":"` + order.number + `","amount":5000,"status":"CANCELED"` + order.cancelled + `}`)
		w.ok(err)
	}
	_, err := w.putOrder(`{"source_id":"then","status":"CANCELED"}`) // an order sync does not know that it is past
	w.ok(err)
	left := func() int64 { return w.shop().Voucher("CARD").Gift.Balance.Value }
	await.Until(t, "what is cancelled now to be given back", func() bool { return left()%1000 == 100 })
	if left() != 3100 {
		t.Errorf("the card has %d", left())
	}
}

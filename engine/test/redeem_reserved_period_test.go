package test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Who has reserved a code at eleven at night and pays after midnight was promised it. It is
// yesterday's: today's belong to others, and a cancellation gives none of them back.
func TestReservationsStayValidAfterMidnight(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	midnight := time.Date(2027, 1, 16, 0, 0, 0, 0, time.UTC).UnixMilli()
	const order = `,"order":{"amount":1000}`
	w.at(midnight - 60_000)
	w.limited("Daily", `{"scope":"per_campaign","period":"day","redemptions":1},{"scope":"per_campaign","period":"day","discount_amount":100}`, "")
	w.shop().Add("Daily", "DAY", `{}`)
	reserved := lock("ann", 600)
	if v := w.validateStack("DAY", reserved); !v.Valid {
		t.Fatalf("reserved: %s", v.AppendJSON(nil))
	}
	w.shop().Declined("DAY", order, wire.KeyLockedBySession)
	w.at(midnight)
	today := w.shop().Redeem("DAY", order)
	w.shop().Declined("DAY", order, wire.KeyQuantityExceeded)
	w.reopen()
	w.shop().Declined("DAY", lock("bob", 600), wire.KeyQuantityExceeded)
	backup := w.shop().Redeem("DAY", reserved)
	w.shop().Declined("DAY", reserved, wire.KeyQuantityExceeded) // it was used up
	_, err := w.orders.Rollback(ctx, w.c, backup.ID, &wire.RollbackRequest{})
	w.ok(err)
	w.shop().Declined("DAY", order, wire.KeyQuantityExceeded)
	_, err = w.orders.Rollback(ctx, w.c, today.ID, &wire.RollbackRequest{})
	w.ok(err)
	w.shop().Redeem("DAY", order)
}

// What is more than was reserved was promised to nobody: the budget of yesterday is not
// overspent by it, and today's pays for the whole.
func TestReservationsKeepNoMoreThanWasReserved(t *testing.T) {
	w := newWorld(t, 1)
	midnight := time.Date(2027, 1, 16, 0, 0, 0, 0, time.UTC).UnixMilli()
	w.at(midnight - 60_000)
	w.shop().Campaign(`{"name":"Budget","limits":[{"scope":"per_campaign","period":"day","discount_amount":150}],"voucher":{"type":"DISCOUNT_VOUCHER",
		"redemption":{"quantity":null},"discount":{"type":"PERCENT","percent_off":10}}}`)
	w.shop().Add("Budget", "TENTH", `{}`)
	for _, key := range []string{"ann", "bob"} {
		if v := w.validateStack("TENTH", `,"order":{"amount":500},"session":{"type":"LOCK","key":"`+key+`"}`); !v.Valid {
			t.Fatalf("reserved: %s", v.AppendJSON(nil))
		}
	}
	w.at(midnight)
	w.shop().Redeem("TENTH", `,"order":{"amount":500},"session":{"type":"LOCK","key":"ann"}`)
	w.shop().Redeem("TENTH", `,"order":{"amount":510},"session":{"type":"LOCK","key":"bob"}`)
	w.shop().Redeem("TENTH", `,"order":{"amount":990}`)
	w.shop().Declined("TENTH", `,"order":{"amount":10}`, wire.KeyBudgetExceeded)
}

// On a day of 23 hours a reservation of a whole day reaches past two midnights.
func TestReservationsStayValidPastAShortDay(t *testing.T) {
	w := newWorld(t, 1)
	evening := time.Date(2027, 3, 27, 22, 50, 0, 0, time.UTC).UnixMilli() // in Berlin the next day begins in ten minutes
	w.at(evening)
	w.limited("Daily", `{"scope":"per_campaign","period":"day","redemptions":1}`, `,"time_zone":"Europe/Berlin","session_ttl_max":86400`)
	w.shop().Add("Daily", "DAY", `{}`)
	reserved := lock("ann", 86400)
	if v := w.shop().Validate("DAY", reserved); !v.Valid || int64(v.Session.ExpiresAt) != evening+day {
		t.Fatalf("reserved: %s", v.AppendJSON(nil))
	}
	w.at(evening + day - time.Hour.Milliseconds() + 15*time.Minute.Milliseconds())
	w.shop().Redeem("DAY", `,"order":{"amount":1000}`) // today's
	w.shop().Redeem("DAY", reserved)
	w.shop().Declined("DAY", `,"order":{"amount":1000}`, wire.KeyQuantityExceeded)
}

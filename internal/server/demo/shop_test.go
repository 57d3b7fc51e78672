package demo

import (
	"fmt"
	"log/slog"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/dev/datadir"
	"github.com/scrip-engine/scrip/internal/sys/clock"
)

// seededShop returns an in-memory shop whose history ends at now.
func seededShop(t *testing.T, config engine.Config, now time.Time) *engine.Engine {
	t.Helper()

	past := clock.NewFake(now.AddDate(0, 0, -Days))
	config.Dir, config.FS = "data", datadir.InMemory(t)
	config.Logger = slog.New(slog.DiscardHandler)
	config.Clock, config.HeartbeatTimeout = past, 20*time.Millisecond

	e, err := engine.Open(config)
	check(t, err)
	t.Cleanup(func() { check(t, e.Close()) })
	check(t, Seed(t.Context(), e, past, now))

	return e
}

// settledOrders seeds a shop at now and describes the orders that are too old for a pending return.
func settledOrders(t *testing.T, now time.Time) (orders []string) {
	t.Helper()
	e := seededShop(t, engine.Config{}, now)

	settled := now.Truncate(24*time.Hour).AddDate(0, 0, -3)
	for n := 20101; ; n++ {
		o, err := e.Order(t.Context(), e.Default(), fmt.Sprint("B-", n))
		check(t, err)
		if int64(o.CreatedAt) >= settled.UnixMilli() {
			return orders
		}
		orders = append(orders, fmt.Sprintf("%s: amount %d, discount %d, returned %d", o.SourceID, o.Amount, o.TotalDiscountAmount, o.ReturnedAmount.Value))
	}
}

// Browser tests pick orders from the demo, so they would otherwise fail on some days.
func TestHistoryIsIndependentOfStartTime(t *testing.T) {
	t.Parallel()
	tuesdayNight := settledOrders(t, time.Date(2026, time.December, 29, 0, 27, 0, 0, time.UTC))
	saturdayEvening := settledOrders(t, time.Date(2027, time.March, 6, 21, 30, 0, 0, time.UTC))
	if len(tuesdayNight) < 200 || len(tuesdayNight) != len(saturdayEvening) {
		t.Fatalf("got %d and %d orders, want the same number, at least 200", len(tuesdayNight), len(saturdayEvening))
	}
	for i, order := range tuesdayNight {
		if order != saturdayEvening[i] {
			t.Fatalf("orders differ:\n%s\n%s", order, saturdayEvening[i])
		}
	}
}

package test

import (
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestRecentDaysFollowTheProjectTimeZone(t *testing.T) {
	w := &world{bootstraptest.New(t, 1, bootstraptest.InZone("Europe/Berlin"))}
	w.sale("sale", "")

	// The first sale is a minute too old. Summer time begins on 28 March.
	for _, stamp := range []string{"01T23:59:00+01:00", "02T00:00:00+01:00", "28T23:59:00+02:00", "31T00:00:00+02:00", "31T09:00:00+02:00"} {
		at, err := time.Parse(time.RFC3339, "2027-03-"+stamp)
		w.OK(err)
		w.Advance(at.Sub(w.Core.Clock.Now()))
		w.Redeem("sale", anOrder)
		_, err = w.TryAs(w.Call, "unknown", anOrder)
		w.Wants(err, wire.KeyNotFound)
	}

	w.OK(w.Customers.AwaitViews(t.Context()))
	overview, err := w.Reports.WeekOverview(t.Context(), w.Call)
	w.OK(err)
	if n := len(overview.RecentDays); n != 30 {
		t.Fatalf("days = %d, want 30", n)
	}

	active := slices.DeleteFunc(overview.RecentDays, func(d wire.OverviewDay) bool { return d == wire.OverviewDay{Date: d.Date} })
	want := []wire.OverviewDay{
		{Date: "2027-03-02", Redeemed: 1, DiscountAmount: 100, OrderAmount: 1000, Refused: 1},
		{Date: "2027-03-28", Redeemed: 1, DiscountAmount: 100, OrderAmount: 1000, Refused: 1},
		{Date: "2027-03-31", Redeemed: 2, DiscountAmount: 200, OrderAmount: 2000, Refused: 2},
	}
	if !slices.Equal(active, want) {
		t.Errorf("active days = %v, want %v", active, want)
	}
}

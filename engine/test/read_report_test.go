package test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this finance reads another sum in the console than in the export, or a sale of half past
// midnight stands on the day before.
func TestAReportIsTheExportByDay(t *testing.T) {
	w := newWorld(t, 1)
	_, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"time_zone":"Europe/Berlin"}`))
	w.ok(err)
	zone, err := time.LoadLocation("Europe/Berlin")
	w.ok(err)
	w.shop().TenPercent("Other", "", `,"redemption":{"quantity":null}`)
	w.shop().Add("Other", "OTHER", `{}`)
	w.shop().Redeem("OTHER", `,"order":{"amount":10000}`)
	w.shop().TenPercent("Sale", "", `,"redemption":{"quantity":null}`)
	w.shop().Add("Sale", "GIVEN", `{}`)
	w.publish(`{"customer":{"source_id":"ann"},"campaign":{"name":"Sale"}}`)
	w.shop().Add("Sale", "SALE", `{}`)
	// It is 9:00 in Berlin. Each redemption is 7 hours and some after the one before.
	var ids []string
	for i := range 8 {
		ids = append(ids, w.shop().Redeem("SALE", `,"order":{"amount":`+strconv.Itoa(999+i*111)+`}`).ID)
		w.advance((7*time.Hour + 20*time.Minute).Milliseconds())
	}
	_, err = w.orders.Rollback(t.Context(), w.c, ids[0], &wire.RollbackRequest{})
	w.ok(err)
	w.shop().Declined("GIVEN", `,"order":{"amount":500}`, wire.KeyMissingCustomer)

	got, err := w.reports.CampaignReport(t.Context(), w.c, "Sale", ReportQuery{From: "2027-01-14", To: "2027-01-18"})
	w.ok(err)
	want := map[string]wire.ReportSums{}
	file := w.export("redemption", `"parameters":{"campaign_id":"Sale","fields":["object","date","order.total_applied_discount_amount","order.amount"]}`)
	for _, line := range strings.Split(strings.TrimSpace(file), "\n")[1:] {
		cells := strings.Split(line, ",")
		at, err := time.Parse(time.RFC3339, cells[1])
		w.ok(err)
		if cells[0] != "redemption" {
			continue
		}
		discount, err := strconv.ParseInt(cells[2], 10, 64)
		w.ok(err)
		amount, err := strconv.ParseInt(cells[3], 10, 64)
		w.ok(err)
		day := want[at.In(zone).Format(time.DateOnly)]
		day.Redeemed, day.DiscountAmount, day.OrderAmount = day.Redeemed+1, day.DiscountAmount+discount, day.OrderAmount+amount
		want[at.In(zone).Format(time.DateOnly)] = day
	}
	first, last := want["2027-01-15"], want["2027-01-17"]
	first.Issued, first.HandedOut = 2, 1
	last.RolledBack, last.DiscountReturned, last.OrderReturned, last.Refused = 1, 100, 999, 2
	want["2027-01-15"], want["2027-01-17"] = first, last
	if len(got.Days) != 5 || got.TimeZone != "Europe/Berlin" || len(want) != 3 {
		t.Fatalf("%+v\nof %s", got, file)
	}
	var total wire.ReportSums
	for i := range got.Days {
		d := &got.Days[i]
		if d.ReportSums != want[d.Date] {
			t.Errorf("%s\n got %+v\nwant %+v", d.Date, d.ReportSums, want[d.Date])
		}
		total.Add(&d.ReportSums)
	}
	if got.Total != total || total.Redeemed != 8 {
		t.Errorf("in all %+v, want %+v", got.Total, total)
	}
}

// Without this a question for a day that there is not is answered with another one, or one for ten
// years reads for minutes.
func TestDaysOfAReport(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Sale", "", "")
	f := func(from, to, want string) {
		t.Helper()
		got, err := w.reports.CampaignReport(t.Context(), w.c, "Sale", ReportQuery{From: from, To: to})
		if err != nil {
			if bootstraptest.KeyOf(err) != want {
				t.Errorf("%s to %s: %v, want %s", from, to, err, want)
			}
			return
		}
		if days := got.Days[0].Date + " " + got.Days[len(got.Days)-1].Date + " " + strconv.Itoa(len(got.Days)); days != want {
			t.Errorf("%s to %s: %s, want %s", from, to, days, want)
		}
	}
	f("", "", "2026-12-17 2027-01-15 30")
	f("2027-01-15", "", "2027-01-15 2027-01-15 1")
	f("2027-02-28", "2027-03-01", "2027-02-28 2027-03-01 2")
	f("2027-02-30", "", wire.KeyInvalidQueryParams)
	f("2027-01-16", "2027-01-15", wire.KeyInvalidQueryParams)
	f("2026-01-01", "2027-02-04", "2026-01-01 2027-02-04 400")
	f("2026-01-01", "2027-02-05", wire.KeyQueryTooLarge)
}

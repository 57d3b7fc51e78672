package test

import (
	"fmt"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestReportIntervals(t *testing.T) {
	w := newWorld(t, 1) // starts at 2027-01-15T08:00Z, which is 13:45 in Kathmandu
	_, err := w.access.UpdateProject(t.Context(), w.c, bootstraptest.Decode[wire.ProjectUpdate](t, `{"time_zone":"Asia/Kathmandu"}`))
	w.ok(err)
	w.shop().TenPercent("Sale", "", `,"redemption":{"quantity":2}`)
	w.shop().Add("Sale", "SALE", `{}`)
	const order = `,"order":{"amount":1000}`
	w.shop().Redeem("SALE", order)
	w.advance((15 * time.Minute).Milliseconds())
	w.shop().Redeem("SALE", order)
	w.shop().Declined("SALE", order, wire.KeyQuantityExceeded) // one validation and one redemption

	// want is an error key, or the row count and each active row's redemptions/declines.
	for _, c := range []struct{ interval, from, to, want string }{
		{"minute", "", "", "30 08:00=1/0 08:15=1/2"},
		{"minute", "2027-01-15T08:00:30Z", "2027-01-15T08:15:00Z", "15 08:00=1/0"},
		{"minute", "2027-01-15T09:01:00+01:00", "2027-01-15T08:15:01Z", "15 08:15=1/2"},
		{"minute", "2027-01-15T01:36:00Z", "", "400 08:00=1/0 08:15=1/2"},
		{"minute", "2027-01-15T01:35:00Z", "", wire.KeyQueryTooLarge},
		{"hour", "2027-01-15", "2027-01-15", "24 07:15=1/0 08:15=1/2"},
		{"day", "2027-01-14", "", "2 2027-01-15=2/2"},
		{"month", "", "", "30 2027-01-01=2/2"},
		{"month", "2027-01-15", "2027-02-01", "2 2027-01-15=2/2"},
		{"month", "2026-12-20", "2027-01-14", "2"},
		{"week", "", "", wire.KeyInvalidQueryParams},
		{"hour", "18:00", "", wire.KeyInvalidQueryParams},
		{"hour", "2027-01-16", "2027-01-15", wire.KeyInvalidQueryParams},
	} {
		report, err := w.reports.CampaignReport(t.Context(), w.c, "Sale", ReportQuery{Interval: c.interval, From: c.from, To: c.to})
		if got := summarizeReport(report, err); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func summarizeReport(report *wire.CampaignReport, err error) string {
	if err != nil {
		return bootstraptest.KeyOf(err)
	}
	summary := fmt.Sprint(len(report.Days))
	for _, row := range report.Days {
		label := row.Date
		if row.Start != 0 {
			label = time.UnixMilli(int64(row.Start)).UTC().Format("15:04")
		}
		if row.Redeemed+row.Refused > 0 {
			summary += fmt.Sprintf(" %s=%d/%d", label, row.Redeemed, row.Refused)
		}
	}
	return summary
}

func TestLimitUsageReportsItsPeriod(t *testing.T) {
	w := newWorld(t, 1)
	w.shop().TenPercent("Sale", `,"limits":[{"scope":"per_campaign","period":"month","redemptions":5}]`, "")
	summary, err := w.reports.CampaignSummary(t.Context(), w.c, "Sale")
	w.ok(err)
	start := time.Date(2027, time.January, 1, 0, 0, 0, 0, time.UTC)
	if got := summary.Limits[0]; int64(got.From) != start.UnixMilli() || int64(got.Until) != start.AddDate(0, 1, 0).UnixMilli() {
		t.Errorf("got %v to %v, want January", got.From, got.Until)
	}
}

package test

import (
	"context"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a shop in Budapest gets days that end at one in the morning, from the first day on: in
// its limits, lists and reports.
func TestDaysUseTimeZoneOfNewDirectory(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { c.TimeZone = "Europe/Budapest" })
	ctx := context.Background()
	const begins = "2027-01-15T23:00:00.000Z" // 16 January in Budapest
	w.at(epoch + 15*time.Hour.Milliseconds() + 60_000)
	project, err := w.access.Project(ctx, w.c)
	if w.ok(err); project.TimeZone != "Europe/Budapest" {
		t.Fatalf("the project is in %s", project.TimeZone)
	}
	w.shop().Create("EARLY", `{"discount":{"type":"PERCENT","percent_off":10},"start_date":"2027-02-01"}`)
	w.shop().Declined("EARLY", "", "voucher_not_active")
	w.shop().Redeem("EARLY", `,"dry":true,"now":"2027-02-01"`)
	if rows := w.refusalCounts(RefusalCountQuery{Step: "day", Operation: wire.OperationRedemption}).Data; len(rows) != 1 || rows[0].Time.String() != begins {
		t.Errorf("refusals by day: %+v", rows)
	}
	if at := wire.Day(2027, 1, 16).In(w.domain.ProjectZone(&w.c), false).String(); at != begins {
		t.Errorf("a day of a question begins at %s", at)
	}
	for all := 0; all == 0; { // lists follow with a delay
		list, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{})
		w.ok(err)
		all = len(list.Data)
	}
	for day, want := range map[string]int{"2027-01-16": 1, "2027-01-17": 0} {
		list, err := w.vouchers.Vouchers(ctx, w.c, VoucherQuery{Page: Page{Filters: `{"created_at":{"conditions":{"$after":["` + day + `"]}}}`}})
		if w.ok(err); len(list.Data) != want {
			t.Errorf("vouchers after %s: %d, want %d", day, len(list.Data), want)
		}
	}
	key, err := w.access.CreateKey(ctx, w.c, bootstraptest.Decode[wire.APIKeyCreate](t, `{"name":"till","expires_at":"2027-01-31"}`))
	if w.ok(err); key.ExpiresAt.String() != "2027-01-31T23:00:00.000Z" {
		t.Errorf("the last day of a key ends at %s", key.ExpiresAt)
	}

	_, err = w.access.CreateProject(ctx, w.c, &wire.ManagedProjectPut{Name: "outlet", Timezone: wire.Some("Europe/Buda")})
	w.wants(err, wire.KeyInvalidPayload)
	if _, err := Open(Config{Dir: "other", FS: w.fs, TimeZone: "Europe/Buda"}); err == nil {
		t.Error("a directory was made in a time zone that there is none")
	}
}

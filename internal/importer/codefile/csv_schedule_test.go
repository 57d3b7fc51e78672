package codefile

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a code works on other days or at other hours than somebody has said.
func TestInformalDaysAndHours(t *testing.T) {
	f := func(set func(*csvRow, string) *wire.FieldError, cell, want string) {
		t.Helper()
		row := &csvRow{out: new(wire.VoucherImport)}
		got := "refused"
		if set(row, cell) == nil {
			if got = fmt.Sprint(row.out.ValidityDayOfWeek); row.out.ValidityHours != nil {
				got = fmt.Sprint(row.out.ValidityHours.Daily)
			}
		}
		if got != want {
			t.Errorf("%q: %s, want %s", cell, got, want)
		}
	}
	f(csvDays, "Tuesdays only", "[2]")
	f(csvDays, "weekends", "[0 6]")
	f(csvDays, "le week-end", "[0 6]")
	f(csvDays, "Mon-Thu", "[1 2 3 4]")
	f(csvDays, "Fri to Mon", "[0 1 5 6]")
	f(csvDays, "de lunes a viernes", "[1 2 3 4 5]")
	f(csvDays, "sáb y dom", "[0 6]")
	f(csvDays, "not Saturday", "[0 1 2 3 4 5]")
	f(csvDays, "weekdays except Friday", "[1 2 3 4]")
	f(csvDays, "1,3", "[1 3]")
	f(csvDays, "daily", "[]")
	f(csvDays, "do", "refused")
	f(csvDays, "Mon-", "refused")
	f(csvDays, "7", "refused")
	f(csvDays, "Tuesday mornings", "refused")
	f(csvHours, "3pm-5pm", "[{15:00 17:00 []}]")
	f(csvHours, "3-5pm", "[{15:00 17:00 []}]")
	f(csvHours, "9 to 5pm", "[{09:00 17:00 []}]")
	f(csvHours, "14h-17h30", "[{14:00 17:30 []}]")
	f(csvHours, "22:00-24:00, 00:00-02:00", "[{22:00 00:00 []} {00:00 02:00 []}]")
	f(csvHours, "22:00-02:00", "refused")
	f(csvHours, "9-5", "refused")
	f(csvHours, "9:75-11", "refused")
	f(csvHours, "9 or 11", "refused")
}

package codefile

import (
	"slices"
	"testing"
	"time"
)

// Without it: a list that went through a spreadsheet is put into an order in which nothing happened.
func TestDatesOfAColumnAreReadAlike(t *testing.T) {
	f := func(problems string, want []string, cells ...string) {
		t.Helper()
		times, open := ParseDates(cells, time.UTC)
		var got []string
		for _, at := range times {
			got = append(got, at.String())
		}
		if open != problems || !slices.Equal(got, want) {
			t.Errorf("%q: %q, %q", cells, got, open)
		}
	}
	f("", []string{"2026-11-23T10:00:00.500Z", "2026-11-23T09:00:00.000Z"}, "2026-11-23T10:00:00.500Z", "2026-11-23T10:00:00+01:00")
	f("", []string{"2026-11-05T10:00:00.000Z", "2026-11-23T00:00:00.000Z", ""}, "05/11/2026 10:00", "23/11/2026", "never")
	f("", []string{"2026-05-11T00:00:00.000Z", "2026-11-23T00:00:00.000Z", ""}, "05/11/2026", "11/23/2026", "")
	f(`"05/11/2026" is an ambiguous date`, []string{"", ""}, "05/11/2026", "06/11/2026")
	f("", []string{"2026-11-05T21:57:00.000Z"}, "5.11.2026 21:57")
	f("", []string{"2025-12-12T00:00:00.000Z", "2025-05-05T00:00:00.000Z"}, "12/12/2025", "05/05/2025")
	f(`"03/04/2025" is an ambiguous date`, []string{"", "", ""}, "28/11/2025", "11/28/2025", "03/04/2025")
}

package orders

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
)

func TestFastPathsAgreeWithGeneralParsers(t *testing.T) {
	t.Parallel()
	for cell, fast := range map[string]bool{"0": true, "7": true, "012.5": true, "12.05": true, "999999999999.99": true,
		"": false, "1.": false, ".5": false, "1.250": false, "1,25": false, "-1": false, "1.2.3": false, "99999999999999999999": false} {
		got, ok := plainCents(cell)
		want, problem := new(File).major(cell, "GBP")
		if ok != fast || ok && (got != want || problem != "") {
			t.Errorf("plainCents(%q) = %d, %v; want %d, %v", cell, got, ok, want, fast)
		}
	}
	zone, err := time.LoadLocation("Europe/London")
	if err != nil {
		t.Fatal(err)
	}
	for cell, fast := range map[string]bool{"2011-02-01 08:23:00": true, "2011-03-27 01:30:00": true, "2011-10-30 01:30:00": true,
		"2011-07-01T08:23:00.5+02:00": true, "2011-02-30 08:23:00": false, "1900-01-01 00:00:00": false, "2011-02-01": false, "01-02-2011 08:23:00": false} {
		got, ok := plainTime(cell, zone)
		want, _ := codefile.ParseDates([]string{cell}, zone)
		if ok != fast || ok && got != want[0] {
			t.Errorf("plainTime(%q) = %v, %v; want %v, %v", cell, got, ok, want[0], fast)
		}
	}
}

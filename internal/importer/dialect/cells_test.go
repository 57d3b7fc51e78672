package dialect

import "testing"

// Without this a coupon works a day longer than in the shop, since somebody has opened the file in a spreadsheet and
// saved it again.
func TestStartOfDayIsPreserved(t *testing.T) {
	for cell, want := range map[string]string{
		"2031-06-30": "2031-06-30T00:00:00", "30.06.2031": "30.06.2031 00:00:00", "30 Jun 2031": "30 Jun 2031 00:00:00", "48029": "2031-06-30T00:00:00",
		"2031-06-30 10:00:00": "2031-06-30T10:00:00", "1924991999": "2030-12-31T23:59:59Z",
	} {
		if got := normalizeTime(cell, true); got != want {
			t.Errorf("%s: %s, want %s", cell, got, want)
		}
	}
	if got := normalizeTime("30.06.2031", false); got != "30.06.2031" {
		t.Errorf("the last day is %s", got)
	}
}

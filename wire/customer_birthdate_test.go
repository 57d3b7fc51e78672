package wire

import (
	"testing"

	"github.com/scrip-engine/scrip/internal/text/datetext"
)

// Without this a birthdate is kept as text that no rule about age can read, or as another day.
func TestBirthdatesOfFiles(t *testing.T) {
	for cell, want := range map[string]string{
		"1990-12-31": "1990-12-31", "31.12.1990": "1990-12-31", "31/12/1990": "1990-12-31", "12/31/1990": "1990-12-31", "7.3.1985": "1985-03-07",
		"31 Dec 1990": "1990-12-31", "1990-12-31T00:00:00Z": "1990-12-31", "04/04/1990": "1990-04-04", "0000-00-00": "",
		"04/05/1990": "!", "31.12.90": "!", "31.02.1990": "!", "adult": "!",
	} {
		got, problem := datetext.Birthdate(cell, "")
		if problem != "" {
			got = "!"
		}
		if got != want {
			t.Errorf("%s: %q (%s), want %q", cell, got, problem, want)
		}
	}
}

// Without it a customer whose shop writes days as its country does never gets her birthday code.
func TestBirthdateFormats(t *testing.T) {
	for text, want := range map[string]string{
		"1990-12-23": "1990-12-23", "23.12.1990": "1990-12-23", "12/23/1990": "1990-12-23", "": "",
		"1990-12-22T23:00:00Z": "1990-12-22T23:00:00Z", // another day in Budapest
		"05/06/1990":           "05/06/1990",           // two days
		"in spring":            "in spring",
	} {
		for _, c := range []Customer{{Birthdate: text}, {Birthday: text}} {
			if got := c.Born(); got != want {
				t.Errorf("%q: %q", text, got)
			}
		}
	}
}

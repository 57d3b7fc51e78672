package spelling

import (
	"testing"
	"time"
)

// Without this numbers of a shop in Japan or Egypt are refused, although they have one meaning.
func TestASCII(t *testing.T) {
	for text, want := range map[string]string{
		"": "", "12.50": "12.50", "１２．５０": "12.50", "٣٢٫٥٠": "32.50", "१०％": "10%", "ｔｒｕｅ": "true", "Grüße": "Grüße", "2027年": "2027年",
	} {
		if got := ASCII(text); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

// Without this customer 31 is called 31.0, and cannot use his code.
func TestWhole(t *testing.T) {
	for text, want := range map[string]string{"31.0": "31", "31": "31", "31.00": "31.00", ".0": ".0", "v1.0": "v1.0", "1.5.0": "1.5.0", "": ""} {
		if got := Whole(text); got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

// Without this a spreadsheet that was set to another language locks cards, or opens them.
func TestYesNo(t *testing.T) {
	for text, want := range map[string][2]bool{
		"TRUE": {true, true}, " WAHR ": {true, true}, "ＴＲＵＥ": {true, true}, "1": {true, true}, "1.0": {true, true}, "0.0": {false, true}, "1.5": {}, "FALSCH": {false, true}, "0": {false, true},
		"": {}, " ": {}, "maybe": {}, "true false": {}, "2": {},
	} {
		if yes, ok := YesNo(text); yes != want[0] || ok != want[1] {
			t.Errorf("%q: %t, %t, want %t", text, yes, ok, want)
		}
	}
}

// Without this a code ends at another minute, since somebody saved the file in a spreadsheet that showed numbers.
func TestSheetTime(t *testing.T) {
	for text, want := range map[string]string{
		"46392": "2027-01-05", "46392.0": "2027-01-05", "46568.9166666667": "2027-06-30T22:00:00", "46568,91667": "2027-06-30T22:00:00",
		"46752.999988426": "2027-12-31T23:59:59", "46752.99999": "2027-12-31T23:59:59", "46752.5": "2027-12-31T12:00:00", "46752.375": "2027-12-31T09:00:00",
		"46568.92": "", "12.50": "", "20270630": "", "1814400000": "", "46568.91.2": "", "46568.": "2027-06-30", "-46568": "", ".5": "", "": "",
	} {
		at, timed, ok := SheetTime(text)
		got := at.Format(time.DateOnly)
		if timed {
			got = at.Format("2006-01-02T15:04:05")
		}
		if !ok {
			got = ""
		}
		if got != want {
			t.Errorf("%s: %s, want %s", text, got, want)
		}
	}
}

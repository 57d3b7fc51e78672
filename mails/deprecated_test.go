package mails

import (
	"testing"
	"time"
)

func TestDeprecatedTime(t *testing.T) {
	t.Parallel()
	at := time.Date(2026, time.March, 4, 5, 6, 0, 0, time.UTC)
	for language, want := range map[string]string{
		"en": "4 March 2026, 05:06 UTC",
		"de": "04.03.2026, 05:06 Uhr (UTC)",
		"fr": "2026-03-04 05:06 UTC",
	} {
		if got := Time(language, at); got != want {
			t.Errorf("%s: got %q, want %q", language, got, want)
		}
	}
}

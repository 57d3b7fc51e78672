package clock

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// Without it: a clock that is set wrong in a test looks as if the process had lived through that time,
// and whatever guards against a jump is never tried.
func TestAWrongClockJumps(t *testing.T) {
	file := filepath.Join(t.TempDir(), "by")
	for _, by := range []time.Duration{time.Hour, -90 * time.Second} {
		before := skewedNow(file)
		if err := os.WriteFile(file, []byte(by.String()), 0o600); err != nil {
			t.Fatal(err)
		}
		after := skewedNow(file)
		if lived := after.Sub(before); lived < 0 || lived > time.Minute {
			t.Errorf("%v: the process has lived through %v", by, lived)
		}
		if wrong := after.Round(0).Sub(before.Round(0)); (wrong - by).Abs() > time.Minute {
			t.Errorf("the clock jumped by %v, want %v", wrong, by)
		}
		if err := os.Remove(file); err != nil {
			t.Fatal(err)
		}
	}
}

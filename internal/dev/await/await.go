package await

import (
	"os"
	"testing"
	"time"
)

const (
	// hangs is far longer than any wait on a loaded machine.
	hangs     = 5 * time.Minute
	lookAgain = 10 * time.Millisecond
)

// Max returns the wait timeout. SCRIP_WAIT_MAX overrides it, as in mutation tests.
func Max() time.Duration {
	if most, err := time.ParseDuration(os.Getenv("SCRIP_WAIT_MAX")); err == nil {
		return most
	}
	return hangs
}

// Until polls until the condition is true. It must be called from the test's goroutine.
func Until(t testing.TB, what string, holds func() bool) {
	t.Helper()
	over, tick := time.After(Max()), time.NewTicker(lookAgain)
	defer tick.Stop()
	for !holds() {
		select {
		case <-tick.C:
		case <-over:
			t.Fatalf("waited in vain for %s", what)
		}
	}
}

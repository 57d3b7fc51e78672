package await

import (
	"os"
	"testing"
	"time"
)

const (
	// defaultTimeout is far longer than any wait on a loaded machine.
	defaultTimeout = 5 * time.Minute
	pollInterval   = 10 * time.Millisecond
)

// Max returns the wait timeout. SCRIP_WAIT_MAX overrides it, as in mutation tests.
func Max() time.Duration {
	if timeout, err := time.ParseDuration(os.Getenv("SCRIP_WAIT_MAX")); err == nil {
		return timeout
	}
	return defaultTimeout
}

// Until polls until the condition is true. It must be called from the test's goroutine.
func Until(t testing.TB, description string, cond func() bool) {
	t.Helper()
	deadline, tick := time.After(Max()), time.NewTicker(pollInterval)
	defer tick.Stop()
	for !cond() {
		select {
		case <-tick.C:
		case <-deadline:
			t.Fatalf("waited in vain for %s", description)
		}
	}
}

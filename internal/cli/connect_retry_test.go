package cli

import (
	"testing"
	"time"
)

// Without it a command that is told to wait half a minute for a server that is started again gives up after three
// seconds.
func TestAWrittenTimeoutIsWaitedFor(t *testing.T) {
	t.Parallel()
	waits := func(written bool) (sum time.Duration) {
		retry := retryFor(30*time.Second, written)
		for wait := retry.WaitMin; retry.Attempts > 1; retry.Attempts-- {
			sum, wait = sum+wait, min(2*wait, retry.WaitMax)
		}
		return sum
	}
	if written, not := waits(true), waits(false); written < 30*time.Second || not > 5*time.Second {
		t.Errorf("it tries for %s where a time is written, else for %s", written, not)
	}
}

package node

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// Without it: what is refused in the background fills the log hundreds of times a second.
func TestRetryBackoff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := newRetrySchedule()
		tries := 0
		for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(time.Millisecond) { // sleep: of the clock that the test has to itself
			if r.due() {
				tries++
				r.record(context.Canceled)
			}
		}
		if tries != 9 { // after 0, 0.25, 0.75, 1.75, 3.75, 7.75, 15.75, 30.75 and 45.75
			t.Errorf("%d attempts in a minute", tries)
		}
		if r.record(nil); !r.due() {
			t.Error("it waits after a success")
		}
	})
}

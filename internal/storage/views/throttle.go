package views

import (
	"time"

	"github.com/scrip-engine/scrip/internal/storage/pace"
)

// Followers are throttled to protect redemption latency on small machines.
//
// While a journal grows faster than busyRate, its follower pauses after each time slice, so that
// all followers together use a share of one core. The share rises from shareMin to a full core at a
// lag of behindMax records or behindTime. Lag is unbounded only if a full core cannot keep up.
// A larger lag would delay the checkouts that must read an order or a customer's history.
// There are no pauses while a caller is in WaitFor or the existence filter is loading.
const (
	busyRate   = pace.BusyRate
	slice      = 500 * time.Microsecond
	shareMin   = 0.25 // of one core
	behindMax  = 100_000
	behindTime = 3 * time.Second
	// restMin is the minimum pause once caught up, which amortizes cold CPU caches over more
	// records.
	restMin = 20 * time.Millisecond
	// restMax caps the pause after a preempted slice.
	restMax = 50 * time.Millisecond
	// rateWindow is the measurement window for journal growth.
	rateWindow = 100 * time.Millisecond
)

// throttle computes pauses from a journal's growth rate. The follower's goroutine owns it.
type throttle struct {
	followers  int  // number sharing the CPU budget
	alwaysBusy bool // see Config.AlwaysBusy

	since time.Time
	last  uint64  // sequence of the newest record at since
	rate  float64 // records a second, in the window before
}

// observe samples the journal's length.
func (t *throttle) observe(now time.Time, last uint64) {
	if t.since.IsZero() || last < t.last {
		t.since, t.last, t.rate = now, last, 0
		return
	}
	if passed := now.Sub(t.since); passed >= rateWindow {
		t.rate = float64(last-t.last) / passed.Seconds()
		t.since, t.last = now, last
	}
}

func (t *throttle) busy() bool {
	if t.alwaysBusy {
		return t.rate > 0
	}

	return t.rate > busyRate
}

// rest returns the pause after a slice, given the lag in records. It is 0 under light load.
func (t *throttle) rest(worked time.Duration, behind uint64) time.Duration {
	if !t.busy() {
		return 0
	}
	lag := max(float64(behind)/behindMax, float64(behind)/t.rate/behindTime.Seconds())
	share := (shareMin + (1-shareMin)*min(1, lag)) / float64(t.followers)
	if lag >= 1 {
		share = 1
	}
	rest := time.Duration(float64(worked) * (1 - share) / share)
	if behind == 0 {
		rest = max(rest, restMin)
	}
	return min(rest, restMax)
}

package bench

import (
	"errors"
	"fmt"
	"time"
)

// Arrivals is the arrival process of an open loop.
type Arrivals uint8

// Arrival processes.
const (
	// Poisson arrivals are independent of each other, as customers are.
	Poisson Arrivals = iota
	// Constant arrivals are evenly spaced.
	Constant
	// Bursts come BurstSize at once, with the same mean rate.
	Bursts
)

var arrivalNames = []string{"poisson", "constant", "burst"}

// String returns the name in flags and reports.
func (a Arrivals) String() string { return arrivalNames[a] }

// ParseArrivals reads a name.
func ParseArrivals(name string) (Arrivals, error) {
	for i, n := range arrivalNames {
		if n == name {
			return Arrivals(i), nil
		}
	}
	return 0, fmt.Errorf("arrivals: %q must be poisson, constant or burst", name)
}

// Load describes the request rate and concurrency.
type Load struct {
	// Connections to the target, or callers in process, all lanes together.
	Connections int
	// Threads of the generator, one loop each.
	Threads int
	// Rate is the mean arrival rate per second; 0 selects a closed loop.
	Rate float64
	// Arrivals and BurstSize shape an open loop.
	Arrivals  Arrivals
	BurstSize int
	// Requests limits the number of arrivals; 0 is unlimited.
	Requests int64
	// WarmUp comes first and is not measured (B5).
	WarmUp, Duration time.Duration
	// Timeout bounds the wait for a response, after which the connection is closed.
	Timeout time.Duration
	// Grace is the time allowed to drain requests after Duration.
	Grace time.Duration
	// Patience is the longest wait for a connection before an arrival is dropped; 0 is unlimited.
	Patience time.Duration
	// RetryAfter is a connection's backoff after a shed request; 0 disables it.
	RetryAfter time.Duration
	// Seed of the arrivals.
	Seed uint64
}

// Open reports whether the load is an open loop.
func (l *Load) Open() bool { return l.Rate > 0 }

// Check validates the load.
func (l *Load) Check() error {
	var errs []error
	if l.Connections < 1 || l.Connections > ConnectionsMax {
		errs = append(errs, fmt.Errorf("connections: %d is not between 1 and %d", l.Connections, ConnectionsMax))
	}
	if l.Threads < 1 || l.Threads > ThreadsMax || l.Threads > max(1, l.Connections) {
		errs = append(errs, fmt.Errorf("threads: %d must be between 1 and %d, with at most one per connection", l.Threads, ThreadsMax))
	}
	if l.Rate < 0 || l.Rate > 1e9 {
		errs = append(errs, fmt.Errorf("rate: %g is not between 0 and 10^9 per second", l.Rate))
	}
	if l.Open() && l.Arrivals == Bursts && l.BurstSize < 1 {
		errs = append(errs, errors.New("burst: must be at least 1"))
	}
	if l.Duration <= 0 || l.WarmUp < 0 || (l.Duration+l.WarmUp).Seconds() > secondsMax {
		errs = append(errs, fmt.Errorf("duration: %v after %v of warm-up is not within a day", l.Duration, l.WarmUp))
	}
	if l.Timeout <= 0 || l.Grace < 0 || l.Requests < 0 {
		errs = append(errs, errors.New("timeout, grace and requests: a value is below its minimum"))
	}
	return errors.Join(errs...)
}

// share returns the load of one lane of several.
func (l *Load) share(lane, lanes int) Load {
	part := *l
	part.Connections = l.Connections / lanes
	if lane < l.Connections%lanes {
		part.Connections++
	}
	part.Rate = l.Rate / float64(lanes)
	part.Requests = l.Requests / int64(lanes)
	if int64(lane) < l.Requests%int64(lanes) {
		part.Requests++
	}
	part.Seed = mix(l.Seed + uint64(lane) + 1)
	return part
}

package pace

import (
	"sync"
	"sync/atomic"
	"time"
)

const (
	// BusyRate is the growth of a journal, in records a second, above which a node is busy.
	BusyRate = 2000

	// loadWindow is short, because a task runs at full speed until the first one has passed.
	loadWindow = 20 * time.Millisecond
)

var isSlowedDown atomic.Bool

// AssumeBusy makes any growth count as busy, until restore is called. It is for counting instructions:
// Valgrind slows a server to about BusyRate, so the count would depend on the speed of the machine.
func AssumeBusy() (restore func()) {
	isSlowedDown.Store(true)

	return func() { isSlowedDown.Store(false) }
}

// IsBusyRate reports whether a node is busy if a journal grows by this many records a second.
func IsBusyRate(rate float64) bool {
	if isSlowedDown.Load() {
		return rate > 0
	}

	return rate > BusyRate
}

// Load reports whether a node is busy. It is safe for concurrent use.
type Load struct {
	records func() uint64

	mu     sync.Mutex
	since  time.Time
	before uint64 // records at since
	isBusy bool
}

// NewLoad returns the load of journals that have a total number of records.
func NewLoad(records func() uint64) *Load {
	return &Load{records: records, since: time.Now(), before: records()}
}

// IsBusy reports whether the journals grew faster than BusyRate in the last window.
func (l *Load) IsBusy() bool {
	l.mu.Lock()
	defer l.mu.Unlock()

	passed := time.Since(l.since)
	if passed < loadWindow {
		return l.isBusy
	}

	records := l.records()
	grown := records - min(l.before, records)

	l.isBusy = IsBusyRate(float64(grown) / passed.Seconds())
	l.since, l.before = time.Now(), records

	return l.isBusy
}

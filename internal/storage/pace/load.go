package pace

import (
	"sync"
	"time"
)

const (
	// BusyRate is the growth of a journal, in records a second, above which a node is busy.
	BusyRate = 2000

	// loadWindow is short, because a task runs at full speed until the first one has passed.
	loadWindow = 20 * time.Millisecond
)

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

	l.isBusy = float64(grown) > BusyRate*passed.Seconds()
	l.since, l.before = time.Now(), records

	return l.isBusy
}

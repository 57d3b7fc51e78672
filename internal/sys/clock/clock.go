package clock

import (
	"sync"
	"time"
)

// Clock is a time source that is safe for concurrent use. Readings may go backward.
type Clock interface {
	// Now returns the current time, in any zone. A system clock includes a monotonic reading, which
	// is needed to detect jumps.
	Now() time.Time
	// UnixMilli returns Now in Unix milliseconds, the unit of log entries, records and responses.
	UnixMilli() int64
}

// System is the clock of the machine. Its zero value is ready.
type System struct{}

// Now returns the machine's time. Time.UTC would take the monotonic reading from it.
func (System) Now() time.Time { return now() }

// UnixMilli returns the machine's time in milliseconds.
func (System) UnixMilli() int64 { return now().UnixMilli() }

// Since is time.Since on the System clock, for comparisons with times that the engine stamped.
func Since(t time.Time) time.Duration { return now().Sub(t) }

// Until is time.Until on the System clock.
func Until(t time.Time) time.Duration { return t.Sub(now()) }

// Ahead is the System clock, advanced by a duration.
type Ahead time.Duration

// Now implements Clock.
func (a Ahead) Now() time.Time { return now().Add(time.Duration(a)) }

// UnixMilli implements Clock.
func (a Ahead) UnixMilli() int64 { return a.Now().UnixMilli() }

// Fake is a manually controlled clock. Create it with NewFake.
type Fake struct {
	mu  sync.Mutex
	now time.Time // guarded by mu
}

// NewFake returns a clock set to start.
func NewFake(start time.Time) *Fake { return &Fake{now: start.UTC()} }

// NewFakeMilli is like NewFake, but takes Unix milliseconds.
func NewFakeMilli(start int64) *Fake { return NewFake(time.UnixMilli(start)) }

// Now returns the time that was last set.
func (f *Fake) Now() time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.now
}

// UnixMilli returns the time that was last set, in milliseconds.
func (f *Fake) UnixMilli() int64 { return f.Now().UnixMilli() }

// Set moves the clock to t, which may be in the past.
func (f *Fake) Set(t time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.now = t.UTC()
}

// Advance moves the clock by d, backwards if d is negative, and returns the new
// time.
func (f *Fake) Advance(d time.Duration) time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.now = f.now.Add(d)
	return f.now
}

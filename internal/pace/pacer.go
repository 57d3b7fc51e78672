package pace

import "time"

const (
	workSlice  = 500 * time.Microsecond
	restFactor = 3

	// restMax bounds the rest after a slice that was preempted, or that waited for the disk.
	restMax = 20 * time.Millisecond
)

// Pacer limits one goroutine to a quarter of a core and of the disk, in short slices.
type Pacer struct {
	mayRest func() bool
	resumed time.Time
}

// New returns a pacer that rests after each slice for which mayRest returns true.
func New(mayRest func() bool) *Pacer { return &Pacer{mayRest: mayRest, resumed: time.Now()} }

// Always is the condition of work that is never urgent.
func Always() bool { return true }

// RestIfDue rests once a slice is used up.
func (p *Pacer) RestIfDue() {
	worked := time.Since(p.resumed)
	if worked < workSlice {
		return
	}

	if p.mayRest() {
		time.Sleep(min(restFactor*worked, restMax))
	}

	p.resumed = time.Now()
}

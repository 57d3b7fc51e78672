package pace

import "time"

const (
	workSlice = 500 * time.Microsecond

	// sharesPerCore is the inverse of the part of a core that paced tasks use together.
	sharesPerCore = 4

	// restMax bounds the rest of a single task after a slice that was preempted, or that waited for the disk.
	restMax = 20 * time.Millisecond
)

// Pacer limits one goroutine to its part of a Share, in short slices.
type Pacer struct {
	share   *Share
	mayRest func() bool
	resumed time.Time
}

// New returns a pacer with a share of its own.
func New(mayRest func() bool) *Pacer { return new(Share).NewPacer(mayRest) }

// Always is the condition of work that is never urgent.
func Always() bool { return true }

// RestIfDue rests once a slice is used up.
func (p *Pacer) RestIfDue() {
	worked := time.Since(p.resumed)
	if worked < workSlice {
		return
	}

	isUrgent := !p.mayRest()
	parts := p.share.divide(p, isUrgent)

	if !isUrgent {
		time.Sleep(restAfter(worked, parts))
	}

	p.resumed = time.Now()
}

// restAfter returns the rest that limits a task to one of a share's parts. With two parts, a task has an
// eighth of a core: it rests for 7 ms after a slice of 1 ms.
func restAfter(worked time.Duration, parts int) time.Duration {
	period := worked * time.Duration(parts*sharesPerCore)

	return min(period-worked, time.Duration(parts)*restMax)
}

package bench

import "math/rand/v2"

// pacer schedules open-loop arrivals, in nanoseconds since the start. It reads no clock.
type pacer struct {
	load    *Load
	rng     *rand.Rand
	mean    float64 // nanoseconds between arrivals
	exact   float64 // of the next arrival
	ofBurst int     // arrivals issued in this burst
	left    int64   // -1 if unlimited
	end     int64
}

func newPacer(l *Load) *pacer {
	p := &pacer{load: l, rng: rand.New(rand.NewPCG(l.Seed, 0)), mean: 1e9 / l.Rate, left: -1, end: int64(l.WarmUp + l.Duration)}
	if l.Requests > 0 {
		p.left = l.Requests
	}
	if l.Arrivals == Poisson {
		p.exact = p.rng.ExpFloat64() * p.mean
	}
	return p
}

func (p *pacer) finished() bool { return p.left == 0 || int64(p.exact) >= p.end }

func (p *pacer) next() int64 { return int64(p.exact) }

// take consumes the next arrival and returns its due time. Floating point avoids accumulating
// rounding error.
func (p *pacer) take() int64 {
	due := int64(p.exact)
	if p.left > 0 {
		p.left--
	}
	switch p.load.Arrivals {
	case Poisson:
		p.exact += p.rng.ExpFloat64() * p.mean
	case Constant:
		p.exact += p.mean
	case Bursts:
		if p.ofBurst++; p.ofBurst == p.load.BurstSize {
			p.ofBurst = 0
			p.exact += p.mean * float64(p.load.BurstSize)
		}
	}
	return due
}

// arrivalQueue is a bounded, growable ring of arrivals waiting for a connection.
type arrivalQueue struct {
	ring  []int64
	head  int
	count int
	max   int
}

func (w *arrivalQueue) push(due int64) bool {
	if w.count == len(w.ring) {
		if w.count >= w.max {
			return false
		}
		bigger := make([]int64, min(w.max, max(1024, 2*len(w.ring))))
		n := copy(bigger, w.ring[w.head:])
		copy(bigger[n:], w.ring[:w.head])
		w.ring, w.head = bigger, 0
	}
	at := w.head + w.count
	if at >= len(w.ring) {
		at -= len(w.ring)
	}
	w.ring[at] = due
	w.count++
	return true
}

func (w *arrivalQueue) pop() (int64, bool) {
	if w.count == 0 {
		return 0, false
	}
	due := w.ring[w.head]
	if w.head++; w.head == len(w.ring) {
		w.head = 0
	}
	w.count--
	return due, true
}

package serial

import (
	"context"
	"runtime"
	"runtime/pprof"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Goroutine is the value of the metric label "goroutine", and of the profile label "serial".
type Goroutine string

// Each Raft group has one of each goroutine on every node, except that only shards have views.
const (
	Log   Goroutine = "log"
	Apply Goroutine = "apply"
	Views Goroutine = "views"

	// ViewsCommit writes what Views has projected, when there is enough load to do both at once.
	ViewsCommit Goroutine = "views_commit"
)

// Meters collects the meters of one kind of goroutine. Different kinds can share a registry.
type Meters struct {
	prometheus.Collector

	goroutine Goroutine
	busy      *prometheus.CounterVec
}

// NewMeters returns a collector without meters.
func NewMeters(goroutine Goroutine) *Meters {
	busy := prometheus.NewCounterVec(prometheus.CounterOpts{
		Namespace: "scrip", Subsystem: "serial", Name: "busy_seconds_total",
		Help: "Seconds that a goroutine through which every write passes was working. Its rate is the utilization, " +
			"and the highest one limits throughput. Waiting for a sync of the log does not count.",
		ConstLabels: prometheus.Labels{"goroutine": string(goroutine)},
	}, []string{"group"})

	return &Meters{Collector: busy, goroutine: goroutine, busy: busy}
}

// For returns a meter for the goroutine of a Raft group.
func (m *Meters) For(group string) *Meter {
	return &Meter{
		labels: pprof.WithLabels(context.Background(), pprof.Labels("serial", string(m.goroutine))),
		busy:   m.busy.WithLabelValues(group),
	}
}

// Meter counts the time between Start and Stop, and labels it in CPU profiles. It belongs to one
// goroutine, and does not allocate.
type Meter struct {
	labels context.Context
	busy   prometheus.Counter
	began  time.Time
}

// Start begins a period of work.
func (m *Meter) Start() {
	pprof.SetGoroutineLabels(m.labels)
	m.began = time.Now()
}

// Exclude deducts a wait within the current period.
func (m *Meter) Exclude(waited time.Duration) { m.began = m.began.Add(waited) }

// Stop ends a period of work.
func (m *Meter) Stop() {
	m.busy.Add(max(0, time.Since(m.began)).Seconds())
	Unlabel()
}

// Yield lets other goroutines run, without counting their time.
func (m *Meter) Yield() {
	m.Stop()
	runtime.Gosched()
	m.Start()
}

// Unlabel removes the profile labels of the calling goroutine. One that a serial goroutine has started
// inherits them, and would count as serial work.
func Unlabel() { pprof.SetGoroutineLabels(context.Background()) }

package declinelog

import (
	"errors"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// metrics is updated on flush, not by Note.
type metrics struct {
	recordedTotal          *prometheus.CounterVec
	redemptions, validates prometheus.Counter
	folded, lost           prometheus.Counter
	flushSeconds           prometheus.Histogram
	failures               prometheus.Counter
	diskBytes              prometheus.Gauge
	overwritten            prometheus.CounterFunc
}

func newMetrics(r *Recorder) *metrics {
	before := r.rings.dropped() // by earlier runs
	opts := func(name, help string) prometheus.Opts {
		return prometheus.Opts{Namespace: "scrip", Subsystem: "refusals", Name: name, Help: help}
	}
	counter := func(name, help string) prometheus.Counter {
		return prometheus.NewCounter(prometheus.CounterOpts(opts(name, help)))
	}
	m := &metrics{
		recordedTotal: prometheus.NewCounterVec(prometheus.CounterOpts(
			opts("noted_total", "Declined codes noted, by operation; delayed by up to one flush.")), []string{"operation"}),
		folded: counter("folded_total", "Declines folded into campaign 0 because too many campaigns declined codes at once."),
		lost:   counter("lost_total", "Declines lost at the limit of distinct counters and not counted elsewhere."),
		flushSeconds: prometheus.NewHistogram(prometheus.HistogramOpts{Namespace: "scrip", Subsystem: "refusals",
			Name: "flush_seconds", Help: "Seconds that one flush of the counters took.",
			// From a fast fsync to about the log's stall limit.
			Buckets: prometheus.ExponentialBuckets(100e-6, 2, 17)}),
		failures:  counter("flush_failures_total", "Failures to flush; the counters stay in memory until one succeeds."),
		diskBytes: prometheus.NewGauge(prometheus.GaugeOpts(opts("disk_bytes", "Bytes of the counters' files."))),
		overwritten: prometheus.NewCounterFunc(prometheus.CounterOpts(
			opts("overwritten_records_total", "Records overwritten in the ring by newer ones.")),
			func() float64 { return float64(r.rings.dropped() - before) }),
	}
	m.redemptions = m.recordedTotal.WithLabelValues(Redemption.String())
	m.validates = m.recordedTotal.WithLabelValues(Validation.String())
	return m
}

// register registers with reg, which may be nil.
func (m *metrics) register(reg prometheus.Registerer) error {
	if reg == nil {
		return nil
	}
	var errs []error
	for _, c := range []prometheus.Collector{m.recordedTotal, m.folded, m.lost, m.flushSeconds, m.failures, m.diskBytes, m.overwritten} {
		errs = append(errs, reg.Register(c))
	}
	return errors.Join(errs...)
}

func (m *metrics) recorded(op Operation, n uint64) {
	switch op {
	case Redemption:
		m.redemptions.Add(float64(n))
	case Validation:
		m.validates.Add(float64(n))
	}
}

func (m *metrics) overflowed(folded, lost uint64) {
	m.folded.Add(float64(folded))
	m.lost.Add(float64(lost))
}

func (m *metrics) flushed(took time.Duration, err error) {
	m.flushSeconds.Observe(took.Seconds())
	if err != nil {
		m.failures.Inc()
	}
}

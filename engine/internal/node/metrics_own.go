package node

import (
	"github.com/prometheus/client_golang/prometheus"
)

// Metrics holds the node-level collectors.
type Metrics struct {
	// See stamp.go.
	clockRefused, clockAccepted prometheus.Counter
	// See archive.go.
	archiving       prometheus.Observer
	archiveFailures prometheus.Counter
	archiveRepairs  prometheus.Counter
	differing       *prometheus.GaugeVec // see digests.go
	backupFailures  prometheus.Counter
}

func newMetrics(reg prometheus.Registerer) *Metrics {
	if reg == nil {
		reg = prometheus.NewRegistry()
	}
	counter := func(name, help string) prometheus.Counter {
		c := prometheus.NewCounter(prometheus.CounterOpts{Name: "scrip_engine_" + name, Help: help})
		reg.MustRegister(c)
		return c
	}
	archiving := prometheus.NewHistogram(prometheus.HistogramOpts{Name: "scrip_engine_seal_seconds",
		Help:    "Seconds from the first record of a segment until it is durable in the history and archived.",
		Buckets: prometheus.ExponentialBuckets(1e-3, 2, 18)})
	reg.MustRegister(archiving)
	return &Metrics{
		clockRefused: counter("clock_refused_total",
			"Log entries refused with clock_jump because the clock jumped ahead by more than an hour."),
		clockAccepted: counter("clock_accepted_total", "Forward clock jumps accepted by an operator."),
		archiving:     archiving,
		archiveFailures: counter("seal_failures_total",
			"Failures to archive journal records. Archiving is retried."),
		archiveRepairs: counter("archive_repairs_total",
			"Damaged or missing archive segments that this node has repaired."),
		backupFailures: counter("backup_failures_total",
			"Failures to update the continuous backup. Updates are retried."),
		differing: newDiffering(reg),
	}
}

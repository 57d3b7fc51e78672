package raftstore

import (
	"errors"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/sys/serial"
)

// metrics holds a host's collectors. groupMetrics resolves the group label once, to keep lookups
// off the hot path.
type metrics struct {
	batchCommands     *prometheus.HistogramVec
	batchBytes        *prometheus.HistogramVec
	queueSeconds      *prometheus.HistogramVec
	fsyncSeconds      *prometheus.HistogramVec
	applySeconds      *prometheus.HistogramVec
	cutSeconds        *prometheus.HistogramVec
	snapshotSeconds   *prometheus.HistogramVec
	snapshotBytes     *prometheus.GaugeVec
	snapshotFailures  *prometheus.CounterVec
	snapshotsRejected *prometheus.CounterVec
	installs          *prometheus.CounterVec
	readIndexes       *prometheus.CounterVec
	unknown           *prometheus.CounterVec
	rejected          *prometheus.CounterVec
	leaderChanges     *prometheus.CounterVec
	oldestWrite       prometheus.Gauge
	slowWrites        prometheus.Counter
	logMeters         *serial.Meters
	applyMeters       *serial.Meters
}

type groupMetrics struct {
	batchCommands, batchBytes, queueSeconds         prometheus.Observer
	fsyncSeconds, applySeconds, snapshotSeconds     prometheus.Observer
	cutSeconds                                      prometheus.Observer
	snapshotBytes                                   prometheus.Gauge
	snapshotFailures, readIndexes, unknown, refused prometheus.Counter
	leaderChanges, snapshotsRefused, installs       prometheus.Counter
	log, apply                                      *serial.Meter
}

// Buckets. Seconds from 50 µs, a fast fsync, to 10 s, the stall limit.
var (
	secondsBuckets = prometheus.ExponentialBuckets(50e-6, 2, 18)
	countBuckets   = prometheus.ExponentialBuckets(1, 2, 11)
	bytesBuckets   = prometheus.ExponentialBuckets(64, 4, 8)
)

// newMetrics registers with reg, which may be nil.
func newMetrics(reg prometheus.Registerer) (*metrics, error) {
	label := []string{"group"}
	hist := func(name, help string, buckets []float64) *prometheus.HistogramVec {
		return prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Namespace: "scrip", Subsystem: "raftstore", Name: name, Help: help, Buckets: buckets}, label)
	}
	counter := func(name, help string) *prometheus.CounterVec {
		return prometheus.NewCounterVec(prometheus.CounterOpts{
			Namespace: "scrip", Subsystem: "raftstore", Name: name, Help: help}, label)
	}
	m := &metrics{
		batchCommands:   hist("batch_commands", "Commands per log entry.", countBuckets),
		batchBytes:      hist("batch_bytes", "Log entry size in bytes.", bytesBuckets),
		queueSeconds:    hist("queue_seconds", "Seconds that an entry's first command waited to be proposed (queue stage).", secondsBuckets),
		fsyncSeconds:    hist("log_fsync_seconds", "Duration of a synced log append in seconds (log stage).", secondsBuckets),
		applySeconds:    hist("apply_seconds", "Time to apply an entry in seconds (apply stage).", secondsBuckets),
		cutSeconds:      hist("cut_seconds", "Seconds that applying was paused to capture a snapshot.", secondsBuckets),
		snapshotSeconds: hist("image_seconds", "Time to write a snapshot in seconds.", secondsBuckets),
		snapshotBytes: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Namespace: "scrip", Subsystem: "raftstore", Name: "image_bytes", Help: "Size of the latest snapshot in bytes."}, label),
		snapshotFailures:  counter("image_failures_total", "Failures to persist a snapshot."),
		snapshotsRejected: counter("images_refused_total", "Snapshots refused for lack of disk space above the watermark. The log grows until one succeeds."),
		installs:          counter("images_installed_total", "Snapshots installed from the leader because this node fell behind."),
		readIndexes:       counter("proofs_total", "Proofs of leadership (read indexes) required for in-memory reads."),
		unknown:           counter("unknown_total", "Entries with an unknown outcome, which callers must retry."),
		rejected:          counter("refused_total", "Proposals refused because the queue was full."),
		leaderChanges:     counter("leader_changes_total", "Leader changes in which this node gained or lost leadership."),
		oldestWrite: prometheus.NewGauge(prometheus.GaugeOpts{Namespace: "scrip", Subsystem: "raftstore", Name: "oldest_write_seconds",
			Help: "Age in seconds of the oldest pending file operation at the last watchdog check. The process exits at the stall limit."}),
		slowWrites: prometheus.NewCounter(prometheus.CounterOpts{Namespace: "scrip", Subsystem: "raftstore", Name: "slow_writes_total",
			Help: "Writes and other file operations that took more than half of the stall limit."}),
		logMeters:   serial.NewMeters(serial.Log),
		applyMeters: serial.NewMeters(serial.Apply),
	}
	if reg == nil {
		return m, nil
	}
	var errs []error
	for _, c := range []prometheus.Collector{
		m.batchCommands, m.batchBytes, m.queueSeconds, m.fsyncSeconds, m.applySeconds, m.cutSeconds, m.snapshotSeconds,
		m.snapshotBytes, m.snapshotFailures, m.snapshotsRejected, m.installs, m.readIndexes, m.unknown, m.rejected, m.leaderChanges, m.oldestWrite, m.slowWrites,
		m.logMeters, m.applyMeters,
	} {
		errs = append(errs, reg.Register(c))
	}
	return m, errors.Join(errs...)
}

func (m *metrics) group(name string) *groupMetrics {
	return &groupMetrics{
		batchCommands:    m.batchCommands.WithLabelValues(name),
		batchBytes:       m.batchBytes.WithLabelValues(name),
		queueSeconds:     m.queueSeconds.WithLabelValues(name),
		fsyncSeconds:     m.fsyncSeconds.WithLabelValues(name),
		applySeconds:     m.applySeconds.WithLabelValues(name),
		cutSeconds:       m.cutSeconds.WithLabelValues(name),
		snapshotSeconds:  m.snapshotSeconds.WithLabelValues(name),
		snapshotBytes:    m.snapshotBytes.WithLabelValues(name),
		snapshotFailures: m.snapshotFailures.WithLabelValues(name),
		snapshotsRefused: m.snapshotsRejected.WithLabelValues(name),
		installs:         m.installs.WithLabelValues(name),
		readIndexes:      m.readIndexes.WithLabelValues(name),
		unknown:          m.unknown.WithLabelValues(name),
		refused:          m.rejected.WithLabelValues(name),
		leaderChanges:    m.leaderChanges.WithLabelValues(name),
		log:              m.logMeters.For(name),
		apply:            m.applyMeters.For(name),
	}
}

package views

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/journal"
)

// collector computes metrics at scrape time, adding no cost to projection.
type collector struct {
	v                                     *Views
	lagRecords, lagSeconds, seq, bytes, n *prometheus.Desc
	upgrade, readErrors                   *prometheus.Desc
}

func newCollector(v *Views) *collector {
	desc := func(name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc(prometheus.BuildFQName("scrip", "views", name), help, labels, nil)
	}
	return &collector{
		v:          v,
		lagRecords: desc("lag_records", "Journal records not yet indexed by the views.", "shard"),
		lagSeconds: desc("lag_seconds", "Lag of the views behind the journal, in seconds of replicated time.", "shard"),
		seq:        desc("watermark_seq", "Sequence number of the latest indexed journal record.", "shard"),
		bytes:      desc("disk_bytes", "Size of the views on disk in bytes."),
		n:          desc("rebuilds_total", "Rebuilds of the views."),
		upgrade:    desc("upgrade_remaining_records", "Journal records that a background upgrade of the views has yet to index."),
		readErrors: desc("read_errors_total", "Errors in reading the journal, which the views retry.", "shard"),
	}
}

// Describe implements prometheus.Collector.
func (c *collector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.lagRecords, c.lagSeconds, c.seq, c.bytes, c.n, c.upgrade, c.readErrors} {
		ch <- d
	}
	for _, f := range c.v.followers {
		for _, meters := range f.meters {
			meters.Describe(ch)
		}
	}
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(ch chan<- prometheus.Metric) {
	c.v.mu.RLock()
	defer c.v.mu.RUnlock()
	if c.v.closed || c.v.db == nil {
		return
	}
	gauge := func(d *prometheus.Desc, value float64, labels ...string) {
		ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...)
	}
	for i, f := range c.v.followers {
		label := strconv.Itoa(i)
		seq, stamp := c.v.Watermark(i)
		records, millis := f.lag(seq, stamp)
		gauge(c.lagRecords, float64(records), label)
		gauge(c.lagSeconds, float64(millis)/1000, label)
		gauge(c.seq, float64(seq), label)
		ch <- prometheus.MustNewConstMetric(c.readErrors, prometheus.CounterValue, float64(f.stall.failures.Load()), label)
		for _, meters := range f.meters {
			meters.Collect(ch)
		}
	}
	gauge(c.upgrade, float64(c.v.recordsToUpgrade()))
	gauge(c.bytes, float64(c.v.db.Metrics().DiskSpaceUsage()))
	ch <- prometheus.MustNewConstMetric(c.n, prometheus.CounterValue, float64(c.v.rebuilds.Load()))
}

// lag is how far the view is behind the journal, in records and milliseconds.
func (f *follower) lag(seq uint64, stamp int64) (records uint64, millis int64) {
	last := f.src.LastSeq()
	var rec journal.Record
	if last <= seq || !f.src.Record(last, &rec) {
		return 0, 0
	}
	if seq == 0 {
		var oldest journal.Record
		if f.src.Record(1, &oldest) {
			stamp = oldest.Stamp
		}
	}
	return last - seq, rec.Stamp - stamp
}

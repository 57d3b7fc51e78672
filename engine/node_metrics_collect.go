package engine

import (
	"math"
	"strconv"
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard/tables"
)

// collector reads component sizes and queue depths at scrape time, so they cost nothing otherwise.
// It locks one slot at a time, just long enough to read a few lengths.
type collector struct {
	e *Engine

	mu   sync.RWMutex
	open bool // guarded by mu; components are safe to read

	codes, records, logical, live, budget, tables *prometheus.Desc
	liveCodes, retiredCodes, retiredLag           *prometheus.Desc
	bloomKeys, filterFill, filterRate             *prometheus.Desc
	lag, queue                                    *prometheus.Desc
	diskFree, diskMark, fences, jobs, catalog     *prometheus.Desc
	retained                                      *prometheus.Desc
	clock, timeAhead, timeLeapt                   *prometheus.Desc
	history                                       historyDescs
	health                                        healthDescs
	cluster                                       clusterDescs
	limits                                        limitDescs
}

func newCollector(e *Engine) *collector {
	desc := func(subsystem, name, help string, labels ...string) *prometheus.Desc {
		return prometheus.NewDesc(prometheus.BuildFQName("scrip", subsystem, name), help, labels, nil)
	}
	return &collector{
		e:            e,
		codes:        desc("shard", "codes", "Codes ever issued, deleted ones included.", "shard"),
		liveCodes:    desc("shard", "live_codes", "Codes in memory: all that are not retired.", "shard"),
		retiredCodes: desc("shard", "retired_codes", "Codes that were moved from memory to disk.", "shard"),
		retiredLag:   desc("shard", "retired_index_lag_slots", "Slots, of 4,096, whose newest retired codes are not indexed yet.", "shard"),
		records:      desc("shard", "journal_records", "Records in the journal.", "shard"),
		logical:      desc("shard", "logical_bytes", "Bytes counted against the memory budget; identical on every replica.", "shard"),
		live:         desc("shard", "arena_bytes", "Bytes of the arena in use.", "shard"),
		budget:       desc("shard", "budget_bytes", "Bytes of the memory budget, above which writes are rejected with capacity.", "shard"),
		tables:       desc("shard", "table_bytes", "Bytes of memory by table.", "shard", "table"),
		bloomKeys:    desc("filter", "keys", "Keys in the Bloom filter of codes (approximate).", "shard"),
		filterFill:   desc("filter", "fill_ratio", "Share of the filter's bits that are set, as a ratio from 0 to 1.", "shard"),
		filterRate: desc("filter", "false_positive_ratio",
			"Estimated ratio, from 0 to 1, of unknown codes that pass the filter; 1 while it is incomplete.", "shard"),
		lag: desc("engine", "replicated_time_lag_seconds",
			"Seconds since the last applied timestamp; grows while there are no writes.", "group"),
		queue:    desc("engine", "queue_commands", "Commands waiting to be proposed.", "group"),
		diskFree: desc("engine", "disk_free_bytes", "Bytes free on the data disk, including the reserve file; NaN if unknown."),
		diskMark: desc("engine", "disk_low_bytes", "Free bytes below which writes are rejected with disk_full."),
		fences:   desc("engine", "pending_fences", "Fences pending: catalog changes that shards have not acknowledged."),
		jobs:     desc("engine", "active_jobs", "Jobs that have not finished."),
		clock: desc("engine", "clock_ahead_seconds",
			"Seconds by which the clock is ahead of the other nodes or, on a single node, of the monotonic clock. Above 1 (3600 on a single node), writes are rejected with clock_jump."),
		timeAhead: desc("engine", "replicated_time_ahead_seconds",
			"Seconds by which replicated time, which governs expiration and reservations, is ahead of this node's clock."),
		timeLeapt: desc("engine", "replicated_time_leapt_seconds",
			"Seconds by which replicated time advanced at startup."),
		catalog:  desc("catalog", "state_bytes", "Bytes of catalog state (approximate)."),
		retained: desc("catalog", "retained_bytes", "Bytes of superseded rules, tiers, programs and settings that are kept for refunds and points."),
		history:  describeHistory(desc),
		health:   describeHealth(desc),
		cluster:  describeCluster(desc),
		limits:   describeLimits(desc),
	}
}

func (c *collector) begin() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.open = true
}

// close waits for running scrapes and stops further reads of the components.
func (c *collector) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.open = false
}

// Describe implements prometheus.Collector.
func (c *collector) Describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{c.codes, c.liveCodes, c.retiredCodes, c.retiredLag, c.records, c.logical, c.live, c.budget, c.tables, c.bloomKeys,
		c.filterFill, c.filterRate, c.lag, c.queue, c.diskFree, c.diskMark, c.fences, c.jobs, c.catalog, c.retained, c.clock, c.timeAhead, c.timeLeapt,
		c.limits.used, c.limits.max} {
		ch <- d
	}
	c.history.describe(ch)
	c.health.describe(ch)
	c.cluster.describe(ch)
}

// Collect implements prometheus.Collector.
func (c *collector) Collect(ch chan<- prometheus.Metric) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	gauge := func(d *prometheus.Desc, value float64, labels ...string) {
		ch <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value, labels...)
	}
	c.health.state(gauge, c.e, c.open)
	if !c.open {
		return
	}
	now := c.e.core.Clock.UnixMilli()
	host := c.e.core.Host.Status()
	for i := range host.Groups {
		c.group(gauge, &host.Groups[i], now)
	}
	c.cluster.collect(ch, gauge, c.e.node.Nodes, &host, now)
	for _, g := range c.e.core.Shards {
		c.shard(gauge, g)
	}
	c.history.collectRemote(gauge, c.e.node.ArchiveStatus())
	free := math.NaN() // so that unknown does not alert as full
	if c.e.node.Disk.Known.Load() {
		free = float64(c.e.node.Disk.Free.Load())
	}
	gauge(c.diskFree, free)
	gauge(c.diskMark, float64(c.e.node.Disk.Mark))
	ahead, _ := c.e.node.Stamper.Status()
	gauge(c.clock, float64(ahead)/1000)
	_, last, leapt := c.e.node.ReplicatedTime()
	gauge(c.timeAhead, float64(max(0, last-now))/1000)
	gauge(c.timeLeapt, float64(leapt)/1000)
	v := c.e.core.Catalog.View().At(now)
	c.limits.collect(gauge, c.e, v)
	gauge(c.fences, float64(len(v.PendingFences())))
	gauge(c.jobs, float64(len(v.ActiveJobs())))
	gauge(c.catalog, float64(v.Bytes()))
	gauge(c.retained, float64(v.RetainedBytes()))
	c.health.collect(ch, gauge, c.e, v, &host)
}

type gaugeFunc func(d *prometheus.Desc, value float64, labels ...string)

func (c *collector) group(gauge gaugeFunc, s *raftstore.GroupStatus, now int64) {
	lag := 0.0
	if s.LastStamp > 0 {
		lag = max(0, float64(now-s.LastStamp)/1000)
	}
	gauge(c.lag, lag, s.Name)
	gauge(c.queue, float64(s.QueueCommands), s.Name)
}

func (c *collector) shard(gauge gaugeFunc, g *core.ShardGroup) {
	label := strconv.Itoa(g.Index)
	m := g.State.Memory()
	gauge(c.codes, float64(m.Codes), label)
	gauge(c.liveCodes, float64(m.Codes-m.Retired), label)
	gauge(c.retiredCodes, float64(m.Retired), label)
	gauge(c.retiredLag, float64(g.Retired.Behind()), label)
	gauge(c.records, float64(m.Records), label)
	gauge(c.logical, float64(m.Logical), label)
	gauge(c.live, float64(m.Live), label)
	gauge(c.budget, float64(m.Budget), label)
	c.history.collect(gauge, g, label)
	for table, n := range tableBytes(&m) {
		gauge(c.tables, float64(n), label, table)
	}
	f := g.Bloom.Filter.Stats()
	gauge(c.bloomKeys, float64(f.Keys), label)
	gauge(c.filterFill, f.Fill, label)
	gauge(c.filterRate, f.EstimatedFalsePositive, label)
}

func tableBytes(m *tables.Memory) map[string]int64 {
	t := &m.Tables
	return map[string]int64{"codes": t.Codes, "sides": t.Extras, "customers": t.Customers, "uses": t.Uses,
		"journal": t.Journal, "indexes": t.Indexes}
}

package engine

import (
	"cmp"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/engine/internal/access"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// On-call metrics: readiness, backup health, brute-force attempts and nearly exhausted budgets.

// Mutually exclusive node states.
const (
	stateStarting = "starting"
	stateReady    = "ready"
	stateNotReady = "not_ready" // no leader, or far behind it
	stateRecovery = "recovery"
	stateDraining = "draining"
)

var nodeStates = [...]string{stateStarting, stateReady, stateNotReady, stateRecovery, stateDraining}

type healthDescs struct {
	states, build, backup, backupLag, checked, from, warnings, snapshot, used, overLimit, guesses, rejected *prometheus.Desc
}

func describeHealth(desc func(subsystem, name, help string, labels ...string) *prometheus.Desc) healthDescs {
	return healthDescs{
		states: desc("engine", "state", "State of the node: 1 for the current state.", "state"),
		build:  desc("engine", "build_info", "Info about the build: 1 for the running version.", "version"),
		backup: desc("engine", "backup_time_seconds", "Time of the latest backup in Unix seconds; 0 if there is none."),
		backupLag: desc("engine", "backup_behind_seconds",
			"Seconds by which the continuous backup (--backup-to) lags; 0 if it is disabled or another node writes it."),
		checked: desc("engine", "backup_checked_time_seconds",
			"Newest verified restore point of the continuous backup, in Unix seconds; 0 before the first verification."),
		from: desc("engine", "backup_from_time_seconds",
			"First moment after the latest gap in the continuous backup, in Unix seconds, reported for at least a day; 0 if there was no gap."),
		warnings: desc("engine", "backup_warnings",
			"Warnings about the continuous backup, 1 per reason: it shares the data disk, its destination changed, "+
				"another server writes there, segments are missing, verification failed, or the server started without --backup-to.", "reason"),
		snapshot: desc("engine", "snapshot_time_seconds",
			"Time covered by the latest snapshot, in Unix seconds; 0 if there is none.", "group"),
		used: desc("engine", "campaign_limit_used_ratio",
			"Highest usage ratio, from 0 to 1, of a campaign-wide limit, for the campaigns closest to their limits.", "campaign", "name"),
		overLimit: desc("engine", "campaign_over_limit_time_seconds",
			"Time of the last over-limit sale that this process recorded, in Unix seconds, for the campaigns that had one most recently.", "campaign", "name"),
		rejected: desc("engine", "refused_changes",
			"1 while this node rejects all changes, including redemptions, with disk_full or capacity.", "error"),
		guesses: desc("engine", "key_unknown_codes_total", "Unknown codes requested per API key, for the keys with the highest counts.", "key"),
	}
}

func (d *healthDescs) describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{d.states, d.build, d.backup, d.backupLag, d.checked, d.from, d.warnings, d.snapshot, d.used, d.overLimit, d.guesses, d.rejected} {
		ch <- d
	}
}

// state reports the node's state, even during startup.
func (d *healthDescs) state(gauge gaugeFunc, e *Engine, open bool) {
	now := stateStarting
	if e.core.ShuttingDown.Load() {
		now = stateDraining
	} else if open {
		now = stateNotReady
		if ready, _ := e.node.Ready(); ready {
			now = stateReady
		} else if e.node.Recovery != nil {
			now = stateRecovery
		}
	}
	for _, name := range nodeStates {
		value := 0.0
		if name == now {
			value = 1
		}
		gauge(d.states, value, name)
	}
	gauge(d.build, 1, e.node.Settings.Version)
}

func (d *healthDescs) collect(ch chan<- prometheus.Metric, gauge gaugeFunc, e *Engine, v catalog.View, host *raftstore.HostStatus) {
	backup, _ := e.node.BackupState.Status()
	noted := node.LoadBackupRecord(v)
	gauge(d.backup, float64(max(noted.At, backup.Until))/1000)
	checked, from := wire.Time(0), wire.Time(0)
	if n := noted.Kept; n != nil && n.To == e.node.Settings.Backup.To {
		checked, from = n.Checked, n.From
	}
	gauge(d.checked, float64(checked)/1000)
	gauge(d.from, float64(from)/1000)
	gauge(d.backupLag, float64(e.node.BackupState.Behind(e.core.Clock.UnixMilli()))/1000)
	warnings := e.node.BackupState.Warnings()
	for _, reason := range node.BackupWarnings {
		value := 0.0
		if warnings[reason] != "" {
			value = 1
		}
		gauge(d.warnings, value, reason)
	}
	now, _ := e.node.WriteRejection()
	for _, key := range [...]string{wire.KeyDiskFull, wire.KeyCapacity} {
		value := 0.0
		if key == now {
			value = 1
		}
		gauge(d.rejected, value, key)
	}
	for _, g := range host.Groups {
		at := int64(0)
		if len(g.Snapshots) > 0 {
			at = g.Snapshots[0].Stamp
		}
		gauge(d.snapshot, float64(at)/1000, g.Name)
	}
	for _, c := range e.campaignsNearLimit(v) {
		gauge(d.used, c.used, c.id, c.name)
	}
	d.collectOverLimit(gauge, e, v)
	for key, n := range e.access.Attempts.Keys.Top() {
		ch <- prometheus.MustNewConstMetric(d.guesses, prometheus.CounterValue, float64(n), key)
	}
}

// collectOverLimit reports the sales without a campaign, or of a deleted one, under empty labels.
func (d *healthDescs) collectOverLimit(gauge gaugeFunc, e *Engine, v catalog.View) {
	var unnamed int64

	for _, sale := range e.redemption.Metrics.RecentOverLimitSales() {
		if c := v.Campaign(sale.Campaign); c != nil {
			gauge(d.overLimit, float64(sale.At)/1000, c.ID, c.Name)
		} else {
			unnamed = max(unnamed, sale.At)
		}
	}

	gauge(d.overLimit, float64(unnamed)/1000, "", "")
}

type campaignUsage struct {
	id, name string
	used     float64
}

// campaignsNearLimit returns the campaigns closest to a limit. An unnamed placeholder keeps the result
// non-empty.
func (e *Engine) campaignsNearLimit(v catalog.View) []campaignUsage {
	all := []campaignUsage{{}}
	for _, p := range v.Projects() {
		end := len(all) + limitedCampaignsMax

		for c := range v.LiveCampaigns(p.Ordinal) {
			if len(c.Limits) > 0 && c.Active && len(all) < end {
				all = append(all, campaignUsage{c.ID, c.Name, e.maxLimitUsage(p, c)})
			}
		}
	}
	slices.SortStableFunc(all, func(a, b campaignUsage) int { return cmp.Compare(b.used, a.used) })
	return all[:min(len(all), access.TopSeriesMax)]
}

// limitedCampaignsMax keeps a scrape to some milliseconds per project.
const limitedCampaignsMax = 2 * catalog.LiveTiersMax

// maxLimitUsage returns the highest usage ratio of any campaign-wide limit, including reservations.
func (e *Engine) maxLimitUsage(p *catalog.Project, c *catalog.Campaign) (highest float64) {
	state, zone := e.core.Shards[0].State, e.domain.ZoneOf(p, c)
	for i := range c.Limits {
		l := offerterms.LimitAt(&c.Limits[i], state.Now(), zone)
		if l.Scope != wire.ScopePerCampaign {
			continue
		}
		m := state.LookTakes(nil, c.Ordinal, []shard.Take{e.domain.UsageFor(l, &tables.CodeView{Campaign: c.Ordinal}, "")}, coupon.ID{}, coupon.Hash{})[0]
		highest = max(highest, float64(m.Used+m.Reserved)/float64(l.Most))
	}
	return min(highest, 1)
}

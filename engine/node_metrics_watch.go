package engine

import (
	"cmp"
	"slices"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/engine/internal/people"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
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

type watchDescs struct {
	states, build, backup, kept, checked, from, warnings, snapshot, used, guesses, refused *prometheus.Desc
}

func describeWatch(desc func(room, name, help string, labels ...string) *prometheus.Desc) watchDescs {
	return watchDescs{
		states: desc("engine", "state", "State of the node: 1 for the current state.", "state"),
		build:  desc("engine", "build_info", "Info about the build: 1 for the running version.", "version"),
		backup: desc("engine", "backup_time_seconds", "Time of the latest backup in Unix seconds; 0 if there is none."),
		kept: desc("engine", "backup_behind_seconds",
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
			"Highest usage ratio, from 0 to 1, of a campaign-wide limit, for the campaigns closest to their limits.", "campaign"),
		refused: desc("engine", "refused_changes",
			"1 while this node rejects all changes, including redemptions, with disk_full or capacity.", "error"),
		guesses: desc("engine", "key_unknown_codes_total", "Unknown codes requested per API key, for the keys with the highest counts.", "key"),
	}
}

func (w *watchDescs) describe(ch chan<- *prometheus.Desc) {
	for _, d := range []*prometheus.Desc{w.states, w.build, w.backup, w.kept, w.checked, w.from, w.warnings, w.snapshot, w.used, w.guesses, w.refused} {
		ch <- d
	}
}

// state reports the node's state, even during startup.
func (w *watchDescs) state(gauge gaugeFunc, e *Engine, open bool) {
	now := stateStarting
	if e.core.Leaving.Load() {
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
		gauge(w.states, value, name)
	}
	gauge(w.build, 1, e.node.Settings.Version)
}

func (w *watchDescs) collect(ch chan<- prometheus.Metric, gauge gaugeFunc, e *Engine, v catalog.View, host *raftstore.HostStatus) {
	kept, _ := e.node.Kept.Look()
	noted := node.NotedBackup(v)
	gauge(w.backup, float64(max(noted.At, kept.Until))/1000)
	checked, from := wire.Time(0), wire.Time(0)
	if n := noted.Kept; n != nil && n.To == e.node.Settings.Backup.To {
		checked, from = n.Checked, n.From
	}
	gauge(w.checked, float64(checked)/1000)
	gauge(w.from, float64(from)/1000)
	gauge(w.kept, float64(e.node.Kept.Behind(e.core.Clock.UnixMilli()))/1000)
	warnings := e.node.Kept.Warnings()
	for _, reason := range node.BackupWarnings {
		value := 0.0
		if warnings[reason] != "" {
			value = 1
		}
		gauge(w.warnings, value, reason)
	}
	now, _ := e.node.Refuses()
	for _, key := range [...]string{wire.KeyDiskFull, wire.KeyCapacity} {
		value := 0.0
		if key == now {
			value = 1
		}
		gauge(w.refused, value, key)
	}
	for _, g := range host.Groups {
		at := int64(0)
		if len(g.Snapshots) > 0 {
			at = g.Snapshots[0].Stamp
		}
		gauge(w.snapshot, float64(at)/1000, g.Name)
	}
	for _, c := range e.nearTheirEnd(v) {
		gauge(w.used, c.used, c.id)
	}
	for key, n := range e.people.Attempts.Keys.Most() {
		ch <- prometheus.MustNewConstMetric(w.guesses, prometheus.CounterValue, float64(n), key)
	}
}

type usedCampaign struct {
	id   string
	used float64
}

// nearTheirEnd returns the campaigns closest to a limit. An unnamed placeholder keeps the result
// non-empty.
func (e *Engine) nearTheirEnd(v catalog.View) []usedCampaign {
	all := []usedCampaign{{}}
	for _, p := range v.Projects() {
		limited := func(c *catalog.Campaign) bool { return len(c.Limits) > 0 && c.Active }
		q := catalog.Query[catalog.Campaign]{Project: p.Ordinal, Match: limited, Limit: limitedCampaignsMax}
		for _, c := range v.ListCampaigns(q).Items {
			all = append(all, usedCampaign{c.ID, e.usedMost(p, c)})
		}
	}
	slices.SortStableFunc(all, func(a, b usedCampaign) int { return cmp.Compare(b.used, a.used) })
	return all[:min(len(all), people.ShownMost)]
}

// limitedCampaignsMax keeps a scrape to a few milliseconds.
const limitedCampaignsMax = 5000

// usedMost returns the highest usage ratio of any campaign-wide limit, including reservations.
func (e *Engine) usedMost(p *catalog.Project, c *catalog.Campaign) (most float64) {
	state, zone := e.core.Shards[0].State, e.offers.ZoneOf(p, c)
	for i := range c.Limits {
		l := offers.LimitAt(&c.Limits[i], state.Now(), zone)
		if l.Scope != wire.ScopePerCampaign {
			continue
		}
		m := state.LookTakes(nil, c.Ordinal, []shard.Take{e.offers.TakeOf(l, &shard.CodeView{Campaign: c.Ordinal}, "")}, coupon.ID{}, coupon.Hash{})[0]
		most = max(most, float64(m.Used+m.Reserved)/float64(l.Most))
	}
	return min(most, 1)
}

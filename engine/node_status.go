package engine

import (
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Status returns the node's status from memory, without contacting peers.
func (s *Services) Status() Status { return s.engine.status() }

func (e *Engine) status() Status {
	v := e.core.Catalog.View()
	host := e.core.Host.Status()
	ready, reasons := e.node.Ready()
	out := Status{
		Version: e.cfg.Version, NodeID: host.NodeID, ClusterID: host.ClusterID,
		Uptime: e.core.Clock.Now().Sub(e.node.Opened), Ready: ready, Reasons: reasons, Draining: e.core.ShuttingDown.Load(),
		DiskFreeBytes: e.node.Disk.Free.Load(), DiskLowBytes: e.cfg.DiskLowBytes,
		CatalogIndex: v.Index(), ActiveJobs: len(v.ActiveJobs()),
		Campaigns: e.countCampaigns(v), Recovery: e.node.Recovery, ReservedCodes: e.reservedCodes(v),
	}
	_, out.Refuses = e.node.WriteRejection()
	out.Archive, out.ArchiveDamage = e.node.ArchiveStatus(), e.node.ArchiveDamage()
	if backup, runs := e.node.BackupState.Status(); runs {
		out.Backup = &backup
		warnings := e.node.BackupState.Warnings()
		var all []string
		for _, reason := range node.BackupWarnings {
			if text := warnings[reason]; text != "" {
				all = append(all, text)
			}
		}
		if len(all) > 0 {
			backup.Warnings = &all
		}
	}
	for _, g := range host.Groups {
		s := GroupStatus{Name: g.Name, State: g.State, Term: g.Term, CommitIndex: g.CommitIndex, Applied: g.Applied,
			ActiveVersion: g.ActiveVersion, Time: wire.Time(g.LastStamp), Queue: g.QueueCommands, LogBytes: g.LogBytes}
		if n := len(g.Snapshots); n > 0 {
			s.ImageIndex, s.ImageBytes = g.Snapshots[0].Index, g.Snapshots[0].Bytes
		}
		out.Groups = append(out.Groups, s)
	}
	for i, g := range e.core.Shards {
		m := g.State.Memory()

		var seq uint64
		if e.domain.Views.HasReports() {
			seq, _ = e.domain.Views.Watermark(i)
		}

		out.Shards = append(out.Shards, ShardStatus{Name: g.Name(), Codes: m.Codes, RetiredCodes: m.Retired, Records: m.Records,
			LogicalBytes: m.Logical, BudgetBytes: m.Budget, ViewSeq: seq, FilterFill: g.Bloom.Filter.Stats().Fill, TableBytes: tableBytes(&m)})
	}
	return out
}

func (e *Engine) countCampaigns(v catalog.View) (n int) {
	for _, p := range v.Projects() {
		n += v.ListCampaigns(catalog.Query[catalog.Campaign]{Project: p.Ordinal, Limit: 1}).Total
	}
	return n
}

// reservedCodes looks up each reserved word, so its cost is independent of the number of codes.
func (e *Engine) reservedCodes(v catalog.View) (found []string) {
	for _, p := range v.Projects() {
		for _, word := range coupon.ReservedWords() {
			r := e.domain.Resolve(p, word, nil)
			var l shard.Look
			r.Query.Resident = true // a retired code cannot be redeemed
			if e.domain.LookupForDisplay(&r, &l); l.View.Found && !l.View.Deleted {
				found = append(found, string(l.View.Code))
			}
		}
	}
	return found
}

// Status describes a node for operators.
type Status struct {
	Version   string        `json:"version"`
	NodeID    string        `json:"node_id"`
	ClusterID string        `json:"cluster_id"`
	Uptime    time.Duration `json:"uptime_ns"`
	Ready     bool          `json:"ready"`
	// Reasons explains why the node is not ready.
	Reasons  []string `json:"reasons,omitempty"`
	Draining bool     `json:"draining"`
	// Refuses is the reason writes, including redemptions, are being rejected, or "".
	Refuses string `json:"refuses,omitempty"`
	// ArchiveDamage describes unrepaired archive segments and the remedy, or is "".
	ArchiveDamage string `json:"archive_damage,omitempty"`
	// Recovery is the restore point while in recovery mode.
	Recovery *BackupInfo `json:"recovery,omitempty"`
	// Backup is set if this node runs the continuous backup.
	Backup        *KeptBackup `json:"backup,omitempty"`
	DiskFreeBytes uint64      `json:"disk_free_bytes"`
	DiskLowBytes  uint64      `json:"disk_low_bytes"` // the watermark
	CatalogIndex  uint64      `json:"catalog_index"`
	Campaigns     int         `json:"campaigns"`
	ActiveJobs    int         `json:"active_jobs"`
	// ReservedCodes lists codes in coupon.ReservedWords that earlier releases issued, usually
	// because a client meant to call an action.
	ReservedCodes []string      `json:"reserved_codes,omitempty"`
	Groups        []GroupStatus `json:"groups"`
	Shards        []ShardStatus `json:"shards"`
	// Archive describes how much of the archive is on this node.
	Archive ArchiveStatus `json:"archive"`
}

// GroupStatus is one replicated group.
type GroupStatus struct {
	Name          string    `json:"name"`
	State         string    `json:"state"`
	Term          uint64    `json:"term"`
	CommitIndex   uint64    `json:"commit_index"`
	Applied       uint64    `json:"applied"`
	ActiveVersion uint32    `json:"active_version"`
	Time          wire.Time `json:"time"` // replicated
	Queue         int       `json:"queue"`
	LogBytes      int64     `json:"log_bytes"`
	ImageIndex    uint64    `json:"image_index"`
	ImageBytes    int64     `json:"image_bytes"`
}

// ShardStatus reports a shard's size and memory use.
type ShardStatus struct {
	Name         string           `json:"name"`
	Codes        uint32           `json:"codes"` // ever issued
	Records      uint64           `json:"records"`
	LogicalBytes int64            `json:"logical_bytes"`
	BudgetBytes  int64            `json:"budget_bytes"`
	TableBytes   map[string]int64 `json:"table_bytes,omitempty"`
	ViewSeq      uint64           `json:"view_seq"` // the views' journal position; 0 until the reports can be read
	FilterFill   float64          `json:"filter_fill"`
	// RetiredCodes counts those of the Codes that have left memory.
	RetiredCodes uint32 `json:"retired_codes"`
}


package engine

import (
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Status returns the node's status from memory, without contacting peers.
func (s *Services) Status() opsapi.Status { return s.engine.status() }

func (e *Engine) status() opsapi.Status {
	v := e.core.Catalog.View()
	host := e.core.Host.Status()
	ready, reasons := e.node.Ready()
	out := opsapi.Status{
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
		s := opsapi.GroupStatus{Name: g.Name, State: g.State, Term: g.Term, CommitIndex: g.CommitIndex, Applied: g.Applied,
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

		out.Shards = append(out.Shards, opsapi.ShardStatus{Name: g.Name(), Codes: m.Codes, RetiredCodes: m.Retired, Records: m.Records,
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

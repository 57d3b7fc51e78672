package cli

import (
	"cmp"
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type statusCmd struct{ opsConnection }

// Run prints the server's status, and exits with code 7 if it is not ready.
func (c *statusCmd) Run(a *app) error {
	ctx, cancel := context.WithTimeout(a.ctx, opsTimeout)
	defer cancel()
	var s opsapi.Status
	if err := c.call(ctx, http.MethodGet, "/status", nil, &s); err != nil {
		return err
	}
	if err := a.show(s, func(t *table) { showStatus(t, &s) }); err != nil {
		return err
	}
	if !s.Ready {
		e := wire.NewError(wire.KeyUnavailable, "not ready: "+strings.Join(s.Reasons, ", "))
		return &e
	}
	return nil
}

func showStatus(t *table, s *opsapi.Status) {
	t.field("Version", s.Version)
	t.field("Node", s.NodeID)
	t.field("Cluster", s.ClusterID)
	t.field("Up", s.Uptime.Round(time.Second))
	t.field("Ready", yesNo(s.Ready))
	t.field("Draining", yesNo(s.Draining))
	if s.Refuses != "" {
		t.field("Changes", "rejected, including redemptions: "+s.Refuses)
	}
	if s.ArchiveDamage != "" {
		t.field("Archive", s.ArchiveDamage)
	}
	showArchiveStatus(t, &s.Archive)
	if s.Recovery != nil {
		t.field("Recovery", "restored to "+s.Recovery.At.String()+"; see serve --end-recovery")
	}
	if s.Backup != nil {
		showBackupStatus(t, s.Backup)
	}
	t.field("Disk free", humanize.IBytes(s.DiskFreeBytes)+" on this node including the reserve file; writes stop below "+server.ByteSize(s.DiskLowBytes).String())
	t.field("Campaigns", s.Campaigns)
	t.field("Jobs", s.ActiveJobs)
	if len(s.ReservedCodes) > 0 {
		t.field("Named like an action", strings.Join(s.ReservedCodes, ", ")+"; these codes are easy to guess: delete any created by mistake")
	}
	t.blank()
	t.row("GROUP", "STATE", "TERM", "COMMITTED", "APPLIED", "QUEUE", "LOG", "IMAGE")
	for _, g := range s.Groups {
		t.row(g.Name, g.State, g.Term, g.CommitIndex, g.Applied, g.Queue, humanize.IBytes(uint64(max(g.LogBytes, 0))), g.ImageIndex)
	}
	t.blank()
	t.row("SHARD", "CODES", "RECORDS", "MEMORY", "BUDGET", "LIVE CODES", "RETIRED CODES")
	for _, shard := range s.Shards {
		t.row(shard.Name, shard.Codes, shard.Records, humanize.IBytes(uint64(max(shard.LogicalBytes, 0))), humanize.IBytes(uint64(max(shard.BudgetBytes, 0))),
			shard.Codes-shard.RetiredCodes, shard.RetiredCodes)
	}
}

func showArchiveStatus(t *table, a *opsapi.ArchiveStatus) {
	size := func(bytes int64) string { return humanize.IBytes(uint64(max(bytes, 0))) }

	total := a.LocalBytes + a.LocationBytes + a.PeerBytes + a.MissingBytes
	if total == 0 && a.Location == "" {
		return
	}

	text := size(a.LocalBytes) + " of " + size(total)
	if a.LimitBytes > 0 {
		text += " (--archive-cache " + server.ByteSize(a.LimitBytes).String() + ")"
	}
	if a.Location != "" {
		text += "; " + size(a.LocationBytes) + " read from " + a.Location
	}
	if a.PeerBytes > 0 {
		text += "; " + size(a.PeerBytes) + " read from other nodes"
	}
	if a.MissingBytes > 0 {
		text += "; " + size(a.MissingBytes) + " left to copy from " + cmp.Or(a.Origin, "other nodes or the backup")
	}

	t.field("Local archive", text)
	if a.Error != "" {
		t.field("Archive error", a.Error)
	}
}

func showBackupStatus(t *table, k *opsapi.KeptBackup) {
	text := "everything up to " + k.Until.String()
	if k.Until == 0 {
		text = "nothing can be restored from this destination yet"
	}
	if k.Until != 0 && k.From != 0 {
		text = "everything from " + k.From.String() + " up to " + k.Until.String() + "; scrip restore --list shows older restore points"
	}
	if k.Error != "" {
		text += "; not up to date: " + k.Error
	}
	t.field("Backup", text+", in "+k.To)
	if k.Gone != 0 {
		showMissingBackup(t, k.Gone)
	}
	if k.GoneBefore != nil {
		for _, until := range *k.GoneBefore {
			showMissingBackup(t, until)
		}
	}
	if k.Checked != 0 {
		t.field("Backup checked", "everything up to "+k.Checked.String()+" was verified and can be restored")
	}
	if k.Warnings != nil {
		for _, warning := range *k.Warnings {
			t.field("Backup at risk", warning)
		}
	}
}

func showMissingBackup(t *table, until wire.Time) {
	t.field("Previous backup", "the backup up to "+until.String()+" is no longer at this destination. If its disk or a copy is intact, keep it: scrip restore --from can read it")
}

func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

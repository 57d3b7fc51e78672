package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type restoreCmd struct {
	From string       `help:"Backup location: a directory, s3://BUCKET/PREFIX, or the server's --backup-to. If omitted, --reconcile uses a previously restored directory." placeholder:"LOCATION"`
	Data string       `help:"Data directory to create. If it exists, it must be empty or hold an unfinished restore." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	To   restorePoint `help:"Point in time to restore, such as 2026-12-20T17:00:00Z. Requires a continuous backup (--backup-to)." default:"latest" placeholder:"TIME"`

	Cluster string `help:"Cluster ID, if the location has backups of several clusters. See --list or scrip status." placeholder:"ID"`

	List      bool   `help:"List restore points without restoring."`
	Reconcile string `help:"CSV or Excel file of your shop's redemptions, refunds and card top-ups. Entries missing from the restored data are shown, and applied after confirmation." placeholder:"FILE"`
	Project   string `help:"Name or ID of the project to reconcile." default:"default" placeholder:"PROJECT"`
	Yes       bool   `help:"Apply missing entries without confirmation."`

	OnDemand bool `help:"Leave old orders in the backup, so that the server can start sooner. It copies them while it sells, and needs access to --from until then."`

	DiskLow server.ByteSize `help:"Minimum free disk space, as for scrip serve. Below it, restore warns and reconciliation applies nothing." default:"512MiB" env:"SCRIP_DISK_LOW"`

	Erasures []string `help:"Erasure list newer than the backup's: the file, or its data or backup directory. Repeatable. Required for a one-off backup." placeholder:"PATH" sep:"none" xor:"erasures"`

	WithoutErasures bool `help:"Restore a one-off backup without a newer erasure list. Customers erased and API keys revoked since the backup come back." xor:"erasures"`

	server.BucketSettings
}

// Run restores a data directory, including its API keys, and prints the restore point. Later writes
// are lost (P2), except erasures: those on the backup's list or a supplied one are reapplied at the
// first start.
func (c *restoreCmd) Run(a *app) error {
	if c.From == "" && c.Reconcile == "" {
		return usage(errors.New("--from must name a backup"))
	}
	if c.List {
		return c.list(a)
	}

	var rows *reconciliation
	if c.Reconcile != "" { // before the restore, which can take hours
		rows = new(reconciliation)
		if err := rows.read(c.Reconcile, c.Project); err != nil {
			return err
		}
	}

	if c.From == "" {
		return c.reconcile(a, rows)
	}

	return c.restore(a, rows)
}

func (c *restoreCmd) list(a *app) error {
	if c.From == "" {
		return usage(errors.New("--list needs --from"))
	}
	spans, err := engine.BackupSpans(a.ctx, engine.RestoreConfig{From: c.From, Bucket: c.Bucket()})
	if err != nil {
		return err
	}
	return a.show(spans, func(t *table) { showSpans(t, spans) })
}

// showSpans prints the restorable time ranges, by cluster if there are several.
func showSpans(t *table, spans []opsapi.BackupSpan) {
	multiCluster := slices.ContainsFunc(spans, func(s opsapi.BackupSpan) bool { return s.Cluster != spans[0].Cluster })
	if !multiCluster {
		t.row("FROM", "UNTIL")
	} else {
		t.row("FROM", "UNTIL", "CLUSTER")
	}
	for _, s := range spans {
		if !multiCluster {
			t.row(s.From, s.Until)
		} else {
			t.row(s.From, s.Until, s.Cluster)
		}
	}
}

// checkDiskSpace checks disk space before a long restore. A shortage only warns unless reconciling, since
// reads need no headroom.
func (c *restoreCmd) checkDiskSpace(a *app, free, takes uint64) error {
	if free >= takes+uint64(c.DiskLow) {
		return nil
	}
	err := c.diskIsLow(free, takes)
	if c.Reconcile != "" {
		return err
	}
	a.notef("%v", err)
	return nil
}

func (c *restoreCmd) diskIsLow(free, takes uint64) error {
	needs := ""
	if takes > 0 {
		needs = fmt.Sprintf(", of which the restored data needs %s", humanize.IBytes(takes))
	}
	missing := server.ByteSize((takes+uint64(c.DiskLow)-free)>>20+1) << 20
	return fmt.Errorf("the disk of %s has %s free%s: below %s (--disk-low), this command and the server reject writes. Free %s, use a larger disk, or lower --disk-low for both",
		c.Data, humanize.IBytes(free), needs, c.DiskLow, missing)
}

// restore restores the directory and, unless rows is nil, reconciles it before it can be started.
func (c *restoreCmd) restore(a *app, rows *reconciliation) error {
	cfg := engine.RestoreConfig{
		From: c.From, Dir: c.Data, At: wire.Time(c.To), Cluster: c.Cluster, Bucket: c.Bucket(), OnDemand: c.OnDemand,
		Erasures: c.Erasures, WithoutErasures: c.WithoutErasures,
		OnBackup: func(found *opsapi.BackupInfo) {
			if found.Cluster != "" {
				a.notef("This is the backup of the cluster %s: %s", found.Cluster, cmp.Or(found.Of, "no details were recorded by that version"))
			}
		},
		OnRoom: func(free, takes uint64) error { return c.checkDiskSpace(a, free, takes) },
	}

	// Rows that fail or are not confirmed leave a finished restore, in which they can be reconciled later.
	var unreconciled error

	if rows != nil {
		cfg.Inputs = []string{c.Reconcile}
		cfg.Complete = func(info *opsapi.BackupInfo) error {
			if err := c.showRestored(a, *info); err != nil {
				return err
			}

			err := c.reconcile(a, rows)
			if errors.Is(err, errPartialFailure) {
				unreconciled, err = err, nil
			}

			return err
		}
	}

	info, err := engine.RestoreTo(a.ctx, cfg)

	switch {
	case errors.Is(err, engine.ErrNeedsErasures):
		return usage(fmt.Errorf("%w. Pass --erasures with the newest erasure list (the file erasures in the server's data directory), or --without-erasures to accept that they come back", err))
	case err != nil:
		return err
	case rows != nil:
		return unreconciled
	}

	return c.showRestored(a, info)
}

func (c *restoreCmd) showRestored(a *app, info opsapi.BackupInfo) error {
	info.Dir = c.Data
	return a.show(info, func(t *table) {
		t.field("Restored", info.Dir)
		t.field("Restore point", fmt.Sprintf("%s; later writes are not included", info.At))
		if info.At < wire.Time(c.To) {
			t.field("Requested", fmt.Sprintf("%s; the backup has nothing newer than the restored state", wire.Time(c.To)))
		}
		if info.Until != 0 {
			t.field("Skipped", fmt.Sprintf("later changes in the backup, up to %s; use --to latest to include them", info.Until))
		}
		if info.Beyond != 0 {
			t.field("Missing", fmt.Sprintf("the backup has files up to %s that cannot be restored, because earlier ones are missing or damaged", info.Beyond))
		}
		if info.Joined > 0 {
			t.field("Logs", fmt.Sprintf("%d merged into one", info.Joined))
		}
		if info.ViewsError != "" {
			t.field("Views", "not restored, so the first start builds them: "+info.ViewsError)
		}
		if c.OnDemand {
			t.field("Archive", describeOnDemand(&info))
		}
		t.field("Erasures", fmt.Sprintf("%d on the list; those in the backup are erased again at the first start", info.Erasures))
		t.field("Next", "scrip serve is read-only until it is started once with --end-recovery")
		t.blank()
		t.row("GROUP", "INDEX", "TIME")
		for _, g := range info.Groups {
			t.row(g.Name, g.Index, g.Time)
		}
	})
}

func describeOnDemand(info *opsapi.BackupInfo) string {
	if info.OnDemandBytes == 0 {
		return "complete; this backup has nothing that can be read on demand"
	}

	text := humanize.IBytes(uint64(info.OnDemandBytes)) + " stay in the backup; keep it readable until scrip status shows that nothing is left to copy"
	if info.ViewsBytes == 0 || info.ViewsError != "" {
		text += ". Without views, the first start reads all of it before it sells to customers"
	}

	return text
}

// restorePoint is a point in time, or latest, which is 0.
type restorePoint wire.Time

// UnmarshalText reads RFC 3339.
func (m *restorePoint) UnmarshalText(text []byte) error {
	if string(text) == "latest" {
		*m = 0
		return nil
	}
	t, err := time.Parse(time.RFC3339Nano, string(text))
	if err != nil || t.UnixMilli() <= 0 {
		return fmt.Errorf("%q must be latest or a time such as 2026-12-20T17:00:00Z", text)
	}
	*m = restorePoint(t.UnixMilli())
	return nil
}

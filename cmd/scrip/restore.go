package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

type restoreCmd struct {
	From string `help:"The backup: a directory, s3://BUCKET/PREFIX, or what --backup-to of the server was. Without it, --reconcile works on a directory that was restored before." placeholder:"PLACE"`
	Data string `help:"Data directory to make. One that exists has to be empty." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	To   moment `help:"Moment to restore, such as 2026-12-20T17:00:00Z, of a backup that the server kept with --backup-to." default:"latest" placeholder:"TIME"`

	Cluster string `help:"Id of the cluster whose backup is meant, if the place has several; --list and scrip status show them." placeholder:"ID"`

	List      bool   `help:"Show which moments can be restored, and restore nothing."`
	Reconcile string `help:"List of redemptions, refunds and top-ups of cards that your shop knows of, CSV or Excel. What the restored state lacks is shown, and comes back when you agree." placeholder:"FILE"`
	Project   string `help:"Project of the codes in this list, by name or id." default:"default" placeholder:"PROJECT"`
	Yes       bool   `help:"Bring back what is missing without asking."`

	KeepLogs bool `help:"Keep the several logs of a directory that v1.0 or v1.1 made with --shards. Without it they become one, which takes the memory of a server."`

	DiskLow byteSize `help:"What is to stay free on the disk, as for scrip serve: with less the restore warns, and nothing is brought back." default:"512MiB" env:"SCRIP_DISK_LOW"`

	Erasures []string `help:"Newer list of erasures than the backup's: the file, or the data or backup directory that it lies in. May be given several times." placeholder:"PATH" sep:"none"`
	bucketSettings
}

// Run makes a data directory and says which instant it stands at: what was
// acknowledged after that is not in it (P2), but for erasures: customers on the
// backup's list or on one of those given are forgotten again at its first start.
// Its server keys are those of the backup.
func (c *restoreCmd) Run(a *app) error {
	if c.From == "" && c.Reconcile == "" {
		return usage(errors.New("--from must name a backup"))
	}
	if c.List {
		return c.list(a)
	}
	if c.From != "" {
		if err := c.restore(a); err != nil {
			return err
		}
	}
	if c.Reconcile != "" {
		return c.reconcile(a)
	}
	return nil
}

func (c *restoreCmd) list(a *app) error {
	if c.From == "" {
		return usage(errors.New("--list needs --from"))
	}
	spans, err := engine.BackupSpans(a.ctx, engine.RestoreConfig{From: c.From, Bucket: c.bucket()})
	if err != nil {
		return err
	}
	return a.show(spans, func(t *table) { showSpans(t, spans) })
}

// showSpans says which moments can be restored, and of which cluster where there are several.
func showSpans(t *table, spans []engine.BackupSpan) {
	several := slices.ContainsFunc(spans, func(s engine.BackupSpan) bool { return s.Cluster != spans[0].Cluster })
	if !several {
		t.row("FROM", "UNTIL")
	} else {
		t.row("FROM", "UNTIL", "CLUSTER")
	}
	for _, s := range spans {
		if !several {
			t.row(s.From, s.Until)
		} else {
			t.row(s.From, s.Until, s.Cluster)
		}
	}
}

// onRoom says before hours are spent that the disk is too small to go on with. A restore that is only to be read needs no more.
func (c *restoreCmd) onRoom(a *app, free, takes uint64) error {
	if free >= takes+uint64(c.DiskLow) {
		return nil
	}
	err := c.diskIsLow(free, takes)
	if c.Reconcile != "" {
		return err
	}
	a.say("%v", err)
	return nil
}

func (c *restoreCmd) diskIsLow(free, takes uint64) error {
	needs := ""
	if takes > 0 {
		needs = fmt.Sprintf(", and what is restored takes %s of that", rounded(takes))
	}
	missing := byteSize((takes+uint64(c.DiskLow)-free)>>20+1) << 20
	return fmt.Errorf("the disk of %s has %s free%s: below %s (--disk-low) changes are refused, by this command and by the server. Free %s, take a larger disk, or give both a smaller --disk-low",
		c.Data, rounded(free), needs, c.DiskLow, missing)
}

func (c *restoreCmd) restore(a *app) error {
	info, err := engine.RestoreTo(a.ctx, engine.RestoreConfig{
		From: c.From, Dir: c.Data, At: wire.Time(c.To), Cluster: c.Cluster, Erasures: c.Erasures, Bucket: c.bucket(), KeepLogs: c.KeepLogs,
		OnBackup: func(found *engine.BackupInfo) {
			if found.Cluster != "" {
				a.say("This is the backup of the cluster %s: %s", found.Cluster, cmp.Or(found.Of, "its version did not note more"))
			}
		},
		OnRoom: func(free, takes uint64) error { return c.onRoom(a, free, takes) },
	})
	if err != nil {
		return err
	}
	info.Dir = c.Data
	return a.show(info, func(t *table) {
		t.field("Restored", info.Dir)
		t.field("Stands at", fmt.Sprintf("%s; what was acknowledged after that is not in it", info.At))
		if info.At < wire.Time(c.To) {
			t.field("Asked for", fmt.Sprintf("%s; the backup has nothing newer than the state before", wire.Time(c.To)))
		}
		if info.Until != 0 {
			t.field("Left out", fmt.Sprintf("what the backup has after that, up to %s; restore with --to latest for it", info.Until))
		}
		if info.Beyond != 0 {
			t.field("Missing", fmt.Sprintf("the backup has pieces up to %s that cannot be restored, since others before them are missing or damaged", info.Beyond))
		}
		if info.Joined > 0 {
			t.field("Logs", fmt.Sprintf("%d have become one: nothing is refused any more because of shards", info.Joined))
		}
		if info.NotJoined != "" {
			t.field("Logs", fmt.Sprintf("stay several, since %s; a later backup makes one of them", info.NotJoined))
		}
		t.field("Erasures", fmt.Sprintf("%d on the list; who of them is in the backup is forgotten again at the first start", info.Erasures))
		t.field("Next", "scrip serve reads, and refuses changes until it is started once with --end-recovery")
		t.blank()
		t.row("GROUP", "INDEX", "TIME")
		for _, g := range info.Groups {
			t.row(g.Name, g.Index, g.Time)
		}
	})
}

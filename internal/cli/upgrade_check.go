package cli

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/raftstore"
)

type checkUpgradeCmd struct {
	Data    string `help:"Data directory of a stopped server or node." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	From    string `help:"Check this backup instead: a directory, s3://BUCKET/PREFIX, or the server's --backup-to." placeholder:"LOCATION"`
	Cluster string `help:"Cluster ID for --from, if the location has backups of several clusters." placeholder:"ID"`
	In      string `help:"Parent of the temporary directory, with space for all data. Defaults to the system's temporary directory." placeholder:"DIR"`
	server.BucketSettings
}

type upgradeReport struct {
	Changes []engine.UpgradeChange `json:"changes"`
}

// Run changes nothing in the data that it checks.
func (c *checkUpgradeCmd) Run(a *app) error {
	changes, err := engine.CheckUpgrade(a.ctx, engine.UpgradeCheck{
		Backup:  engine.RestoreConfig{From: c.From, Cluster: c.Cluster, Bucket: c.Bucket()},
		Dir:     c.Data,
		TempDir: c.In,
		Logger:  slog.New(slog.NewTextHandler(a.err, &slog.HandlerOptions{Level: slog.LevelError})),
	})
	if errors.Is(err, raftstore.ErrLocked) {
		return fmt.Errorf("a server is using %s: stop it, or check a backup with --from", c.Data)
	}
	if err != nil {
		return err
	}

	report := upgradeReport{Changes: append([]engine.UpgradeChange{}, changes...)}

	return a.show(report, report.text)
}

func (r upgradeReport) text(t *table) {
	for _, c := range r.Changes {
		t.field("Project", c.Project)

		if c.Object != "project" {
			t.field("Affects", fmt.Sprintf("%s %q (%s)", c.Object, c.Name, c.ID))
		}

		t.field("Setting", c.Setting+": "+c.Was)
		t.field("Effect", c.Effect)
		t.field("Action", c.Action)
		t.blank()
	}

	if len(r.Changes) == 0 {
		t.row("No project, key or offer depends on a removed setting.")
	} else {
		t.row("These settings end with the upgrade. A cluster must stop and upgrade together.")
	}

	t.row("For changes that affect every project, read the upgrade notes in CHANGELOG.md.")
}

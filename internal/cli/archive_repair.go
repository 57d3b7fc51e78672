package cli

import (
	"errors"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/server"
)

type archiveCmds struct {
	Repair archiveRepairCmd `cmd:"" help:"Verify the archive of a stopped server, and rebuild damaged or missing segments from a backup."`
}

type archiveRepairCmd struct {
	From    string `help:"Backup location: a directory, s3://BUCKET/PREFIX, or the server's --backup-to. If omitted, only records that are still in the log can be repaired." placeholder:"LOCATION"`
	Data    string `help:"Data directory to repair." default:"./data" placeholder:"DIR" env:"SCRIP_DATA"`
	Cluster string `help:"Cluster ID, if the location has backups of several clusters." placeholder:"ID"`
	server.BucketSettings
}

type repairedArchive struct {
	Repaired []string `json:"repaired"`
}

// Run exits with code 1 if damage remains.
func (c *archiveRepairCmd) Run(a *app) error {
	repaired, err := engine.RepairArchive(a.ctx, engine.RestoreConfig{From: c.From, Dir: c.Data, Cluster: c.Cluster, Bucket: c.Bucket()})
	if err = errors.Join(err, server.RestoreOwner(c.Data, c.Data)); err != nil {
		for _, path := range repaired {
			a.notef("Repaired %s", path)
		}

		return server.WithPermissionHint(err, c.Data)
	}

	return a.show(repairedArchive{append([]string{}, repaired...)}, func(t *table) {
		for _, path := range repaired {
			t.field("Repaired", path)
		}
		t.field("Archive", "no damage remains; you can start the server")
	})
}

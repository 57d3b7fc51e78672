package cli

import (
	"fmt"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/scrip-engine/scrip/internal/api/opsapi"
)

type backupCmds struct {
	Make   backupCmd       `cmd:"" aliases:"create" default:"withargs" help:"Back up a running server to a directory on its machine, or to S3."`
	Verify backupVerifyCmd `cmd:"" help:"Verify a backup and show its restore points."`
}

type backupCmd struct {
	opsConnection
	To string `required:"" help:"Directory for the backup on the server's machine, or s3://BUCKET/PREFIX; it must not exist." placeholder:"LOCATION"`
}

// Run takes an online backup. It contains the cluster secret, so protect it like the data.
func (c *backupCmd) Run(a *app) error {
	dir := c.To
	if !strings.HasPrefix(dir, "s3://") {
		var err error
		if dir, err = filepath.Abs(dir); err != nil {
			return usage(fmt.Errorf("--to: %w", err))
		}
	}
	var info opsapi.BackupInfo
	if err := c.call(a.ctx, http.MethodPost, "/backup", url.Values{"to": {dir}}, &info); err != nil {
		return err
	}
	return a.show(info, func(t *table) { showBackup(t, &info) })
}

func showBackup(t *table, info *opsapi.BackupInfo) {
	t.field("Backup", info.Dir)
	t.field("Restore point", info.At)
	if info.Erasures > 0 {
		t.field("Erasures", fmt.Sprintf("%d on the list, which is required to restore an older backup", info.Erasures))
	}
	t.field("Size", humanize.IBytes(uint64(max(info.Bytes, 0))))
	t.blank()
	t.row("GROUP", "INDEX", "TIME")
	for _, g := range info.Groups {
		t.row(g.Name, g.Index, g.Time)
	}
}

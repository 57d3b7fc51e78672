package cli

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/debug"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

type backupVerifyCmd struct {
	Place   string `arg:"" help:"Backup location: a directory, s3://BUCKET/PREFIX, or the server's --backup-to."`
	Restore bool   `help:"Also restore the latest point into a temporary directory and report its contents."`
	Cluster string `help:"Cluster ID for --restore, if the location has backups of several clusters." placeholder:"ID"`
	In      string `help:"Parent of the temporary directory, with space for all data. Defaults to the system's temporary directory." placeholder:"DIR"`
	server.BucketSettings
}

type verifiedBackup struct {
	*opsapi.BackupReport
	Restored *restoreResult `json:"restored,omitempty"`
}

// restoreResult is the result of a test restore.
type restoreResult struct {
	At        wire.Time `json:"at"`
	Campaigns int       `json:"campaigns"`
	Codes     int       `json:"codes"`
	Records   int       `json:"records"`
	Seconds   float64   `json:"seconds"` // time until readable
}

// verifyMemory is the Go memory limit during verification, well above the live heap.
const verifyMemory = 48 << 20

// Run exits with code 1 if anything is missing or corrupt.
func (c *backupVerifyCmd) Run(a *app) error {
	from := engine.RestoreConfig{From: c.Place, Cluster: c.Cluster, Bucket: c.Bucket()}
	before := debug.SetMemoryLimit(verifyMemory)
	report, err := engine.VerifyBackup(a.ctx, from)
	debug.SetMemoryLimit(before)
	if err != nil {
		return err
	}
	out := verifiedBackup{BackupReport: report}
	if c.Restore && report.Until != 0 {
		if out.Restored, err = c.restore(a, from); err != nil {
			return err
		}
	}
	return errors.Join(a.show(out, out.text), report.Err())
}

// restore restores the latest point into a temporary directory and opens it.
func (c *backupVerifyCmd) restore(a *app, from engine.RestoreConfig) (out *restoreResult, err error) {
	dir, err := os.MkdirTemp(c.In, "scrip-verify-")
	if err != nil {
		return nil, usage(fmt.Errorf("--in: %w", err))
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	began := time.Now()
	from.Dir, from.WithoutErasures = filepath.Join(dir, "data"), true // nothing is served from it
	info, err := engine.RestoreTo(a.ctx, from)
	if err != nil {
		return nil, err
	}
	log := slog.New(slog.NewTextHandler(a.err, &slog.HandlerOptions{Level: slog.LevelError}))
	e, err := engine.Open(engine.Config{Dir: from.Dir, Logger: log, Version: a.version, Starting: a.ctx})
	if err != nil {
		return nil, fmt.Errorf("the restored directory cannot be opened: %w", err)
	}
	s := e.Services().Status()
	out = &restoreResult{At: info.At, Campaigns: s.Campaigns, Seconds: time.Since(began).Seconds()}
	for _, shard := range s.Shards {
		out.Codes, out.Records = out.Codes+int(shard.Codes), out.Records+int(shard.Records)
	}
	return out, e.Close()
}

func (v *verifiedBackup) text(t *table) {
	t.field("Backup", v.Place)
	if v.Until == 0 {
		t.field("Restores", "nothing")
	} else {
		t.field("Restores", "everything up to "+v.Until.String())
	}
	t.field("Read", humanize.IBytes(uint64(max(v.Bytes, 0))))
	if r := v.Restored; r != nil {
		t.field("Restored", fmt.Sprintf("to %s in %.0f s: %d codes, %d campaigns, %d records", r.At, r.Seconds, r.Codes, r.Campaigns, r.Records))
	}
	t.field("Problems", len(v.Problems)+v.More)
	if len(v.Spans) > 0 {
		t.blank()
		showSpans(t, v.Spans)
	}
	if len(v.Problems) > 0 {
		t.blank()
		t.row("FILE", "PROBLEM")
		for _, p := range v.Problems {
			t.row(p.Piece, p.Problem)
		}
	}
}

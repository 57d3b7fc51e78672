package engine

import (
	"context"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/automation"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/node"
)

// These declarations adapt a name or signature. Plain forwarders are listed in api.txt.

// Restore creates the data directory dir, which must not exist, from a backup. It verifies every
// file and leaves nothing behind if one is corrupt. The directory opens in read-only recovery mode
// until Config.EndRecovery is set.
//
// Writes after the restore point are lost (P2), except erasures: those listed in the backup or in
// the given files or directories are reapplied before any request is served.
func Restore(fsys vfs.FS, backup string, dir string, erasures ...string) (BackupInfo, error) {
	return RestoreTo(context.Background(), RestoreConfig{FS: fsys, From: backup, Dir: dir, Erasures: erasures})
}

// RestoreTo creates a data directory from any backup, with point-in-time restore for continuous
// backups. If a file is corrupt, it fails and leaves nothing or, if no time was requested, restores
// the latest point before the damage.
func RestoreTo(ctx context.Context, cfg RestoreConfig) (info BackupInfo, err error) {
	return node.RestoreTo(ctx, cfg, bootstrap.MergeLogs(loyalty.Renumber, automation.Renumber))
}

// Zone returns the time zone of dates without a time in the caller's queries: the project's, or
// UTC if the project has the behaviour of v1.1.0.
func (e *Engine) Zone(c Call) *time.Location { return e.domain.QueryZone(&c) }

// Defaults returns the project's defaults profile: one of the values of wire.Project.Defaults.
func (e *Engine) Defaults(c Call) string { return e.domain.WhoseDefaults(c) }

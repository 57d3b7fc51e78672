package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/events/automation"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/internal/api/opsapi"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/migrate"
	"github.com/scrip-engine/scrip/engine/internal/node"
)

// The commands of scrip that work on backups and stopped servers use these declarations. They are not
// part of the supported API.

// RestoreConfig configures a restore.
type RestoreConfig = node.RestoreConfig

// ErrNeedsErasures means that a one-off backup was to be restored without an erasure list.
var ErrNeedsErasures = node.ErrNeedsErasures

// BackupSpans lists the restorable time ranges at cfg.From.
func BackupSpans(ctx context.Context, cfg RestoreConfig) ([]opsapi.BackupSpan, error) {
	return node.BackupSpans(ctx, cfg)
}

// VerifyBackup verifies the backup at cfg.From, read-only and in bounded memory. Problems appear in
// the report; an error means that the backup could not be read.
func VerifyBackup(ctx context.Context, cfg RestoreConfig) (*opsapi.BackupReport, error) {
	return node.VerifyBackup(ctx, cfg)
}

// RepairArchive verifies the archive in cfg.Dir, whose server must be stopped, and rebuilds damaged
// and missing segments from the backup at cfg.From. No write is lost, and damaged files are kept. It
// returns the paths of the repaired segments, also after an error.
func RepairArchive(ctx context.Context, cfg RestoreConfig) (repaired []string, err error) {
	return node.RepairArchive(ctx, cfg)
}

// RestoreTo creates a data directory from any backup, with point-in-time restore for continuous
// backups. If a file is corrupt, it fails and leaves nothing or, if no time was requested, restores
// the latest point before the damage. The directory opens in read-only recovery mode until
// Config.EndRecovery is set.
//
// Writes after the restore point are lost (P2), except erasures: those listed in the backup or in
// cfg.Erasures are reapplied before any request is served.
func RestoreTo(ctx context.Context, cfg RestoreConfig) (info opsapi.BackupInfo, err error) {
	return node.RestoreTo(ctx, cfg, migrate.MergeRestored(renumberers...))
}

// UpgradeChange is a difference in behaviour that CheckUpgrade reports.
type UpgradeChange = migrate.Change

// renumberers cover all documents of the catalog that refer to records by sequence.
var renumberers = []core.Renumber{loyalty.Renumber, automation.Renumber, events.Renumber}

package engine

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/automation"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/events"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/migrate"
	"github.com/scrip-engine/scrip/engine/internal/node"
)

// These declarations adapt a name or signature. Plain forwarders are listed in api.txt.

// RestoreTo creates a data directory from any backup, with point-in-time restore for continuous
// backups. If a file is corrupt, it fails and leaves nothing or, if no time was requested, restores
// the latest point before the damage. The directory opens in read-only recovery mode until
// Config.EndRecovery is set.
//
// Writes after the restore point are lost (P2), except erasures: those listed in the backup or in
// cfg.Erasures are reapplied before any request is served.
func RestoreTo(ctx context.Context, cfg RestoreConfig) (info BackupInfo, err error) {
	return node.RestoreTo(ctx, cfg, migrate.MergeRestored(renumberers...))
}

// UpgradeChange is a difference in behaviour that CheckUpgrade reports.
type UpgradeChange = migrate.Change

// renumberers cover all documents of the catalog that refer to records by sequence.
var renumberers = []core.Renumber{loyalty.Renumber, automation.Renumber, events.Renumber}

package node

import (
	"context"
	"encoding/json"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/opsapi"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Backup status is stored in the catalog, so every node can report it, even after a restart or
// while the destination is down.

var backupKind = core.DocumentKind{Kind: catalog.DocumentBackup, Name: "backup", Op: core.OpBackup, Invalid: wire.KeyInvalidPayload}

// backupRecordKey identifies the single status document, stored in the first project.
const backupRecordKey = "newest"

type backupRecord struct {
	At    wire.Time         `json:"at"`
	Bytes int64             `json:"bytes"`
	Kept  *continuousRecord `json:"kept,omitempty"`
}

// continuousRecord is the persisted status of the continuous backup.
type continuousRecord struct {
	To    string    `json:"to"`
	Place string    `json:"place,omitempty"` // see backups.Found
	Since wire.Time `json:"since"`           // when backups to this destination began
	Until wire.Time `json:"until"`
	// Owner is the last cluster recorded as writing there. Holder is another cluster that occupies
	// the destination, until this one writes. Stranger means that Holder has a different secret,
	// and Writes that it was seen writing.
	Owner    string `json:"owner,omitempty"`
	Holder   string `json:"holder,omitempty"`
	Stranger bool   `json:"stranger,omitempty"`
	Writes   bool   `json:"writes,omitempty"`
	// Away means that the occupied destination had none of this cluster's data, suggesting a wrong
	// mount.
	Away bool `json:"away,omitempty"`
	// Apart means that the destination was on neither the data nor the system disk.
	Apart bool `json:"apart,omitempty"`
	// Other is when the destination was found replaced, and Lost when files went missing. Both
	// reset to 0 after repair.
	Other wire.Time `json:"other,omitempty"`
	Lost  wire.Time `json:"lost,omitempty"`
	// From is the end of the latest gap, or 0. It is cleared by a successful verification at least
	// a day later.
	From wire.Time `json:"from,omitempty"`
	// Gone is the end of the vanished backup that preceded From, or 0.
	Gone wire.Time `json:"gone,omitempty"`
	// GoneBefore lists the same for earlier losses.
	GoneBefore [lostBackupsMax]wire.Time `json:"gone_before,omitzero"`
	// Checked is the latest verified restore point, CheckedAt the time of the last verification,
	// and Trouble its error.
	Checked   wire.Time `json:"checked,omitempty"`
	CheckedAt wire.Time `json:"checked_at,omitempty"`
	Trouble   string    `json:"trouble,omitempty"`
	Gap       string    `json:"gap,omitempty"` // see backups.Report
}

// recordBackup records a completed backup, best effort.
func (n *Node) recordBackup(ctx context.Context, info *opsapi.BackupInfo) {
	n.putBackupRecord(ctx, info, func(n *backupRecord) { n.At, n.Bytes = info.At, info.Bytes })
}

// putBackupRecord updates the status document. It returns false if the update should be retried.
func (n *Node) putBackupRecord(ctx context.Context, value any, change func(*backupRecord)) bool {
	v := n.Catalog.View()
	projects := v.Projects()
	if n.Recovery != nil || len(projects) == 0 {
		return true // read-only during recovery
	}
	c := core.SystemCall(projects[0].Ordinal)
	record, put := backupRecord{}, &catalog.PutDocument{Key: backupRecordKey}
	if old, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentBackup, backupRecordKey); ok {
		put.Document, put.Basis = old.Ordinal, old.Version
		if err := json.Unmarshal(old.Body, &record); err != nil {
			n.Log.Warn("cannot read the saved backup status; recreating it", "error", err)
		}
	}
	change(&record)
	body, err := json.Marshal(&record)
	if err == nil {
		put.Body = body
		_, err = n.PutDocument(ctx, &c, backupKind, value, put)
	}
	if err != nil && ctx.Err() == nil {
		if _, due := n.LogLimiter.Due("backup note", time.Now()); due {
			n.Log.Warn("cannot save the backup status; the backup age may be wrong after a restart", "error", err)
		}
	}
	return err == nil
}

// SaveBackupStatus saves the continuous backup's status in the catalog when due.
func (n *Node) SaveBackupStatus(ctx context.Context) {
	record, due := n.BackupState.pendingRecord()
	if !due {
		return
	}
	saved := n.putBackupRecord(ctx, &record, func(n *backupRecord) {
		if n.Kept = &record; record.Until > n.At {
			n.At, n.Bytes = record.Until, 0
		}
	})
	if !saved {
		n.BackupState.markDirty()
	}
}

// LoadBackupRecord returns the backup status stored in the catalog.
func LoadBackupRecord(v catalog.View) (record backupRecord) {
	for _, p := range v.Projects() {
		if d, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentBackup, backupRecordKey); ok && json.Unmarshal(d.Body, &record) == nil {
			return record
		}
	}
	return backupRecord{}
}

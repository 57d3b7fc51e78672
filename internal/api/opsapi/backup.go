package opsapi

import (
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// BackupGroup is one group of a backup.
type BackupGroup struct {
	Name  string    `json:"name"`
	Index uint64    `json:"index"`
	Time  wire.Time `json:"time"` // replicated time of the snapshots
}

// BackupHistory is the history of a shard in a backup.
type BackupHistory struct {
	Name   string `json:"name"`
	Sealed uint64 `json:"sealed"` // the newest record that the snapshot does not hold
	Bytes  int64  `json:"bytes"`
}

// BackupInfo describes a backup or restore point.
type BackupInfo struct {
	Dir string `json:"dir"`
	// Cluster is the source cluster's ID, and Of describes its projects, host and data directory.
	// Both are empty in backups from older versions.
	Cluster string `json:"cluster_id,omitempty"`
	Of      string `json:"of,omitempty"`
	// At is the restore point. It includes writes acknowledged earlier and excludes those requested
	// later.
	At wire.Time `json:"at"`
	// Until is the latest restorable time after At, or 0 if there is none.
	Until wire.Time `json:"until,omitempty"`
	// Beyond is the time of the newest data made unrestorable by missing or corrupt files, or 0.
	Beyond wire.Time     `json:"beyond,omitempty"`
	Bytes  int64         `json:"bytes"`
	Groups []BackupGroup `json:"groups"`
	// Spool lists the input files of unfinished jobs.
	Spool []jobs.SpoolFile `json:"spool,omitempty"`
	// History describes each shard's archived records, which snapshots omit.
	History []BackupHistory `json:"history,omitempty"`
	// ViewsBytes is the part of Bytes that a copy of the views takes, or 0 if there is none.
	ViewsBytes int64 `json:"views_bytes,omitempty"`
	// ViewsError explains why a restore could not use that copy. The first start then builds the views.
	ViewsError string `json:"views_error,omitempty"`
	// OnDemandBytes is the part of Bytes that a restore with RestoreConfig.OnDemand has left in the backup.
	OnDemandBytes int64 `json:"on_demand_bytes,omitempty"`
	// Erasures is the number of customers on the erasure list.
	Erasures int `json:"erasures,omitempty"`
	// Joined is the number of logs that a restore merged into one, or 0.
	Joined int `json:"joined_logs,omitempty"`
}

// BackupProblem describes a missing or corrupt backup file.
type BackupProblem struct {
	Piece   string `json:"piece"`
	Problem string `json:"problem"`
}

// BackupReport is the result of VerifyBackup.
type BackupReport struct {
	Place string `json:"place"`
	// Until is the latest restorable time, or 0.
	Until    wire.Time       `json:"until"`
	Spans    []BackupSpan    `json:"spans"`
	Objects  int             `json:"objects,omitempty"` // number read
	Bytes    int64           `json:"bytes"`
	Problems []BackupProblem `json:"problems"`
	// More counts problems omitted from Problems.
	More int `json:"more_problems,omitempty"`
}

// Err returns ErrBackupBroken if the report has problems.
func (r *BackupReport) Err() error {
	if n := len(r.Problems) + r.More; n > 0 {
		return fmt.Errorf("%w: %d", ErrBackupBroken, n)
	}
	return nil
}

// BackupSpan is a time range available for point-in-time restore.
type BackupSpan struct {
	From  wire.Time `json:"from"`
	Until wire.Time `json:"until"`
	// Cluster is the source cluster's ID. It is empty for a snapshot-only backup.
	Cluster string `json:"cluster_id,omitempty"`
}

// ErrBackupBroken means that backup files are missing or corrupt.
var ErrBackupBroken = errors.New("backup files are missing or damaged")

// KeptBackup reports the progress of the continuous backup.
type KeptBackup struct {
	To string `json:"to"`
	// Until is the latest restorable time, or 0 if there is none yet.
	Until wire.Time `json:"until"`
	// From is the end of the latest gap, caused by lost files or another writer. It resets to 0
	// after a successful verification at least a day later.
	From wire.Time `json:"from,omitempty"`
	// Gone is the end of the vanished backup that preceded From, or 0. That backup may survive on
	// an unmounted disk or in a copy.
	Gone wire.Time `json:"gone,omitempty"`
	// GoneBefore lists the same for earlier losses, or is nil. It is a pointer to keep the struct
	// comparable.
	GoneBefore *[]wire.Time `json:"gone_before,omitempty"`
	// Checked is the latest verified restore point, or 0.
	Checked wire.Time `json:"checked,omitempty"`
	// Error is the last attempt's error, if any.
	Error string `json:"error,omitempty"`
	// Warnings lists risks to the backup, or is nil. It is a pointer to keep the struct comparable.
	Warnings *[]string `json:"warnings,omitempty"`
}

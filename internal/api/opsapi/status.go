package opsapi

import (
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// ArchiveStatus describes where a node reads its archive. The four sizes add up to that of the archive.
type ArchiveStatus struct {
	// LocalBytes is on this node's disk, including the indexes of all segments.
	LocalBytes int64 `json:"local_bytes"`
	// LocationBytes is read from the archive location.
	LocationBytes int64 `json:"location_bytes"`
	// PeerBytes is read from other nodes, by a non-voter that keeps only a cache.
	PeerBytes int64 `json:"peer_bytes"`
	// MissingBytes is still to be copied to this node, and is read from a peer or a backup until then.
	MissingBytes int64 `json:"missing_bytes"`

	// LimitBytes is the configured size of the local archive, or 0 if it has none.
	LimitBytes int64 `json:"limit_bytes,omitempty"`
	// Location is the archive location, or empty.
	Location string `json:"location,omitempty"`
	// Origin is the backup from which a restore on demand is still being completed, or empty.
	Origin string `json:"origin,omitempty"`
	// Error explains why remote segments cannot be read, copied or uploaded now, or is empty.
	Error string `json:"error,omitempty"`
	// Cause is a short form of Error that names no segment, such as "AccessDenied" or "timeout".
	Cause string `json:"cause,omitempty"`
}

// ClockStatus reports the health of the node's clock.
type ClockStatus struct {
	Now wire.Time `json:"now"`
	// AheadSeconds is the clock's signed offset from its peers. On a standalone node it is the
	// offset from monotonic time since startup or the last AcceptClock.
	AheadSeconds int64 `json:"ahead_seconds"`
	// Refused means that writes are rejected with clock_jump.
	Refused bool `json:"refused"`
	// Accepted means that this call accepted the clock.
	Accepted bool `json:"accepted"`
	// Replicated is the time used for all decisions, and ReplicatedAheadSeconds its lead over the
	// clock. While it leads, reservations do not expire and dates are evaluated in the future.
	Replicated             wire.Time `json:"replicated"`
	ReplicatedAheadSeconds int64     `json:"replicated_ahead_seconds"`
	// LeaptSeconds is the jump in replicated time at startup, caused by downtime or a wrong clock.
	LeaptSeconds int64 `json:"leapt_seconds"`
	// TurnedBackSeconds is how far this call rewound replicated time.
	TurnedBackSeconds int64 `json:"turned_back_seconds,omitempty"`
}

// Status describes a node for operators.
type Status struct {
	Version   string        `json:"version"`
	NodeID    string        `json:"node_id"`
	ClusterID string        `json:"cluster_id"`
	Uptime    time.Duration `json:"uptime_ns"`
	Ready     bool          `json:"ready"`
	// Reasons explains why the node is not ready.
	Reasons  []string `json:"reasons,omitempty"`
	Draining bool     `json:"draining"`
	// Refuses is the reason writes, including redemptions, are being rejected, or "".
	Refuses string `json:"refuses,omitempty"`
	// ArchiveDamage describes unrepaired archive segments and the remedy, or is "".
	ArchiveDamage string `json:"archive_damage,omitempty"`
	// Recovery is the restore point while in recovery mode.
	Recovery *BackupInfo `json:"recovery,omitempty"`
	// Backup is set if this node runs the continuous backup.
	Backup        *KeptBackup `json:"backup,omitempty"`
	DiskFreeBytes uint64      `json:"disk_free_bytes"`
	DiskLowBytes  uint64      `json:"disk_low_bytes"` // the watermark
	CatalogIndex  uint64      `json:"catalog_index"`
	Campaigns     int         `json:"campaigns"`
	ActiveJobs    int         `json:"active_jobs"`
	// ReservedCodes lists codes in coupon.ReservedWords that earlier releases issued, usually
	// because a client meant to call an action.
	ReservedCodes []string      `json:"reserved_codes,omitempty"`
	Groups        []GroupStatus `json:"groups"`
	Shards        []ShardStatus `json:"shards"`
	// Archive describes how much of the archive is on this node.
	Archive ArchiveStatus `json:"archive"`
}

// GroupStatus is one replicated group.
type GroupStatus struct {
	Name          string    `json:"name"`
	State         string    `json:"state"`
	Term          uint64    `json:"term"`
	CommitIndex   uint64    `json:"commit_index"`
	Applied       uint64    `json:"applied"`
	ActiveVersion uint32    `json:"active_version"`
	Time          wire.Time `json:"time"` // replicated
	Queue         int       `json:"queue"`
	LogBytes      int64     `json:"log_bytes"`
	ImageIndex    uint64    `json:"image_index"`
	ImageBytes    int64     `json:"image_bytes"`
}

// ShardStatus reports a shard's size and memory use.
type ShardStatus struct {
	Name         string           `json:"name"`
	Codes        uint32           `json:"codes"` // ever issued
	Records      uint64           `json:"records"`
	LogicalBytes int64            `json:"logical_bytes"`
	BudgetBytes  int64            `json:"budget_bytes"`
	TableBytes   map[string]int64 `json:"table_bytes,omitempty"`
	ViewSeq      uint64           `json:"view_seq"` // the views' journal position; 0 until the reports can be read
	FilterFill   float64          `json:"filter_fill"`
	// RetiredCodes counts those of the Codes that have left memory.
	RetiredCodes uint32 `json:"retired_codes"`
}

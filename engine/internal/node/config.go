package node

import (
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/sys/machine"
)

// Config configures a Node. engine.Config documents the shared fields.
type Config struct {
	Dir     string
	FS      vfs.FS // also used outside Dir
	Version string
	Cluster *Cluster
	Backup  BackupConfig
	Archive ArchiveConfig
	Waits   func(reason string)

	MemoryBudgetBytes int64
	DiskLowBytes      uint64
	PurgeInterval     time.Duration

	EndRecovery, Reconcile, Restoring, AcceptDataLoss bool

	// Memory is the process's memory limit.
	Memory machine.Memory
	// BudgetDerived means that MemoryBudgetBytes was derived from Memory.
	BudgetDerived bool
	// Test overrides for bootstrapWait, duplicateWait and nonVoterTimeout.
	BootstrapWait, DuplicateWait, NonVoterTimeout time.Duration
	// PurgeDelay is a test override for eraseAfter.
	PurgeDelay time.Duration
	// Supports is the highest log version this node supports.
	Supports uint32
	// MemoryShards sets shard.Config.Shards. Tests use one, since they open many directories.
	MemoryShards int
	// ArchiveAboveBytes is for tests; see core.Core.
	ArchiveAboveBytes int64
	// RetireEagerly makes tests retire every code as soon as its records are archived, even a live one.
	RetireEagerly bool
	// PlainSegments makes tests write the archive as releases before v1.7.0 did.
	PlainSegments bool
	// CopySmallViews makes tests copy views that would be quick to build.
	CopySmallViews bool
	// BusyViews is for counting instructions; see views.Config.AlwaysBusy.
	BusyViews bool
	// NewSecret lets tests choose the secret of a new cluster.
	NewSecret func() [32]byte
	// Membership is derived from Cluster, unless a test sets it.
	Membership Membership
}

const SecretFile = "cluster.secret"

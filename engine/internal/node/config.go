package node

import (
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/machine"
)

// Config is what a node goes by, beside its clock and its log. Config says what the fields with
// the same name mean.
type Config struct {
	Dir     string
	FS      vfs.FS // the machine's, also for what is not in Dir
	Version string
	Cluster *Cluster
	Backup  BackupConfig
	Waits   func(why string)

	MemoryBudgetBytes int64
	DiskLowBytes      uint64

	EndRecovery, Reconcile, AcceptDataLoss bool

	// Memory is what the process may take.
	Memory machine.Memory
	// BudgetFollows: nobody gave MemoryBudgetBytes.
	BudgetFollows bool
	// LookOut, TwinWait and ForgetTime are a test's, or lookOutTime, twinTime and forgetTime.
	LookOut, TwinWait, ForgetTime time.Duration
	// Supports is the newest version of the log that this node follows.
	Supports uint32
	// Logs is how many a new directory gets; 0 for one. More is for tests of those that older releases made.
	Logs int
	// MemoryShards is shard.Config's Shards; tests, which open many directories at once, have one.
	MemoryShards int
	// ArchiveAboveBytes is for tests; see core.Core.
	ArchiveAboveBytes int64
	// Membership is a test's, or made of Cluster.
	Membership Membership
}

const SecretFile = "cluster.secret"

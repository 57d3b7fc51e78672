package raftstore

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/pace"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// Config configures a Host. FS and Dir are required; other zero values select defaults.
type Config struct {
	// FS stores all durable state: logs, votes, synced marks and snapshots.
	FS  vfs.FS
	Dir string
	// NodeID and ClusterID, if set, must match an existing directory. A new directory generates
	// those that are empty. Never reuse a node ID for another directory, which would lack the
	// node's votes.
	NodeID    string
	ClusterID string
	// NodeName is a readable prefix for a generated node ID.
	NodeName string
	// Enter chooses the cluster of a new directory once it is locked. An empty ID is generated.
	// joins means that the cluster exists and will add this node. By default the node bootstraps
	// ClusterID.
	Enter func() (clusterID string, joins bool, err error)

	// Clock returns Unix milliseconds. It defaults to the system clock.
	Clock func() int64
	// Stamp returns the timestamp for a group's next entry. Results below last, the highest so far,
	// are raised to it. An error (ErrClockJump) rejects the commands as not proposed. Calls are
	// serialized per group. It defaults to Clock.
	Stamp func(group string, last int64) (int64, error)

	Logger     *slog.Logger
	Registerer prometheus.Registerer

	// Exit terminates the process when storage or state cannot be trusted. It defaults to os.Exit.
	// If it returns, the host acknowledges nothing further.
	Exit func(code int, reason string)

	// HeartbeatTimeout is also the election timeout. Without a Network, the node becomes leader one
	// to two timeouts after startup. With one, replacing an unreachable leader takes about 1.5
	// timeouts.
	HeartbeatTimeout time.Duration
	// StallLimit is how long a log or vote write, or an operation on Host.FS or Host.PebbleFS, may
	// take before the process exits. Operations exceeding half of it are logged and counted.
	StallLimit time.Duration
	// MarkInterval is how often synced marks are written.
	MarkInterval time.Duration

	// SnapshotLogBytes is the log growth that triggers a snapshot. The threshold is higher for
	// large snapshots.
	SnapshotLogBytes int64
	// Disk admits snapshot writes and frees reserved space for the log on a full disk. Nil means
	// unlimited space.
	Disk *diskspace.Disk
	// Background paces compactions together with the node's other background work. It may be nil.
	Background *pace.Share
	// Locked is called after the directory is locked and before it is opened, to clean up after a
	// crash.
	Locked func() error
	// AcceptLoss is called before opening a disk that has lost acknowledged writes. Data is intact
	// up to until (Unix ms; 0 if unknown). If it is nil, opening fails.
	//
	// It is ignored with a Network, because a voter that lost entries could elect a leader that
	// lacks them. Remove such a node and rejoin it with an empty directory.
	AcceptLoss func(until int64) error
	// SnapshotsKept must be at least 2. The log is truncated up to the oldest retained snapshot.
	SnapshotsKept int

	// Network connects the node to its peers and is closed with the host. Nil means standalone.
	Network network.Network

	// SupportedVersion is the highest active version this binary supports.
	SupportedVersion uint32

	// now is the watchdog's clock, which tests override.
	now func() time.Time
	// rpcTimeout defaults to two heartbeat timeouts. Tests override it.
	rpcTimeout time.Duration
}

// Defaults and limits.
const (
	// For a single voter this only delays startup.
	defaultHeartbeatTimeout = 150 * time.Millisecond
	// Followers detect a lost leader after 1.5 timeouts; see monitorLeader.
	// `make bench-cluster PARTS=silence` measures failover times.
	clusterHeartbeatTimeout = 650 * time.Millisecond
	// About 100 times a healthy fsync, and below client timeouts.
	defaultStallLimit   = 10 * time.Second
	defaultMarkInterval = time.Second
	// 64 MiB of log replays in about a second.
	defaultSnapshotLogBytes = 64 << 20
	// 4 × 64 MiB replays in 3 to 5 s, half the restart budget for ten million codes.
	snapshotLogFactorMax = 4
	snapshotsRetainedMin = 2
	firstVersion         = 1
)

func (c Config) withDefaults() (Config, error) {
	var errs []error
	if c.FS == nil {
		errs = append(errs, errors.New("the field FS is missing"))
	}
	if c.Dir == "" {
		errs = append(errs, errors.New("the field Dir is missing"))
	}
	if c.Network != nil {
		setDefault(&c.HeartbeatTimeout, clusterHeartbeatTimeout)
	}
	setDefault(&c.HeartbeatTimeout, defaultHeartbeatTimeout)
	setDefault(&c.rpcTimeout, 2*c.HeartbeatTimeout)
	setDefault(&c.StallLimit, defaultStallLimit)
	setDefault(&c.MarkInterval, defaultMarkInterval)
	setDefault(&c.SnapshotLogBytes, defaultSnapshotLogBytes)
	setDefault(&c.SnapshotsKept, snapshotsRetainedMin)
	setDefault(&c.SupportedVersion, firstVersion)
	if c.SnapshotsKept < snapshotsRetainedMin {
		errs = append(errs, fmt.Errorf("SnapshotsKept is %d, at least %d", c.SnapshotsKept, snapshotsRetainedMin))
	}
	if c.HeartbeatTimeout < 5*time.Millisecond || c.StallLimit < 0 || c.MarkInterval < 0 || c.SnapshotLogBytes < 0 {
		errs = append(errs, errors.New("a duration or size is out of range"))
	}
	if c.now == nil {
		c.now = time.Now
	}
	if c.Clock == nil {
		c.Clock = func() int64 { return time.Now().UnixMilli() }
	}
	if c.Stamp == nil {
		clock := c.Clock
		c.Stamp = func(string, int64) (int64, error) { return clock(), nil }
	}
	if c.Locked == nil {
		c.Locked = func() error { return nil }
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if len(errs) > 0 {
		return c, fmt.Errorf("raftstore configuration: %w", errors.Join(errs...))
	}
	return c, nil
}

func setDefault[T comparable](v *T, def T) {
	var zero T
	if *v == zero {
		*v = def
	}
}

// GroupConfig configures a Group. ID and Name are required and must never change.
type GroupConfig struct {
	ID   uint32
	Name string

	// Voters lists a new group's initial node IDs. Each of them must open the group with the same
	// list. It defaults to this node.
	Voters []string
	// Join opens a new group empty, to be filled by the leader after AddLearner. An existing group
	// ignores Voters and Join.
	Join bool

	// MaxBatchCommands and MaxBatchBytes bound one log entry.
	MaxBatchCommands int
	MaxBatchBytes    int
	// MaxCommandBytes limits one command. A command above MaxBatchBytes gets its own entry. The
	// default is the smaller of 128 KiB and MaxBatchBytes, less overhead.
	MaxCommandBytes int
	// MaxQueueCommands, MaxQueueBytes and MaxQueueAge limit the proposal queue (P10). Proposals
	// beyond any of them are rejected.
	MaxQueueCommands int
	MaxQueueBytes    int
	MaxQueueAge      time.Duration

	// SlowReplay takes snapshots after less log, for a machine that applies only a few MiB per second.
	SlowReplay bool
}

// Group defaults and limits.
const (
	// Each entry costs a sync and several goroutine handoffs, so large entries drain a queue
	// faster. 2048 commands apply in about 2 ms.
	defaultBatchCommands = 2048
	defaultBatchBytes    = batchBytesMax
	// raft sends up to 64 entries at once, so a follower may buffer 64 × 256 KiB.
	batchBytesMax = 256 << 10
	// defaultCommandBytes includes overhead.
	defaultCommandBytes = 128 << 10
	// commandBytesMax caps GroupConfig.MaxCommandBytes.
	commandBytesMax = 1 << 20
	// About 50 ms of work at the highest rate.
	defaultQueueCommands = 4 * defaultBatchCommands
	defaultQueueBytes    = 8 << 20
	// A second of queueing is no longer a burst.
	defaultQueueAge = time.Second
	nameBytesMax    = 64
)

func (c GroupConfig) withDefaults() (GroupConfig, error) {
	if c.ID == 0 || c.Name == "" || len(c.Name) > nameBytesMax {
		return c, fmt.Errorf("group configuration: id %d and name %q must be given, the name at most %d bytes", c.ID, c.Name, nameBytesMax)
	}
	setDefault(&c.MaxBatchCommands, defaultBatchCommands)
	setDefault(&c.MaxBatchBytes, defaultBatchBytes)
	setDefault(&c.MaxCommandBytes, min(defaultCommandBytes, c.MaxBatchBytes)-commandOverhead)
	setDefault(&c.MaxQueueCommands, defaultQueueCommands)
	setDefault(&c.MaxQueueBytes, defaultQueueBytes)
	setDefault(&c.MaxQueueAge, defaultQueueAge)
	if c.MaxBatchCommands < 1 || c.MaxBatchBytes < 1 || c.MaxBatchBytes > batchBytesMax ||
		c.MaxCommandBytes < 1 || c.MaxCommandBytes > commandBytesMax || c.MaxQueueBytes < commandOverhead+c.MaxCommandBytes ||
		c.MaxQueueCommands < c.MaxBatchCommands || c.MaxQueueBytes < c.MaxBatchBytes || c.MaxQueueAge < 0 {
		return c, fmt.Errorf("group %s: bounds out of range: %+v", c.Name, c)
	}
	if c.Join && len(c.Voters) > 0 {
		return c, fmt.Errorf("group %s: a group that joins others has no voters of its own: Voters is %q", c.Name, c.Voters)
	}
	return c, nil
}

package raftstore

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/scrip-engine/scrip/internal/diskspace"
	"github.com/scrip-engine/scrip/raftstore/network"
)

// Config of a Host. FS and Dir are required, the zero value of everything else
// means the default.
type Config struct {
	// FS carries every durable byte: logs, votes, synced marks, snapshots.
	FS  vfs.FS
	Dir string
	// NodeID and ClusterID must match the directory's, where it has them and they
	// are given. A new directory draws what is empty. A node id that was given once must
	// not be given to another directory: it has forgotten how the first one voted.
	NodeID    string
	ClusterID string
	// NodeName begins the id that a new directory draws, so that people can read it.
	NodeName string
	// Enter says which cluster a new directory belongs to, once that is this process's alone;
	// an empty id is drawn. joins: the cluster exists, and its nodes add this one. Default:
	// ClusterID, which it begins.
	Enter func() (clusterID string, joins bool, err error)

	// Clock reads unix milliseconds. Default: the system's.
	Clock func() int64
	// Stamp gives the leader's stamp for a new entry of the named group; last is
	// the greatest stamp so far. A result below last is raised to last. An error
	// (ErrClockJump) refuses the commands as not proposed. Called with one entry
	// at a time a group. Default: Clock.
	Stamp func(group string, last int64) (int64, error)

	Logger     *slog.Logger
	Registerer prometheus.Registerer

	// Exit ends the process when storage or state cannot be trusted. Default:
	// os.Exit. Where it returns the host is dead: nothing is acknowledged any more.
	Exit func(code int, reason string)

	// HeartbeatTimeout is also the election timeout: without a Network, a lone voter leads
	// one to two of them after its start. With one it is about two thirds of the time until
	// another node leads where the machine of the leader is cut off.
	HeartbeatTimeout time.Duration
	// StallLimit is how long one write of a log or vote, or one operation on a file
	// of Host.FS or Host.PebbleFS, may take before the process ends. Half of it is
	// logged and counted.
	StallLimit time.Duration
	// MarkInterval is how often the synced marks follow the log.
	MarkInterval time.Duration

	// SnapshotLogBytes is how much log may gather before a snapshot is made. Large
	// snapshots are made less often: see snapshotThreshold.
	SnapshotLogBytes int64
	// Disk is asked before a snapshot is written, and gives the log what it needs on a
	// full disk. Default: there is always room.
	Disk *diskspace.Disk
	// Locked is called as soon as the directory is this process's alone, before
	// anything of it is opened: what a crash left unfinished may be in the way.
	Locked func() error
	// AcceptLoss is asked where the disk has lost what was acknowledged, before that is
	// given up: everything until then, unix ms, is whole; 0 where that is not known.
	// Nil refuses to open. It is not asked where there is a Network: a voter that has
	// forgotten what it acknowledged could elect a leader that never had it. Such a node is
	// removed, and joins again with an empty directory.
	AcceptLoss func(until int64) error
	// SnapshotsKept is at least 2: the log is truncated to the oldest that is kept.
	SnapshotsKept int

	// Network connects this node to the others of its cluster, and is closed with the host.
	// Default: there are no others.
	Network network.Network

	// SupportedVersion is the newest active version this binary can follow.
	SupportedVersion uint32

	// Deprecated: Use MarkInterval, which takes precedence.
	FloorInterval time.Duration
	// Deprecated: Use SnapshotLogBytes, which takes precedence.
	ImageLogBytes int64
	// Deprecated: Use SnapshotsKept, which takes precedence.
	ImagesKept int

	// now reads the watchdog's time: a test's, or time.Now.
	now func() time.Time
	// patience is how long the answer of another node is waited for: a test's, or two
	// heartbeat timeouts.
	patience time.Duration
}

// Defaults and bounds.
const (
	// One voter has nobody to wait for; this is its restart-to-serve time.
	defaultHeartbeatTimeout = 150 * time.Millisecond
	// Followers miss a leader after one and a half of these at most: see missLeader. docs/concepts/benchmarks.md says how long
	// clients wait.
	clusterHeartbeatTimeout = 650 * time.Millisecond
	// Above any healthy fsync by two orders, below what a client waits for.
	defaultStallLimit   = 10 * time.Second
	defaultMarkInterval = time.Second
	// 64 MiB of log are about a second of replay.
	defaultSnapshotLogBytes = 64 << 20
	// 4 × 64 MiB = 256 MiB of log replay in 3 to 5 s, half of what a restart with ten
	// million codes may take in all.
	snapshotLogFactorMax = 4
	snapshotsKeptMin     = 2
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
	setDefault(&c.patience, 2*c.HeartbeatTimeout)
	setDefault(&c.StallLimit, defaultStallLimit)
	setDefault(&c.MarkInterval, c.FloorInterval)
	setDefault(&c.SnapshotLogBytes, c.ImageLogBytes)
	setDefault(&c.SnapshotsKept, c.ImagesKept)
	setDefault(&c.MarkInterval, defaultMarkInterval)
	setDefault(&c.SnapshotLogBytes, defaultSnapshotLogBytes)
	setDefault(&c.SnapshotsKept, snapshotsKeptMin)
	setDefault(&c.SupportedVersion, firstVersion)
	if c.SnapshotsKept < snapshotsKeptMin {
		errs = append(errs, fmt.Errorf("SnapshotsKept is %d, at least %d", c.SnapshotsKept, snapshotsKeptMin))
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

// GroupConfig of one group. ID and Name are required and never change.
type GroupConfig struct {
	ID   uint32
	Name string

	// Voters are the node ids that a new group begins with: the same on each of them, and
	// every one opens it. Default: this node.
	Voters []string
	// Join opens a new group empty: it gets everything from the leader, once that was told
	// to add this node (AddLearner). A group that has begun ignores Voters and Join.
	Join bool

	// MaxBatchCommands and MaxBatchBytes bound one log entry.
	MaxBatchCommands int
	MaxBatchBytes    int
	// MaxCommandBytes bounds one command. One above MaxBatchBytes has an entry of its own.
	// Default: 128 KiB, or what MaxBatchBytes holds if that is less.
	MaxCommandBytes int
	// MaxQueueCommands, MaxQueueBytes and MaxQueueAge bound what waits for the
	// entry in flight (P10). Past one of them a proposal is refused.
	MaxQueueCommands int
	MaxQueueBytes    int
	MaxQueueAge      time.Duration
}

// Defaults and bounds of a group.
const (
	// An entry takes several hand-overs and a sync of the disk, however long it is. So who waits in
	// a long queue waits less if the entries are long. 2048 commands are applied in some 2 ms.
	defaultBatchCommands = 2048
	defaultBatchBytes    = batchBytesMax
	// raft sends up to 64 entries at once; 64 × 256 KiB is what a follower can be
	// asked to hold of usual commands.
	batchBytesMax = 256 << 10
	// defaultCommandBytes is with its overhead.
	defaultCommandBytes = 128 << 10
	// commandBytesMax is for the rare command that is larger than that.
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

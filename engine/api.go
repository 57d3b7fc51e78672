package engine

import (
	"context"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/automation"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/wire"
)

type (
	// BackupConfig configures continuous backup.
	BackupConfig = node.BackupConfig
	// BackupGroup is one group of a backup.
	BackupGroup = node.BackupGroup
	// BackupHistory is the history of a shard in a backup.
	BackupHistory = node.BackupHistory
	// BackupInfo describes a backup or restore point.
	BackupInfo = node.BackupInfo
	// BackupProblem describes a missing or corrupt backup file.
	BackupProblem = node.BackupProblem
	// BackupReport is the result of VerifyBackup.
	BackupReport = node.BackupReport
	// BackupSpan is a time range available for point-in-time restore.
	BackupSpan = node.BackupSpan
	// Bucket configures S3-compatible storage. Empty fields default to AWS_ENDPOINT_URL_S3,
	// AWS_ENDPOINT_URL, AWS_REGION and AWS_DEFAULT_REGION. Credentials come from AWS_ACCESS_KEY_ID
	// and AWS_SECRET_ACCESS_KEY, or from AWS_PROFILE in AWS_SHARED_CREDENTIALS_FILE.
	Bucket = node.Bucket
	// Credentials are an app id and its token.
	Credentials = bootstrap.Credentials
	// Call carries the caller and per-request options of an operation.
	Call = core.Call
	// Caller identifies an authenticated client or the embedding program. It may be copied.
	Caller = core.Caller
	// ClockStatus reports the health of the node's clock.
	ClockStatus = node.ClockStatus
	// Cluster configures clustering. Every node has all data and accepts any request.
	Cluster = node.Cluster
	// ClusterChange is an operator's request to ChangeCluster.
	ClusterChange = node.ClusterChange
	// ClusterCopy describes a snapshot or history transfer.
	ClusterCopy = node.ClusterCopy
	// ClusterGroup is a replicated group: the catalog or a shard.
	ClusterGroup = node.ClusterGroup
	// ClusterNode describes a node. The fields after Reached are self-reported and valid only if it
	// is true.
	ClusterNode = node.ClusterNode
	// ClusterStatus describes all nodes and groups.
	ClusterStatus = node.ClusterStatus
	// GroupDigests compares a group's state across nodes.
	GroupDigests = node.GroupDigests
	// GroupReplica describes one node's replica of a group.
	GroupReplica = node.GroupReplica
	// KeptBackup reports the progress of the continuous backup.
	KeptBackup = node.KeptBackup
	// NodeDigest is one node's state checksum.
	NodeDigest = node.NodeDigest
	// ReplicasCompared is the result of a replica consistency check.
	ReplicasCompared = node.ReplicasCompared
	// RestoreConfig configures a restore.
	RestoreConfig = node.RestoreConfig
	// WaitingNode is a node whose join request was rejected.
	WaitingNode = node.WaitingNode
)

const (
	// TokenCharsMin is the minimum length of a user-supplied token. Authentication attempts are not
	// limited, so tokens must be unguessable.
	TokenCharsMin = bootstrap.TokenCharsMin
	// BackupKeepDefault is the default retention for point-in-time restore.
	BackupKeepDefault = node.BackupKeepDefault
	// ClusterBudget sets every node's memory budget to Bytes.
	ClusterBudget = node.ClusterBudget
	// ClusterCopyRate limits each node's transfers to Bytes per second.
	ClusterCopyRate = node.ClusterCopyRate
	// ClusterDrain stops Node from leading groups and serving requests.
	ClusterDrain = node.ClusterDrain
	// ClusterFinalize activates the newest formats that all nodes support.
	ClusterFinalize = node.ClusterFinalize
	// ClusterJoin returns a drained Node to service.
	ClusterJoin = node.ClusterJoin
	// ClusterRemove removes Node from the cluster.
	ClusterRemove = node.ClusterRemove
	// ClusterReplace adds New and then removes Node.
	ClusterReplace = node.ClusterReplace
	// ClusterTransfer makes Node the leader of every group.
	ClusterTransfer = node.ClusterTransfer
	// NodeDrained means that the node votes, but neither leads nor serves requests.
	NodeDrained = node.NodeDrained
	// NodeDraining means that a node being drained still leads a group.
	NodeDraining = node.NodeDraining
	// NodeJoining means that the node is not yet a voter in every group.
	NodeJoining = node.NodeJoining
	NodeLeaving = node.NodeLeaving
	NodeMember  = node.NodeMember
	// NodeNoVote means that the node is a non-voting member. See ClusterNode.NoVote.
	NodeNoVote = node.NodeNoVote
	RoleAdmin  = core.RoleAdmin
	// RoleCheckout may validate, reserve, redeem and roll back.
	RoleCheckout = core.RoleCheckout
	// RoleShop extends RoleCheckout with writing orders, customers and products, and reporting
	// offline sales.
	RoleShop = core.RoleShop
	// RoleClient is the role of public keys, accepted only by public-key methods.
	RoleClient = core.RoleClient
	// RoleCustomer is the role of a portal session, accepted only by customer portal methods.
	RoleCustomer = core.RoleCustomer
	// RoleManagement grants access only to /management/v1, across all projects.
	RoleManagement = core.RoleManagement
	RoleUser       = core.RoleUser
	RoleViewer     = core.RoleViewer
)

var (
	// ErrBackupBroken means that backup files are missing or corrupt.
	ErrBackupBroken = node.ErrBackupBroken
	// ErrMember means that a cluster member's directory was opened standalone. The message names
	// its peers.
	ErrMember = node.ErrMember
	// ErrNotMounted means that the data directory is empty but its backup destination is not.
	ErrNotMounted = node.ErrNotMounted
)

// BackupSpans lists the restorable time ranges at cfg.From.
func BackupSpans(ctx context.Context, cfg RestoreConfig) ([]BackupSpan, error) {
	return node.BackupSpans(ctx, cfg)
}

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
	return node.RestoreTo(ctx, cfg, bootstrap.JoinLogs(loyalty.Renumber, automation.Renumber))
}

// VerifyBackup verifies the backup at cfg.From, read-only and in bounded memory. Problems appear in
// the report; an error means that the backup could not be read.
func VerifyBackup(ctx context.Context, cfg RestoreConfig) (*BackupReport, error) {
	return node.VerifyBackup(ctx, cfg)
}

// AcceptClock clears clock_jump when the clock is correct, as after a suspend. Replicated time then
// follows the clock, and anything due by then expires. As a safeguard, at must be the current time
// from another source, and must match the node's clock. Repeated calls are harmless.
//
// If replicated time is ahead because the clock was wrong at an earlier startup, it is rewound to
// the clock.
func (e *Engine) AcceptClock(at wire.Time) (ClockStatus, error) { return e.node.AcceptClock(at) }

// Backup writes a full online backup to dir: a local directory that must not exist, or
// s3://BUCKET/PREFIX. A standalone node pauses writes while taking snapshots, so that all groups
// are consistent; reads and declines continue.
//
// The backup contains the cluster secret, so protect it like the data. An error is a *wire.Error
// with the outcome not done.
func (e *Engine) Backup(ctx context.Context, dir string) (BackupInfo, error) {
	return e.node.Backup(ctx, dir)
}

// ChangeCluster applies a change through the leader. Long changes continue in the background;
// ClusterStatus reports their progress.
func (e *Engine) ChangeCluster(ctx context.Context, change ClusterChange) error {
	return e.node.ChangeCluster(ctx, change)
}

// ClockStatus returns the health of the node's clock.
func (e *Engine) ClockStatus() ClockStatus { return e.node.ClockStatus() }

// ClusterStatus queries all nodes. Reached is false for those that do not respond.
func (e *Engine) ClusterStatus(ctx context.Context) (ClusterStatus, error) {
	return e.node.ClusterStatus(ctx)
}

// Zone returns the time zone of dates without a time in the caller's queries: the project's, or
// UTC if the project has the behaviour of v1.1.0.
func (e *Engine) Zone(c Call) *time.Location { return e.domain.QueryZone(&c) }

// Defaults returns the project's defaults profile: wire.DefaultsScrip or wire.DefaultsVoucherify.
func (e *Engine) Defaults(c Call) string { return e.domain.WhoseDefaults(c) }

// DataAge returns how stale a read with Call.Stale may be. known is false until the node has caught
// up with a leader.
func (e *Engine) DataAge() (oldest time.Duration, known bool) { return e.core.DataAge() }

// Digests compares each group's state checksum across all nodes.
func (e *Engine) Digests(ctx context.Context) ([]GroupDigests, error) { return e.node.Digests(ctx) }

// Drain lets in-flight work finish before Close. A standalone node rejects new writes. A cluster
// member keeps accepting them and transfers leadership, as in Leave.
func (e *Engine) Drain() { e.node.Drain() }

// Leave starts a graceful shutdown behind a load balancer: the node reports not ready but keeps
// serving. A cluster member transfers leadership immediately, waiting up to five seconds.
func (e *Engine) Leave() { e.node.Leave() }

// Live reports liveness. Storage failures exit the process, so a responsive process is normally
// live.
func (e *Engine) Live() bool { return e.node.Live() }

// MemoryBudget returns the memory limit for all shards' records.
func (e *Engine) MemoryBudget() (bytes int64) { return e.node.MemoryBudget() }

// Ready reports whether this node, leader or follower, can serve requests, and the reasons if not.
func (e *Engine) Ready() (bool, []string) { return e.node.Ready() }

// SafeToStop returns an error if stopping node would cost any group its quorum.
func (e *Engine) SafeToStop(ctx context.Context, node string) error {
	return e.node.SafeToStop(ctx, node)
}

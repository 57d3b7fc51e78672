package engine

import (
	"context"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/base"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/due"
	"github.com/scrip-engine/scrip/engine/internal/loyalty"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/wire"
)

// What programs reach of the parts of the engine, under the names that this package has always had.

type (
	// BackupConfig says where a copy of everything is kept all the time.
	BackupConfig = node.BackupConfig
	// BackupGroup is one group of a backup.
	BackupGroup = node.BackupGroup
	// BackupHistory is the history of a shard in a backup.
	BackupHistory = node.BackupHistory
	// BackupInfo says what a backup holds, or what a data directory was restored to.
	BackupInfo = node.BackupInfo
	// BackupProblem is a piece that is missing or damaged.
	BackupProblem = node.BackupProblem
	// BackupReport says what is in a backup, after all of it was read.
	BackupReport = node.BackupReport
	// BackupSpan is a time of which every moment can be restored.
	BackupSpan = node.BackupSpan
	// Bucket says how a store that speaks the protocol of Amazon S3 is reached. What is empty comes
	// from the variables AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL, AWS_REGION and AWS_DEFAULT_REGION. The keys
	// come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or from the file that AWS_PROFILE and
	// AWS_SHARED_CREDENTIALS_FILE name.
	Bucket = node.Bucket
	// Credentials are an app id and its token.
	Credentials = base.Credentials
	// Call is what every operation gets besides its request.
	Call = core.Call
	// Caller is who asks: an authenticated key, or the embedding program itself.
	// It is a plain value.
	Caller = core.Caller
	// ClockStatus is what the node thinks of its clock.
	ClockStatus = node.ClockStatus
	// Cluster is what a node needs to be one of several. They hold the same data; any of them
	// takes any request.
	Cluster = node.Cluster
	// ClusterChange is what an operator wants of the cluster.
	ClusterChange = node.ClusterChange
	// ClusterCopy is a snapshot, or a part of the history.
	ClusterCopy = node.ClusterCopy
	// ClusterGroup is a replicated group: the catalog or a shard.
	ClusterGroup = node.ClusterGroup
	// ClusterNode is one node. What stands below Reached is its own word, if that is true.
	ClusterNode = node.ClusterNode
	// ClusterStatus is what an operator sees of all nodes together.
	ClusterStatus = node.ClusterStatus
	// GroupDigests compares what the nodes hold of one group.
	GroupDigests = node.GroupDigests
	// GroupReplica is what one node has of a group.
	GroupReplica = node.GroupReplica
	// KeptBackup says how far the copy goes that is kept all the time.
	KeptBackup = node.KeptBackup
	// NodeDigest is what one node says.
	NodeDigest = node.NodeDigest
	// ReplicasCompared says whether the nodes hold the same.
	ReplicasCompared = node.ReplicasCompared
	// RestoreConfig says what a data directory is made from.
	RestoreConfig = node.RestoreConfig
	// WaitingNode is one that was refused.
	WaitingNode = node.WaitingNode
)

const (
	// TokenCharsMin is the least length of a token that somebody else chose: one that
	// can be guessed is as good as none, since there is no limit of attempts.
	TokenCharsMin = base.TokenCharsMin
	// BackupKeepDefault is how long every moment can be restored.
	BackupKeepDefault = node.BackupKeepDefault
	// ClusterBudget: the records may take Bytes on every node
	ClusterBudget = node.ClusterBudget
	// ClusterCopyRate: each node sends at most Bytes a second of copies
	ClusterCopyRate = node.ClusterCopyRate
	// ClusterDrain: Node leads nothing any more, and takes no requests
	ClusterDrain = node.ClusterDrain
	// ClusterFinalize: the newest formats that all nodes know are used from now on
	ClusterFinalize = node.ClusterFinalize
	// ClusterJoin: Node does again
	ClusterJoin = node.ClusterJoin
	// ClusterRemove: Node is no member any more
	ClusterRemove = node.ClusterRemove
	// ClusterReplace: New becomes a member, and then Node is none
	ClusterReplace = node.ClusterReplace
	// ClusterTransfer: Node leads every group
	ClusterTransfer = node.ClusterTransfer
	// NodeDrained: it votes, leads nothing, and takes no requests
	NodeDrained = node.NodeDrained
	// NodeDraining: it still leads something
	NodeDraining = node.NodeDraining
	// NodeJoining: it does not vote in every group yet
	NodeJoining = node.NodeJoining
	NodeLeaving = node.NodeLeaving
	NodeMember  = node.NodeMember
	// NodeNoVote: it has its place, and is to have no vote: see ClusterNode.NoVote
	NodeNoVote = node.NodeNoVote
	RoleAdmin  = core.RoleAdmin
	// RoleCheckout validates, reserves, redeems and gives back.
	RoleCheckout = core.RoleCheckout
	// RoleShop is RoleCheckout for a whole shop: it writes orders, customers and products, too, and says what it has sold.
	RoleShop = core.RoleShop
	// RoleClient is that of public keys, which only the methods for them take.
	RoleClient = core.RoleClient
	// RoleCustomer is that of a customer on her own page, which only the methods for it take.
	RoleCustomer = core.RoleCustomer
	// RoleManagement is that of management keys, which open /management/v1 of all projects, and nothing else.
	RoleManagement = core.RoleManagement
	RoleUser       = core.RoleUser
	RoleViewer     = core.RoleViewer
)

var (
	// ErrBackupBroken: pieces of a backup are missing or damaged.
	ErrBackupBroken = node.ErrBackupBroken
	// ErrMember: a data directory was opened alone that is one of several. Its text names the others.
	ErrMember = node.ErrMember
	// ErrNotMounted: a data directory is empty, and the place of its backup is not.
	ErrNotMounted = node.ErrNotMounted
)

// BackupSpans lists what can be restored from a place. Of cfg it needs From.
func BackupSpans(ctx context.Context, cfg RestoreConfig) ([]BackupSpan, error) {
	return node.BackupSpans(ctx, cfg)
}

// Restore makes a data directory at dir, which must not exist, from a backup. It
// verifies every file, and leaves nothing if one is damaged. The directory opens in recovery: it reads, and says
// which instant it stands at, but changes nothing until Config.EndRecovery. What
// was acknowledged after that instant is not in it (P2), but for erasures: who is
// on the backup's list, or on one of those given (files, or directories they lie
// in), is forgotten again before the directory answers anything.
func Restore(fsys vfs.FS, backup string, dir string, erasures ...string) (BackupInfo, error) {
	return RestoreTo(context.Background(), RestoreConfig{FS: fsys, From: backup, Dir: dir, Erasures: erasures})
}

// RestoreTo makes a data directory from any kind of backup, and at a moment of one that is kept all the time. It verifies every
// file. If one is damaged it leaves nothing, or gives the newest moment before it, where no moment was named.
func RestoreTo(ctx context.Context, cfg RestoreConfig) (info BackupInfo, err error) {
	return node.RestoreTo(ctx, cfg, base.OneLog(loyalty.Renumber, due.Renumber))
}

// VerifyBackup reads a backup as a restore would, in little memory, and changes nothing. Of cfg it needs From. An
// error says that the backup could not be read; what is wrong with it is in the report.
func VerifyBackup(ctx context.Context, cfg RestoreConfig) (*BackupReport, error) {
	return node.VerifyBackup(ctx, cfg)
}

// AcceptClock ends a refusal with clock_jump where the clock is right: a machine
// that was suspended, not one whose clock is wrong. Replicated time follows the
// clock from the next change on, and never goes back: what ends until then is
// expired for ever. So the operator says what time it is, read elsewhere, and a
// node whose clock says otherwise refuses. Where no change is refused, nothing is
// done, so that asking twice is harmless.
//
// It is also the way back from a clock that was wrong at a start: where replicated time
// is ahead of the clock, and the operator says that the clock is right, time is turned
// back to it.
func (e *Engine) AcceptClock(at wire.Time) (ClockStatus, error) { return e.node.AcceptClock(at) }

// Backup writes a copy of everything into dir, a directory of this machine that
// must not exist, or s3://BUCKET/PREFIX, while requests go on. Of a node that is alone
// the snapshots of all groups are of one instant: changes wait for it at the gate, for as
// long as the snapshots take to be written; reads and refusals do not wait. The cluster's
// secret is part of a backup; keep it as safe as the data. An error is a *wire.Error of the
// family not done.
func (e *Engine) Backup(ctx context.Context, dir string) (BackupInfo, error) {
	return e.node.Backup(ctx, dir)
}

// ChangeCluster makes a change at whichever node leads. What takes long goes on by itself:
// ClusterStatus shows how far it is.
func (e *Engine) ChangeCluster(ctx context.Context, change ClusterChange) error {
	return e.node.ChangeCluster(ctx, change)
}

// ClockStatus reads the clock.
func (e *Engine) ClockStatus() ClockStatus { return e.node.ClockStatus() }

// ClusterStatus asks all nodes how they are. One that does not answer is not Reached.
func (e *Engine) ClusterStatus(ctx context.Context) (ClusterStatus, error) {
	return e.node.ClusterStatus(ctx)
}

// Zone returns the time zone of dates without a time in the caller's queries: the project's, or
// UTC if the project has the behaviour of v1.1.0.
func (e *Engine) Zone(c Call) *time.Location { return e.offers.QueryZone(&c) }

// Defaults says whose defaults hold in the caller's project: wire.DefaultsScrip or wire.DefaultsVoucherify.
func (e *Engine) Defaults(c Call) string { return e.offers.WhoseDefaults(c) }

// DataAge is how old what this node holds may be: a Call that is Stale reads that. It is false
// while nobody knows, since the node has not caught up with a leader since its start.
func (e *Engine) DataAge() (oldest time.Duration, known bool) { return e.core.DataAge() }

// Digests compares what all nodes hold, group by group.
func (e *Engine) Digests(ctx context.Context) ([]GroupDigests, error) { return e.node.Digests(ctx) }

// Drain is the last step before Close: what is under way ends. A node that is alone refuses new changes.
// One of several goes on taking what still comes, and what it leads by now goes to others, as in Leave.
func (e *Engine) Drain() { e.node.Drain() }

// Leave is the first step of a clean stop behind a load balancer: the node is not ready from now on, and
// goes on serving whoever has not noticed. One of several has others lead at once, so that nobody waits for
// them should it end early; Leave returns when they do, or after five seconds.
func (e *Engine) Leave() { e.node.Leave() }

// Live reports whether the process can still do its work: a storage failure ends
// it, so one that answers is alive.
func (e *Engine) Live() bool { return e.node.Live() }

// MemoryBudget is what the records of all shards may take.
func (e *Engine) MemoryBudget() (bytes int64) { return e.node.MemoryBudget() }

// Ready reports whether requests can be answered here, and why not. A node that follows can as
// well as one that leads.
func (e *Engine) Ready() (bool, []string) { return e.node.Ready() }

// SafeToStop returns an error if a group could not go on while a node is stopped.
func (e *Engine) SafeToStop(ctx context.Context, node string) error {
	return e.node.SafeToStop(ctx, node)
}

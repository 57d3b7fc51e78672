package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Admit starts every API method. It checks the caller's role and store, and waits for a catalog
// read index.
func (co *Core) Admit(ctx context.Context, c *Call, role string) error {
	if err := co.Allow(c, role); err != nil {
		return err
	}
	if err := co.AwaitReadIndex(ctx, c, co.CatLog); err != nil {
		return err
	}
	return co.checkBranch(c)
}

// AwaitReadIndex makes subsequent reads of log linearizable (P1), unless the call allows stale reads.
func (co *Core) AwaitReadIndex(ctx context.Context, c *Call, log Readable) error {
	if c.Stale {
		return nil
	}
	if _, err := log.ReadIndex(ctx); err != nil {
		return Replication(c, err)
	}
	return nil
}

// DataAge returns how stale a read with Call.Stale may be. known is false until the node has caught
// up with a leader.
func (co *Core) DataAge() (oldest time.Duration, known bool) {
	oldest, known = co.CatLog.Age()
	for _, g := range co.Shards {
		age, ok := g.Log.Age()
		oldest, known = max(oldest, age), known && ok
	}
	return oldest, known
}

// CatalogAdvanced waits for a read index and reports whether the catalog has advanced past v. Redemptions
// and sign-ins call it only before rejecting; fences protect their successes.
func (co *Core) CatalogAdvanced(ctx context.Context, v catalog.View) bool {
	if co.IsStandalone() {
		return false
	}
	return co.Freshness.Confirm(ctx) == nil && co.Catalog.View().Index() != v.Index()
}

// Allow checks the role and that the node has not failed, without reading the catalog.
// Authentication and the project fence reject revoked keys and disabled projects.
func (co *Core) Allow(c *Call, role string) error {
	if co.Host.Failed() {
		return Fail(c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	if RoleRank(c.Caller.Role) < RoleRank(role) {
		return Fail(c, wire.KeyForbidden, "This requires an API key with the role "+role)
	}
	return nil
}

// MayEvaluate is Core.Allow for requests evaluated against the local catalog, which must be
// recently confirmed.
func (co *Core) MayEvaluate(ctx context.Context, c *Call, role string) error {
	if co.Freshness != nil && !co.Freshness.isFresh(ctx) {
		return co.NoQuorumError(c)
	}
	if err := co.Allow(c, role); err != nil {
		return err
	}
	return co.CheckArchive(c)
}

// StillAllowed rechecks the credentials against the view being evaluated. With the project fence,
// this closes the gap between authentication and commit (P7).
func StillAllowed(c *Call, v catalog.View) error { return AllowedAt(c, v, v.Time()) }

func AllowedAt(c *Call, v catalog.View, now int64) error {
	p := v.Project(c.Caller.Project)
	if p == nil || !p.Active {
		return Fail(c, wire.KeyUnauthorized, "The API key is invalid, expired or revoked. Use an active key")
	}
	if c.Caller.Key == 0 {
		if CallerState(&c.Caller).Session != 0 && v.Document(CallerState(&c.Caller).Session) == nil {
			return Fail(c, wire.KeyUnauthorized, "The session has ended")
		}
		return nil
	}
	k := v.Key(c.Caller.Key)
	if k == nil || !k.Open(now) || CallerState(&c.Caller).Token != 0 && !k.Holds(CallerState(&c.Caller).Token, now) {
		return Fail(c, wire.KeyUnauthorized, "The API key is invalid, expired or revoked. Use an active key")
	}
	return nil
}

// CheckWritable must precede every proposal. It rejects writes while the node is draining, in recovery,
// or out of memory or disk.
func (co *Core) CheckWritable(c *Call) error {
	// in a cluster, another node takes over
	if co.Draining.Load() && (co.IsStandalone() || co.Running.Err() != nil) {
		return Fail(c, wire.KeyDraining, "")
	}
	if restored := co.Condition.InRecovery(); restored != "" {
		return OperatorRequired(c, "Restored to "+restored+": the server is read-only. To leave recovery mode, start it with --end-recovery")
	}
	for _, g := range co.Shards {
		if g.State.Crowded() {
			return Fail(c, wire.KeyCapacity, "This node is out of memory")
		}
	}
	switch space := CallerState(&c.Caller).Disk; {
	case space == DiskAllowFull:
	case co.Condition.IsFull():
		return Fail(c, wire.KeyDiskFull, "")
	case space == DiskLeaveHeadroom && co.Condition.IsFullForJobs():
		return Fail(c, wire.KeyDiskFull, co.Condition.WhyJobsWait())
	}
	return nil
}

// SyncShards makes subsequent reads of every shard linearizable, even if the call allows stale reads.
func (co *Core) SyncShards(ctx context.Context, c *Call) error {
	for _, g := range co.Shards {
		if _, err := g.Log.ReadIndex(ctx); err != nil {
			return Replication(c, err)
		}
	}

	return nil
}

// AwaitShards is AwaitReadIndex for every shard.
func (co *Core) AwaitShards(ctx context.Context, c *Call) error {
	if c.Stale {
		return nil
	}

	return co.SyncShards(ctx, c)
}

type Readable interface {
	ReadIndex(ctx context.Context) (uint64, error)
	Applied() uint64
}

// IsStandalone reports whether this is a standalone node that cannot have peers.
func (co *Core) IsStandalone() bool { return co.Standalone }

// condition reports the health of the local node.
type condition interface {
	// IsFull reports whether writes are rejected for lack of disk space.
	IsFull() bool
	// IsFullForJobs reports whether jobs are paused for lack of disk space, which happens first.
	IsFullForJobs() bool
	// WhyJobsWait explains when jobs will resume.
	WhyJobsWait() string
	// IsRemoved reports whether the node was removed from the cluster.
	IsRemoved() bool
	// InRecovery returns the restore point in recovery mode, and otherwise "".
	InRecovery() string
}

// ExpiryTime returns the time for key expiration. Catalog time advances only on writes and the clock may
// lag, so it uses the later.
func (co *Core) ExpiryTime(v catalog.View) int64 { return max(v.Time(), co.Clock.UnixMilli()) }

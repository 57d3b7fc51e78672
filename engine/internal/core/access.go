package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Admit starts every API method, also when background work calls it. It checks the caller's role and
// store after the barrier. Methods that need RoleUser write, and so ignore Call.Stale.
func (co *Core) Admit(ctx context.Context, c *Call, role string) error {
	if err := co.Allow(c, role); err != nil {
		return err
	}

	if c.Stale && role == RoleUser {
		c.Stale = false
	}

	if !c.Stale {
		if err := co.Barrier(ctx, c); err != nil {
			return err
		}
	}

	return co.checkBranch(c)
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

// Allow checks the role and that the node has not failed, without reading the catalog.
// Authentication and the project fence reject revoked keys and disabled projects.
func (co *Core) Allow(c *Call, role string) error {
	if co.Host.Failed() {
		return failedNodeError(c)
	}
	if RoleRank(c.Caller.Role) < RoleRank(role) {
		return Fail(c, wire.KeyForbidden, "This requires an API key with the role "+role)
	}
	return nil
}

// failedNodeError is the response to every request after a fail-stop.
func failedNodeError(c *Call) error {
	return Fail(c, wire.KeyUnavailable, "This node has failed and must be restarted")
}

// MayEvaluate is Core.Allow for requests that may have to read the archive.
func (co *Core) MayEvaluate(c *Call, role string) error {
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
	if bearer := CallerState(&c.Caller).Bearer; bearer != nil && bearer.IsRevoked(v) {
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

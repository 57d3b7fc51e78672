package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Admit starts every API method. It checks the caller's role and store, and waits for a catalog
// read index.
func (e *Core) Admit(ctx context.Context, c *Call, role string) error {
	if err := e.Allow(c, role); err != nil {
		return err
	}
	if err := e.Current(ctx, c, e.CatLog); err != nil {
		return err
	}
	return e.checkBranch(c)
}

// Current makes subsequent reads of log linearizable (P1), unless the call allows stale reads.
func (e *Core) Current(ctx context.Context, c *Call, log Readable) error {
	if c.Stale {
		return nil
	}
	if _, err := log.ReadIndex(ctx); err != nil {
		return Replication(c, err)
	}
	return nil
}

// DataAge bounds the staleness of local reads. The age is unknown until the node first catches up
// with a leader.
func (e *Core) DataAge() (oldest time.Duration, known bool) {
	oldest, known = e.CatLog.Age()
	for _, g := range e.Shards {
		age, ok := g.Log.Age()
		oldest, known = max(oldest, age), known && ok
	}
	return oldest, known
}

// KnowsMore waits for a read index and reports whether the catalog has advanced past v. Redemptions
// and sign-ins call it only before rejecting; fences protect their successes.
func (e *Core) KnowsMore(ctx context.Context, v catalog.View) bool {
	if e.IsAlone() {
		return false
	}
	return e.Proof.confirm(ctx) == nil && e.Catalog.View().Index() != v.Index()
}

// Allow checks the role and that the node has not failed, without reading the catalog.
// Authentication and the project fence reject revoked keys and disabled projects.
func (e *Core) Allow(c *Call, role string) error {
	if e.Host.Failed() {
		return Fail(c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	if RoleRank(c.Caller.Role) < RoleRank(role) {
		return Fail(c, wire.KeyForbidden, "This requires an API key with the role "+role)
	}
	return nil
}

// MayEvaluate is Core.Allow for requests evaluated against the local catalog, which must be
// recently confirmed.
func (e *Core) MayEvaluate(ctx context.Context, c *Call, role string) error {
	if e.Proof != nil && !e.Proof.holds(ctx) {
		return e.HearsNothing(c)
	}
	return e.Allow(c, role)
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
		if Proof(&c.Caller).Session != 0 && v.Document(Proof(&c.Caller).Session) == nil {
			return Fail(c, wire.KeyUnauthorized, "The session has ended")
		}
		return nil
	}
	k := v.Key(c.Caller.Key)
	if k == nil || !k.Open(now) || Proof(&c.Caller).Token != 0 && !k.Holds(Proof(&c.Caller).Token, now) {
		return Fail(c, wire.KeyUnauthorized, "The API key is invalid, expired or revoked. Use an active key")
	}
	return nil
}

// MayChange must precede every proposal. It rejects writes while the node is draining, in recovery,
// or out of memory or disk.
func (e *Core) MayChange(c *Call) error {
	// in a cluster, another node takes over
	if e.Draining.Load() && (e.IsAlone() || e.Running.Err() != nil) {
		return Fail(c, wire.KeyDraining, "")
	}
	if restored := e.Condition.InRecovery(); restored != "" {
		return UntilHelped(c, "Restored to "+restored+": the server is read-only. To leave recovery mode, start it with --end-recovery")
	}
	for _, g := range e.Shards {
		if g.State.Crowded() {
			return Fail(c, wire.KeyCapacity, "This node is out of memory")
		}
	}
	switch space := Proof(&c.Caller).Space; {
	case space == SpaceGiven:
	case e.Condition.IsFull():
		return Fail(c, wire.KeyDiskFull, "")
	case space == SpaceLeft && e.Condition.IsFullForJobs():
		return Fail(c, wire.KeyDiskFull, e.Condition.WhyJobsWait())
	}
	return nil
}

type Readable interface {
	ReadIndex(ctx context.Context) (uint64, error)
	Applied() uint64
}

// IsAlone reports whether this is a standalone node that cannot have peers.
func (e *Core) IsAlone() bool { return e.Alone }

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

// DayOf returns the time for key expiration. Catalog time advances only on writes and the clock may
// lag, so it uses the later.
func (e *Core) DayOf(v catalog.View) int64 { return max(v.Time(), e.Clock.UnixMilli()) }

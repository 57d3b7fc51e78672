package core

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Admit begins every method: it asks whether the caller may do what needs a role, and makes
// the catalog here as new as the request, since another node may have changed it.
func (e *Core) Admit(ctx context.Context, c *Call, role string) error {
	if err := e.Allow(c, role); err != nil {
		return err
	}
	if err := e.Current(ctx, c, e.CatLog); err != nil {
		return err
	}
	return e.checkBranch(c)
}

// Current makes what is read of a log from here on as new as the request (P1), unless the caller
// does without.
func (e *Core) Current(ctx context.Context, c *Call, log Readable) error {
	if c.Stale {
		return nil
	}
	if _, err := log.ReadIndex(ctx); err != nil {
		return Replication(c, err)
	}
	return nil
}

// DataAge is how old what this node holds may be: a Call that is Stale reads that. It is false
// while nobody knows, since the node has not caught up with a leader since its start.
func (e *Core) DataAge() (oldest time.Duration, known bool) {
	oldest, known = e.CatLog.Age()
	for _, g := range e.Shards {
		age, ok := g.Log.Age()
		oldest, known = max(oldest, age), known && ok
	}
	return oldest, known
}

// KnowsMore makes the catalog here as new as the request, and reports whether it is another one
// than v. Redemptions, and whoever logs in, ask for it only where they would be refused: what
// they use of an older catalog, fences look after.
func (e *Core) KnowsMore(ctx context.Context, v catalog.View) bool {
	if e.IsAlone() {
		return false
	}
	return e.Proof.confirm(ctx) == nil && e.Catalog.View().Index() != v.Index()
}

// Allow is Admit without a look at the catalog. A revoked key or a project that was switched
// off is refused by the authentication and, for what was on its way by then, by the project's
// fence. A node that has failed and was left alive answers nothing from memory.
func (e *Core) Allow(c *Call, role string) error {
	if e.Host.Failed() {
		return Fail(c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	if RoleRank(c.Caller.Role) < RoleRank(role) {
		return Fail(c, wire.KeyForbidden, "This requires an API key with the role "+role)
	}
	return nil
}

// MayEvaluate is Allow for what is decided by the catalog of this node.
func (e *Core) MayEvaluate(ctx context.Context, c *Call, role string) error {
	if e.Proof != nil && !e.Proof.holds(ctx) {
		return e.HearsNothing(c)
	}
	return e.Allow(c, role)
}

// StillAllowed asks the catalog as the evaluation reads it whether the key still
// opens the project. With the project's fence this closes the gap between
// authentication and the log (P7).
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

// MayChange stands before every proposal: a node that is leaving or short of
// disk still reads and refuses, but changes nothing.
func (e *Core) MayChange(c *Call) error {
	if e.Draining.Load() && (e.IsAlone() || e.Running.Err() != nil) { // of several nodes another one leads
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

// IsAlone reports that there is no other node, and cannot be.
func (e *Core) IsAlone() bool { return e.Alone }

// condition is how the node is that this runs on.
type condition interface {
	// IsFull reports that changes are refused for want of room on the disks.
	IsFull() bool
	// IsFullForJobs reports that jobs wait for room on the disks. It is true earlier than IsFull.
	IsFullForJobs() bool
	// WhyJobsWait says when they go on.
	WhyJobsWait() string
	// IsRemoved reports that the node is none of the cluster any more.
	IsRemoved() bool
	// InRecovery says to when a directory was restored that waits for its operator; "" is any other.
	InRecovery() string
}

// DayOf is the time by which keys expire: the catalog's stands still while nobody
// changes anything, and a clock may be behind.
func (e *Core) DayOf(v catalog.View) int64 { return max(v.Time(), e.Clock.UnixMilli()) }

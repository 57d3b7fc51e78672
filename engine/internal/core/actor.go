package core

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
)

// Every record of a shard has who made the change: the ordinal of a key, or that of a member of the team with
// catalog.ActorStaff. Others have a number here, which no key has. 0 is a record from before people were told apart.
const (
	ActorCustomer = 1<<30 + iota // on her own page
	ActorProgram                 // which embeds the engine
	ActorServer                  // Scrip by itself, as when it gives what was earned
)

// Doer is who asks for a change of a shard.
func (e *Core) Doer(c *Call) uint32 {
	by := e.Actor(c)
	switch {
	case by != 0 || Proof(&c.Caller).Session != 0:
		return by
	case Proof(&c.Caller).By != 0:
		return Proof(&c.Caller).By
	case AsShopper(c) != nil && AsShopper(c).Entered:
		return ActorCustomer
	}
	return ActorProgram
}

// OwnCall is for what the engine does by itself in a project.
func OwnCall(project uint32) Call {
	c := Call{Caller: Caller{Project: project, Role: RoleAdmin}}
	Proof(&c.Caller).By = ActorServer
	return c
}

// BeginAudit lets the catalog write down who did what. A server that is alone begins with its first change, a
// cluster when it is finalized: until then an older node would not understand it.
func (e *Core) BeginAudit(ctx context.Context) {
	if err := e.VersionFor(ctx, catalog.AuditVersion); err != nil && !errors.Is(err, ErrOlderNodes) {
		e.Log.Debug("failed to start the audit log", "error", err)
	}
}

// Actor is who asks, as the catalog knows it.
func (e *Core) Actor(c *Call) uint32 {
	if by := Proof(&c.Caller).By; by != 0 && (by < ActorCustomer || by&catalog.ActorStaff != 0) { // a job of hers
		return by
	}
	if Proof(&c.Caller).Session == 0 || e.CatLog.Status().ActiveVersion < catalog.AuditVersion {
		return c.Caller.Key
	}
	if session := e.Catalog.View().Document(Proof(&c.Caller).Session); session != nil {
		return session.Parent | catalog.ActorStaff
	}
	return 0
}

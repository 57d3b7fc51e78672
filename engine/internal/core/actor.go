package core

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
)

// A shard record's actor is an API key ordinal, a team member ordinal with catalog.ActorStaff, or
// one of these values. Older records have 0.
const (
	ActorCustomer = 1<<30 + iota // in the customer portal
	ActorProgram                 // the embedding program
	ActorServer                  // an automatic action, such as awarding points
)

// Doer returns the actor for a shard command.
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

// OwnCall returns a Call for the engine's own work in a project.
func OwnCall(project uint32) Call {
	c := Call{Caller: Caller{Project: project, Role: RoleAdmin}}
	Proof(&c.Caller).By = ActorServer
	return c
}

// BeginAudit enables the audit log. A standalone node does so on its first change, a cluster once
// its upgrade is finalized.
func (e *Core) BeginAudit(ctx context.Context) {
	if err := e.VersionFor(ctx, catalog.AuditVersion); err != nil && !errors.Is(err, ErrOlderNodes) {
		e.Log.Debug("failed to start the audit log", "error", err)
	}
}

// Actor returns the actor for a catalog command.
func (e *Core) Actor(c *Call) uint32 {
	// a job run for a key or member
	if by := Proof(&c.Caller).By; by != 0 && (by < ActorCustomer || by&catalog.ActorStaff != 0) {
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

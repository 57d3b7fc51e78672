package core

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/feature"
)

// A shard record's actor is an API key ordinal, a team member ordinal with catalog.ActorStaff, or
// one of these values. Older records have 0.
const (
	ActorCustomer = 1<<30 + iota // in the customer portal
	ActorProgram                 // the embedding program
	ActorServer                  // an automatic action, such as awarding points
)

// ShardActor returns the actor for a shard command.
func (co *Core) ShardActor(c *Call) uint32 {
	by := co.Actor(c)
	switch {
	case by != 0 || CallerState(&c.Caller).Session != 0:
		return by
	case CallerState(&c.Caller).Actor != 0:
		return CallerState(&c.Caller).Actor
	case AsShopper(c) != nil && AsShopper(c).InPortal:
		return ActorCustomer
	}
	return ActorProgram
}

// SystemCall returns a Call for the engine's own work in a project.
func SystemCall(project uint32) Call {
	c := Call{Caller: Caller{Project: project, Role: RoleAdmin}}
	CallerState(&c.Caller).Actor = ActorServer
	return c
}

// BeginAudit enables the audit log. A standalone node does so on its first change, a cluster once
// its upgrade is finalized.
func (co *Core) BeginAudit(ctx context.Context) {
	if err := co.Require(ctx, feature.AuditLog); err != nil && !errors.Is(err, ErrOlderNodes) {
		co.Log.Debug("failed to start the audit log", "error", err)
	}
}

// Actor returns the actor for a catalog command.
func (co *Core) Actor(c *Call) uint32 {
	// a job run for a key or member
	if by := CallerState(&c.Caller).Actor; by != 0 && (by < ActorCustomer || by&catalog.ActorStaff != 0) {
		return by
	}
	if CallerState(&c.Caller).Session == 0 || !co.ActiveFeatures().Has(feature.AuditLog) {
		return c.Caller.Key
	}
	if session := co.Catalog.View().Document(CallerState(&c.Caller).Session); session != nil {
		return session.Parent | catalog.ActorStaff
	}
	return 0
}

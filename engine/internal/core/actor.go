package core

import (
	"github.com/scrip-engine/scrip/internal/catalog"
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

// Actor returns the actor for a catalog command.
func (co *Core) Actor(c *Call) uint32 {
	// a job run for a key or member
	if by := CallerState(&c.Caller).Actor; by != 0 && (by < ActorCustomer || by&catalog.ActorStaff != 0) {
		return by
	}
	if CallerState(&c.Caller).Session == 0 {
		return c.Caller.Key
	}
	if session := co.Catalog.View().Document(CallerState(&c.Caller).Session); session != nil {
		return session.Parent | catalog.ActorStaff
	}
	return 0
}

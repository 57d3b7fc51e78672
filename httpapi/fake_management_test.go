package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for several projects. It has the projects proj_1 and proj_2.

func (f *fake) AuthenticateManagement(id, token []byte) (engine.Caller, bool) {
	return engine.Caller{Project: 1, Key: 9, Role: engine.RoleAdmin}, string(id) == "management" && string(token) == goodToken
}

func (f *fake) InProject(c engine.Caller, ref string) (engine.Caller, bool) {
	switch ref {
	case "proj_2":
		c.Project = 2
	case "proj_nobody":
		return engine.Caller{}, false
	}
	return c, true
}

func (f *fake) ManagedProject(_ context.Context, c engine.Call) (*wire.ManagedProject, error) {
	return new(wire.ManagedProject), f.saw(c, "ManagedProject", c.Caller.Project)
}

func (f *fake) ManagedStacking(_ context.Context, c engine.Call) (*wire.ManagedStacking, error) {
	return &wire.ManagedStacking{ID: "x", StackingRules: wire.DefaultStackingRules()}, f.record(c, "ManagedStacking")
}

package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Cross-project operations are under /management/v1, as in Voucherify.

type manager interface {
	// AuthenticateManagement must not retain its arguments.
	AuthenticateManagement(id, token []byte) (engine.Caller, bool)
	// InProject scopes c to another project, if it has access.
	InProject(c engine.Caller, ref string) (engine.Caller, bool)
	Projects(ctx context.Context, c engine.Call) (*wire.List[wire.ManagedProject], error)
	ManagedProject(ctx context.Context, c engine.Call) (*wire.ManagedProject, error)
	CreateProject(ctx context.Context, c engine.Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error)
	UpdateManagedProject(ctx context.Context, c engine.Call, req *wire.ManagedProjectPut) (*wire.ManagedProject, error)
	ManagedUsers(ctx context.Context, c engine.Call) (*wire.List[wire.ManagedUser], error)
	ManagedUser(ctx context.Context, c engine.Call, ref string) (*wire.ManagedUser, error)
	UpdateManagedUser(ctx context.Context, c engine.Call, ref string, req *wire.ManagedUserPut) (*wire.ManagedUser, error)
	InviteManagedUser(ctx context.Context, c engine.Call, req *wire.ManagedUserInvite) error
	ManagedStacking(ctx context.Context, c engine.Call) (*wire.ManagedStacking, error)
	UpdateManagedStacking(ctx context.Context, c engine.Call, req *wire.StackingRulesUpdate) (*wire.ManagedStacking, error)
}

// headerProject selects a signed-in user's project. The default is the first.
const headerProject = "X-Scrip-Project"

func managementRoutes() []route {
	const project, rules, users = "/management/v1/projects/{projectId}", "/stacking-rules", "/users"
	return []route{
		{method: get, path: "/management/v1/projects", name: "projects.list", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(Engine.Projects)},
		{method: post, path: "/management/v1/projects", name: "projects.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(Engine.CreateProject)},
		{method: get, path: project, name: "projects.get", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityNormal, body: bodyNone, handle: withoutInput(Engine.ManagedProject)},
		{method: put, path: project, name: "projects.update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(Engine.UpdateManagedProject)},
		{method: post, path: "/management/v1/projects/users/invite", name: "team.invite_user", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: inviteUser},
		{method: get, path: project + users, name: "team.users", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(Engine.ManagedUsers)},
		{method: get, path: project + users + "/{userId}", name: "team.user", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getUser},
		{method: put, path: project + users + "/{userId}", name: "team.update_user", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateUser},
		{method: get, path: project + rules, name: "project.stacking_list", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityReport, body: bodyNone, handle: listStacking},
		{method: post, path: project + rules, name: "project.stacking_create", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateStacking},
		{method: get, path: project + rules + "/{stackingRulesId}", name: "project.stacking", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityNormal, body: bodyNone, handle: getStacking},
		{method: put, path: project + rules + "/{stackingRulesId}", name: "project.stacking_update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: updateStacking},
		{method: del, path: project + rules + "/{stackingRulesId}", name: "project.stacking_delete", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteStacking},
	}
}

// enterProject scopes the caller to project ref.
func (x *exchange) enterProject(ref string) error {
	caller, ok := x.server.engine.InProject(x.call.Caller, ref)
	if !ok {
		e := reject(wire.KeyNotFound, "Cannot find project with id "+ref)
		e.ResourceID, e.ResourceType = ref, "project"
		return e
	}
	x.call.Caller = caller
	return nil
}

// enterManaged is enterProject for the project of the path, if it has one.
func (x *exchange) enterManaged() error {
	ref, err := x.pathParam("projectId")
	if err != nil || ref == "" {
		return err
	}
	return x.enterProject(ref)
}

// inviteUser handles POST /management/v1/projects/users/invite.
func inviteUser(x *exchange) error {
	req, err := decode[wire.ManagedUserInvite, noResponse](x)
	if err != nil {
		return err
	}
	return x.respondEmpty(x.server.engine.InviteManagedUser(x.ctx, x.call, req))
}

// getUser handles GET /management/v1/projects/{projectId}/users/{userId}.
func getUser(x *exchange) error {
	id, err := x.pathParam("userId")
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.ManagedUser(x.ctx, x.call, id))
}

// updateUser handles PUT /management/v1/projects/{projectId}/users/{userId}.
func updateUser(x *exchange) error {
	id, err := x.pathParam("userId")
	if err != nil {
		return err
	}
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
		return x.server.engine.UpdateManagedUser(ctx, c, id, req)
	})
}

// stacking returns the project's only set of stacking rules, checking the path's ID if present.
func (x *exchange) stacking() (*wire.ManagedStacking, error) {
	id, err := x.pathParam("stackingRulesId")
	if err != nil {
		return nil, err
	}
	rules, err := x.server.engine.ManagedStacking(x.ctx, x.call)
	if err == nil && id != "" && id != rules.ID {
		err = reject(wire.KeyNotFound, "Cannot find stacking rules with id "+id)
	}
	return rules, err
}

// listStacking handles GET /management/v1/projects/{projectId}/stacking-rules.
func listStacking(x *exchange) error {
	return wholeList(x, x.query(), func() (*wire.List[wire.ManagedStacking], error) {
		rules, err := x.stacking()
		if err != nil {
			return nil, err
		}
		return &wire.List[wire.ManagedStacking]{DataRef: wire.ListData, Data: []wire.ManagedStacking{*rules}, Total: 1}, nil
	})
}

// getStacking handles GET /management/v1/projects/{projectId}/stacking-rules/{stackingRulesId}.
func getStacking(x *exchange) error {
	rules, err := x.stacking()
	if err != nil {
		return err
	}
	return x.json(rules)
}

// updateStacking also handles creation, since a project always has stacking rules.
func updateStacking(x *exchange) error {
	if _, err := x.stacking(); err != nil {
		return err
	}
	return handleBody(x, x.server.engine.UpdateManagedStacking)
}

// deleteStacking restores the default rules.
func deleteStacking(x *exchange) error {
	if _, err := x.stacking(); err != nil {
		return err
	}
	if _, err := x.server.engine.UpdateManagedStacking(x.ctx, x.call, nil); err != nil {
		return err
	}
	return x.noContent()
}

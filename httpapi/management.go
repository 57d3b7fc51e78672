package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Cross-project operations are under /management/v1, as in Voucherify.

// headerProject selects a signed-in user's project. The default is the first.
const headerProject = "X-Scrip-Project"

func managementRoutes(e *engine.Services) []route {
	const project, rules, users = "/management/v1/projects/{projectId}", "/stacking-rules", "/users"
	return []route{
		{method: get, path: "/management/v1/projects", name: "projects.list", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(e.Access.Projects)},
		{method: post, path: "/management/v1/projects", name: "projects.create", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.CreateProject)},
		{method: get, path: project, name: "projects.get", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityNormal, body: bodyNone, handle: withoutInput(e.Access.ManagedProject)},
		{method: put, path: project, name: "projects.update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: withBody(e.Access.UpdateManagedProject)},
		{method: post, path: "/management/v1/projects/users/invite", name: "team.invite_user", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: inviteUser},
		{method: get, path: project + users, name: "team.users", access: accessAdmin, area: staff.Access, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(e.Access.ManagedUsers)},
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
	caller, ok := x.server.engine.Access.InProject(x.call.Caller, ref)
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
	return x.respondEmpty(x.server.engine.Access.InviteManagedUser(x.ctx, x.call, req))
}

// getUser handles GET /management/v1/projects/{projectId}/users/{userId}.
func getUser(x *exchange) error {
	id, err := x.pathParam("userId")
	if err != nil {
		return err
	}
	return x.respond(x.server.engine.Access.ManagedUser(x.ctx, x.call, id))
}

// updateUser handles PUT /management/v1/projects/{projectId}/users/{userId}.
func updateUser(x *exchange) error {
	id, err := x.pathParam("userId")
	if err != nil {
		return err
	}
	return handleBody(x, func(ctx context.Context, c engine.Call, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
		return x.server.engine.Access.UpdateManagedUser(ctx, c, id, req)
	})
}

// stacking returns the project's only set of stacking rules, checking the path's ID if present.
func (x *exchange) stacking() (*wire.ManagedStacking, error) {
	id, err := x.pathParam("stackingRulesId")
	if err != nil {
		return nil, err
	}
	rules, err := x.server.engine.Access.ManagedStacking(x.ctx, x.call)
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
	return handleBody(x, x.server.engine.Access.UpdateManagedStacking)
}

// deleteStacking restores the default rules.
func deleteStacking(x *exchange) error {
	if _, err := x.stacking(); err != nil {
		return err
	}
	if _, err := x.server.engine.Access.UpdateManagedStacking(x.ctx, x.call, nil); err != nil {
		return err
	}
	return x.noContent()
}

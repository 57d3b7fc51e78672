package people

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Voucherify-compatible management API for users and stacking rules.

// ManagedUsers lists the team.
func (e *People) ManagedUsers(ctx context.Context, c core.Call) (*wire.List[wire.ManagedUser], error) {
	members, err := e.StaffMembers(ctx, c)
	if err != nil {
		return nil, err
	}
	out := offers.EmptyList[wire.ManagedUser](wire.ListData)
	for i := range members.Data {
		out.Data = append(out.Data, *e.manageUser(&members.Data[i]))
	}
	out.Total = members.Total
	return out, nil
}

// ManagedUser reads a member by id or e-mail address.
func (e *People) ManagedUser(ctx context.Context, c core.Call, ref string) (*wire.ManagedUser, error) {
	members, err := e.StaffMembers(ctx, c)
	if err != nil {
		return nil, err
	}
	for i := range members.Data {
		if m := &members.Data[i]; m.ID == ref || m.Email == foldEmail(ref) {
			return e.manageUser(m), nil
		}
	}
	return nil, core.Missing(&c, "user", ref)
}

// UpdateManagedUser gives a member another role.
func (e *People) UpdateManagedUser(ctx context.Context, c core.Call, ref string, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
	u, err := e.ManagedUser(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	m, err := e.UpdateStaff(ctx, c, u.ID, &wire.StaffMemberUpdate{Role: wire.Some(roleMeant(req.Role))})
	if err != nil {
		return nil, err
	}
	return e.manageUser(m), nil
}

// InviteManagedUser invites a team member, with one role across all projects.
func (e *People) InviteManagedUser(ctx context.Context, c core.Call, req *wire.ManagedUserInvite) error {
	roles := map[string]string{}
	if len(req.Projects) > 0 && json.Unmarshal(req.Projects, &roles) != nil {
		return core.Field(&c, wire.KeyInvalidPayload, "projects", "must map each project ID to a role")
	}
	role := ""
	for project, said := range roles {
		if _, ok := e.core.Catalog.View().ProjectByRef(project); !ok {
			return core.MissingRef(&c, "project", project, "projects")
		}
		if said = roleMeant(said); role != "" && role != said {
			return core.Field(&c, wire.KeyNotSupported, "projects", "must use a single role, which applies to all projects")
		}
		role = said
	}
	_, err := e.InviteStaff(ctx, c, &wire.StaffMemberCreate{Email: req.Email, Name: strings.TrimSpace(req.FirstName + " " + req.LastName), Role: role})
	return err
}

// theirRoles maps Voucherify roles to roles with no greater permissions.
var theirRoles = map[string]staff.Role{"user": staff.Marketer, "viewer": staff.Analyst, "merchant": staff.Till}

func roleMeant(said string) string {
	said = strings.ToLower(said)
	if role, ok := theirRoles[said]; ok {
		return role.String()
	}
	return said
}

func (e *People) manageUser(m *wire.StaffMember) *wire.ManagedUser {
	first, last, _ := strings.Cut(m.Name, " ")
	out := &wire.ManagedUser{ID: m.ID, Login: m.Email, Email: m.Email, FirstName: first, LastName: last, Projects: map[string]string{}, IsOwner: m.Role == staff.Owner.String()}
	for _, p := range e.core.Catalog.View().Projects() {
		out.Projects[p.ID] = m.Role
	}
	return out
}

// ManagedStacking returns the project's stacking rules.
func (e *People) ManagedStacking(ctx context.Context, c core.Call) (*wire.ManagedStacking, error) {
	p, err := e.Project(ctx, c)
	if err != nil {
		return nil, err
	}
	return manageStacking(p), nil
}

// UpdateManagedStacking updates the stacking rules. A nil req restores the defaults.
func (e *People) UpdateManagedStacking(ctx context.Context, c core.Call, req *wire.StackingRulesUpdate) (*wire.ManagedStacking, error) {
	rules := wire.Cleared[wire.StackingRulesUpdate]()
	if req != nil {
		rules = wire.Some(*req)
	}
	p, err := e.UpdateProject(ctx, c, &wire.ProjectUpdate{StackingRules: rules})
	if err != nil {
		return nil, err
	}
	return manageStacking(p), nil
}

func manageStacking(p *wire.Project) *wire.ManagedStacking {
	return &wire.ManagedStacking{ID: "stack_" + strings.TrimPrefix(p.ID, coupon.PrefixProject), StackingRules: p.StackingRules, CreatedAt: p.CreatedAt, UpdatedAt: p.UpdatedAt}
}

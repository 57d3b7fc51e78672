package access

import (
	"context"
	"encoding/json"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// Voucherify-compatible management API for users and stacking rules.

// ManagedUsers lists the team.
func (p *Service) ManagedUsers(ctx context.Context, c core.Call) (*wire.List[wire.ManagedUser], error) {
	members, err := p.StaffMembers(ctx, c)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.ManagedUser](wire.ListData)
	for i := range members.Data {
		out.Data = append(out.Data, *p.renderManagedUser(&members.Data[i]))
	}
	out.Total = members.Total
	return out, nil
}

// ManagedUser reads a member by id or e-mail address.
func (p *Service) ManagedUser(ctx context.Context, c core.Call, ref string) (*wire.ManagedUser, error) {
	members, err := p.StaffMembers(ctx, c)
	if err != nil {
		return nil, err
	}
	for i := range members.Data {
		if m := &members.Data[i]; m.ID == ref || m.Email == foldEmail(ref) {
			return p.renderManagedUser(m), nil
		}
	}
	return nil, core.Missing(&c, "user", ref)
}

// UpdateManagedUser gives a member another role.
func (p *Service) UpdateManagedUser(ctx context.Context, c core.Call, ref string, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
	u, err := p.ManagedUser(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	m, err := p.UpdateStaff(ctx, c, u.ID, &wire.StaffMemberUpdate{Role: wire.Some(mapRole(req.Role))})
	if err != nil {
		return nil, err
	}
	return p.renderManagedUser(m), nil
}

// InviteManagedUser invites a team member, with one role across all projects.
func (p *Service) InviteManagedUser(ctx context.Context, c core.Call, req *wire.ManagedUserInvite) error {
	roles := map[string]string{}
	if len(req.Projects) > 0 && json.Unmarshal(req.Projects, &roles) != nil {
		return core.Field(&c, wire.KeyInvalidPayload, "projects", "must map each project ID to a role")
	}
	role := ""
	for project, input := range roles {
		if _, ok := p.core.Catalog.View().ProjectByRef(project); !ok {
			return core.MissingRef(&c, "project", project, "projects")
		}
		if input = mapRole(input); role != "" && role != input {
			return core.Field(&c, wire.KeyNotSupported, "projects", "must use a single role, which applies to all projects")
		}
		role = input
	}
	_, err := p.InviteStaff(ctx, c, &wire.StaffMemberCreate{Email: req.Email, Name: strings.TrimSpace(req.FirstName + " " + req.LastName), Role: role})
	return err
}

// voucherifyRoles maps Voucherify roles to roles with no greater permissions.
var voucherifyRoles = map[string]staff.Role{"user": staff.Marketer, "viewer": staff.Analyst, "merchant": staff.Till}

func mapRole(input string) string {
	input = strings.ToLower(input)
	if role, ok := voucherifyRoles[input]; ok {
		return role.String()
	}
	return input
}

func (p *Service) renderManagedUser(m *wire.StaffMember) *wire.ManagedUser {
	first, last, _ := strings.Cut(m.Name, " ")
	out := &wire.ManagedUser{ID: m.ID, Login: m.Email, Email: m.Email, FirstName: first, LastName: last, Projects: map[string]string{}, IsOwner: m.Role == staff.Owner.String()}
	for _, p := range p.core.Catalog.View().Projects() {
		out.Projects[p.ID] = m.Role
	}
	return out
}

// ManagedStacking returns the project's stacking rules.
func (e *Service) ManagedStacking(ctx context.Context, c core.Call) (*wire.ManagedStacking, error) {
	p, err := e.Project(ctx, c)
	if err != nil {
		return nil, err
	}
	return renderManagedStacking(p), nil
}

// UpdateManagedStacking updates the stacking rules. A nil req restores the defaults.
func (e *Service) UpdateManagedStacking(ctx context.Context, c core.Call, req *wire.StackingRulesUpdate) (*wire.ManagedStacking, error) {
	rules := wire.Cleared[wire.StackingRulesUpdate]()
	if req != nil {
		rules = wire.Some(*req)
	}
	p, err := e.UpdateProject(ctx, c, &wire.ProjectUpdate{StackingRules: rules})
	if err != nil {
		return nil, err
	}
	return renderManagedStacking(p), nil
}

func renderManagedStacking(p *wire.Project) *wire.ManagedStacking {
	return &wire.ManagedStacking{ID: "stack_" + strings.TrimPrefix(p.ID, coupon.PrefixProject), StackingRules: p.StackingRules, CreatedAt: p.CreatedAt, UpdatedAt: p.UpdatedAt}
}

package access

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Voucherify-compatible management API for users and stacking rules.

// ManagedUsers lists the members who can open the caller's project.
func (p *Service) ManagedUsers(ctx context.Context, c core.Call) (*wire.List[wire.ManagedUser], error) {
	members, err := p.membersOfProject(ctx, c)
	if err != nil {
		return nil, err
	}

	out := lists.EmptyList[wire.ManagedUser](wire.ListData)
	for i := range members {
		out.Data = append(out.Data, *p.renderManagedUser(&c, &members[i]))
	}
	out.Total = int64(len(members))

	return out, nil
}

func (p *Service) membersOfProject(ctx context.Context, c core.Call) ([]wire.StaffMember, error) {
	team, err := p.StaffMembers(ctx, c)
	if err != nil {
		return nil, err
	}

	project := p.core.Catalog.View().Project(c.Caller.Project)

	return slices.DeleteFunc(team.Data, func(m wire.StaffMember) bool { return !isMemberOf(&m, project) }), nil
}

func isMemberOf(m *wire.StaffMember, project *catalog.Project) bool {
	return m.Projects == nil || slices.Contains(*m.Projects, project.ID)
}

// ManagedUser reads a member of the caller's project by id or e-mail address.
func (p *Service) ManagedUser(ctx context.Context, c core.Call, ref string) (*wire.ManagedUser, error) {
	members, err := p.membersOfProject(ctx, c)
	if err != nil {
		return nil, err
	}
	for i := range members {
		if m := &members[i]; m.ID == ref || m.Email == foldEmail(ref) {
			return p.renderManagedUser(&c, m), nil
		}
	}
	return nil, core.Missing(&c, "user", ref)
}

// UpdateManagedUser gives a member another role. The request names one project but a member has one
// role, so it must not add permissions in their other projects.
func (p *Service) UpdateManagedUser(ctx context.Context, c core.Call, ref string, req *wire.ManagedUserPut) (*wire.ManagedUser, error) {
	u, err := p.ManagedUser(ctx, c, ref)
	if err != nil {
		return nil, err
	}

	role := mapRole(req.Role)
	current := u.Projects[p.core.Catalog.View().Project(c.Caller.Project).ID]
	if len(u.Projects) > 1 && addsPermissions(current, role) {
		return nil, core.Field(&c, wire.KeyNotSupported, "role", "would also add permissions in the user's other projects. Change it on the Team page")
	}

	m, err := p.UpdateStaff(ctx, c, u.ID, &wire.StaffMemberUpdate{Role: wire.Some(role)})
	if err != nil {
		return nil, err
	}
	return p.renderManagedUser(&c, m), nil
}

// addsPermissions reports whether the role next allows anything that current does not. It is false
// for an unknown role, which UpdateStaff rejects.
func addsPermissions(current, next string) bool {
	before, errBefore := staff.ParseRole(current)
	after, errAfter := staff.ParseRole(next)
	if errBefore != nil || errAfter != nil {
		return false
	}

	isWider := func(a staff.Area) bool { return after.Right(a) > before.Right(a) }

	return after == staff.Owner && before != staff.Owner || slices.ContainsFunc(staff.Areas(), isWider)
}

// InviteManagedUser invites a team member to the listed projects only, with one role in all of them.
func (p *Service) InviteManagedUser(ctx context.Context, c core.Call, req *wire.ManagedUserInvite) error {
	roles := map[string]string{}
	if len(req.Projects) > 0 && json.Unmarshal(req.Projects, &roles) != nil {
		return core.Field(&c, wire.KeyInvalidPayload, "projects", "must map each project ID to a role")
	}
	role := ""
	for _, input := range roles {
		if input = mapRole(input); role != "" && role != input {
			return core.Field(&c, wire.KeyNotSupported, "projects", "must use the same role for every project")
		}
		role = input
	}
	projects := slices.Sorted(maps.Keys(roles))
	_, err := p.InviteStaff(ctx, c, &wire.StaffMemberCreate{Email: req.Email, Name: strings.TrimSpace(req.FirstName + " " + req.LastName), Role: role, Projects: &projects})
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

func (p *Service) renderManagedUser(c *core.Call, m *wire.StaffMember) *wire.ManagedUser {
	first, last, _ := strings.Cut(m.Name, " ")
	out := &wire.ManagedUser{ID: m.ID, Login: m.Email, Email: m.Email, FirstName: first, LastName: last, Projects: map[string]string{}, IsOwner: m.Role == staff.Owner.String()}
	v := p.core.Catalog.View()
	for _, project := range v.Projects() {
		if isMemberOf(m, project) && p.opensProject(v, &c.Caller, project) {
			out.Projects[project.ID] = m.Role
		}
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

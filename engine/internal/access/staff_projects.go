package access

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/core/feature"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// A member has one role, either in all projects or in a list of them. A member with a list has no
// cross-project access, and so cannot change the team or obtain a key that could.

const limitedMemberMessage = "This affects all projects, and your account is limited to some. Ask an owner"

func (b *staffBody) isLimited() bool { return len(b.Projects) > 0 }

func (b *staffBody) opens(project *catalog.Project) bool {
	return !b.isLimited() || slices.Contains(b.Projects, project.ID)
}

// sharesProjectWith reports whether both members can open a common project.
func (b *staffBody) sharesProjectWith(other *staffBody) bool {
	isShared := func(id string) bool { return slices.Contains(other.Projects, id) }

	return !b.isLimited() || !other.isLimited() || slices.ContainsFunc(b.Projects, isShared)
}

// homeProject returns the first active project that a member can open, or nil.
func homeProject(v catalog.View, member *staffBody) *catalog.Project {
	for _, project := range v.Projects() {
		if project.Active && member.opens(project) {
			return project
		}
	}

	return nil
}

// signedInMember returns the member of a session. It returns false if the caller has none, or it
// has ended.
func (p *Service) signedInMember(v catalog.View, c *core.Caller) (*staffBody, bool) {
	session := v.Document(core.CallerState(c).Session)
	if session == nil {
		return nil, false
	}

	return p.staffMembers.Of(v.Document(session.Parent))
}

// isLimitedMember reports whether the caller is a signed-in member who cannot open every project.
func (p *Service) isLimitedMember(v catalog.View, c *core.Caller) bool {
	if core.CallerState(c).Session == 0 {
		return false
	}

	member, ok := p.signedInMember(v, c)

	return !ok || member.isLimited()
}

// opensProject reports whether the caller may switch to a project.
func (p *Service) opensProject(v catalog.View, c *core.Caller, project *catalog.Project) bool {
	if member, ok := p.signedInMember(v, c); ok {
		return project.Active && member.opens(project)
	}

	return project.Active && (project.Ordinal == c.Project || p.hasGlobalAccess(v, c))
}

// roleIn returns a member's role in a project, or 0 if they cannot sign in or open it.
func (p *Service) roleIn(project uint32, member *catalog.Document) staff.Role {
	body, ok := p.staffMembers.Of(member)
	if !ok || !body.opens(p.core.Catalog.View().Project(project)) {
		return 0
	}

	return p.roleOf(member)
}

// memberProjects validates the projects to which a member with this role will be limited, and
// returns their sorted IDs.
func (p *Service) memberProjects(ctx context.Context, c *core.Call, role string, refs []string) ([]string, error) {
	if len(refs) == 0 {
		return nil, core.Field(c, wire.KeyInvalidPayload, "projects", "must name at least one project")
	}
	if role == staff.Owner.String() {
		return nil, core.Field(c, wire.KeyInvalidPayload, "projects", "cannot be set for an owner, who has access to all projects")
	}

	var ids []string
	for _, ref := range refs {
		project, ok := p.core.Catalog.View().ProjectByRef(ref)
		if !ok {
			return nil, core.MissingRef(c, "project", ref, "projects")
		}
		ids = append(ids, project.ID)
	}

	if err := p.core.Require(ctx, feature.ProjectMembers); err != nil { // older nodes would open every project
		return nil, core.Replication(c, err)
	}

	slices.Sort(ids)

	return slices.Compact(ids), nil
}

// authorizeKeyChange keeps a limited member from creating, rotating or revoking a key that has
// cross-project access.
func (p *Service) authorizeKeyChange(c *core.Call, key *catalog.Key) error {
	v := p.core.Catalog.View()
	isAdmin := key.Role == core.RoleAdmin && core.LimitsOf(key) == 0
	isGlobal := key.Class == catalog.ManagementKey || isAdmin && key.Project == p.teamProject()

	if isGlobal && p.isLimitedMember(v, &c.Caller) {
		return core.Fail(c, wire.KeyForbidden, limitedMemberMessage)
	}

	return nil
}

// teamProject returns the project that stores the team.
func (p *Service) teamProject() uint32 { return p.campaigns.Default().Caller.Project }

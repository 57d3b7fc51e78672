package access

import (
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// StaffSession returns the caller's session.
func (p *Service) StaffSession(_ context.Context, c core.Call) (*wire.StaffSession, error) {
	session, member, err := p.currentStaff(&c)
	if err != nil {
		return nil, err
	}
	out := p.renderSession(&c, session)
	if body, ok := p.staffMembers.Of(member); ok {
		out.GoodwillLeft = p.goodwillLeft(domain.ProjectOf(&c, p.core.Catalog.View()), c.Caller.Staff, body)
	}
	return &out, nil
}

// StaffSessions lists the caller's sessions, newest first.
func (p *Service) StaffSessions(_ context.Context, c core.Call) (*wire.List[wire.StaffSession], error) {
	_, member, err := p.currentStaff(&c)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.StaffSession](wire.ListData)
	all := p.core.Catalog.View().DocumentsOfParent(member.Ordinal)
	for i := len(all) - 1; i >= 0; i-- {
		if s, ok := p.staffSessions.Of(all[i]); ok && p.core.ExpiryTime(p.core.Catalog.View()) < s.Expires {
			out.Data = append(out.Data, p.renderSession(&c, all[i]))
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

// EndStaffSession revokes one of the caller's sessions.
func (p *Service) EndStaffSession(ctx context.Context, c core.Call, id string) error {
	_, member, err := p.currentStaff(&c)
	if err != nil {
		return err
	}
	d, ok := p.core.Catalog.View().DocumentByRef(member.Project, catalog.DocumentStaffSession, id)
	if !ok || d.Parent != member.Ordinal {
		return core.Missing(&c, "session", id)
	}
	return p.revokeSession(ctx, &c, d)
}

// StaffMembers lists the team. A member who is limited to some projects sees those who share one.
func (p *Service) StaffMembers(ctx context.Context, c core.Call) (*wire.List[wire.StaffMember], error) {
	viewer, isSignedIn := p.signedInMember(p.core.Catalog.View(), &c.Caller)
	authorize := p.campaigns.RequireAdmin
	if !isSignedIn {
		viewer, authorize = new(staffBody), p.requireGlobalAccess
	}
	if err := authorize(ctx, &c); err != nil {
		return nil, err
	}

	out := lists.EmptyList[wire.StaffMember](wire.ListData)
	p.core.Catalog.View().EachDocument(p.teamProject(), catalog.DocumentStaff, func(d *catalog.Document) {
		if member, ok := p.staffMembers.Of(d); !ok || member.sharesProjectWith(viewer) {
			out.Data = append(out.Data, p.renderMember(d))
		}
	})
	out.Total = int64(len(out.Data))

	return out, nil
}

// InviteStaff creates a team member and returns a link for setting their password.
func (p *Service) InviteStaff(ctx context.Context, c core.Call, req *wire.StaffMemberCreate) (*wire.StaffLink, error) {
	if err := p.requireTeamChange(ctx, &c); err != nil {
		return nil, err
	}
	email, name := foldEmail(req.Email), strings.TrimSpace(req.Name)
	if err := checkMember(&c, email, name); err != nil {
		return nil, err
	}
	role, err := authorizeRoleGrant(&c, req.Role)
	if err != nil {
		return nil, err
	}
	member := &staffBody{Name: name, Role: role.String()}
	if req.Projects != nil {
		if member.Projects, err = p.memberProjects(ctx, &c, member.Role, *req.Projects); err != nil {
			return nil, err
		}
	}
	d, err := p.putMember(ctx, &c, nil, email, member)
	if err != nil {
		return nil, err
	}

	p.reportGrant(ctx, &c, p.renderMember(d))
	return p.issueLink(ctx, &c, d)
}

// LinkStaff creates a new link for a team member who lost their invitation or password.
func (p *Service) LinkStaff(ctx context.Context, c core.Call, id string) (*wire.StaffLink, error) {
	d, err := p.staffMember(ctx, &c, id)
	if err != nil {
		return nil, err
	}

	p.reportGrant(ctx, &c, p.renderMember(d))
	return p.issueLink(ctx, &c, d)
}

func (p *Service) issueLink(ctx context.Context, c *core.Call, d *catalog.Document) (*wire.StaffLink, error) {
	ttl := inviteTTL
	if p.renderMember(d).State == wire.StaffActive {
		ttl = resetTTL
	}
	c.Key = "" // used by the preceding change
	token, err := p.newLink(ctx, c, d, ttl)
	if err != nil {
		return nil, err
	}
	d = p.core.Catalog.View().Document(d.Ordinal)
	body, ok := p.staffMembers.Of(d)
	if !ok {
		return nil, core.Fail(c, wire.KeyNotFound, "The member was deleted")
	}
	link := &wire.StaffLink{Token: token, ExpiresAt: wire.Time(body.Link.Expires), Member: p.renderMember(d), Object: "staff_link"}
	link.Mailed = p.mailLink(ctx, c, link)
	return link, nil
}

// checkMember validates an email address and name.
func checkMember(c *core.Call, email, name string) error {
	at := strings.LastIndexByte(email, '@')
	box, domain := email[:max(0, at)], email[at+1:]
	if box == "" || domain == "" || len(email) > catalog.RefBytesMax || strings.ContainsFunc(email, unusable) ||
		box[0] != '"' && strings.ContainsAny(box, addressDelimiters) || strings.ContainsAny(domain, addressDelimiters) {
		return core.Field(c, wire.KeyInvalidPayload, "email", "must be an email address")
	}
	if len(name) > catalog.RefBytesMax || strings.ContainsFunc(name, unicode.IsControl) {
		return core.Field(c, wire.KeyInvalidPayload, "name", "is too long, or has control characters")
	}
	return nil
}

// addressDelimiters separate or enclose addresses; mail servers reject them within one.
const addressDelimiters = `,;<>()"@`

func unusable(r rune) bool { return unicode.IsControl(r) || unicode.IsSpace(r) }

// authorizeRoleGrant parses a role. Only owners may grant the owner role.
func authorizeRoleGrant(c *core.Call, name string) (staff.Role, error) {
	role, err := staff.ParseRole(name)
	if err != nil {
		return 0, core.Field(c, wire.KeyInvalidPayload, "role", err.Error())
	}
	if role == staff.Owner && !isOwnerCall(c) {
		return 0, core.Field(c, wire.KeyForbidden, "role", "can only be set to owner by an owner")
	}
	return role, nil
}

// isOwnerCall reports whether the caller is an owner or the node itself.
func isOwnerCall(c *core.Call) bool {
	return c.Caller.Staff == staff.Owner || c.Caller.Key == 0 && core.CallerState(&c.Caller).Session == 0
}

// staffMember finds the member to modify. Only owners may modify owners.
func (p *Service) staffMember(ctx context.Context, c *core.Call, id string) (*catalog.Document, error) {
	if err := p.requireTeamChange(ctx, c); err != nil {
		return nil, err
	}
	d, ok := p.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentStaff, id)
	if !ok {
		return nil, core.Missing(c, "member", id)
	}
	if p.renderMember(d).Role == staff.Owner.String() && !isOwnerCall(c) {
		return nil, core.Fail(c, wire.KeyForbidden, "Only an owner can change an owner's account")
	}
	return d, nil
}

// UpdateStaff updates a team member. Changing their role or projects, or disabling them, revokes
// their sessions.
func (p *Service) UpdateStaff(ctx context.Context, c core.Call, id string, req *wire.StaffMemberUpdate) (*wire.StaffMember, error) {
	d, err := p.staffMember(ctx, &c, id)
	if err != nil {
		return nil, err
	}
	if req.Role.Set {
		if _, err := authorizeRoleGrant(&c, req.Role.Value); err != nil {
			return nil, err
		}
	}
	if err := checkMember(&c, "a@b", req.Name.Value); err != nil {
		return nil, err
	}
	before := p.renderMember(d)
	d, err = p.editMember(ctx, &c, d.Ordinal, func(d *catalog.Document, body *staffBody) error {
		return p.patchMember(ctx, &c, d, body, req)
	})
	if err != nil {
		return nil, err
	}
	out := p.renderMember(d)
	sameProjects := slices.Equal(wire.Elements(out.Projects), wire.Elements(before.Projects))
	if out.Role != before.Role || out.State != before.State || !sameProjects {
		if out.State != wire.StaffDisabled {
			p.reportGrant(ctx, &c, out)
		}

		c.Key = ""
		if err := p.revokeSessions(ctx, &c, d.Ordinal, 0); err != nil {
			return nil, err
		}
	}
	return &out, nil
}

// patchMember applies req to the body of the member d.
func (p *Service) patchMember(ctx context.Context, c *core.Call, d *catalog.Document, body *staffBody, req *wire.StaffMemberUpdate) (err error) {
	previous := *body
	body.Name, body.Role, body.Disabled = req.Name.Or(body.Name), req.Role.Or(body.Role), req.Disabled.Or(body.Disabled)

	if refs, ok := req.Projects.Get(); ok {
		if body.Projects, err = p.memberProjects(ctx, c, body.Role, refs); err != nil {
			return err
		}
	} else if req.Projects.Null {
		body.Projects = nil
	}

	if previous.Role == staff.Owner.String() && (body.Role != previous.Role || body.Disabled) {
		return p.requireOtherOwner(c, d)
	}

	return nil
}

// requireOtherOwner returns an error unless another active owner exists.
func (p *Service) requireOtherOwner(c *core.Call, except *catalog.Document) error {
	another := false
	p.core.Catalog.View().EachDocument(except.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		m := p.renderMember(d)
		another = another || d.Ordinal != except.Ordinal && m.Role == staff.Owner.String() && m.State == wire.StaffActive
	})
	if !another {
		return core.Fail(c, wire.KeyForbidden, "The team needs at least one owner. Make another member an owner first")
	}
	return nil
}

// DeleteStaff deletes a member with all sessions.
func (p *Service) DeleteStaff(ctx context.Context, c core.Call, id string) error {
	d, err := p.staffMember(ctx, &c, id)
	if err != nil {
		return err
	}
	if p.renderMember(d).Role == staff.Owner.String() {
		if err := p.requireOtherOwner(&c, d); err != nil {
			return err
		}
	}
	body := &catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: catalog.ProjectFence}
	if err := p.dropSavedFilters(ctx, &c, d); err != nil {
		return err
	}
	if err := p.domain.ArchiveTeamMember(ctx, &c, d); err != nil {
		return err
	}
	reply, err := p.core.ChangeCatalog(ctx, &c, core.OpStaff, body, body)
	if err != nil {
		return err
	}
	return p.core.RaiseFence(ctx, &c, reply.Fence)
}

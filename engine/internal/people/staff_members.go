package people

import (
	"context"
	"strings"
	"unicode"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// StaffSession returns the caller's session.
func (e *People) StaffSession(_ context.Context, c core.Call) (*wire.StaffSession, error) {
	session, member, err := e.ofStaff(&c)
	if err != nil {
		return nil, err
	}
	out := e.renderSession(&c, session)
	if body, ok := e.staffMembers.Of(member); ok {
		out.GoodwillLeft = e.goodwillLeft(offers.ProjectOf(&c, e.core.Catalog.View()), c.Caller.Staff, body)
	}
	return &out, nil
}

// StaffSessions lists the caller's sessions, newest first.
func (e *People) StaffSessions(_ context.Context, c core.Call) (*wire.List[wire.StaffSession], error) {
	_, member, err := e.ofStaff(&c)
	if err != nil {
		return nil, err
	}
	out := offers.EmptyList[wire.StaffSession](wire.ListData)
	all := e.core.Catalog.View().DocumentsOfParent(member.Ordinal)
	for i := len(all) - 1; i >= 0; i-- {
		if s, ok := e.staffSessions.Of(all[i]); ok && e.core.DayOf(e.core.Catalog.View()) < s.Ends {
			out.Data = append(out.Data, e.renderSession(&c, all[i]))
		}
	}
	out.Total = int64(len(out.Data))
	return out, nil
}

// EndStaffSession revokes one of the caller's sessions.
func (e *People) EndStaffSession(ctx context.Context, c core.Call, id string) error {
	_, member, err := e.ofStaff(&c)
	if err != nil {
		return err
	}
	d, ok := e.core.Catalog.View().DocumentByRef(member.Project, catalog.DocumentStaffSession, id)
	if !ok || d.Parent != member.Ordinal {
		return core.Missing(&c, "session", id)
	}
	return e.endSession(ctx, &c, d)
}

// StaffMembers lists the team.
func (e *People) StaffMembers(ctx context.Context, c core.Call) (*wire.List[wire.StaffMember], error) {
	if err := e.mayGovern(ctx, &c); err != nil {
		return nil, err
	}
	out := offers.EmptyList[wire.StaffMember](wire.ListData)
	e.core.Catalog.View().EachDocument(c.Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		out.Data = append(out.Data, e.renderMember(d))
	})
	out.Total = int64(len(out.Data))
	return out, nil
}

// InviteStaff creates a member and returns a link for setting their password.
func (e *People) InviteStaff(ctx context.Context, c core.Call, req *wire.StaffMemberCreate) (*wire.StaffLink, error) {
	if err := e.mayGovern(ctx, &c); err != nil {
		return nil, err
	}
	email, name := foldEmail(req.Email), strings.TrimSpace(req.Name)
	if err := checkMember(&c, email, name); err != nil {
		return nil, err
	}
	role, err := mayGrant(&c, req.Role)
	if err != nil {
		return nil, err
	}
	d, err := e.putMember(ctx, &c, nil, email, &staffBody{Name: name, Role: role.String()})
	if err != nil {
		return nil, err
	}
	return e.linkOf(ctx, &c, d)
}

// LinkStaff issues a new invitation or password reset link.
func (e *People) LinkStaff(ctx context.Context, c core.Call, id string) (*wire.StaffLink, error) {
	d, err := e.staffMember(ctx, &c, id)
	if err != nil {
		return nil, err
	}
	return e.linkOf(ctx, &c, d)
}

func (e *People) linkOf(ctx context.Context, c *core.Call, d *catalog.Document) (*wire.StaffLink, error) {
	lasts := inviteLasts
	if e.renderMember(d).State == wire.StaffActive {
		lasts = resetLasts
	}
	c.Key = "" // used by the preceding change
	token, err := e.newLink(ctx, c, d, lasts)
	if err != nil {
		return nil, err
	}
	d = e.core.Catalog.View().Document(d.Ordinal)
	body, ok := e.staffMembers.Of(d)
	if !ok {
		return nil, core.Fail(c, wire.KeyNotFound, "The member was deleted")
	}
	link := &wire.StaffLink{Token: token, ExpiresAt: wire.Time(body.Link.Ends), Member: e.renderMember(d), Object: "staff_link"}
	link.Mailed = e.mailLink(ctx, c, link)
	return link, nil
}

// checkMember validates an email address and name.
func checkMember(c *core.Call, email, name string) error {
	at := strings.LastIndexByte(email, '@')
	box, domain := email[:max(0, at)], email[at+1:]
	if box == "" || domain == "" || len(email) > catalog.RefBytesMax || strings.ContainsFunc(email, unusable) ||
		box[0] != '"' && strings.ContainsAny(box, manyAddresses) || strings.ContainsAny(domain, manyAddresses) {
		return core.Field(c, wire.KeyInvalidPayload, "email", "must be an email address")
	}
	if len(name) > catalog.RefBytesMax || strings.ContainsFunc(name, unicode.IsControl) {
		return core.Field(c, wire.KeyInvalidPayload, "name", "is too long, or has control characters")
	}
	return nil
}

// manyAddresses separate or enclose addresses; mail servers reject them within one.
const manyAddresses = `,;<>()"@`

func unusable(r rune) bool { return unicode.IsControl(r) || unicode.IsSpace(r) }

// mayGrant parses a role. Only owners may grant the owner role.
func mayGrant(c *core.Call, name string) (staff.Role, error) {
	role, err := staff.ParseRole(name)
	if err != nil {
		return 0, core.Field(c, wire.KeyInvalidPayload, "role", err.Error())
	}
	if role == staff.Owner && !ownerAsks(c) {
		return 0, core.Field(c, wire.KeyForbidden, "role", "can only be set to owner by an owner")
	}
	return role, nil
}

// ownerAsks reports whether the caller is an owner or the node itself.
func ownerAsks(c *core.Call) bool {
	return c.Caller.Staff == staff.Owner || c.Caller.Key == 0 && core.Proof(&c.Caller).Session == 0
}

// staffMember finds the member to modify. Only owners may modify owners.
func (e *People) staffMember(ctx context.Context, c *core.Call, id string) (*catalog.Document, error) {
	if err := e.mayGovern(ctx, c); err != nil {
		return nil, err
	}
	d, ok := e.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentStaff, id)
	if !ok {
		return nil, core.Missing(c, "member", id)
	}
	if e.renderMember(d).Role == staff.Owner.String() && !ownerAsks(c) {
		return nil, core.Fail(c, wire.KeyForbidden, "Only an owner can change an owner's account")
	}
	return d, nil
}

// UpdateStaff updates a member. Changing their role or state revokes their sessions.
func (e *People) UpdateStaff(ctx context.Context, c core.Call, id string, req *wire.StaffMemberUpdate) (*wire.StaffMember, error) {
	d, err := e.staffMember(ctx, &c, id)
	if err != nil {
		return nil, err
	}
	if req.Role.Set {
		if _, err := mayGrant(&c, req.Role.Value); err != nil {
			return nil, err
		}
	}
	if err := checkMember(&c, "a@b", req.Name.Value); err != nil {
		return nil, err
	}
	before := e.renderMember(d)
	d, err = e.editMember(ctx, &c, d.Ordinal, func(d *catalog.Document, body *staffBody) error {
		was := *body
		body.Name, body.Role, body.Disabled = req.Name.Or(body.Name), req.Role.Or(body.Role), req.Disabled.Or(body.Disabled)
		if was.Role == staff.Owner.String() && (body.Role != was.Role || body.Disabled) {
			return e.keepsAnOwner(&c, d)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	out := e.renderMember(d)
	if out.Role != before.Role || out.State != before.State {
		c.Key = ""
		if err := e.endSessions(ctx, &c, d.Ordinal, 0); err != nil {
			return nil, err
		}
	}
	return &out, nil
}

// keepsAnOwner returns an error unless another active owner exists.
func (e *People) keepsAnOwner(c *core.Call, but *catalog.Document) error {
	another := false
	e.core.Catalog.View().EachDocument(but.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		m := e.renderMember(d)
		another = another || d.Ordinal != but.Ordinal && m.Role == staff.Owner.String() && m.State == wire.StaffActive
	})
	if !another {
		return core.Fail(c, wire.KeyForbidden, "The team needs at least one owner. Make another member an owner first")
	}
	return nil
}

// DeleteStaff deletes a member with all sessions.
func (e *People) DeleteStaff(ctx context.Context, c core.Call, id string) error {
	d, err := e.staffMember(ctx, &c, id)
	if err != nil {
		return err
	}
	if e.renderMember(d).Role == staff.Owner.String() {
		if err := e.keepsAnOwner(&c, d); err != nil {
			return err
		}
	}
	body := &catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: catalog.ProjectFence}
	if err := e.dropSavedFilters(ctx, &c, d); err != nil {
		return err
	}
	if err := e.offers.RememberMember(ctx, &c, d); err != nil {
		return err
	}
	reply, err := e.core.ChangeCatalog(ctx, &c, core.OpStaff, body, body)
	if err != nil {
		return err
	}
	return e.core.Raise(ctx, &c, reply.Fence)
}

package access

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Team members and their sessions are catalog documents, so revocation is cluster-wide. Deleting a
// member deletes their sessions.

// staffBody is a stored member, keyed by lowercase email. The first owner has no key until they use
// their link.
type staffBody struct {
	Name     string      `json:"name,omitempty"`
	Role     string      `json:"role"`
	Password string      `json:"password,omitempty"` // staff.HashPassword
	Disabled bool        `json:"disabled,omitempty"`
	Provided bool        `json:"provided,omitempty"` // has used single sign-on
	Link     staffSecret `json:"link,omitzero"`

	// Projects has the IDs of the only projects that the member can open. Empty means all.
	Projects []string `json:"projects,omitempty"`

	// Language is the console language.
	Language string `json:"language,omitempty"`

	// Account is the single sign-on identity.
	Account ssoAccount `json:"account,omitzero"`

	// Second factor: the secret, the last accepted time step and the unused backup codes.
	Factor string   `json:"factor,omitempty"`
	Step   int64    `json:"step,omitempty"`
	Backup []string `json:"backup,omitempty"`

	Goodwill goodwillBody `json:"goodwill,omitzero"`
}

// staffSecret is the hash of an expiring secret.
type staffSecret struct {
	Digest  catalog.Digest256 `json:"digest"`
	Expires int64             `json:"ends"`
}

func (s *staffSecret) verify(token string, now int64) bool {
	digest := sha256.Sum256([]byte(token))
	return hmac.Equal(digest[:], s.Digest[:]) && now < s.Expires
}

type sessionBody struct {
	staffSecret

	Network string `json:"network,omitempty"`
	Agent   string `json:"agent,omitempty"`
}

// tokenSeparator separates the document ID from the secret in a token.
const tokenSeparator = "."

// StaffCaller returns the caller for a session token. Its staff.Role permissions must be checked
// before calling methods with it.
func (e *Service) StaffCaller(token []byte) (core.Caller, bool) {
	v := e.core.Catalog.View()

	caller, ok := e.sessionCaller(v, token)
	if !ok && e.catchUp(v) {
		return e.sessionCaller(e.core.Catalog.View(), token)
	}

	return caller, ok
}

func (e *Service) sessionCaller(v catalog.View, token []byte) (core.Caller, bool) {
	id, secret, _ := strings.Cut(string(token), tokenSeparator)
	p, _ := v.ProjectByRef(domain.DefaultProject)
	if p == nil || !p.Active {
		return core.Caller{}, false
	}
	d, ok := v.DocumentByRef(p.Ordinal, catalog.DocumentStaffSession, id)
	if !ok {
		return core.Caller{}, false
	}
	session, ok := e.staffSessions.Of(d)
	if !ok || !session.verify(secret, e.core.ExpiryTime(v)) {
		return core.Caller{}, false
	}
	member, ok := e.staffMembers.Of(v.Document(d.Parent))
	if !ok || member.Disabled {
		return core.Caller{}, false
	}
	home := homeProject(v, member)
	if home == nil {
		return core.Caller{}, false
	}
	role, err := staff.ParseRole(member.Role)
	caller := core.Caller{Project: home.Ordinal, Role: core.RoleAdmin, Staff: role}
	core.CallerState(&caller).Session = d.Ordinal
	return caller, err == nil
}

func (p *Service) currentStaff(c *core.Call) (session, member *catalog.Document, err error) {
	v := p.core.Catalog.View()
	if core.CallerState(&c.Caller).Session != 0 {
		session = v.Document(core.CallerState(&c.Caller).Session)
	}
	if session == nil {
		return nil, nil, core.Fail(c, wire.KeyUnauthorized, "You are not signed in")
	}
	return session, v.Document(session.Parent), nil
}

// withDefaultCaller gives an unauthenticated call the default caller's permissions. The calling code must
// authorize any change.
func (p *Service) withDefaultCaller(c core.Call) core.Call {
	c.Caller = p.campaigns.Default().Caller
	return c
}

// putMember stores a member. On conflict the error satisfies IsReevaluate.
func (p *Service) putMember(ctx context.Context, c *core.Call, d *catalog.Document, key string, body *staffBody) (*catalog.Document, error) {
	if body.Role == staff.Owner.String() { // an owner is never limited, also after a promotion
		body.Projects = nil
	}
	text, err := json.Marshal(body)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	put := &catalog.PutDocument{Project: p.teamProject(), Kind: catalog.DocumentStaff, Key: key, Body: text}
	if d != nil {
		put.Document, put.Basis = d.Ordinal, d.Version
	}
	reply, err := p.core.ChangeCatalog(ctx, c, core.OpStaff, put, put)
	if core.IsKey(err, wire.KeyDuplicateFound) {
		return nil, core.Declined(c, coupon.DuplicateFound, "A team member with the email address "+key+" already exists")
	}
	if err != nil {
		return nil, err
	}
	return p.core.Catalog.View().Document(reply.Ordinal), nil
}

// editMember updates a member, rerunning edit on conflict.
func (p *Service) editMember(ctx context.Context, c *core.Call, ordinal uint32, edit func(d *catalog.Document, body *staffBody) error) (*catalog.Document, error) {
	for range core.EditAttemptsMax {
		d := p.core.Catalog.View().Document(ordinal)
		stored, ok := p.staffMembers.Of(d)
		if !ok {
			return nil, core.Fail(c, wire.KeyNotFound, "The member was deleted")
		}
		body := *stored
		body.Backup = slices.Clone(body.Backup)
		if err := edit(d, &body); err != nil {
			return nil, err
		}
		changed, err := p.putMember(ctx, c, d, d.Key, &body)
		if !core.IsReevaluate(err) {
			return changed, err
		}
	}
	return nil, core.Fail(c, wire.KeyUnavailable, "The member was modified concurrently; try again")
}

// revokeSession revokes a session and fences redemptions already evaluated for it (P7).
func (p *Service) revokeSession(ctx context.Context, c *core.Call, d *catalog.Document) error {
	body := &catalog.DeleteDocument{Project: d.Project, Kind: d.Kind, Document: d.Ordinal, Fence: catalog.ProjectFence}
	reply, err := p.core.ChangeCatalog(ctx, c, core.OpStaffSession, body, body)
	if core.IsKey(err, wire.KeyResourceNotFound) {
		return nil // already revoked
	}
	if err != nil {
		return err
	}
	return p.core.RaiseFence(ctx, c, reply.Fence)
}

// revokeSessions ends a member's sessions but one.
func (p *Service) revokeSessions(ctx context.Context, c *core.Call, member, except uint32) error {
	for _, d := range p.core.Catalog.View().DocumentsOfParent(member) {
		if d.Ordinal == except || d.Kind != catalog.DocumentStaffSession {
			continue
		}
		if err := p.revokeSession(ctx, c, d); err != nil {
			return err
		}
	}
	return nil
}

func (p *Service) renderMember(d *catalog.Document) wire.StaffMember {
	out := wire.StaffMember{ID: d.ID, Email: d.Key, CreatedAt: wire.Time(d.Created), UpdatedAt: domain.ChangedAt(d), State: wire.StaffInvited, Object: "staff_member"}
	body, ok := p.staffMembers.Of(d)
	if !ok {
		return out
	}
	out.Name, out.Role, out.SecondFactor, out.Language = body.Name, body.Role, body.Factor != "", body.Language
	out.Projects = wire.ListOrNil(body.Projects)
	switch {
	case body.Disabled:
		out.State = wire.StaffDisabled
	case body.Password != "" || body.Provided:
		out.State = wire.StaffActive
	}
	return out
}

func (p *Service) renderSession(c *core.Call, d *catalog.Document) wire.StaffSession {
	out := wire.StaffSession{ID: d.ID, Current: d.Ordinal == core.CallerState(&c.Caller).Session, CreatedAt: wire.Time(d.Created), Rights: map[string]string{}, Object: "staff_session"}
	if body, ok := p.staffSessions.Of(d); ok {
		out.Network, out.Agent, out.ExpiresAt = body.Network, body.Agent, wire.Time(body.Expires)
	}
	if member := p.core.Catalog.View().Document(d.Parent); member != nil {
		out.Member = p.renderMember(member)
	}
	if role, err := staff.ParseRole(out.Member.Role); err == nil {
		out.SeesCodes = role.SeesCodes()
		for _, a := range staff.Areas() {
			out.Rights[a.String()] = role.Right(a).String()
		}
	}
	return out
}

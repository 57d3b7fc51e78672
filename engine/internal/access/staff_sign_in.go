package access

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// sessionTTL is a working day.
	sessionTTL = 12 * time.Hour
	// sessionsMax is per member.
	sessionsMax   = 20
	inviteTTL     = 7 * 24 * time.Hour
	resetTTL      = time.Hour
	agentCharsMax = 200
)

// SignIn verifies a member's credentials and starts a session.
func (p *Service) SignIn(ctx context.Context, c core.Call, from auth.Visitor, req *wire.StaffSignIn) (*auth.Entry, error) {
	if p.core.Host.Failed() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	c = p.withDefaultCaller(c)
	email := foldEmail(req.Email)
	tries := p.signIns.attempt(email, from.Network, p.knownDevice(email, from.Device))
	if err := tries.admit(&c); err != nil {
		return nil, err
	}
	done, err := p.signIns.acquire(ctx, &c)
	if err != nil {
		return nil, err
	}
	d, ok := p.staffByEmail(&c, email)
	member := new(staffBody)
	if stored, readable := p.staffMembers.Of(d); ok && readable {
		member = stored
	}
	proven := staff.VerifyPassword(member.Password, req.Password)
	done()
	if !proven {
		tries.failed()
		return nil, core.Fail(&c, wire.KeyUnauthorized, "Incorrect email address or password")
	}
	if member.Disabled { // revealed only after a correct password
		tries.failed()
		return nil, core.Fail(&c, wire.KeyUnauthorized, "Your account is disabled. Ask an owner or admin to enable it")
	}
	if member.Factor != "" && req.Code == "" {
		return nil, core.Field(&c, wire.KeyUnauthorized, "code", "is required: enter an authenticator code or a backup code")
	}
	if err := p.useFactor(ctx, &c, d.Ordinal, req.Code); err != nil {
		tries.failed()
		return nil, err
	}
	tries.passed()
	return p.beginSession(ctx, c, from, d)
}

// foldEmail normalizes an address for storage.
func foldEmail(email string) string { return strings.ToLower(strings.TrimSpace(email)) }

// useFactor consumes a code if the member has a second factor. Each code is single-use across the
// cluster.
func (p *Service) useFactor(ctx context.Context, c *core.Call, ordinal uint32, code string) error {
	if stored, ok := p.staffMembers.Of(p.core.Catalog.View().Document(ordinal)); !ok || stored.Factor == "" {
		return nil
	}
	_, err := p.editMember(ctx, c, ordinal, func(_ *catalog.Document, body *staffBody) error {
		if step, ok := staff.AuthenticatorStep(body.Factor, code, p.core.Clock.UnixMilli(), body.Step); ok {
			body.Step = step
			return nil
		}
		i := staff.BackupCode(body.Backup, code)
		if i < 0 {
			return core.Field(c, wire.KeyUnauthorized, "code", "is incorrect or was already used")
		}
		body.Backup = append(body.Backup[:i], body.Backup[i+1:]...)
		return nil
	})
	return err
}

// beginSession stores a new session and deletes expired ones.
func (p *Service) beginSession(ctx context.Context, c core.Call, from auth.Visitor, member *catalog.Document) (*auth.Entry, error) {
	v := p.core.Catalog.View()
	now, open := p.core.ExpiryTime(v), []*catalog.Document{}
	for _, d := range v.DocumentsOfParent(member.Ordinal) {
		if s, ok := p.staffSessions.Of(d); ok && now < s.Expires {
			open = append(open, d)
			continue
		}
		if err := p.revokeSession(ctx, &c, d); err != nil {
			return nil, err
		}
	}
	if len(open) >= sessionsMax {
		if err := p.revokeSession(ctx, &c, open[0]); err != nil {
			return nil, err
		}
	}
	secret := core.RandomText(core.TokenBytes)
	body := sessionBody{staffSecret: staffSecret{Digest: sha256.Sum256([]byte(secret)), Expires: now + sessionTTL.Milliseconds()}, Agent: from.Agent}
	if from.Network.IsValid() {
		body.Network = from.Network.String()
	}
	if len(body.Agent) > agentCharsMax {
		body.Agent = strings.ToValidUTF8(body.Agent[:agentCharsMax], "")
	}
	text, err := json.Marshal(&body)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	put := &catalog.PutDocument{Project: member.Project, Kind: catalog.DocumentStaffSession, Parent: member.Ordinal, Body: text}
	reply, err := p.core.ChangeCatalog(ctx, &c, core.OpStaffSession, put, put)
	if err != nil {
		return nil, err
	}
	d := p.core.Catalog.View().Document(reply.Ordinal)
	if d == nil {
		return nil, core.Fail(&c, wire.KeyUnauthorized, "The session was revoked during sign-in")
	}
	core.CallerState(&c.Caller).Session = d.Ordinal
	return &auth.Entry{Session: p.renderSession(&c, d), Token: d.ID + tokenSeparator + secret, Device: p.newDevice(member.Key)}, nil
}

// newDevice returns a random device token signed for email.

func (p *Service) newDevice(email string) string {
	text := core.RandomText(10)
	return text + tokenSeparator + p.signDevice(email, text)
}

func (p *Service) signDevice(email, text string) string {
	address := sha256.Sum256([]byte(email))
	return base64.RawURLEncoding.EncodeToString(computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/2/device", address[:], []byte(text)))
}

// knownDevice returns the ID in a device token issued for email, or "".
func (p *Service) knownDevice(email, device string) string {
	text, sum, ok := strings.Cut(device, tokenSeparator)
	if !ok || len(text) != 16 || !hmac.Equal([]byte(p.signDevice(email, text)), []byte(sum)) {
		return ""
	}
	return text
}

// UseStaffLink sets a password through a single-use link and starts a session. Without a password,
// it only identifies the link's user.
func (p *Service) UseStaffLink(ctx context.Context, c core.Call, from auth.Visitor, req *wire.StaffLinkUse) (*auth.Entry, error) {
	if p.core.Host.Failed() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	c = p.withDefaultCaller(c)
	d, err := p.memberByLink(&c, req.Token)
	if err != nil {
		return nil, err
	}
	if req.Password == "" {
		return &auth.Entry{Session: wire.StaffSession{Member: p.renderMember(d), Rights: map[string]string{}, Object: "staff_session"}}, nil
	}
	key, name := d.Key, strings.TrimSpace(req.Name)
	if key == "" {
		key = foldEmail(req.Email)
	}
	if err := checkMember(&c, key, name); err != nil {
		return nil, err
	}
	if err := staff.CheckPassword(req.Password, key, name); err != nil {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "password", err.Error())
	}
	if err := p.useFactor(ctx, &c, d.Ordinal, req.Code); err != nil {
		return nil, err
	}
	done, err := p.signIns.acquire(ctx, &c)
	if err != nil {
		return nil, err
	}
	hash := staff.HashPassword(req.Password)
	done()
	// reload: useFactor may have updated the member
	if d, err = p.memberByLink(&c, req.Token); err != nil {
		return nil, err
	}
	stored, _ := p.staffMembers.Of(d)
	body := *stored
	body.Password, body.Link = hash, staffSecret{}
	if name != "" {
		body.Name = name
	}
	if d, err = p.putMember(ctx, &c, d, key, &body); err != nil {
		if core.IsReevaluate(err) {
			err = core.Fail(&c, wire.KeyUnauthorized, errLinkUsed)
		}
		return nil, err
	}
	if err := p.revokeSessions(ctx, &c, d.Ordinal, 0); err != nil {
		return nil, err
	}
	return p.beginSession(ctx, c, from, d)
}

const errLinkUsed = "The link has expired or was already used. Request a new one"

func (p *Service) memberByLink(c *core.Call, token string) (*catalog.Document, error) {
	id, secret, _ := strings.Cut(token, tokenSeparator)
	v := p.core.Catalog.View()
	d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentStaff, id)
	if ok && d.ID == id {
		if body, readable := p.staffMembers.Of(d); readable && !body.Disabled && body.Link.verify(secret, p.core.ExpiryTime(v)) {
			return d, nil
		}
	}
	return nil, core.Fail(c, wire.KeyUnauthorized, errLinkUsed)
}

// SignOut revokes the caller's session.
func (p *Service) SignOut(ctx context.Context, c core.Call) error {
	session, _, err := p.currentStaff(&c)
	if err != nil {
		return err
	}
	return p.revokeSession(ctx, &c, session)
}

// FirstStaffLink returns a setup link token for the first owner, if no user can sign in yet.
func (p *Service) FirstStaffLink(ctx context.Context) (token string, err error) {
	c := p.campaigns.Default()
	v, first, anybody := p.core.Catalog.View(), (*catalog.Document)(nil), false
	v.EachDocument(c.Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		body, ok := p.staffMembers.Of(d)
		anybody = anybody || !ok || (body.Password != "" || body.Provided) && !body.Disabled
		if d.Key == "" {
			first = d
		}
	})
	if anybody || p.node.Recovery != nil {
		return "", nil
	}
	if first == nil {
		if first, err = p.putMember(ctx, &c, nil, "", &staffBody{Role: staff.Owner.String()}); err != nil {
			return "", err
		}
	}
	return p.firstLink(ctx, &c, first)
}

// firstLink issues the first owner's link. Every node of a cluster announces one, so the secret is derived, and they
// share it until it expires. The restart of a single server replaces it.
func (p *Service) firstLink(ctx context.Context, c *core.Call, owner *catalog.Document) (token string, err error) {
	v := p.core.Catalog.View()
	now := p.core.ExpiryTime(v)

	linkUntil := func(expires int64) staffSecret {
		mac := computeMAC(&v.Cluster().SigningKey, "scrip/1/first-link", fmt.Appendf(nil, "%s %d", owner.ID, expires))
		secret := hex.EncodeToString(mac)
		token = owner.ID + tokenSeparator + secret

		return staffSecret{Digest: sha256.Sum256([]byte(secret)), Expires: expires}
	}

	_, err = p.editMember(ctx, c, owner.Ordinal, func(_ *catalog.Document, body *staffBody) error {
		expires := max(now+inviteTTL.Milliseconds(), body.Link.Expires+1)
		if isShared := !p.core.IsStandalone() && body.Link.Expires > now; isShared {
			expires = body.Link.Expires
		}

		body.Link = linkUntil(expires)

		return nil
	})

	return token, err
}

// StaffLink lets an operator regain access. It returns a sign-in link for a team member or, with
// create, a new owner.
func (p *Service) StaffLink(ctx context.Context, email string, create bool) (*wire.StaffLink, error) {
	c := p.campaigns.Default()
	if create {
		return p.InviteStaff(ctx, c, &wire.StaffMemberCreate{Email: email, Role: staff.Owner.String()})
	}
	return p.LinkStaff(ctx, c, foldEmail(email))
}

// newLink issues a link, invalidating the member's previous one.
func (p *Service) newLink(ctx context.Context, c *core.Call, d *catalog.Document, ttl time.Duration) (token string, err error) {
	secret := core.RandomText(core.TokenBytes)
	link := staffSecret{Digest: sha256.Sum256([]byte(secret)), Expires: p.core.ExpiryTime(p.core.Catalog.View()) + ttl.Milliseconds()}
	_, err = p.editMember(ctx, c, d.Ordinal, func(_ *catalog.Document, body *staffBody) error {
		body.Link = link
		return nil
	})
	return d.ID + tokenSeparator + secret, err
}

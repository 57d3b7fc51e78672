package access

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

type ssoAccount struct {
	Issuer  string `json:"issuer"`
	Subject string `json:"subject"`
}

// staffByAccount finds a member by account, or by email on first sign-in.
func (p *Service) staffByAccount(c *core.Call, account ssoAccount, email string) (*catalog.Document, bool) {
	var found *catalog.Document
	p.core.Catalog.View().EachDocument(c.Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		if body, ok := p.staffMembers.Of(d); ok && account.Subject != "" && body.Account == account {
			found = d
		}
	})
	if found != nil {
		return found, true
	}
	return p.staffByEmail(c, email)
}

// EnterStaff starts a session for an identity that the caller has verified, creating the member if
// needed. The provider's role applies, except that the last owner is never demoted.
func (p *Service) EnterStaff(ctx context.Context, c core.Call, from auth.Visitor, identity *auth.Identity) (*auth.Entry, error) {
	if p.core.Host.Failed() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	c = p.withDefaultCaller(c)
	// another node may have disabled the member
	if err := p.core.Admit(ctx, &c, core.RoleAdmin); err != nil {
		return nil, err
	}
	email := foldEmail(identity.Email)
	if err := checkMember(&c, email, identity.Name); err != nil {
		return nil, err
	}
	account := ssoAccount{identity.Issuer, identity.Subject}
	d, ok := p.staffByAccount(&c, account, email)
	if !ok {
		d, err := p.putMember(ctx, &c, nil, email, &staffBody{Name: identity.Name, Role: identity.Role.String(), Provided: true, Account: account})
		if err != nil {
			return nil, err
		}
		return p.beginSession(ctx, c, from, d)
	}
	before := p.renderMember(d)
	d, err := p.editMember(ctx, &c, d.Ordinal, func(d *catalog.Document, body *staffBody) error {
		if body.Disabled {
			return core.Fail(&c, wire.KeyForbidden, "Your account is disabled")
		}
		if account.Subject == "" {
			account = body.Account
		}
		if body.Account.Issuer == account.Issuer && body.Account.Subject != "" && body.Account != account {
			return core.Fail(&c, wire.KeyForbidden, "This email address is linked to a different single sign-on account. If both are yours, ask an owner to remove the existing member, then sign in again")
		}
		role := identity.Role.String()
		if body.Role == staff.Owner.String() && p.requireOtherOwner(&c, d) != nil {
			role = body.Role
		}
		body.Role, body.Provided, body.Account = role, true, account
		return nil
	})
	if err != nil {
		return nil, err
	}
	if p.renderMember(d).Role != before.Role {
		if err := p.revokeSessions(ctx, &c, d.Ordinal, 0); err != nil {
			return nil, err
		}
	}
	return p.beginSession(ctx, c, from, d)
}

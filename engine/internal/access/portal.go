package access

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/codeimage"
	"github.com/scrip-engine/scrip/wire"
)

// Customers sign in to the portal with a link requested by the shop's server.
//
//   - Links and sessions are stateless tokens, signed with the bearer token key. Only revocations
//     are stored.
//   - The token alone identifies the customer. No method takes a customer ID.
//   - A link starts one session. An embedded portal has no cookie and sends the link's token with
//     each request until it expires.
//
// Token layout:
//
//	kind u8 | project u32 | issued i64 | expiry i64 | nonce 8 bytes | customer ID, 21 characters | HMAC-SHA-256 32 bytes
const (
	portalTokenPrefix  = "sce_"
	portalPayloadBytes = 1 + 4 + 8 + 8 + len(core.PortalTokenID{}) + portalIDBytes
	portalIDBytes      = len(coupon.PrefixCustomer) + 16

	portalIsLink    = 1
	portalIsSession = 2

	// portalLinkTTL is the default, enough for one visit to an embedded portal.
	portalLinkTTL    = 15 * time.Minute
	portalLinkTTLMax = time.Hour
	// portalSessionTTL is long so that customers need not sign in again at the register.
	portalSessionTTL = 30 * 24 * time.Hour
)

func (p *Service) portalToken(kind uint8, project uint32, customer string, ttl time.Duration) (token string, ends int64) {
	now := p.core.Clock.UnixMilli()
	ends = now + ttl.Milliseconds()
	b := binary.LittleEndian.AppendUint32([]byte{kind}, project)
	b = binary.LittleEndian.AppendUint64(b, uint64(now))
	b = binary.LittleEndian.AppendUint64(b, uint64(ends))
	var mark core.PortalTokenID
	rand.Read(mark[:]) // never fails
	b = append(append(b, mark[:]...), customer...)
	b = append(b, computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal", b)...)
	return portalTokenPrefix + base64.RawURLEncoding.EncodeToString(b), ends
}

// verifyPortalToken returns nil for an invalid or expired token.
func (p *Service) verifyPortalToken(token string) *core.PortalClaims {
	in := p.readPortalToken(token)
	if in == nil || p.core.Clock.UnixMilli() >= in.ExpiresAt {
		return nil
	}

	return in
}

// readPortalToken returns the claims of a correctly signed token, which may have expired, or nil.
func (p *Service) readPortalToken(token string) *core.PortalClaims {
	text, ours := strings.CutPrefix(token, portalTokenPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if !ours || err != nil || len(b) <= portalPayloadBytes {
		return nil
	}
	payload, sum := b[:portalPayloadBytes], b[portalPayloadBytes:]
	if !hmac.Equal(sum, computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal", payload)) {
		return nil
	}
	in := &core.PortalClaims{Kind: payload[0], Project: binary.LittleEndian.Uint32(payload[1:]), Began: int64(binary.LittleEndian.Uint64(payload[5:])),
		ExpiresAt: int64(binary.LittleEndian.Uint64(payload[13:])), Mark: core.PortalTokenID(payload[21:29]), ID: string(payload[29:])}
	var ok bool
	if in.Customer, ok = p.core.Secret.ParseID(coupon.PrefixCustomer, in.ID); !ok {
		return nil
	}
	return in
}

// PortalLink creates a portal sign-in link for a customer that the shop's server has authenticated.
func (p *Service) PortalLink(ctx context.Context, c core.Call, ref string, req *wire.PortalLinkCreate) (*wire.PortalLink, error) {
	if err := p.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	ttl := time.Duration(req.TTL.Or(int64(portalLinkTTL/time.Second))) * time.Second
	if ttl < time.Second || ttl > portalLinkTTLMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "ttl", fmt.Sprintf("must be from 1 to %d seconds", int(portalLinkTTLMax/time.Second)))
	}
	customer, err := p.customers.Customer(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	p.domain.AuditImpersonation(ctx, &c, "customer.page_link_created", customer.ID)
	token, ends := p.portalToken(portalIsLink, c.Caller.Project, customer.ID, ttl)
	return &wire.PortalLink{Path: "/my/#" + token, Token: token, CustomerID: customer.ID, ExpiresAt: wire.Time(ends), Object: "portal_link"}, nil
}

func customerCaller(in *core.PortalClaims) core.Caller {
	c := core.Caller{Project: in.Project, Role: core.RoleCustomer}
	core.CallerState(&c).Portal = in
	return c
}

// PortalCaller returns the caller for a portal token. Each operation checks revocation itself.
func (p *Service) PortalCaller(token []byte) (core.Caller, bool) {
	in := p.verifyPortalToken(string(token))
	if in == nil {
		return core.Caller{}, false
	}
	return customerCaller(in), true
}

// portalCall returns the internal call that executes a portal request.
func (p *Service) portalCall(c *core.Call, s *auth.Shopper) (*core.Call, error) {
	in, v := core.CallerState(&c.Caller).Portal, p.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	if p.isPortalTokenRevoked(v, in) {
		return nil, core.Fail(c, wire.KeyUnauthorized, "The session has ended")
	}
	own := *c
	own.Caller.Role = core.RoleUser
	core.CallerState(&own.Caller).Shopper = &core.CheckedShopper{Customer: in.Customer, ID: in.ID, Network: s.Network, BruteForceKey: core.BruteForceKeyOf(in.Project, s.Network, in.Customer), InPortal: true}
	return &own, p.guesses.admit(&own)
}

// admitPortal is portalCall after catching up on revocations from other nodes.
func (p *Service) admitPortal(ctx context.Context, c *core.Call, s *auth.Shopper) (*core.Call, error) {
	if core.CallerState(&c.Caller).Portal == nil {
		return nil, core.Fail(c, wire.KeyForbidden, "This requires a customer portal session")
	}
	if p.core.Host.Failed() {
		return nil, core.Fail(c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	if err := p.core.Barrier(ctx, c); err != nil {
		return nil, err
	}
	return p.portalCall(c, s)
}

// EnterPortal exchanges a link or emailed code for a portal session and its token. A browser that
// is signed in as the link's customer keeps its session, even if the link was used or has expired.
func (p *Service) EnterPortal(ctx context.Context, c core.Call, s auth.Shopper, req *wire.PortalEnter) (token string, session *wire.PortalSession, err error) {
	token, session, err = p.startPortalSession(ctx, c, s, req)
	if !core.IsKey(err, wire.KeyUnauthorized) {
		return token, session, err
	}

	link, current := p.readPortalToken(req.Token), p.verifyPortalToken(s.Token)
	if link == nil || current == nil || current.Kind != portalIsSession || link.Customer != current.Customer {
		return "", nil, err
	}

	c.Caller = customerCaller(current)
	if session, err = p.PortalSession(ctx, c, s); err != nil {
		return "", nil, err
	}

	return s.Token, session, nil
}

func (p *Service) startPortalSession(ctx context.Context, c core.Call, s auth.Shopper, req *wire.PortalEnter) (token string, session *wire.PortalSession, err error) {
	link := req.Token
	if req.Ticket != "" {
		if link, err = p.signInByCode(ctx, c, s, req.Ticket, req.Code); err != nil {
			return "", nil, err
		}
	}
	in := p.verifyPortalToken(link)
	if in == nil || in.Kind != portalIsLink {
		return "", nil, core.Fail(&c, wire.KeyUnauthorized, "The link is no longer valid")
	}
	c.Caller = customerCaller(in)
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return "", nil, err
	}
	if err := p.revokePortalToken(ctx, call, in); err != nil {
		return "", nil, err
	}
	token, _ = p.portalToken(portalIsSession, in.Project, in.ID, portalSessionTTL)
	core.CallerState(&c.Caller).Portal = p.verifyPortalToken(token)
	session, err = p.PortalSession(ctx, c, s)
	return token, session, err
}

// PortalSession returns the signed-in customer's session.
func (e *Service) PortalSession(ctx context.Context, c core.Call, s auth.Shopper) (*wire.PortalSession, error) {
	call, err := e.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	customer, err := e.customers.Customer(ctx, *call, core.AsShopper(call).ID)
	if core.IsKey(err, wire.KeyNotFound) {
		return nil, core.Fail(&c, wire.KeyUnauthorized, "The customer was deleted")
	}
	if err != nil {
		return nil, err
	}
	drawn, err := codeimage.QR(customer.ID)
	if err != nil {
		return nil, core.AsWire(&c, err)
	}
	p := domain.ProjectOf(&c, e.core.Catalog.View())
	return &wire.PortalSession{CustomerID: customer.ID, Name: customer.Name, Email: customer.Email, Shop: e.configuredShopName(p), ProjectID: p.ID, Currency: p.Currency,
		TimeZone: e.domain.ZoneOf(p, new(catalog.Campaign)).String(), ExpiresAt: wire.Time(core.CallerState(&c.Caller).Portal.ExpiresAt), CustomerQR: string(drawn.SVG()), Object: "portal_session"}, nil
}

// LeavePortal signs the customer out of this session, or all sessions.
func (p *Service) LeavePortal(ctx context.Context, c core.Call, s auth.Shopper, everywhere bool) error {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return err
	}
	if everywhere {
		return p.revokeCustomerTokens(ctx, call, core.CallerState(&c.Caller).Portal)
	}
	return p.revokePortalToken(ctx, call, core.CallerState(&c.Caller).Portal)
}

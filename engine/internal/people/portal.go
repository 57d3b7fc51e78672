package people

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/internal/codeimage"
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
	portalTokenPrefix = "sce_"
	portalSaid        = 1 + 4 + 8 + 8 + len(core.PortalMark{}) + portalIDBytes
	portalIDBytes     = len(coupon.PrefixCustomer) + 16

	portalIsLink    = 1
	portalIsSession = 2

	// portalLinkLasts is the default, enough for one visit to an embedded portal.
	portalLinkLasts    = 15 * time.Minute
	portalLinkLastsMax = time.Hour
	// portalSessionLasts is long so that customers need not sign in again at the register.
	portalSessionLasts = 30 * 24 * time.Hour
)

func (e *People) portalToken(kind uint8, project uint32, customer string, lasts time.Duration) (token string, ends int64) {
	now := e.core.Clock.UnixMilli()
	ends = now + lasts.Milliseconds()
	b := binary.LittleEndian.AppendUint32([]byte{kind}, project)
	b = binary.LittleEndian.AppendUint64(b, uint64(now))
	b = binary.LittleEndian.AppendUint64(b, uint64(ends))
	var mark core.PortalMark
	rand.Read(mark[:]) // never fails
	b = append(append(b, mark[:]...), customer...)
	b = append(b, signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal", b)...)
	return portalTokenPrefix + base64.RawURLEncoding.EncodeToString(b), ends
}

// openPortal returns nil for an invalid or expired token.
func (e *People) openPortal(token string) *core.PortalEntry {
	text, ours := strings.CutPrefix(token, portalTokenPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if !ours || err != nil || len(b) <= portalSaid {
		return nil
	}
	said, sum := b[:portalSaid], b[portalSaid:]
	if !hmac.Equal(sum, signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal", said)) {
		return nil
	}
	in := &core.PortalEntry{Kind: said[0], Project: binary.LittleEndian.Uint32(said[1:]), Began: int64(binary.LittleEndian.Uint64(said[5:])),
		Ends: int64(binary.LittleEndian.Uint64(said[13:])), Mark: core.PortalMark(said[21:29]), ID: string(said[29:])}
	var ok bool
	if in.Customer, ok = e.core.Secret.ParseID(coupon.PrefixCustomer, in.ID); !ok || e.core.Clock.UnixMilli() >= in.Ends {
		return nil
	}
	return in
}

// PortalLink creates a portal link for a customer that the shop has authenticated.
func (e *People) PortalLink(ctx context.Context, c core.Call, ref string, req *wire.PortalLinkCreate) (*wire.PortalLink, error) {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	lasts := time.Duration(req.TTL.Or(int64(portalLinkLasts/time.Second))) * time.Second
	if lasts < time.Second || lasts > portalLinkLastsMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "ttl", fmt.Sprintf("must be from 1 to %d seconds", int(portalLinkLastsMax/time.Second)))
	}
	customer, err := e.offers.Customer(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	e.offers.NoteEntry(ctx, &c, "customer.page_link_created", customer.ID)
	token, ends := e.portalToken(portalIsLink, c.Caller.Project, customer.ID, lasts)
	return &wire.PortalLink{Path: "/my/#" + token, Token: token, CustomerID: customer.ID, ExpiresAt: wire.Time(ends), Object: "portal_link"}, nil
}

func customerCaller(in *core.PortalEntry) core.Caller {
	c := core.Caller{Project: in.Project, Role: core.RoleCustomer}
	core.Proof(&c).Entry = in
	return c
}

// PortalCaller returns the caller for a portal token. Each operation checks revocation itself.
func (e *People) PortalCaller(token []byte) (core.Caller, bool) {
	in := e.openPortal(string(token))
	if in == nil {
		return core.Caller{}, false
	}
	return customerCaller(in), true
}

// asEntered returns the internal call that executes a portal request.
func (e *People) asEntered(c *core.Call, s *Shopper) (*core.Call, error) {
	in, v := core.Proof(&c.Caller).Entry, e.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	if e.hasEnded(v, in) {
		return nil, core.Fail(c, wire.KeyUnauthorized, "The session has ended")
	}
	own := *c
	own.Caller.Role = core.RoleUser
	core.Proof(&own.Caller).Shopper = &core.CheckedShopper{Customer: in.Customer, ID: in.ID, Network: s.Network, Guesser: core.GuesserOf(in.Project, s.Network, in.Customer), Entered: true}
	return &own, e.guesses.admit(&own)
}

// entered is asEntered after catching up on revocations from other nodes.
func (e *People) entered(ctx context.Context, c *core.Call, s *Shopper) (*core.Call, error) {
	if core.Proof(&c.Caller).Entry == nil {
		return nil, core.Fail(c, wire.KeyForbidden, "This requires a customer portal session")
	}
	if e.core.Host.Failed() {
		return nil, core.Fail(c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	if err := e.core.Current(ctx, c, e.core.CatLog); err != nil {
		return nil, err
	}
	return e.asEntered(c, s)
}

// EnterPortal exchanges a link or emailed code for a session token.
func (e *People) EnterPortal(ctx context.Context, c core.Call, s Shopper, req *wire.PortalEnter) (token string, session *wire.PortalSession, err error) {
	link := req.Token
	if req.Ticket != "" {
		if link, err = e.enterByCode(ctx, c, s, req.Ticket, req.Code); err != nil {
			return "", nil, err
		}
	}
	in := e.openPortal(link)
	if in == nil || in.Kind != portalIsLink {
		return "", nil, core.Fail(&c, wire.KeyUnauthorized, "The link is no longer valid")
	}
	c.Caller = customerCaller(in)
	call, err := e.entered(ctx, &c, &s)
	if err != nil {
		return "", nil, err
	}
	if err := e.endMark(ctx, call, in); err != nil {
		return "", nil, err
	}
	token, _ = e.portalToken(portalIsSession, in.Project, in.ID, portalSessionLasts)
	core.Proof(&c.Caller).Entry = e.openPortal(token)
	session, err = e.PortalSession(ctx, c, s)
	return token, session, err
}

// PortalSession returns the signed-in customer's session.
func (e *People) PortalSession(ctx context.Context, c core.Call, s Shopper) (*wire.PortalSession, error) {
	call, err := e.entered(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	customer, err := e.offers.Customer(ctx, *call, core.AsShopper(call).ID)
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
	p := offers.ProjectOf(&c, e.core.Catalog.View())
	return &wire.PortalSession{CustomerID: customer.ID, Name: customer.Name, Email: customer.Email, Shop: e.givenName(p), ProjectID: p.ID, Currency: p.Currency,
		TimeZone: e.offers.ZoneOf(p, new(catalog.Campaign)).String(), ExpiresAt: wire.Time(core.Proof(&c.Caller).Entry.Ends), CustomerQR: string(drawn.SVG()), Object: "portal_session"}, nil
}

// LeavePortal ends the session, or all of the customer's.
func (e *People) LeavePortal(ctx context.Context, c core.Call, s Shopper, everywhere bool) error {
	call, err := e.entered(ctx, &c, &s)
	if err != nil {
		return err
	}
	if everywhere {
		return e.endAll(ctx, call, core.Proof(&c.Caller).Entry)
	}
	return e.endMark(ctx, call, core.Proof(&c.Caller).Entry)
}

package access

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Public keys are embedded in web pages and prove nothing:
//
//   - They have the role CLIENT, which all other methods reject, and only the permissions that the
//     project grants.
//   - Customer data sent with them is unverified. An owned code requires a customer token or the
//     customer's random ID, since source IDs and email addresses are guessable.
//   - All declined codes get the same response unless the caller is entitled to see the code; see
//     package redemption.

// AuthenticatePublic returns the caller for a public key.
func (p *Service) AuthenticatePublic(appID, token []byte) (core.Caller, bool) {
	return p.authenticate(appID, token, catalog.ClientKey)
}

// OriginAllowed reports whether a project allows public keys from origin. Project 0 matches any,
// for CORS preflights, which carry no key.
func (p *Service) OriginAllowed(project uint32, origin []byte) bool {
	v := p.core.Catalog.View()
	if project != 0 {
		p := v.Project(project)
		return p != nil && slices.Contains(p.PublicKeys.Origins, string(origin))
	}
	for _, p := range v.Projects() {
		if p.Active && slices.Contains(p.PublicKeys.Origins, string(origin)) {
			return true
		}
	}
	return false
}

// PublicOrigins returns the allowed origins of all active projects.
func (p *Service) PublicOrigins() (all []string) {
	for _, p := range p.core.Catalog.View().Projects() {
		if p.Active {
			all = append(all, p.PublicKeys.Origins...)
		}
	}
	return all
}

// asShopper returns the internal call that executes a public key request. act is the required
// permission, or "" for none.
func (p *Service) asShopper(c *core.Call, s *auth.Shopper, act string) (*core.Call, error) {
	if core.CallerState(&c.Caller).Portal != nil {
		return p.portalCall(c, s)
	}
	if c.Caller.Role != core.RoleClient {
		return nil, core.Fail(c, wire.KeyForbidden, "This requires a public key")
	}
	v := p.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	if act != "" && !domain.ProjectOf(c, v).PublicKeys.Allows(act) {
		return nil, core.Fail(c, wire.KeyForbidden, "The project does not allow public keys to "+act)
	}
	proven, err := p.verifyCustomerToken(c, v, s.Token)
	if err != nil {
		return nil, err
	}
	own := *c
	core.CallerState(&own.Caller).Shopper = &core.CheckedShopper{Customer: proven, Network: s.Network, BruteForceKey: core.BruteForceKeyOf(c.Caller.Project, s.Network, proven), Delay: s.Delay}
	if proven != (coupon.ID{}) {
		core.AsShopper(&own).ID = p.domain.CustomerID(proven)
	}
	own.Caller.Role = core.RoleUser
	if err := p.guesses.admit(&own); err != nil {
		return nil, err
	}
	return &own, nil
}

// Customer tokens are stateless and signed with the bearer token key.
//
//	customer ID, 21 characters | project u32 | expiry i64 | HMAC-SHA-256 32 bytes
const (
	customerTokenPrefix       = "sct_"
	customerTokenPayloadBytes = len(coupon.PrefixCustomer) + 16 + 4 + 8
	// customerTokenSeconds is the default lifetime.
	customerTokenSeconds    = core.BearerSeconds
	customerTokenSecondsMax = 24 * 3600
)

// CustomerToken creates a token that identifies a customer in public-key requests. The shop's
// server calls it after authenticating the customer.
func (p *Service) CustomerToken(ctx context.Context, c core.Call, ref string, req *wire.CustomerTokenCreate) (*wire.CustomerToken, error) {
	if err := p.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	seconds := req.TTL.Or(customerTokenSeconds)
	if seconds < 1 || seconds > customerTokenSecondsMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "ttl", fmt.Sprintf("must be from 1 to %d seconds", customerTokenSecondsMax))
	}
	customer, err := p.customers.Customer(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	p.domain.AuditImpersonation(ctx, &c, "customer.token_created", customer.ID)
	expires := p.core.Clock.UnixMilli() + seconds*1000
	b := binary.LittleEndian.AppendUint32([]byte(customer.ID), c.Caller.Project)
	b = binary.LittleEndian.AppendUint64(b, uint64(expires))
	b = append(b, computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/1/customer", b)...)
	return &wire.CustomerToken{Token: customerTokenPrefix + base64.RawURLEncoding.EncodeToString(b),
		CustomerID: customer.ID, ExpiresAt: wire.Time(expires), Object: "customer_token"}, nil
}

// verifyCustomerToken returns the token's customer. An invalid token is an error, so that the page
// fetches a new one.
func (p *Service) verifyCustomerToken(c *core.Call, v catalog.View, token string) (coupon.ID, error) {
	if token == "" {
		return coupon.ID{}, nil
	}
	text, _ := strings.CutPrefix(token, customerTokenPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(b) <= customerTokenPayloadBytes {
		return coupon.ID{}, core.Fail(c, wire.KeyUnauthorized, "The customer token is not valid")
	}
	payload, sum := b[:customerTokenPayloadBytes], b[customerTokenPayloadBytes:]
	id, ok := p.core.Secret.ParseID(coupon.PrefixCustomer, string(payload[:customerTokenPayloadBytes-12]))
	project, expires := binary.LittleEndian.Uint32(payload[customerTokenPayloadBytes-12:]), int64(binary.LittleEndian.Uint64(payload[customerTokenPayloadBytes-8:]))
	if !hmac.Equal(sum, computeMAC(&v.Cluster().SigningKey, "scrip/1/customer", payload)) || !ok || project != c.Caller.Project {
		return coupon.ID{}, core.Fail(c, wire.KeyUnauthorized, "The customer token is not valid")
	}
	if p.core.Clock.UnixMilli() >= expires {
		return coupon.ID{}, core.Fail(c, wire.KeyUnauthorized, "The customer token has expired")
	}
	return id, nil
}

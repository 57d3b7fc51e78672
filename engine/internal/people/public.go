package people

import (
	"context"
	"crypto/hmac"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// Public keys are for pages in shoppers' browsers, where everybody can read them. So a
// public key is no proof of anything:
//
//   - It has the role CLIENT, which every other method refuses, and does what the project
//     allows public keys to do.
//   - What it says of a customer says who is meant, not that it is true. A code with a
//     holder opens for a token that the shop's server has fetched for that customer, or for
//     the customer's id, which is random. A source id or an e-mail address can be guessed.
//   - Every refused code gets the same answer, unless the caller may know the code anyway:
//     see offers/public.go.

// Shopper is what a request with a public key has besides its Call.
type Shopper struct {
	// Token is what CustomerToken gave, and proves who the customer is; empty for no proof.
	Token string
	// Network is that of the client; the zero value where it is not known.
	Network netip.Prefix
	// Device is what CustomerDevice gave to the same browser when the customer has entered.
	Device string
}

// AuthenticatePublic finds who the id and the token of a public key belong to.
func (e *People) AuthenticatePublic(appID, token []byte) (core.Caller, bool) {
	return e.authenticate(appID, token, catalog.ClientKey)
}

// OriginAllowed reports whether pages of an origin may use public keys of a project, which
// it has named them for; project 0 is any. Before a browser sends a key it asks without one.
func (e *People) OriginAllowed(project uint32, origin []byte) bool {
	v := e.core.Catalog.View()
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

// PublicOrigins are the origins that projects name.
func (e *People) PublicOrigins() (all []string) {
	for _, p := range e.core.Catalog.View().Projects() {
		if p.Active {
			all = append(all, p.PublicKeys.Origins...)
		}
	}
	return all
}

// AsShopper is the call with which the engine carries out what a public key asks for. act
// is what the project must allow; empty for what every public key may do.
func (e *People) asShopper(c *core.Call, s *Shopper, act string) (*core.Call, error) {
	if core.Proof(&c.Caller).Entry != nil {
		return e.asEntered(c, s)
	}
	if c.Caller.Role != core.RoleClient {
		return nil, core.Fail(c, wire.KeyForbidden, "This requires a public key")
	}
	v := e.core.Catalog.View()
	if err := core.StillAllowed(c, v); err != nil {
		return nil, err
	}
	if act != "" && !offers.ProjectOf(c, v).PublicKeys.Allows(act) {
		return nil, core.Fail(c, wire.KeyForbidden, "The project does not allow public keys to "+act)
	}
	proven, err := e.openCustomerToken(c, v, s.Token)
	if err != nil {
		return nil, err
	}
	own := *c
	core.Proof(&own.Caller).Shopper = &core.CheckedShopper{Customer: proven, Network: s.Network, Guesser: core.GuesserOf(c.Caller.Project, s.Network, proven)}
	if proven != (coupon.ID{}) {
		core.AsShopper(&own).ID = e.offers.CustomerID(proven)
	}
	own.Caller.Role = core.RoleUser
	if err := e.guesses.admit(&own); err != nil {
		return nil, err
	}
	return &own, nil
}

// A customer token is not stored: it is what it says, signed with the key that signs bearer
// tokens.
//
//	customer id, 21 characters | project u32 | expiry i64 | HMAC-SHA-256 32 bytes
const (
	customerTokenPrefix = "sct_"
	customerTokenSaid   = len(coupon.PrefixCustomer) + 16 + 4 + 8
	// customerTokenSeconds is how long one lasts unless the caller says otherwise: as long
	// as a bearer token. The most is a day.
	customerTokenSeconds    = core.BearerSeconds
	customerTokenSecondsMax = 24 * 3600
)

// CustomerToken makes a token with which a page can prove to public keys which customer it
// is open for. The shop's server asks for it when it knows who has logged in.
func (e *People) CustomerToken(ctx context.Context, c core.Call, ref string, req *wire.CustomerTokenCreate) (*wire.CustomerToken, error) {
	if err := e.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	seconds := req.TTL.Or(customerTokenSeconds)
	if seconds < 1 || seconds > customerTokenSecondsMax {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "ttl", fmt.Sprintf("must be from 1 to %d seconds", customerTokenSecondsMax))
	}
	customer, err := e.offers.Customer(ctx, c, ref)
	if err != nil {
		return nil, err
	}
	e.offers.NoteEntry(ctx, &c, "customer.token_created", customer.ID)
	expires := e.core.Clock.UnixMilli() + seconds*1000
	b := binary.LittleEndian.AppendUint32([]byte(customer.ID), c.Caller.Project)
	b = binary.LittleEndian.AppendUint64(b, uint64(expires))
	b = append(b, signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/1/customer", b)...)
	return &wire.CustomerToken{Token: customerTokenPrefix + base64.RawURLEncoding.EncodeToString(b),
		CustomerID: customer.ID, ExpiresAt: wire.Time(expires), Object: "customer_token"}, nil
}

// openCustomerToken returns whom a token proves. A token that proves nobody is refused, so
// that the page fetches another one.
func (e *People) openCustomerToken(c *core.Call, v catalog.View, token string) (coupon.ID, error) {
	if token == "" {
		return coupon.ID{}, nil
	}
	text, _ := strings.CutPrefix(token, customerTokenPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(b) <= customerTokenSaid {
		return coupon.ID{}, core.Fail(c, wire.KeyUnauthorized, "The customer token is not valid")
	}
	said, sum := b[:customerTokenSaid], b[customerTokenSaid:]
	id, ok := e.core.Secret.ParseID(coupon.PrefixCustomer, string(said[:customerTokenSaid-12]))
	project, expires := binary.LittleEndian.Uint32(said[customerTokenSaid-12:]), int64(binary.LittleEndian.Uint64(said[customerTokenSaid-8:]))
	if !hmac.Equal(sum, signed(&v.Cluster().SigningKey, "scrip/1/customer", said)) || !ok || project != c.Caller.Project {
		return coupon.ID{}, core.Fail(c, wire.KeyUnauthorized, "The customer token is not valid")
	}
	if e.core.Clock.UnixMilli() >= expires {
		return coupon.ID{}, core.Fail(c, wire.KeyUnauthorized, "The customer token has expired")
	}
	return id, nil
}

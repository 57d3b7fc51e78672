package access

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Sign-in by emailed code is stateless: the browser gets a signed ticket, and the code is derived
// from it with a cluster key. A code is useless without its ticket.
//
//	project u32 | expiry i64 | nonce 8 bytes | email address | HMAC-SHA-256 32 bytes

const (
	portalTicketHeaderBytes = 4 + 8 + len(core.PortalTokenID{}) // and the address
	portalTicketSum         = 32
	portalCodeTTL           = 10 * time.Minute
	portalCodes             = 1_000_000
	// portalCounterPrefix separates customers' attempt counters and devices from the team's.
	portalCounterPrefix = "customer "
)

// SendPortalCode emails a sign-in code without revealing whether the address belongs to a customer.
func (p *Service) SendPortalCode(ctx context.Context, c core.Call, s auth.Shopper, req *wire.PortalCodeSend) (*wire.PortalTicket, error) {
	if p.core.Host.Failed() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	c = p.withDefaultCaller(c)
	if req.Project != "" {
		p, ok := p.core.Catalog.View().ProjectByRef(req.Project)
		if !ok || !p.Active {
			return nil, core.Field(&c, wire.KeyNotFound, "project", "does not identify a shop: open this page from the shop's link")
		}
		c.Caller.Project = p.Ordinal
	}
	email := foldEmail(req.Email)
	if err := checkMember(&c, email, ""); err != nil {
		return nil, err
	}
	late, sent, err := p.admitCodeMail(&c, email, &s)
	if err != nil {
		return nil, err
	}
	ends := p.core.Clock.UnixMilli() + portalCodeTTL.Milliseconds()
	b := binary.LittleEndian.AppendUint32(nil, c.Caller.Project)
	b = binary.LittleEndian.AppendUint64(b, uint64(ends))
	var mark core.PortalTokenID
	rand.Read(mark[:]) // never fails
	b = append(append(b, mark[:]...), email...)
	m := &Mail{To: email, Template: mails.SignInCode, Languages: c.Languages, Values: map[string]string{"code": p.portalCode(b)}, Until: ends}
	if late && sent {
		p.mailLater(&deferredMail{c: c, mail: m})
	} else if sent {
		err = p.SendMail(ctx, &c, m)
	}
	if err != nil {
		return nil, err
	}
	b = append(b, computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal-ticket", b)...)
	return &wire.PortalTicket{Ticket: base64.RawURLEncoding.EncodeToString(b), ExpiresAt: wire.Time(ends), Object: "portal_ticket"}, nil
}

func (p *Service) portalCode(payload []byte) string {
	sum := computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal-code", payload)
	return fmt.Sprintf("%06d", binary.LittleEndian.Uint64(sum)%portalCodes)
}

// signInByCode exchanges a ticket and code for a link, creating the customer if needed.
func (p *Service) signInByCode(ctx context.Context, c core.Call, s auth.Shopper, ticket, code string) (link string, err error) {
	b, err := base64.RawURLEncoding.DecodeString(ticket)
	if err != nil || len(b) <= portalTicketHeaderBytes+portalTicketSum {
		return "", core.Fail(&c, wire.KeyUnauthorized, "The code is no longer valid")
	}
	payload, sum := b[:len(b)-portalTicketSum], b[len(b)-portalTicketSum:]
	expires := int64(binary.LittleEndian.Uint64(payload[4:]))
	if !hmac.Equal(sum, computeMAC(&p.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal-ticket", payload)) || p.core.Clock.UnixMilli() >= expires {
		return "", core.Fail(&c, wire.KeyUnauthorized, "The code is no longer valid")
	}
	email := string(payload[portalTicketHeaderBytes:])
	// Count failures per ticket, so that an attacker cannot lock out the customer.
	tries := p.signIns.attempt(portalCounterPrefix+hex.EncodeToString(payload[12:portalTicketHeaderBytes]), s.Network, p.knownDevice(portalCounterPrefix+mailbox(email), s.Device))
	if left := tries.lockoutMillis(); left > 0 {
		return "", rateLimitError(&c, left, "Too many incorrect attempts. Request a new code")
	}
	if !hmac.Equal([]byte(p.portalCode(payload)), []byte(domain.NormalizeTyped(code))) {
		tries.failed()
		return "", core.Field(&c, wire.KeyUnauthorized, "code", "is incorrect")
	}
	tries.passed()
	c = p.withDefaultCaller(c)
	c.Caller.Project = binary.LittleEndian.Uint32(payload)
	in := &core.PortalClaims{Project: c.Caller.Project, ExpiresAt: expires, Mark: core.PortalTokenID(payload[12:20])}
	if err := p.revokePortalToken(ctx, &c, in); err != nil {
		return "", err
	}
	customer, err := p.customers.PutCustomer(ctx, c, &wire.Customer{Email: email})
	if err != nil {
		return "", err
	}
	link, _ = p.portalToken(portalIsLink, c.Caller.Project, customer.ID, portalLinkTTL)
	return link, nil
}

package people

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
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Sign-in by emailed code is stateless: the browser gets a signed ticket, and the code is derived
// from it with a cluster key. A code is useless without its ticket.
//
//	project u32 | expiry i64 | nonce 8 bytes | email address | HMAC-SHA-256 32 bytes

const (
	portalTicketSaid = 4 + 8 + len(core.PortalMark{}) // and the address
	portalTicketSum  = 32
	portalCodeLasts  = 10 * time.Minute
	portalCodes      = 1_000_000
	// portalMailMark separates customers' attempt counters and devices from the team's.
	portalMailMark = "customer "
)

// SendPortalCode emails a sign-in code without revealing whether the address is a customer's.
func (e *People) SendPortalCode(ctx context.Context, c core.Call, s Shopper, req *wire.PortalCodeSend) (*wire.PortalTicket, error) {
	if e.core.Host.Failed() {
		return nil, core.Fail(&c, wire.KeyUnavailable, "This node has failed and must be restarted")
	}
	c = e.anybody(c)
	if req.Project != "" {
		p, ok := e.core.Catalog.View().ProjectByRef(req.Project)
		if !ok || !p.Active {
			return nil, core.Field(&c, wire.KeyNotFound, "project", "does not identify a shop: open this page from the shop's link")
		}
		c.Caller.Project = p.Ordinal
	}
	email := foldEmail(req.Email)
	if err := checkMember(&c, email, ""); err != nil {
		return nil, err
	}
	late, sent, err := e.mayHaveCode(&c, email, &s)
	if err != nil {
		return nil, err
	}
	ends := e.core.Clock.UnixMilli() + portalCodeLasts.Milliseconds()
	b := binary.LittleEndian.AppendUint32(nil, c.Caller.Project)
	b = binary.LittleEndian.AppendUint64(b, uint64(ends))
	var mark core.PortalMark
	rand.Read(mark[:]) // never fails
	b = append(append(b, mark[:]...), email...)
	m := &Mail{To: email, Template: mails.SignInCode, Languages: c.Languages, Values: map[string]string{"code": e.portalCode(b)}, Until: ends}
	if late && sent {
		e.mailLater(&lateMail{c: c, mail: m})
	} else if sent {
		err = e.SendMail(ctx, &c, m)
	}
	if err != nil {
		return nil, err
	}
	b = append(b, signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal-ticket", b)...)
	return &wire.PortalTicket{Ticket: base64.RawURLEncoding.EncodeToString(b), ExpiresAt: wire.Time(ends), Object: "portal_ticket"}, nil
}

func (e *People) portalCode(said []byte) string {
	sum := signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal-code", said)
	return fmt.Sprintf("%06d", binary.LittleEndian.Uint64(sum)%portalCodes)
}

// enterByCode exchanges a ticket and code for a link, creating the customer if needed.
func (e *People) enterByCode(ctx context.Context, c core.Call, s Shopper, ticket, code string) (link string, err error) {
	b, err := base64.RawURLEncoding.DecodeString(ticket)
	if err != nil || len(b) <= portalTicketSaid+portalTicketSum {
		return "", core.Fail(&c, wire.KeyUnauthorized, "The code is no longer valid")
	}
	said, sum := b[:len(b)-portalTicketSum], b[len(b)-portalTicketSum:]
	ends := int64(binary.LittleEndian.Uint64(said[4:]))
	if !hmac.Equal(sum, signed(&e.core.Catalog.View().Cluster().SigningKey, "scrip/1/portal-ticket", said)) || e.core.Clock.UnixMilli() >= ends {
		return "", core.Fail(&c, wire.KeyUnauthorized, "The code is no longer valid")
	}
	email := string(said[portalTicketSaid:])
	// Count failures per ticket, so that an attacker cannot lock out the customer.
	tries := e.signIns.of(portalMailMark+hex.EncodeToString(said[12:portalTicketSaid]), s.Network, e.knownDevice(portalMailMark+mailbox(email), s.Device))
	if left := tries.left(); left > 0 {
		return "", tooManyFor(&c, left, "Too many incorrect attempts. Request a new code")
	}
	if !hmac.Equal([]byte(e.portalCode(said)), []byte(offers.AsSaid(code))) {
		tries.failed()
		return "", core.Field(&c, wire.KeyUnauthorized, "code", "is incorrect")
	}
	tries.passed()
	c = e.anybody(c)
	c.Caller.Project = binary.LittleEndian.Uint32(said)
	in := &core.PortalEntry{Project: c.Caller.Project, Ends: ends, Mark: core.PortalMark(said[12:20])}
	if err := e.endMark(ctx, &c, in); err != nil {
		return "", err
	}
	customer, err := e.offers.PutCustomer(ctx, c, &wire.Customer{Email: email})
	if err != nil {
		return "", err
	}
	link, _ = e.portalToken(portalIsLink, c.Caller.Project, customer.ID, portalLinkLasts)
	return link, nil
}

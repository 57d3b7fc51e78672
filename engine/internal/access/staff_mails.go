package access

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Sign-in links are emailed if a mail server is configured. Neither the response to a password
// reset nor its timing reveals whether the address is a member's.

const (
	// mailsPerAddressMax limits unauthenticated emails per address and attemptWindow.
	mailsPerAddressMax = 3
	// deferredMailsMax bounds the deferred queue; each entry takes a few milliseconds.
	deferredMailsMax = 64
	// mailCounterPrefix separates email counters from password counters.
	mailCounterPrefix = "mail to "
)

// checkRecipient counts and rate limits unauthenticated emails per address and network. A known device
// has its own counter.
func (p *Service) checkRecipient(c *core.Call, to string, from *auth.Visitor) error {
	tries := p.signIns.attempt(mailCounterPrefix+to, from.Network, p.knownDevice(to, from.Device))
	tries.limit = mailsPerAddressMax
	if left := tries.lockoutMillis(); left > 0 {
		return rateLimitError(c, left, "Several emails were already sent. Wait a few minutes and check your spam folder")
	}
	tries.failed()
	return nil
}

// deferredMail is queued asynchronously, so response timing does not reveal whether an email is sent.
type deferredMail struct {
	c      core.Call
	member uint32 // for a password reset
	mail   *Mail  // otherwise
}

// mailLater returns false if the queue is full.
func (p *Service) mailLater(m *deferredMail) bool {
	select {
	case p.deferredMails <- m:
		return true
	default:
		return false
	}
}

// ResetStaffPassword emails a password reset link without revealing whether the account exists.
func (p *Service) ResetStaffPassword(_ context.Context, c core.Call, from auth.Visitor, req *wire.StaffReset) error {
	if !p.SendsMail() {
		return core.Fail(&c, wire.KeyNotSupported, "This server cannot send email. Ask an admin for a sign-in link")
	}
	c = p.withDefaultCaller(c)
	email := foldEmail(req.Email)
	if err := checkMember(&c, email, ""); err != nil {
		return err
	}
	if err := p.checkRecipient(&c, email, &from); err != nil {
		return err
	}
	// Every request is queued, so that a full queue does not reveal membership.
	m := &deferredMail{c: c}
	if d, ok := p.staffByEmail(&c, email); ok && p.renderMember(d).State == wire.StaffActive {
		m.member = d.Ordinal
	}
	if !p.mailLater(m) {
		return rateLimitError(&c, 1000, "Too many password reset requests; try again shortly")
	}
	return nil
}

// staffByEmail finds a member by the e-mail address, as foldEmail returns it.
func (p *Service) staffByEmail(c *core.Call, email string) (*catalog.Document, bool) {
	d, ok := p.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentStaff, email)
	return d, ok && d.Key == email // reject a match by ID
}

func (p *Service) sendDeferredMails(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case r := <-p.deferredMails:
			if r.mail != nil {
				if err := p.SendMail(ctx, &r.c, r.mail); err != nil {
					p.core.WarnThrottled("mails-late", "failed to issue a code to a customer", "error", err)
				}
				continue
			}
			if r.member == 0 {
				continue
			}
			d := p.core.Catalog.View().Document(r.member)
			if d == nil {
				continue
			}
			if _, err := p.issueLink(ctx, &r.c, d); err != nil {
				p.core.WarnThrottled("mails-reset", "failed to send a password reset link", "member", d.ID, "error", err)
			}
		}
	}
}

// mailLink reports whether it queued an email with the link. If not, the link must be shared
// manually.
func (p *Service) mailLink(ctx context.Context, c *core.Call, link *wire.StaffLink) bool {
	if !p.SendsMail() || link.Member.Email == "" {
		return false
	}
	m := Mail{Template: mails.Reset, Languages: p.languagesOfCaller(c), Until: int64(link.ExpiresAt),
		Values: map[string]string{"link": p.PublicAddress(welcomePath + link.Token)}}
	if link.Member.State != wire.StaffActive {
		m.Template, m.Values["name"], m.Values["inviter"] = mails.Invitation, link.Member.Name, p.inviter(c)
	}
	if err := p.mailMember(ctx, c, &link.Member, m); err != nil {
		p.core.WarnThrottled("mails-link", "failed to email a sign-in link", "member", link.Member.ID, "error", err)
		return false
	}
	return true
}

// welcomePath is the page that sets a password. The token goes in the fragment, which browsers do
// not send.
const welcomePath = "/console/welcome#"

func (p *Service) inviter(c *core.Call) string {
	if _, d, err := p.currentStaff(c); err == nil {
		m := p.renderMember(d)
		return cmp.Or(m.Name, m.Email)
	}
	return p.shopName(p.core.Catalog.View().Project(c.Caller.Project))
}

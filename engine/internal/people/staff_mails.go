package people

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Sign-in links are emailed if a mail server is configured. Neither the response to a password
// reset nor its timing reveals whether the address is a member's.

const (
	// mailsToOneMax limits unauthenticated emails per address and triesWithin.
	mailsToOneMax = 3
	// lateMailsMax bounds the deferred queue; each entry takes a few milliseconds.
	lateMailsMax = 64
	// mailMark separates email counters from password counters.
	mailMark = "mail to "
)

// mayMailTo counts and rate limits unauthenticated emails per address and network. A known device
// has its own counter.
func (e *People) mayMailTo(c *core.Call, to string, from *Visitor) error {
	tries := e.signIns.of(mailMark+to, from.Network, e.knownDevice(to, from.Device))
	tries.most = mailsToOneMax
	if left := tries.left(); left > 0 {
		return tooManyFor(c, left, "Several emails were already sent. Wait a few minutes and check your spam folder")
	}
	tries.failed()
	return nil
}

// lateMail is queued asynchronously, so response timing does not reveal whether an email is sent.
type lateMail struct {
	c      core.Call
	member uint32 // for a password reset
	mail   *Mail  // otherwise
}

// mailLater returns false if the queue is full.
func (e *People) mailLater(m *lateMail) bool {
	select {
	case e.lateMails <- m:
		return true
	default:
		return false
	}
}

// ResetStaffPassword emails a reset link without revealing whether the address is a member's.
func (e *People) ResetStaffPassword(_ context.Context, c core.Call, from Visitor, req *wire.StaffReset) error {
	if !e.SendsMail() {
		return core.Fail(&c, wire.KeyNotSupported, "This server cannot send email. Ask an admin for a sign-in link")
	}
	c = e.anybody(c)
	email := foldEmail(req.Email)
	if err := checkMember(&c, email, ""); err != nil {
		return err
	}
	if err := e.mayMailTo(&c, email, &from); err != nil {
		return err
	}
	// Every request is queued, so that a full queue does not reveal membership.
	m := &lateMail{c: c}
	if d, ok := e.staffByEmail(&c, email); ok && e.renderMember(d).State == wire.StaffActive {
		m.member = d.Ordinal
	}
	if !e.mailLater(m) {
		return tooManyFor(&c, 1000, "Too many password reset requests; try again shortly")
	}
	return nil
}

// staffByEmail finds a member by the e-mail address, as foldEmail returns it.
func (e *People) staffByEmail(c *core.Call, email string) (*catalog.Document, bool) {
	d, ok := e.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentStaff, email)
	return d, ok && d.Key == email // reject a match by ID
}

func (e *People) sendLateMails(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case r := <-e.lateMails:
			if r.mail != nil {
				if err := e.SendMail(ctx, &r.c, r.mail); err != nil {
					e.core.WarnSeldom("mails-late", "failed to issue a code to a customer", "error", err)
				}
				continue
			}
			if r.member == 0 {
				continue
			}
			d := e.core.Catalog.View().Document(r.member)
			if d == nil {
				continue
			}
			if _, err := e.linkOf(ctx, &r.c, d); err != nil {
				e.core.WarnSeldom("mails-reset", "failed to send a password reset link", "member", d.ID, "error", err)
			}
		}
	}
}

// mailLink reports whether it queued an email with the link. If not, the link must be shared
// manually.
func (e *People) mailLink(ctx context.Context, c *core.Call, link *wire.StaffLink) bool {
	if !e.SendsMail() || link.Member.Email == "" {
		return false
	}
	m := Mail{Template: mails.Reset, Languages: e.languagesOfCaller(c), Until: int64(link.ExpiresAt),
		Values: map[string]string{"link": e.PublicAddress(welcomePath + link.Token)}}
	if link.Member.State != wire.StaffActive {
		m.Template, m.Values["name"], m.Values["inviter"] = mails.Invitation, link.Member.Name, e.inviter(c)
	}
	if err := e.mailMember(ctx, c, &link.Member, m); err != nil {
		e.core.WarnSeldom("mails-link", "failed to email a sign-in link", "member", link.Member.ID, "error", err)
		return false
	}
	return true
}

// welcomePath is the page that sets a password. The token goes in the fragment, which browsers do
// not send.
const welcomePath = "/console/welcome#"

func (e *People) inviter(c *core.Call) string {
	if _, d, err := e.ofStaff(c); err == nil {
		m := e.renderMember(d)
		return cmp.Or(m.Name, m.Email)
	}
	return e.shopName(e.core.Catalog.View().Project(c.Caller.Project))
}

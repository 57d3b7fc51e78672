package people

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/mails"
	"github.com/scrip-engine/scrip/wire"
)

// Links for the team go by mail where there is a mail server. Who has forgotten her password asks
// for one herself; the answer and its time are the same whether the address is a member's or not.

const (
	// mailsToOneMax is how many mails strangers can have sent to an address within triesWithin: one,
	// and two more for whoever does not find it.
	mailsToOneMax = 3
	// lateMailsMax bounds the people who wait for their mail: some milliseconds each.
	lateMailsMax = 64
	// mailMark keeps counts of mails apart from those of passwords.
	mailMark = "mail to "
)

// mayMailTo bounds the mails that strangers can cause, to one address and from one network. It counts
// this one. A browser that the member has signed in from has a count of its own.
func (e *People) mayMailTo(c *core.Call, to string, from *Visitor) error {
	tries := e.signIns.of(mailMark+to, from.Network, e.knownDevice(to, from.Device))
	tries.most = mailsToOneMax
	if left := tries.left(); left > 0 {
		return tooManyFor(c, left, "Several emails were already sent. Wait a few minutes and check your spam folder")
	}
	tries.failed()
	return nil
}

// lateMail is sent behind the answer, whose time would tell whether somebody gets one.
type lateMail struct {
	c      core.Call
	member uint32 // who has asked for another password
	mail   *Mail  // for anybody else
}

// mailLater reports whether there is room for another one.
func (e *People) mailLater(m *lateMail) bool {
	select {
	case e.lateMails <- m:
		return true
	default:
		return false
	}
}

// ResetStaffPassword sends a link to a member of the team. Nobody learns who is one.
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
	return d, ok && d.Key == email // and not the id of another one
}

// sendLateMails runs until ctx ends.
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

// mailLink sends a link to its member, and reports whether it does. Without it somebody has to hand it on.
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

// welcomePath is the page that sets a password. Browsers keep what is behind the # to themselves.
const welcomePath = "/console/welcome#"

// inviter is the name of who asks.
func (e *People) inviter(c *core.Call) string {
	if _, d, err := e.ofStaff(c); err == nil {
		m := e.renderMember(d)
		return cmp.Or(m.Name, m.Email)
	}
	return e.shopName(e.core.Catalog.View().Project(c.Caller.Project))
}

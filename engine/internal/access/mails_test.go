package access

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// post is a mail server that a test holds in its hands.
type post struct {
	mu     sync.Mutex
	sent   []mails.Message
	fails  error
	asked  int
	during func() // while a mail is on its way
}

func (p *post) Name() string { return "Käse & Söhne" }

func (p *post) Send(_ context.Context, m *mails.Message) error {
	p.mu.Lock()
	p.asked++
	during, err := p.during, p.fails
	if err == nil {
		p.sent = append(p.sent, *m)
	}
	p.mu.Unlock()
	if during != nil {
		during()
	}
	return err
}

func (p *post) set(fails error, during func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fails, p.during = fails, during
}

func (p *post) all() (sent []mails.Message, asked int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return append([]mails.Message(nil), p.sent...), p.asked
}

func (p *post) config(c *config) { c.Mail, c.PublicURL = p, "https://shop.example/codes/" }

// waits until is says yes.
func (c *crew) waits(what string, is func() bool) {
	c.Helper()
	await.Until(c, what, func() bool {
		c.access.mailQueue.wake()
		return is()
	})
}

func (c *crew) queued() int {
	return c.Core.Catalog.View().CountDocuments(c.Call.Caller.Project, catalog.DocumentMail)
}

func (c *crew) mail(until int64) {
	c.Helper()
	c.OK(c.access.SendMail(c.ctx, &c.Call, &Mail{To: "ann@example.com", Template: mails.SignInCode, Languages: "fr, de-AT;q=0.8", Until: until, Values: map[string]string{"code": "123456"}}))
}

// Without it a customer waits for a code that the server has promised, or gets it twice.
func TestMailsAreSentOnceAndDeleted(t *testing.T) {
	p := new(post)
	w := newCrew(t, p.config)
	journal := w.Core.Catalog.View().JournalLast()
	w.mail(w.Clock.UnixMilli() + 600_000)
	w.waits("the mail is sent and forgotten", func() bool { sent, _ := p.all(); return len(sent) == 1 && w.queued() == 0 })
	sent, _ := p.all()
	m := sent[0]
	if m.To != "ann@example.com" || m.Subject != "Ihr Code für Käse & Söhne" || !strings.Contains(m.Text, "\n\n123456\n\n") || !strings.Contains(m.Text, "10 Minuten gültig") {
		t.Errorf("%+v", m)
	}
	if w.Core.Catalog.View().JournalLast() != journal {
		t.Error("mails push what people have done out of the journal")
	}
	w.reopen()
	w.waits("the queue is empty", func() bool { return w.queued() == 0 })
	if _, asked := p.all(); asked != 1 {
		t.Errorf("sent %d times", asked)
	}
}

// Without it a server has to be stopped for the password of its mail server.
func TestAnotherMailServerWhileTheServerRuns(t *testing.T) {
	first, second := new(post), new(post)
	w := newCrew(t, first.config)
	w.access.UseMailer(second)
	w.mail(w.Clock.UnixMilli() + 600_000)
	w.waits("the mail is sent", func() bool { sent, _ := second.all(); return len(sent) == 1 })
	if _, asked := first.all(); asked != 0 {
		t.Error("the mail server of before was asked")
	}
	w.access.UseMailer(nil)
	if w.access.SendsMail() {
		t.Error("mails are offered, and nobody sends them")
	}
}

// Without it a mail server that is down for a minute loses mails, or is asked without a pause; and the code of a
// mail that nobody gets lies about.
func TestMailsAreRetriedThenAbandoned(t *testing.T) {
	p := &post{fails: errors.New("421 come back later, ann@example.com")}
	w := newCrew(t, p.config)
	asked := func(n int) {
		t.Helper()
		w.waits(fmt.Sprint(n, " tries"), func() bool {
			list, err := w.access.Mails(w.ctx, w.Call)
			w.OK(err)
			_, asked := p.all()
			// While it is claimed, what came of the try is still to be written, and a step of the clock would make that too late.
			claimed := int64(list.Data[0].NextAt) == w.Clock.UnixMilli()+mailLease.Milliseconds()
			return asked == n && list.Data[0].Tries == n && !claimed
		})
	}
	w.mail(w.Clock.UnixMilli() + 60_000)
	asked(1)
	list, err := w.access.Mails(w.ctx, w.Call)
	w.OK(err)
	if m := list.Data[0]; m.State != wire.MailWaiting || int64(m.NextAt) != w.Clock.UnixMilli()+5000 || m.Error != "421 come back later, the address" {
		t.Errorf("%+v", m)
	}
	w.Clock.Advance(5 * time.Second)
	asked(2)
	w.Clock.Advance(15 * time.Second)
	asked(3)
	w.Clock.Advance(time.Minute)
	w.waits("it is given up", func() bool {
		list, err = w.access.Mails(w.ctx, w.Call)
		w.OK(err)
		return list.Data[0].State == wire.MailGivenUp
	})
	var stored string
	w.Core.Catalog.View().EachDocument(w.Call.Caller.Project, catalog.DocumentMail, func(d *catalog.Document) { stored = string(d.Body) })
	if strings.Contains(stored, "123456") {
		t.Errorf("the code is kept: %s", stored)
	}
	w.Clock.Advance(mailRetention)
	w.waits("it is forgotten", func() bool { return w.queued() == 0 })
	if _, n := p.all(); n != 3 {
		t.Errorf("tried %d times", n)
	}
}

// Without it two nodes send the same mail while leaders change.
func TestOneNodeSendsAMail(t *testing.T) {
	p := new(post)
	c := newCluster(t, 2, p.config)
	a, b := c.lead(0), c.nodes[1]
	moved := make(chan error, 1)
	p.set(nil, func() {
		p.set(nil, nil)
		moved <- a.Core.CatLog.Transfer(t.Context(), b.Core.Host.NodeID())
		for _, project := range b.Core.Catalog.View().Projects() { // the new leader looks while the old one is at it
			b.access.sendDue(t.Context(), project, make(chan struct{}, 1), new(sync.WaitGroup))
		}
	})
	b.OK(b.access.SendMail(t.Context(), &b.Call, &Mail{To: "ann@example.com", Template: mails.SignInCode, Values: map[string]string{"code": "1"}}))
	a.OK(<-moved)
	await.Until(t, "the mail is forgotten", func() bool {
		return b.Core.Catalog.View().CountDocuments(b.Call.Caller.Project, catalog.DocumentMail) == 0
	})
	if sent, _ := p.all(); len(sent) != 1 {
		t.Errorf("%d mails", len(sent))
	}
}

// Without it the team's links have to be handed on by hand, and strangers learn who is in the team.
func TestLinksAreEmailed(t *testing.T) {
	p := new(post)
	w := newCrew(t, p.config)
	owner := w.owner()
	link, err := w.access.InviteStaff(w.ctx, w.as(owner), &wire.StaffMemberCreate{Email: "mia@shop.example", Name: "Mia", Role: "marketer"})
	w.OK(err)
	last := func(n int, want ...string) {
		t.Helper()
		w.waits("a mail", func() bool { sent, _ := p.all(); return len(sent) == n })
		sent, _ := p.all()
		for _, text := range want {
			if !strings.Contains(sent[n-1].To+" "+sent[n-1].Text, text) {
				t.Errorf("no %q in %+v", text, sent[n-1])
			}
		}
	}
	last(1, "mia@shop.example", "Hello Mia,", "Olga has invited you", "\nhttps://shop.example/codes/console/welcome#"+link.Token+"\n")
	if !link.Mailed {
		t.Error("nobody knows that the link was mailed")
	}
	forgotten := func(email string) error {
		return w.access.ResetStaffPassword(w.ctx, core.Call{Languages: "de"}, w.from, &wire.StaffReset{Email: email})
	}
	w.OK(forgotten("nobody@shop.example"))
	w.OK(forgotten("mia@shop.example")) // who has no password yet has her invitation
	w.OK(forgotten(" Olga@shop.example"))
	last(2, "olga@shop.example", "60 Minuten gültig")
	sent, _ := p.all()
	_, token, _ := strings.Cut(strings.Fields(sent[1].Text[strings.Index(sent[1].Text, "https:"):])[0], "#")
	_, err = w.access.UseStaffLink(w.ctx, core.Call{}, w.from, &wire.StaffLinkUse{Token: token, Password: "another good one"})
	w.OK(err)
	if w.opens(owner) {
		t.Error("whoever has the old password goes on")
	}
	w.OK(forgotten("olga@shop.example"))
	w.OK(forgotten("olga@shop.example"))
	w.Wants(forgotten("olga@shop.example"), wire.KeyTooManyRequests)
	w.OK(forgotten("tim@shop.example")) // others are not refused for her
	last(4)
	w.Clock.Advance(attemptWindow)
	w.OK(forgotten("olga@shop.example"))
	last(5)
}

// Without it a shop's own words are lost, or a language that we do not speak gets none.
func TestTextsOfMails(t *testing.T) {
	p := new(post)
	w := newCrew(t, p.config)
	put := func(id, subject, body string) error {
		_, err := w.access.PutMailText(w.ctx, w.Call, id, &wire.MailTextPut{Subject: subject, Body: body})
		return err
	}
	w.OK(put("sign_in_code.fr", "Votre code", "Le voici : {code}"))
	w.Wants(put("sign_in_code.fr", "Votre code", "Bonjour"), wire.KeyInvalidPayload)
	w.Wants(put("sign_in_code.klingonisch-sehr", "a", "{code}"), wire.KeyNotFound)
	w.Wants(put("newsletter.fr", "a", "{code}"), wire.KeyNotFound)
	w.mail(0)
	w.waits("the mail", func() bool { sent, _ := p.all(); return len(sent) == 1 })
	if sent, _ := p.all(); sent[0].Text != "Le voici : 123456" {
		t.Errorf("%+v", sent[0])
	}
	ids := func() (all []string) {
		list, err := w.access.MailTexts(w.ctx, w.Call)
		w.OK(err)
		for _, text := range list.Data {
			all = append(all, fmt.Sprint(text.ID, " ", text.Own))
		}
		return all
	}
	if got := strings.Join(ids(), ", "); !strings.Contains(got, "sign_in_code.en false, sign_in_code.de false, sign_in_code.fr true") {
		t.Error(got)
	}
	w.OK(w.access.DeleteMailText(w.ctx, w.Call, "sign_in_code.fr"))
	if got := strings.Join(ids(), ", "); strings.Contains(got, "fr") {
		t.Error(got)
	}
}

// Without it a demo sends mails to people, or an auditor reads ways in.
func TestADemoShowsMails(t *testing.T) {
	w := newCrew(t, func(c *config) { c.ShowMails = true })
	w.access.ServesAt("http://127.0.0.1:8080")
	owner := w.owner()
	auditor := w.invited(owner, "ada@shop.example", "auditor")
	f := func(c core.Call, want string) {
		t.Helper()
		list, err := w.access.Mails(w.ctx, c)
		w.OK(err)
		if len(list.Data) != 1 || list.Data[0].State != wire.MailShown || !strings.Contains(list.Data[0].Text+"|", want) || want == "" && list.Data[0].Text != "" {
			t.Errorf("%+v", list.Data)
		}
	}
	f(w.as(owner), "http://127.0.0.1:8080/console/welcome#")
	f(w.as(auditor), "")
	w.OK(w.access.DeleteMail(w.ctx, w.as(owner), func() string { l, _ := w.access.Mails(w.ctx, w.Call); return l.Data[0].ID }()))
}

func TestFullResetQueueRejectsUnknownAddresses(t *testing.T) {
	w := newCrew(t, new(post).config)
	full := &Service{core: w.access.core, domain: w.access.domain, campaigns: w.access.campaigns, signIns: w.access.signIns} // a nil queue is always full
	full.mailQueue.shown = true
	w.Wants(full.ResetStaffPassword(w.ctx, core.Call{}, w.from, &wire.StaffReset{Email: "nobody@shop.example"}), wire.KeyTooManyRequests)
}

package access

import (
	"fmt"
	"net/netip"
	"regexp"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// lobby is a shop to which anybody can come and ask for a code.
type lobby struct{ *crew }

func newLobby(t *testing.T) *lobby {
	return &lobby{newCrew(t, func(c *config) { c.ShowMails = true })}
}

func (l *lobby) ask(email string, s auth.Shopper) (ticket string, err error) {
	got, err := l.access.SendPortalCode(l.ctx, core.Call{}, s, &wire.PortalCodeSend{Email: email})
	if err != nil {
		return "", err
	}
	return got.Ticket, nil
}

func (l *lobby) enter(ticket, code string, s auth.Shopper) error {
	_, _, err := l.access.EnterPortal(l.ctx, core.Call{}, s, &wire.PortalEnter{Ticket: ticket, Code: code})
	return err
}

// lastCode is in the newest mail.
func (l *lobby) lastCode() string {
	l.Helper()
	list, err := l.access.Mails(l.ctx, l.Call)
	l.OK(err)
	return regexp.MustCompile(`\b\d{6}\b`).FindString(list.Data[0].Text)
}

func (l *lobby) mails() int {
	return l.Core.Catalog.View().CountDocuments(l.Call.Caller.Project, catalog.DocumentMail)
}

// Without it a stranger who asks and guesses for a customer's address keeps her out for as long as he likes.
func TestAttackerCannotLockOutCustomer(t *testing.T) {
	w := newLobby(t)
	const she = "buyer@mail.example"
	theirs, err := w.ask(she, auth.Shopper{})
	w.OK(err)
	for range wrongPasswordsMax {
		w.Wants(w.enter(theirs, "x", auth.Shopper{}), wire.KeyUnauthorized)
	}
	w.Wants(w.enter(theirs, w.lastCode(), auth.Shopper{}), wire.KeyTooManyRequests)
	for range 3 {
		_, err := w.ask(she, auth.Shopper{})
		w.OK(err)
	}
	owned, err := w.ask(she, auth.Shopper{})
	w.OK(err)
	w.Wants(w.enter(owned, "x", auth.Shopper{}), wire.KeyUnauthorized)
	w.OK(w.enter(owned, w.lastCode(), auth.Shopper{}))

	// Another one finds nothing left, but for her: her browser is known.
	_, err = w.ask(she, auth.Shopper{})
	w.Wants(err, wire.KeyTooManyRequests)
	_, err = w.ask(she, auth.Shopper{Device: w.access.CustomerDevice("other@mail.example")})
	w.Wants(err, wire.KeyTooManyRequests)
	stored := auth.Shopper{Device: w.access.CustomerDevice("Buyer@mail.example")}
	owned, err = w.ask(she, stored)
	w.OK(err)
	w.OK(w.enter(owned, w.lastCode(), stored))
}

// Without it whoever likes has the shop send mails without end, until its sender is on the lists of spam.
func TestSignInMailsAreRateLimited(t *testing.T) {
	w := newLobby(t)
	for i := range 2 * codesPerMailboxMax {
		_, err := w.ask(fmt.Sprintf("Buyer+%d@mail.example", i), auth.Shopper{})
		if want := i >= codesPerMailboxMax; core.IsKey(err, wire.KeyTooManyRequests) != want {
			t.Errorf("mail %d to one mailbox: %v", i, err)
		}
	}
	_, err := w.Customers.PutCustomer(w.ctx, w.Call, &wire.Customer{SourceID: "ann", Email: "ann@mail.example"})
	w.OK(err)
	f := func(s auth.Shopper, limit int) {
		t.Helper()
		before, refused := w.mails(), 0
		for i := range limit + 100 {
			_, err := w.ask(fmt.Sprintf("%d@%d.example", i, limit), s)
			if err != nil {
				w.Wants(err, wire.KeyTooManyRequests)
				refused++
			}
		}
		if sent := w.mails() - before; sent > limit || refused < 20 || refused > 80 {
			t.Errorf("%d mails were sent, and %d refused; want %d and half of 100", sent, refused, limit)
		}
		// A customer gets her code all the same, and the same answer as others.
		before = w.mails()
		ticket, err := w.ask("ann@mail.example", s)
		w.OK(err)
		await.Until(w, "a mail", func() bool { return w.mails() > before })
		w.OK(w.enter(ticket, w.lastCode(), s))
	}
	f(auth.Shopper{}, codesOfUnknownMax)
	f(auth.Shopper{Network: netip.MustParsePrefix("192.0.2.9/32")}, codesOfNetworkMax)
	before := w.mails()
	if _, err = w.ask("new@mail.example", auth.Shopper{Network: netip.MustParsePrefix("192.0.2.10/32")}); err != nil || w.mails() != before+1 {
		t.Errorf("another network is refused, too: %v", err)
	}
}

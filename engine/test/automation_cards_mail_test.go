package test

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/mailtest"
	"github.com/scrip-engine/scrip/wire"
)

// rejectedCardMail is a paid card of order 17 whose email the mail server has rejected once.
type rejectedCardMail struct {
	*world
	server *mailtest.Server
}

func newRejectedCardMail(t *testing.T, reply string) rejectedCardMail {
	t.Helper()
	server := mailtest.Start(t, nil)
	server.Answer("RCPT", reply)
	smtp, err := mails.NewSMTP(mails.Server{Addr: server.Addr, From: "codes@shop.example", TLS: mails.TLSNone})
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(t, 1, func(c *Config) { c.Mail = smtp })
	w.sellsPresents()
	w.ok(w.orderAs(w.c, bobs("17", "PAID", present(1, 5000, forAnn))))
	await.Until(t, "the first attempt", func() bool {
		w.access.UseMailer(smtp) // wakes the sender
		queue, err := w.access.Mails(t.Context(), w.c)
		w.ok(err)
		return len(queue.Data) == 1 && queue.Data[0].Error != ""
	})
	return rejectedCardMail{w, server}
}

func (w rejectedCardMail) card() wire.SoldCard {
	w.t.Helper()
	cards, err := w.automation.SoldCards(w.t.Context(), w.c, "17")
	w.ok(err)
	return cards.Data[0]
}

func (w rejectedCardMail) correctAddress() {
	w.ok(w.orderAs(w.c, bobs("17", "PAID", present(1, 5000, `"email":"right@customer.example","to":"Ann","from":"Bob"`))))
}

func (w rejectedCardMail) resend() {
	_, err := w.automation.SendCard(w.t.Context(), w.c, "17", "1")
	w.ok(err)
}

// drain repairs the mail server, applies change, and returns all recipients once no email is waiting.
func (w rejectedCardMail) drain(change func(rejectedCardMail)) string {
	w.t.Helper()
	w.server.Answer("RCPT", "ok")
	change(w)
	w.passHours(1)
	await.Until(w.t, "the email to be queued", func() bool { return w.automation.Round(w.t.Context()) == nil })
	await.Until(w.t, "the queue to drain", func() bool {
		w.access.UseMailer(w.cfg.Mail)
		queue, err := w.access.Mails(w.t.Context(), w.c)
		w.ok(err)
		for _, m := range queue.Data {
			if m.State == wire.MailWaiting {
				return false
			}
		}
		return true
	})
	var recipients []string
	for _, m := range w.server.Mails() {
		recipients = append(recipients, m.To)
	}
	return strings.Join(recipients, " ")
}

func TestCardEmailAfterRejection(t *testing.T) {
	t.Parallel()
	unchanged := func(rejectedCardMail) {}
	resent := func(w rejectedCardMail) {
		w.correctAddress()
		w.resend()
	}
	canceled := func(w rejectedCardMail) { w.ok(w.orderAs(w.c, `{"source_id":"17","status":"CANCELED"}`)) }
	deleted := func(w rejectedCardMail) { w.ok(w.vouchers.DeleteVoucher(w.t.Context(), w.forced(), w.card().Code)) }
	for _, tc := range []struct {
		name, reply string
		change      func(rejectedCardMail)
		recipients  string
		hasError    bool
	}{
		{"relay denied", "554 5.7.1 Relay access denied", unchanged, "ann@customer.example", false},
		{"unknown address", "550 5.1.1 User unknown", unchanged, "", true},
		{"unknown address resent", "550 5.1.1 User unknown", resent, "right@customer.example", false},
		{"corrected", "451 4.3.0 Try later", rejectedCardMail.correctAddress, "", true},
		{"corrected and resent", "451 4.3.0 Try later", resent, "right@customer.example", false},
		{"canceled", "451 4.3.0 Try later", canceled, "", false},
		{"deleted", "451 4.3.0 Try later", deleted, "", true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			w := newRejectedCardMail(t, tc.reply)
			if got := w.card().Error; !strings.Contains(got, strings.Fields(tc.reply)[1]) {
				t.Errorf("the card's error %q lacks the server's status", got)
			}
			same(t, "recipients", w.drain(tc.change), tc.recipients)
			same(t, "the card has an error", w.card().Error != "", tc.hasError)
		})
	}
}

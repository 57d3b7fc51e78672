package mails_test

import (
	"context"
	"crypto/tls"
	"io"
	"mime"
	"mime/multipart"
	"mime/quotedprintable"
	"net/mail"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/delivery/mails"
	"github.com/scrip-engine/scrip/internal/dev/mailtest"
	"github.com/scrip-engine/scrip/internal/sys/certfiles/certtest"
)

const from = "Käse & Söhne <codes@shop.example>"

func sender(t *testing.T, s mails.Server) *mails.SMTP {
	t.Helper()
	s.From = from
	out, err := mails.NewSMTP(s)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func invitation(t *testing.T, language string, values map[string]string) mails.Message {
	t.Helper()
	kind, err := mails.Find(mails.Invitation)
	if err != nil {
		t.Fatal(err)
	}
	m := kind.In[language].Fill(values)
	m.ID, m.To = "mail_1", "mia@shop.example"
	return m
}

// parts reads a mail as a mail program does.
func parts(t *testing.T, data string) (header mail.Header, text, page string) {
	t.Helper()
	m, err := mail.ReadMessage(strings.NewReader(data))
	if err != nil {
		t.Fatalf("%v in %s", err, data)
	}
	_, params, err := mime.ParseMediaType(m.Header.Get("Content-Type"))
	if err != nil {
		t.Fatal(err)
	}
	for r := multipart.NewReader(m.Body, params["boundary"]); ; {
		p, err := r.NextRawPart()
		if err == io.EOF {
			return m.Header, text, page
		}
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(quotedprintable.NewReader(p))
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasPrefix(p.Header.Get("Content-Type"), "text/html") {
			page = string(body)
		} else {
			text = string(body)
		}
	}
}

// Without it a name that somebody types adds recipients to a mail, or a link to its page.
func TestValuesCannotInject(t *testing.T) {
	s := mailtest.Start(t, nil)
	m := invitation(t, "de", map[string]string{
		"shop": "Shop\r\nBcc: all@shop.example", "name": "<a href=x>{link}</a>\r\n.\r\nRCPT TO:<eve@shop.example>\u202e",
		"inviter": "Olga", "link": "https://shop.example/console/welcome#stf_1.secret", "until": "morgen",
	})
	if err := sender(t, mails.Server{Addr: s.Addr, TLS: mails.TLSNone}).Send(context.Background(), &m); err != nil {
		t.Fatal(err)
	}
	got := s.Mails()
	if len(got) != 1 || got[0].To != "mia@shop.example" || got[0].From != "codes@shop.example" {
		t.Fatalf("%+v", got)
	}
	header, text, page := parts(t, got[0].Data)
	subject, err := new(mime.WordDecoder).DecodeHeader(header.Get("Subject"))
	if err != nil || subject != "Ihr Zugang zu Shop  Bcc: all@shop.example" || header.Get("Bcc") != "" {
		t.Errorf("%q %v %v", subject, err, header)
	}
	if header.Get("Message-Id") != "<mail_1@shop.example>" || header.Get("Auto-Submitted") != "auto-generated" {
		t.Errorf("%v", header)
	}
	if !strings.Contains(text, "Guten Tag <a href=x>{link}</a>  .  RCPT TO:<eve@shop.example>,") || strings.Contains(text, "\u202e") {
		t.Errorf("%s", text)
	}
	if strings.Count(page, "<a ") != 1 || !strings.Contains(page, `<a href="https://shop.example/console/welcome#stf_1.secret">`) {
		t.Errorf("%s", page)
	}
}

// Without it a mail that nobody will ever take is tried for days, or one that is taken tomorrow is given up.
func TestSMTPRejections(t *testing.T) {
	s := mailtest.Start(t, nil)
	out := sender(t, mails.Server{Addr: s.Addr, TLS: mails.TLSNone})
	f := func(command, answer string, fails, forEver bool) {
		t.Helper()
		s.Answer(command, answer)
		m := invitation(t, "en", nil)
		if err := out.Send(context.Background(), &m); (err != nil) != fails || mails.Refused(err) != forEver {
			t.Errorf("%s answered with %q: %v", command, answer, err)
		}
		s.Answer(command, "ok")
	}
	f("RCPT", "550 no such user", true, true)
	f("RCPT", "451 greylisted", true, false)
	f("MAIL", "550 who are you", true, false) // a setting to be mended, and no reason to lose mails
	f("RCPT", "550 5.1.1 Rejected", true, true)
	f("RCPT", "556 5.1.10 Null MX", true, true)
	f("RCPT", "550 5.2.1 Mailbox disabled", true, true)
	f("RCPT", "450 4.1.1 User unknown", true, false)
	f("RCPT", "554 5.7.1 Relay access denied", true, false)
	f("RCPT", "530 5.7.0 Authentication required", true, false)
	f("RCPT", "550 5.1.0 Sender address rejected: User unknown", true, false)
	f("RCPT", "550 5.1.8 Sender domain not found", true, false)
	f("RCPT", "550 relay not permitted from 5.1.1.9", true, false)
	f("DATA", "550 5.4.5 Daily user sending limit exceeded", true, false)
	f("DATA", "554 no", true, false)
	f(".", "554 spam", true, false)
	f(".", "550 5.1.1 Rejected", true, true)
	f(".", "452 full", true, false)
	f(".", "", true, false)
	f("RSET", "", false, false) // it was taken before
	if n := len(s.Mails()); n != 1 {
		t.Errorf("%d mails were taken", n)
	}
	m := invitation(t, "en", nil)
	m.To = "Mia <mia@shop.example>, eve@shop.example"
	if err := out.Send(context.Background(), &m); !mails.Refused(err) {
		t.Errorf("two addresses: %v", err)
	}
}

// Without it passwords and links go over the net in clear as soon as somebody on the way says that there is no TLS.
func TestSMTPUsesTLS(t *testing.T) {
	ca := certtest.NewCA(t)
	cert, key := ca.Issue(t, "mail.example")
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		t.Fatal(err)
	}
	secured := mailtest.Start(t, &tls.Config{Certificates: []tls.Certificate{pair}})
	settings := mails.Server{Addr: secured.Addr, User: "scrip", Password: "secret", Authorities: &tls.Config{RootCAs: ca.Pool, MinVersion: tls.VersionTLS12}}
	m := invitation(t, "en", nil)
	if err := sender(t, settings).Send(context.Background(), &m); err != nil {
		t.Error(err)
	}
	if got := secured.Logins(); len(got) != 1 || got[0] != "scrip secret" {
		t.Errorf("%q", got)
	}
	settings.Authorities = nil
	if err := sender(t, settings).Send(context.Background(), &m); err == nil || mails.Refused(err) {
		t.Errorf("a certificate of nobody: %v", err)
	}
	plain := mailtest.Start(t, nil)
	settings.Addr = plain.Addr
	if err := sender(t, settings).Send(context.Background(), &m); err == nil || len(plain.Mails())+len(plain.Logins()) != 0 {
		t.Errorf("without TLS: %v", err)
	}
}

// Without it a mail server on the same machine that wants a password, as most do, gets no mails.
func TestLoopbackAuth(t *testing.T) {
	for _, offers := range []string{"PLAIN", "LOGIN", "LOGIN PLAIN"} {
		s := mailtest.Start(t, nil)
		s.Offer(offers)
		m := invitation(t, "en", nil)
		if err := sender(t, mails.Server{Addr: s.Addr, TLS: mails.TLSNone, User: "scrip", Password: "secret"}).Send(context.Background(), &m); err != nil {
			t.Errorf("%s: %v", offers, err)
		}
		if got := s.Logins(); len(got) != 1 || got[0] != "scrip secret" {
			t.Errorf("%s: %q", offers, got)
		}
	}
}

// Without it mails to domains of other languages are refused for good by most servers, and careful ones refuse us by
// our name.
func TestNamesThatMailServersRead(t *testing.T) {
	s := mailtest.Start(t, nil)
	f := func(to, wantTo, hello, wantHello string) {
		t.Helper()
		m := invitation(t, "en", nil)
		m.To = to
		if err := sender(t, mails.Server{Addr: s.Addr, TLS: mails.TLSNone, Hello: hello}).Send(context.Background(), &m); err != nil {
			t.Fatal(err)
		}
		all := s.Mails()
		if got := all[len(all)-1].To; got != wantTo || s.Hello() != wantHello {
			t.Errorf("a mail to %q, and %q says hello", got, s.Hello())
		}
	}
	f("info@bücher.example", "info@xn--bcher-kva.example", "codes.shop.example", "codes.shop.example")
	f("info@shop.example", "info@shop.example", "bücher.example", "xn--bcher-kva.example")
	f("a_b@under_score.example", "a_b@under_score.example", "[192.0.2.1]", "[192.0.2.1]")
	if _, err := mails.NewSMTP(mails.Server{Addr: s.Addr, From: from, Hello: "my server"}); err == nil {
		t.Error("a greeting of two words")
	}
}

// Without it an address goes to servers that may read another one in it, or the mail is tried for days.
func TestNonASCIILocalPart(t *testing.T) {
	s := mailtest.Start(t, nil)
	m := invitation(t, "en", nil)
	m.To = "jörg@bücher.example"
	to := sender(t, mails.Server{Addr: s.Addr, TLS: mails.TLSNone})
	if err := to.Send(t.Context(), &m); !mails.Refused(err) || len(s.Mails()) != 0 {
		t.Errorf("a server that does not read them: %v, %+v", err, s.Mails())
	}
	s.ReadUTF8()
	if err := to.Send(t.Context(), &m); err != nil || len(s.Mails()) != 1 || s.Mails()[0].To != "jörg@xn--bcher-kva.example" {
		t.Errorf("a server that reads them: %v, %+v", err, s.Mails())
	}
}

// Without it a setting that cannot work is noticed when the first mail does not come.
func TestSettingsOfAMailServer(t *testing.T) {
	f := func(s mails.Server, want string) {
		t.Helper()
		if _, err := mails.NewSMTP(s); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: %v", s, err)
		}
	}
	f(mails.Server{Addr: "mail.example", From: from}, "host:587")
	f(mails.Server{Addr: "mail.example:smtp", From: from}, "host:587")
	f(mails.Server{Addr: "mail.example:587", From: "the shop"}, "Shop <codes@shop.example>")
	f(mails.Server{Addr: "mail.example:587", From: from, User: "scrip"}, "must be set together")
	f(mails.Server{Addr: "mail.example:25", From: from, User: "scrip", Password: "p", TLS: mails.TLSNone}, "without TLS")
}

// Without it a shop's own text goes out without the link that it is about.
func TestCustomTemplateValidation(t *testing.T) {
	kind, err := mails.Find(mails.SignInCode)
	if err != nil {
		t.Fatal(err)
	}
	f := func(subject, body, wantPart, want string) {
		t.Helper()
		part, err := kind.Check(mails.Text{Subject: subject, Body: body})
		if part != wantPart || (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q %q: %s %v", subject, body, part, err)
		}
	}
	f("Your code", "{code} for {shop}", "", "")
	f("Your code", "Hello", "body", "{code}")
	f("{code} is yours", "{code}", "subject", "lock screens")
	f("Your code", "{code} {name}", "body", "{shop}, {code}, {minutes}")
	f("a\nBcc: b", "{code}", "subject", "one line")
	f("", "{code}", "subject", "one line")
	f("a", "{code}"+strings.Repeat("a", mails.BodyBytesMax), "body", "bytes")
	for _, k := range mails.Kinds() {
		for tag, text := range k.In {
			if part, err := k.Check(text); err != nil {
				t.Errorf("%s.%s: %s %v", k.Name, tag, part, err)
			}
		}
	}
}

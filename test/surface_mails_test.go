//go:build e2e

package test

import (
	"encoding/json"
	"net"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// publicAddress is where others would reach the server.
const publicAddress = "https://scrip.shop.example"

// deafMailServer takes no mail, so that mails wait where a test sees them.
func deafMailServer(t *testing.T) (flags []string) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	go func() {
		for {
			conn, err := ln.Accept()
			if err != nil {
				return
			}
			conn.Close()
		}
	}()
	return []string{"--mail-server", ln.Addr().String(), "--mail-from", "shop@shop.example", "--mail-tls", "none", "--public-url", publicAddress}
}

// tellMails is a customer who asks for a code, in the shop's own words, and the mail that waits.
func tellMails(s *surface) {
	ask := func(want int, method, path, body string, into any) {
		s.Helper()
		status, answer := s.send(method, path, "application/json", body)
		if status != want || into != nil && json.Unmarshal([]byte(answer), into) != nil {
			s.Fatalf("%s %s: %d %s", method, path, status, answer)
		}
	}
	const text = "/staff/v1/mail-texts/sign_in_code.fr"
	ask(200, "PUT", text, `{"subject": "Votre code", "body": "Le voici : {code}"}`, nil)
	ask(200, "GET", "/staff/v1/mail-texts", "", nil)
	somebody := &person{s, map[string]string{}}
	var ticket wire.PortalTicket
	somebody.ask(200, "POST", "/portal/v1/codes", wire.PortalCodeSend{Email: "cleo@customer.example"}, &ticket)
	somebody.ask(401, "POST", "/portal/v1/session", wire.PortalEnter{Ticket: ticket.Ticket, Code: "x"}, nil)
	somebody.ask(204, "POST", "/staff/v1/resets", wire.StaffReset{Email: "nobody@shop.example"}, nil)
	var waiting struct{ Data []wire.Mail }
	ask(200, "GET", "/staff/v1/mails", "", &waiting)
	if len(waiting.Data) == 0 || waiting.Data[0].To != "cleo@customer.example" {
		s.Fatalf("%+v", waiting)
	}
	ask(204, "DELETE", "/staff/v1/mails/"+waiting.Data[0].ID, "", nil)
	ask(204, "DELETE", text, "", nil)
	var servers struct{ Data []wire.Node }
	ask(200, "GET", "/staff/v1/nodes", "", &servers)
	if len(servers.Data) != 1 || !servers.Data[0].Ready || servers.Data[0].Needed == "" {
		s.Fatalf("%+v: the only server may not be stopped", servers)
	}
	var changed struct{ Data []wire.AuditEntry }
	ask(200, "GET", "/staff/v1/audit?event=mail_text", "", &changed)
	if len(changed.Data) == 0 || changed.Data[0].Event != "mail_text.deleted" || changed.Data[0].ByType != wire.AuditByKey {
		s.Fatalf("%+v", changed)
	}
}

package server

import (
	"cmp"
	"errors"
	"net"
	"net/netip"
	"net/url"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/delivery/mails"
)

type mailSettings struct {
	MailServer   string `name:"mail-server" help:"SMTP server for invitations, password resets and customer emails." placeholder:"HOST:PORT" env:"SCRIP_MAIL_SERVER"`
	MailFrom     string `name:"mail-from" help:"Sender address, such as Shop <codes@shop.example>." placeholder:"SENDER" env:"SCRIP_MAIL_FROM"`
	MailUser     string `name:"mail-user" help:"SMTP user name, if required." env:"SCRIP_MAIL_USER"`
	MailPassword Secret `name:"mail-password" help:"SMTP password, as @FILE. Prefer SCRIP_MAIL_PASSWORD or the configuration file." placeholder:"@FILE" env:"SCRIP_MAIL_PASSWORD"`
	MailTLS      string `name:"mail-tls" help:"SMTP encryption (${enum}). With auto, port 465 uses TLS and other ports use STARTTLS." enum:"auto,starttls,tls,none" default:"auto" env:"SCRIP_MAIL_TLS"`
	MailHello    string `name:"mail-hello" help:"Host name for the SMTP greeting (EHLO). Defaults to the host of --public-url." placeholder:"HOST" env:"SCRIP_MAIL_HELLO"`
}

func (s *mailSettings) check(publicURL string) error {
	if s.MailServer == "" {
		if s.MailFrom != "" || s.MailUser != "" || s.MailPassword != "" || s.MailHello != "" {
			return errors.New("--mail-server is missing: the other email settings require it")
		}
		return nil
	}
	if publicURL == "" {
		return errors.New("--mail-server needs --public-url for the links in emails")
	}
	return nil
}

// mailer returns nil if SMTP is not configured.
func (s *mailSettings) mailer(publicURL string) (engine.Mailer, error) {
	if s.MailServer == "" {
		return nil, nil
	}
	password, err := s.MailPassword.Reveal("mail-password")
	if err != nil {
		return nil, err
	}
	sender, err := mails.NewSMTP(mails.Server{Addr: s.MailServer, From: s.MailFrom, User: s.MailUser, Password: password, TLS: s.MailTLS,
		Hello: cmp.Or(s.MailHello, ehloName(publicURL))})
	if err != nil { // avoid a typed nil Mailer
		return nil, err
	}
	return sender, nil
}

// ehloName returns the EHLO name for a URL, with IP addresses in brackets (RFC 5321, 4.1.3).
func ehloName(publicURL string) string {
	u, err := url.Parse(publicURL)
	if err != nil {
		return ""
	}
	switch ip, err := netip.ParseAddr(u.Hostname()); {
	case err != nil:
		return u.Hostname()
	case ip.Is4():
		return "[" + ip.String() + "]"
	default:
		return "[IPv6:" + ip.String() + "]"
	}
}

// showsMails reports whether the console displays emails, as it does for a loopback-only demo.
func (s *Settings) showsMails() bool {
	if !s.Demo || s.MailServer != "" || s.HTTPSAddr != "" {
		return false
	}
	host, _, err := net.SplitHostPort(s.HTTPAddr)
	ip := net.ParseIP(host)
	return err == nil && (host == "localhost" || ip != nil && ip.IsLoopback())
}

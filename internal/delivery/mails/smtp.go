package mails

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/mail"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	gomail "github.com/wneessen/go-mail"
	"golang.org/x/net/idna"
)

// Values of Server.TLS.
const (
	TLSAuto     = "auto"     // implicit TLS on port 465, otherwise STARTTLS
	TLSStart    = "starttls" // mandatory STARTTLS
	TLSFromHere = "tls"      // implicit TLS
	TLSNone     = "none"
)

// replyTimeout is long because many servers scan a message before accepting it, and timing out then
// would send it twice.
const replyTimeout = time.Minute

// SendMax is the maximum duration of Send, including connecting.
const SendMax = 3 * replyTimeout

// Server holds SMTP connection settings.
type Server struct {
	Addr     string // host:port
	From     string // Shop <codes@shop.example>
	User     string // "" disables authentication
	Password string
	TLS      string // TLSAuto, …
	// Hello is the EHLO name: an FQDN or bracketed address (RFC 5321, 4.1.1.1). It defaults to the
	// host name.
	Hello string
	// Authorities supplies the trusted CAs. nil means the system's.
	Authorities *tls.Config
}

// SMTP sends email through an SMTP server.
type SMTP struct {
	server Server
	host   string
	port   int
	from   mail.Address
}

// NewSMTP validates the settings without connecting.
func NewSMTP(s Server) (*SMTP, error) {
	host, portText, err := net.SplitHostPort(s.Addr)
	port, errPort := strconv.Atoi(portText)
	if err != nil || errPort != nil || host == "" || port <= 0 || port > 65535 {
		return nil, fmt.Errorf("the mail server %q is not of the form host:587", s.Addr)
	}
	from, err := mail.ParseAddress(s.From)
	if err != nil {
		return nil, fmt.Errorf("the sender %q is not of the form Shop <codes@shop.example>", s.From)
	}
	if (s.User == "") != (s.Password == "") {
		return nil, errors.New("the mail server's user and password must be set together")
	}
	if s.TLS == "" || s.TLS == TLSAuto {
		s.TLS = TLSStart
		if port == 465 {
			s.TLS = TLSFromHere
		}
	}
	if ip := net.ParseIP(host); s.TLS == TLSNone && s.User != "" && host != "localhost" && (ip == nil || !ip.IsLoopback()) {
		return nil, errors.New("the mail server's password cannot be sent without TLS")
	}
	if s.Hello, err = asciiHost(s.Hello); err != nil || strings.ContainsAny(s.Hello, " \t\r\n<>") {
		return nil, fmt.Errorf("%q is not a valid EHLO name: use a name like codes.shop.example or [192.0.2.1]", s.Hello)
	}
	if from.Address, err = asciiDomain(from.Address); err != nil {
		return nil, fmt.Errorf("the sender %q has an invalid domain: %w", s.From, err)
	}
	return &SMTP{server: s, host: host, port: port, from: *from}, nil
}

// Name returns the sender's display name, or "".
func (s *SMTP) Name() string { return s.from.Name }

// Send submits m to the server (ML2). If ctx is done first, the outcome is unknown.
func (s *SMTP) Send(ctx context.Context, m *Message) error {
	msg, err := s.compose(m)
	if err != nil {
		return &permanentError{err}
	}
	client, err := s.client()
	if err != nil {
		return err
	}
	sent := make(chan error, 1) // the library obeys its own deadlines, not ctx
	go func() { sent <- deliver(ctx, client, msg, m.To) }()
	select {
	case err = <-sent:
	case <-ctx.Done():
		return ctx.Err()
	}
	if err == nil || msg.IsDelivered() { // errors after acceptance do not matter
		return nil
	}
	var failed *gomail.SendError
	if errors.As(err, &failed) && rejectsRecipient(failed) {
		return &permanentError{err}
	}
	return err
}

var (
	// enhancedStatus finds the RFC 3463 status after the reply code. The library exposes it only
	// if the server advertises ENHANCEDSTATUSCODES.
	enhancedStatus = regexp.MustCompile(`^[^:]*: 5\d\d "?(5\.\d+\.\d+)`)
	// unknownRecipient matches the usual wording of servers that send no enhanced status.
	unknownRecipient = regexp.MustCompile(`(?i)(no such|unknown|invalid) (user|recipient|mailbox)|(user|recipient|mailbox) (unknown|not found)`)
)

// rejectsRecipient reports whether the server permanently rejected the recipient's address. Other
// 5xx replies concern relaying, authentication, quotas or content, and a retry succeeds once the
// operator has fixed the cause.
func rejectsRecipient(failed *gomail.SendError) bool {
	if failed.ErrorCode() < 500 || failed.Reason == gomail.ErrSMTPMailFrom {
		return false
	}
	status := enhancedStatus.FindStringSubmatch(failed.Error())
	if status == nil {
		return failed.Reason == gomail.ErrSMTPRcptTo && unknownRecipient.MatchString(failed.Error())
	}
	switch status[1] {
	case "5.1.1", "5.1.2", "5.1.3", "5.1.4", "5.1.6", "5.1.10", "5.2.1": // other 5.1.x may concern the sender
		return true
	}
	return false
}

// deliver sends msg over a new connection. A non-ASCII local part requires SMTPUTF8 (RFC 6531,
// 3.2); other servers might misread the address.
func deliver(ctx context.Context, client *gomail.Client, msg *gomail.Msg, to string) error {
	conn, err := client.DialToSMTPClientWithContext(ctx)
	if err != nil {
		return fmt.Errorf("dial failed: %w", err)
	}
	name, _, _ := strings.Cut(to, "@")
	if reads, _ := conn.Extension("SMTPUTF8"); !reads && !isASCII(name) {
		err = &permanentError{errors.New("the mail server does not accept non-ASCII characters before the @")}
	} else if err = client.SendWithSMTPClient(conn, msg); err != nil {
		err = fmt.Errorf("send failed: %w", err)
	}
	return errors.Join(err, client.CloseWithSMTPClient(conn))
}

func (s *SMTP) compose(m *Message) (*gomail.Msg, error) {
	msg := gomail.NewMsg()
	msg.FromMailAddress(&s.from)
	to, err := mail.ParseAddress(m.To)
	if err != nil || to.Address != m.To {
		return nil, errors.New("the email address is invalid")
	}
	address, err := asciiDomain(m.To)
	if err != nil {
		return nil, fmt.Errorf("the email address has an invalid domain: %w", err)
	}
	if err := msg.To(address); err != nil {
		return nil, err
	}
	_, domain, _ := strings.Cut(s.from.Address, "@")
	msg.SetMessageIDWithValue(m.ID + "@" + domain)
	msg.SetDate()
	msg.SetGenHeader("Auto-Submitted", "auto-generated") // suppress auto-replies (RFC 3834)
	if m.Stop != "" {
		msg.SetGenHeaderPreformatted(gomail.HeaderListUnsubscribe, "<"+sanitize(m.Stop)+">")
		msg.SetGenHeader(gomail.HeaderListUnsubscribePost, "List-Unsubscribe=One-Click")
	}
	msg.Subject(sanitize(m.Subject))
	msg.SetBodyString(gomail.TypeTextPlain, m.Text)
	msg.AddAlternativeString(gomail.TypeTextHTML, m.HTML)
	return msg, nil
}

// asciiDomain converts the address's domain to Punycode.
func asciiDomain(address string) (string, error) {
	at := strings.LastIndexByte(address, '@') + 1
	domain, err := asciiHost(address[at:])
	return address[:at] + domain, err
}

func asciiHost(name string) (string, error) {
	if isASCII(name) {
		return name, nil
	}
	return idna.Lookup.ToASCII(name)
}

func isASCII(text string) bool {
	return strings.IndexFunc(text, func(r rune) bool { return r >= utf8.RuneSelf }) < 0
}

func (s *SMTP) client() (*gomail.Client, error) {
	options := []gomail.Option{gomail.WithPort(s.port), gomail.WithTimeout(replyTimeout)}
	switch s.server.TLS {
	case TLSFromHere:
		options = append(options, gomail.WithSSL())
	case TLSNone:
		options = append(options, gomail.WithTLSPolicy(gomail.NoTLS))
	default:
		options = append(options, gomail.WithTLSPolicy(gomail.TLSMandatory))
	}
	if s.server.Authorities != nil {
		trusted := s.server.Authorities.Clone()
		trusted.ServerName = s.host
		options = append(options, gomail.WithTLSConfig(trusted))
	}
	if s.server.Hello != "" {
		options = append(options, gomail.WithHELO(s.server.Hello))
	}
	if s.server.User != "" {
		auth := gomail.WithSMTPAuth(gomail.SMTPAuthAutoDiscover)
		if s.server.TLS == TLSNone { // loopback only (see NewSMTP); auto-discovery would not send a cleartext password
			auth = gomail.WithOpportunisticSMTPAuth(gomail.SMTPAuthSCRAMSHA256, gomail.SMTPAuthSCRAMSHA1, gomail.SMTPAuthCramMD5, gomail.SMTPAuthPlainNoEnc, gomail.SMTPAuthLoginNoEnc)
		}
		options = append(options, auth, gomail.WithUsername(s.server.User), gomail.WithPassword(s.server.Password))
	}
	return gomail.NewClient(s.host, options...)
}

// permanentError marks a permanent delivery failure.
type permanentError struct{ error }

func (e *permanentError) Unwrap() error { return e.error }

// Refused reports whether err is permanent, so retrying is pointless.
func Refused(err error) bool {
	var permanent *permanentError
	return errors.As(err, &permanent)
}

package mailtest

import (
	"bufio"
	"cmp"
	"crypto/tls"
	"encoding/base64"
	"net"
	"strings"
	"sync"
	"testing"
)

// Mail is a received message.
type Mail struct {
	From, To string
	Data     string // raw headers and body
}

// Server accepts every message unless overridden by Server.Answer.
type Server struct {
	Addr string
	t    testing.TB
	tls  *tls.Config // nil: no STARTTLS
	all  sync.WaitGroup

	mu      sync.Mutex
	mails   []Mail            // guarded by mu
	replies map[string]string // guarded by mu: by command
	logins  []string          // guarded by mu
	hello   string            // guarded by mu
	auth    string            // guarded by mu
	utf8    bool              // guarded by mu
	open    []net.Conn        // guarded by mu
}

// Start runs a server until the test ends.
func Start(t testing.TB, secured *tls.Config) *Server {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{Addr: ln.Addr().String(), t: t, tls: secured, replies: map[string]string{}}
	s.all.Go(func() {
		for {
			conn, err := ln.Accept()
			if err != nil {
				return // closed
			}
			s.mu.Lock()
			s.open = append(s.open, conn)
			s.mu.Unlock()
			s.all.Go(func() { s.serve(conn) })
		}
	})
	t.Cleanup(func() {
		_ = ln.Close() // the test is over
		s.mu.Lock()
		for _, conn := range s.open {
			_ = conn.Close() // a client that has failed may have left it open
		}
		s.mu.Unlock()
		s.all.Wait()
	})
	return s
}

// Mails returns the accepted messages, oldest first.
func (s *Server) Mails() []Mail {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]Mail(nil), s.mails...)
}

// Logins returns the credentials that clients sent.
func (s *Server) Logins() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]string(nil), s.logins...)
}

// Hello returns the most recent EHLO name.
func (s *Server) Hello() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.hello
}

// Offer sets the AUTH mechanisms. The default is PLAIN.
func (s *Server) Offer(mechanisms string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.auth = mechanisms
}

// ReadUTF8 lets the server offer SMTPUTF8.
func (s *Server) ReadUTF8() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.utf8 = true
}

// greeted records an EHLO name and returns the supported extensions.
func (s *Server) greeted(name string) (features string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hello = name
	if s.utf8 {
		features = "250-SMTPUTF8\r\n"
	}
	return features + "250-AUTH " + cmp.Or(s.auth, "PLAIN") + "\r\n"
}

func (s *Server) recordLogin(login string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.logins = append(s.logins, login)
}

// Answer overrides the reply to a command, or to "." for the end of a message. An empty line
// disconnects, and "ok" restores the default.
func (s *Server) Answer(command, line string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if line == "ok" {
		delete(s.replies, command)
		return
	}
	s.replies[command] = line
}

// reply returns the reply to a command and whether it is the default.
func (s *Server) reply(command, success string) (string, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if line, ok := s.replies[command]; ok {
		return line, false
	}
	return success, true
}

type session struct {
	conn    net.Conn
	in      *bufio.Reader
	mail    Mail
	secured bool
}

func (s *Server) serve(conn net.Conn) {
	c := &session{conn: conn, in: bufio.NewReader(conn)}
	defer func() { _ = c.conn.Close() }() // the client may have gone
	if !c.writeLine("220 mail.example") {
		return
	}
	for {
		line, err := c.in.ReadString('\n')
		if err != nil {
			return
		}
		line = strings.TrimRight(line, "\r\n")
		word, rest, _ := strings.Cut(line, " ")
		if !s.handleCommand(c, strings.ToUpper(word), rest) {
			return
		}
	}
}

// handleCommand returns false to end the session.
func (s *Server) handleCommand(c *session, word, rest string) bool {
	success := "250 OK"
	switch word {
	case "EHLO":
		features := "250-mail.example\r\n"
		if s.tls != nil && !c.secured {
			features += "250-STARTTLS\r\n"
		}
		success = features + s.greeted(rest) + "250 8BITMIME"
	case "DATA":
		success = "354 go on"
	case "QUIT":
		c.writeLine("221 bye")
		return false
	case "STARTTLS":
		if !c.writeLine("220 go on") {
			return false
		}
		secured := tls.Server(c.conn, s.tls)
		c.conn, c.in, c.secured = secured, bufio.NewReader(secured), true
		return true
	case "AUTH":
		how, encoded, _ := strings.Cut(rest, " ")
		if how == "LOGIN" {
			user, password := c.challenge("VXNlcm5hbWU6"), c.challenge("UGFzc3dvcmQ6") // "Username:", "Password:"
			s.recordLogin(user + " " + password)
			success = "235 OK"
			break
		}
		plain, err := base64.StdEncoding.DecodeString(encoded)
		if err != nil {
			s.t.Errorf("AUTH %s: %v", rest, err)
		}
		s.recordLogin(strings.ReplaceAll(strings.Trim(string(plain), "\x00"), "\x00", " "))
		success = "235 OK"
	}
	line, ok := s.reply(word, success)
	if line == "" || !c.writeLine(line) {
		return false
	}
	if !ok {
		return true
	}
	_, address, _ := strings.Cut(rest, ":")
	address, _, _ = strings.Cut(strings.TrimPrefix(address, "<"), ">")
	switch word {
	case "MAIL":
		c.mail = Mail{From: address}
	case "RCPT":
		c.mail.To += address
	case "DATA":
		return s.read(c)
	}
	return true
}

func (s *Server) read(c *session) bool {
	for {
		line, err := c.in.ReadString('\n')
		if err != nil {
			return false
		}
		if line == ".\r\n" {
			break
		}
		c.mail.Data += strings.TrimPrefix(line, ".")
	}
	response, ok := s.reply(".", "250 taken")
	if ok {
		s.mu.Lock()
		s.mails = append(s.mails, c.mail)
		s.mu.Unlock()
	}
	return response != "" && c.writeLine(response)
}

// challenge sends an AUTH challenge and decodes the response.
func (c *session) challenge(prompt string) string {
	if !c.writeLine("334 " + prompt) {
		return ""
	}
	line, err := c.in.ReadString('\n')
	if err != nil {
		return ""
	}
	text, err := base64.StdEncoding.DecodeString(strings.TrimSpace(line))
	if err != nil {
		return "no Base64"
	}
	return string(text)
}

func (c *session) writeLine(line string) bool {
	_, err := c.conn.Write([]byte(line + "\r\n"))
	return err == nil
}

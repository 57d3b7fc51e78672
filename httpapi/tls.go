package httpapi

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/certfiles"
)

// ServeTLS is Serve for clients that speak TLS, to whom the server shows the certificate.
//
// Its connections are served by fasthttp alone: the fast path reads the socket itself.
func (s *Server) ServeTLS(ln net.Listener, certificate *certfiles.Pair) error {
	s.certificate.Store(certificate)
	c := certificate.Server()
	c.NextProtos = []string{"http/1.1"}
	return s.accept(ln, func(conn net.Conn) { s.serveTLSConn(conn, c) })
}

// serveTLSConn serves a connection to its end. It counts from its first byte, as others do.
func (s *Server) serveTLSConn(conn net.Conn, c *tls.Config) {
	below, ok := conn.(*timedConn)
	if !ok {
		_ = conn.Close() // TLS is for TCP
		return
	}
	if ok, tooMany := s.conns.add(below); !ok {
		if tooMany != "" {
			s.logTooMany(below, tooMany)
		}
		_ = below.Close() // an answer would cost a handshake
		return
	}
	defer s.conns.remove(below)
	s.conns.closeReadIfStopping(below)
	secure := &tlsConn{Conn: tls.Server(below, c), below: below}
	ctx, cancel := context.WithTimeout(s.base, s.limits.ReadTimeout)
	defer cancel()
	if err := secure.HandshakeContext(ctx); err != nil {
		s.log.Debug("TLS handshake failed", "client", clientOf(below).String(), "error", err)
		answerPlain(err)
		_ = below.Close() // whatever was wrong with it was logged
		return
	}
	_ = s.http.ServeConn(secure) // its errors were answered or logged
}

// certificateEnd is what a metric shows, so that somebody renews the certificate in time.
func (s *Server) certificateEnd() float64 {
	if c := s.certificate.Load(); c != nil {
		return float64(c.End().Unix())
	}
	return 0
}

// plainAnswer is for people who forgot the s of https.
const plainAnswer = "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\nThis port speaks HTTPS: begin the address with https://\n"

// answerPlain answers a client that began with HTTP in place of TLS.
func answerPlain(err error) {
	var header tls.RecordHeaderError
	if !errors.As(err, &header) || header.Conn == nil {
		return
	}
	switch string(header.RecordHeader[:]) {
	case "GET /", "HEAD ", "POST ", "PUT /", "DELET", "OPTIO":
		_, _ = io.WriteString(header.Conn, plainAnswer) // the connection is closed next in any case
	}
}

// tlsConn is a connection with TLS on it.
type tlsConn struct {
	*tls.Conn
	below  *timedConn
	broken atomic.Bool
}

// SetLinger is that of the connection below. With 0 its client sees a failure when it is
// closed, and not the end that TLS would say.
func (c *tlsConn) SetLinger(seconds int) error {
	c.broken.Store(seconds == 0)
	return c.below.SetLinger(seconds)
}

// Close implements net.Conn.
func (c *tlsConn) Close() error {
	if c.broken.Load() {
		return c.below.Close()
	}
	return c.Conn.Close()
}

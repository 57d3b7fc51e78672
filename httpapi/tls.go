package httpapi

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/sys/certfiles"
)

// ServeTLS is like Serve but uses TLS. The fast path needs the raw socket and is not used.
func (s *Server) ServeTLS(ln net.Listener, certificate *certfiles.Pair) error {
	s.certificate.Store(certificate)
	c := certificate.Server()
	c.NextProtos = []string{"http/1.1"}
	c.DynamicRecordSizingDisabled = true // each record is a system call, and clients need the whole response
	return s.accept(ln, func(conn net.Conn) { s.serveTLSConn(conn, c) })
}

// serveTLSConn counts conn against the limits before the handshake, then serves it.
func (s *Server) serveTLSConn(conn net.Conn, c *tls.Config) {
	raw, ok := conn.(*timedConn)
	if !ok {
		_ = conn.Close() // TLS is for TCP
		return
	}
	if ok, tooMany := s.conns.add(raw); !ok {
		if tooMany != "" {
			s.logTooMany(raw, tooMany)
		}
		_ = raw.Close() // a response would cost a handshake
		return
	}
	defer s.conns.remove(raw)
	s.conns.closeReadIfStopping(raw)
	secure := &tlsConn{Conn: tls.Server(raw, c), raw: raw}
	ctx, cancel := context.WithTimeout(s.base, s.limits.ReadTimeout)
	defer cancel()
	if err := secure.HandshakeContext(ctx); err != nil {
		s.log.Debug("TLS handshake failed", "client", clientOf(raw).String(), "error", err)
		rejectPlainHTTP(err)
		_ = raw.Close() // whatever was wrong with it was logged
		return
	}
	_ = s.http.ServeConn(secure) // errors were already reported
}

// certificateExpiry returns the expiry in Unix seconds, or 0 without TLS.
func (s *Server) certificateExpiry() float64 {
	if c := s.certificate.Load(); c != nil {
		return float64(c.End().Unix())
	}
	return 0
}

const plainHTTPResponse = "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\nThis port speaks HTTPS: begin the address with https://\n"

// rejectPlainHTTP responds to plain HTTP on a TLS port.
func rejectPlainHTTP(err error) {
	var header tls.RecordHeaderError
	if !errors.As(err, &header) || header.Conn == nil {
		return
	}
	switch string(header.RecordHeader[:]) {
	case "GET /", "HEAD ", "POST ", "PUT /", "DELET", "OPTIO":
		_, _ = io.WriteString(header.Conn, plainHTTPResponse) // the connection is closed next in any case
	}
}

type tlsConn struct {
	*tls.Conn
	raw    *timedConn
	broken atomic.Bool
}

// SetLinger sets SO_LINGER. With 0, Close also skips close_notify so that the client sees a
// failure.
func (c *tlsConn) SetLinger(seconds int) error {
	c.broken.Store(seconds == 0)
	return c.raw.SetLinger(seconds)
}

// Close implements net.Conn.
func (c *tlsConn) Close() error {
	if c.broken.Load() {
		return c.raw.Close()
	}
	return c.Conn.Close()
}

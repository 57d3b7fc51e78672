package certfiles

import (
	"crypto/tls"
	"fmt"
	"log/slog"
	"time"
)

// Pair is a certificate with its key.
type Pair struct {
	watched[*tls.Certificate]
	file string // of the certificate
	log  *slog.Logger
}

// Open reads the files, which must have a certificate and its key.
func Open(certFile, keyFile string, log *slog.Logger) (*Pair, error) {
	p := &Pair{file: certFile, log: log}
	p.watched = watched[*tls.Certificate]{
		names:   []string{certFile, keyFile},
		parse:   func() (*tls.Certificate, error) { return readPair(certFile, keyFile) },
		changed: func(c *tls.Certificate) { p.logValidity("certificate reloaded", c) },
		onError: func(c *tls.Certificate, err error) {
			log.Warn("invalid certificate; keeping the previous one", "error", err, "ends", c.Leaf.NotAfter)
		},
		now: time.Now,
	}
	if err := p.read(); err != nil {
		return nil, fmt.Errorf("certificate: %w", err)
	}
	p.logValidity("certificate loaded", p.value)
	return p, nil
}

func readPair(certFile, keyFile string) (*tls.Certificate, error) {
	pair, err := tls.LoadX509KeyPair(certFile, keyFile)
	if err != nil {
		return nil, fmt.Errorf("%s with the key %s: %w", certFile, keyFile, err)
	}
	return &pair, nil
}

// Server returns a TLS configuration that serves the latest certificate.
func (p *Pair) Server() *tls.Config {
	return &tls.Config{
		MinVersion:     tls.VersionTLS12,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return p.Newest(), nil },
	}
}

// End returns the expiry time.
func (p *Pair) End() time.Time { return p.Newest().Leaf.NotAfter }

func (p *Pair) logValidity(message string, c *tls.Certificate) {
	now, leaf := p.now(), c.Leaf
	switch {
	case now.After(leaf.NotAfter):
		p.log.Warn(message+", but it has expired: clients will reject it", "file", p.file, "ended", leaf.NotAfter)
	case now.Before(leaf.NotBefore):
		p.log.Warn(message+", but it is not valid yet: clients will reject it", "file", p.file, "begins", leaf.NotBefore)
	default:
		p.log.Info(message, "file", p.file, "ends", leaf.NotAfter)
	}
}

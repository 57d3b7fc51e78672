package certfiles

import (
	"crypto/x509"
	"fmt"
	"log/slog"
	"os"
	"time"
)

// Authorities is a pool of CA certificates loaded from a file.
type Authorities struct {
	watched[*x509.CertPool]
}

// OpenAuthorities reads the file, which must have a certificate.
func OpenAuthorities(file string, log *slog.Logger) (*Authorities, error) {
	a := &Authorities{watched[*x509.CertPool]{
		names:   []string{file},
		parse:   func() (*x509.CertPool, error) { return readAuthorities(file) },
		changed: func(*x509.CertPool) { log.Info("CA certificates reloaded", "file", file) },
		onError: func(_ *x509.CertPool, err error) {
			log.Warn("invalid CA certificates; keeping the previous ones", "error", err)
		},
		now: time.Now,
	}}
	if err := a.read(); err != nil {
		return nil, fmt.Errorf("authorities: %w", err)
	}
	return a, nil
}

func readAuthorities(file string) (*x509.CertPool, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s contains no PEM certificate", file)
	}
	return pool, nil
}

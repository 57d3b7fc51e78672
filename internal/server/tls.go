package server

import (
	"fmt"
	"log/slog"
	"net"

	"github.com/scrip-engine/scrip/internal/sys/certfiles"
)

type tlsListener struct {
	ln          net.Listener
	certificate *certfiles.Pair
}

// listenTLS returns nil unless --https-addr is set.
func listenTLS(s *Settings, log *slog.Logger) (*tlsListener, error) {
	if s.HTTPSAddr == "" {
		return nil, nil
	}
	certificate, err := certfiles.Open(s.TLSCert, s.TLSKey, log)
	if err != nil {
		return nil, err
	}
	ln, err := net.Listen("tcp", s.HTTPSAddr)
	if err != nil {
		return nil, fmt.Errorf("public address with TLS: %w", err)
	}
	return &tlsListener{ln, certificate}, nil
}

// secureOps enables TLS and client authentication on the ops port, if configured.
func (s *server) secureOps() (err error) {
	if s.settings.OpsCert == "" {
		return nil
	}
	if s.opsCert, err = certfiles.Open(s.settings.OpsCert, s.settings.OpsKey, s.log); err != nil {
		return fmt.Errorf("--ops-cert: %w", err)
	}
	if s.settings.OpsClientCA != "" {
		if s.opsCA, err = certfiles.OpenAuthorities(s.settings.OpsClientCA, s.log); err != nil {
			return fmt.Errorf("--ops-client-ca: %w", err)
		}
	}
	s.ops.Secure(s.opsCert, s.opsCA)
	return nil
}

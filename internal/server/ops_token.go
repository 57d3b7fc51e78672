package server

import (
	"cmp"
	"crypto/rand"
	"fmt"

	"github.com/scrip-engine/scrip/internal/auth"
)

func newToken() string { return rand.Text() + rand.Text() }

// guardStartup protects the ops port before the engine is open. A directory without a token gets
// one here, which recordAddresses saves once this process holds the directory's lock.
func (s *server) guardStartup() error {
	stored, _, err := UsableCredentials(s.settings.Data)
	if err != nil {
		return WithPermissionHint(err, s.settings.Data)
	}

	return s.useCredentials(stored)
}

// useCredentials adopts c, and keeps or generates the directory's ops token if c has none.
func (s *server) useCredentials(c Credentials) error {
	c.OpsToken = cmp.Or(c.OpsToken, s.key.OpsToken, newToken())
	s.key = c

	return s.applyOpsToken()
}

// applyOpsToken requires the token of --ops-token on the ops port, or else the directory's.
func (s *server) applyOpsToken() error {
	if s.settings.OpsToken.IsAuto() {
		s.ops.Guard(s.key.OpsToken)
		return nil
	}

	token, err := s.settings.OpsToken.Reveal("ops-token")
	if err != nil {
		return Usage(err)
	}
	if len(token) < auth.TokenCharsMin { // fail closed on a truncated file
		return Usage(fmt.Errorf("--ops-token: the file must have a token of at least %d characters", auth.TokenCharsMin))
	}

	s.ops.Guard(token)

	return nil
}

package server

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine"
)

// guardOps requires token on the ops port, unless --ops-token is empty.
func (s *server) guardOps(token string) {
	if s.settings.OpsToken == "" {
		token = ""
	}
	s.ops.Guard(token)
}

// applyOpsToken applies --ops-token. Directories created without a token stay unauthenticated, for
// existing scripts.
func (s *server) applyOpsToken() error {
	token, err := s.settings.OpsToken.Reveal("ops-token")
	if err != nil {
		return Usage(err)
	}
	if s.settings.OpsToken.IsFile() && len(token) < engine.TokenCharsMin { // fail closed on a truncated file
		return Usage(fmt.Errorf("--ops-token: the file must have a token of at least %d characters", engine.TokenCharsMin))
	}
	if token == AutoToken {
		token = s.key.OpsToken
	}
	if token == "" && s.settings.OpsToken != "" {
		s.log.Warn("the ops port is unauthenticated; to require a token, write one to a file and set --ops-token @FILE")
	}
	s.guardOps(token)
	return nil
}

package main

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine"
)

// guardOps has the operators' port ask for a token, if the settings want one.
func (s *server) guardOps(token string) {
	if s.settings.OpsToken == "" {
		token = ""
	}
	s.ops.Guard(token)
}

// takeOpsToken puts the token of the settings into effect. A data directory that was made without one goes on
// without: scripts that knew none have to work.
func (s *server) takeOpsToken() error {
	token, err := s.settings.OpsToken.reveal("ops-token")
	if err != nil {
		return usage(err)
	}
	if s.settings.OpsToken.isFile() && len(token) < engine.TokenCharsMin { // an emptied file opens the port to nobody
		return usage(fmt.Errorf("--ops-token: the file must have a token of at least %d characters", engine.TokenCharsMin))
	}
	if token == autoToken {
		token = s.key.OpsToken
	}
	if token == "" && s.settings.OpsToken != "" {
		s.log.Warn("the ops port is unauthenticated; to require a token, write one to a file and set --ops-token @FILE")
	}
	s.guardOps(token)
	return nil
}

package server

import (
	"log/slog"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/raftstore"
)

// exitHandler returns the engine's exit hook. For a routine restart, such as after receiving a
// snapshot while serving, it re-executes the process under the same PID, so no supervisor is
// needed.
func exitHandler(log *slog.Logger) func(code int, reason string) {
	return func(code int, reason string) {
		if strings.Contains(reason, raftstore.StartAgain) {
			log.Info("restarting")
			log.Error("the process failed to restart itself", "error", reexec())
		}
		os.Exit(code)
	}
}

package main

import (
	"log/slog"
	"os"
	"strings"

	"github.com/scrip-engine/scrip/raftstore"
)

// endServer ends the process as the engine asks for it. Where the reason is no fault, as for a node
// of a cluster that got a snapshot while it served, the process begins anew at once, with the
// same id, so that nobody has to start it.
func endServer(log *slog.Logger) func(code int, reason string) {
	return func(code int, reason string) {
		if strings.Contains(reason, raftstore.StartAgain) {
			log.Info("restarting")
			log.Error("the process failed to restart itself", "error", startAgain())
		}
		os.Exit(code)
	}
}

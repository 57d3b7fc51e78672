package raftstore

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"
)

// Without it: the log of a node whose neighbour is down is nothing but that.
func TestRaftLogsAreRateLimited(t *testing.T) {
	var remote bytes.Buffer
	log := newRaftLogger(slog.New(slog.NewTextHandler(&remote, nil)), func() {})
	for range 100 {
		log.Error("failed to heartbeat to", "peer", "n2")
		log.Warn("failed to contact", "peer", "n2")
		log.Info("entering follower state")
		log.Error("failed to take snapshot", "error", "failed to persist snapshot: group is closing") // makeSnapshots tells those that count
	}
	lines := strings.Split(strings.TrimSpace(remote.String()), "\n")
	if len(lines) != 2 || !strings.Contains(lines[0], "level=ERROR") || !strings.Contains(lines[1], "level=WARN") {
		t.Errorf("%d lines: %.500s", len(lines), remote.String())
	}
}

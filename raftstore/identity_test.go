package raftstore

import (
	"bytes"
	"log/slog"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Without it: a node that has lost its identity waits for a leader that never comes, and
// says nothing of the file.
func TestDataWithoutItsIdentityIsRejected(t *testing.T) {
	fs, _, _ := withSnapshots(t)
	if err := fs.Remove("data/IDENTITY"); err != nil {
		t.Fatal(err)
	}
	refuses(t, fs, ErrCorrupt, "data/IDENTITY is missing")
	if err := fs.RemoveAll("data/log"); err != nil {
		t.Fatal(err)
	}
	refuses(t, fs, ErrCorrupt, "data/images contains data")
}

// Without it: ordinary starts after a kill are told as a loss, and a real one is overlooked.
func TestLogCoveredBySnapshotCausesNoWarning(t *testing.T) {
	mem := vfs.NewCrashableMem()
	n := start(t, testConfig(t, mem, nil))
	mustPropose(t, n, 1, 2, 3)
	mustSnapshot(t, n)
	disk := mem.CrashClone(vfs.CrashCloneCfg{})
	var remote bytes.Buffer
	cfg := testConfig(t, disk, nil)
	cfg.Logger = slog.New(slog.NewTextHandler(&remote, &slog.HandlerOptions{Level: slog.LevelInfo}))
	mustClose(t, start(t, cfg))
	if !strings.Contains(remote.String(), "the snapshot covers the entire log") || strings.Contains(remote.String(), "level=WARN") {
		t.Error(remote.String())
	}
	serves(t, disk, 3)
}

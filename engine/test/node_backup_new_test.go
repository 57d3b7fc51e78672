package test

import (
	"context"
	"errors"
	"io/fs"
	"log/slog"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Without it: after a reboot without the disk of the data a new, empty shop opens and is ready: customers' codes are
// unknown, and new cards are sold into a directory that vanishes.
func TestNewDirectoryRejectsExistingBackup(t *testing.T) {
	at := addresses(t, 3)
	a := newWorldOn(t, vfs.NewMem(), 0, clustered("a", at[0])).begin("kept")
	until := a.round()
	a.endRounds()
	refused := func(dir string, set ...func(*Config)) {
		t.Helper()
		cfg := Config{Dir: dir, FS: a.fs, Logger: slog.New(slog.DiscardHandler), Backup: BackupConfig{To: "kept"}}
		for _, f := range set {
			f(&cfg)
		}
		e, err := Open(cfg)
		if err == nil {
			err = e.Close()
		}
		if !errors.Is(err, ErrNotMounted) || !strings.Contains(err.Error(), a.core.Host.ClusterID()+" up to "+until.String()) {
			t.Errorf("%s begins: %v", dir, err)
		}
	}
	refused("alone")
	refused("first", clustered("b", at[1]))
	for _, dir := range []string{"alone", "first"} {
		if _, err := a.fs.Stat(dir); !errors.Is(err, fs.ErrNotExist) {
			t.Errorf("%s was made: %v", dir, err)
		}
	}
	refused("one of several", clustered("b", at[1], at[1])) // it looks for the others first
	refused("one of several", clustered("b", at[1], at[1])) // which leaves no way around it

	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	shared := func(c *Config) { c.Dir, c.Backup.To = "b", "kept" }
	b := newWorldOn(t, a.fs, 0, clustered("b", at[1], at[0]), shared) // a node that joins shares the place
	a.until(ctx, "two members", func(s *ClusterStatus) bool { return len(s.Nodes) == 2 && s.Nodes[1].State == NodeMember })
	b.ok(b.Close())

	_, err := RestoreTo(ctx, RestoreConfig{FS: a.fs, From: "kept", Dir: "restored"})
	a.ok(err)
	open(t, a.fs, func(c *Config) { c.Dir, c.Backup.To = "restored", "kept" }) // it is not empty
}

package test

import (
	"context"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
)

// misses waits until a node warns that it keeps no backup.
func (c *cluster) misses(w *world) {
	c.t.Helper()
	c.until("a warning", func() bool { return w.node.BackupState.Warnings()["not_kept"] != "" })
	if s := w.Status().Backup; s == nil || s.Until == 0 || s.Warnings == nil || !strings.Contains((*s.Warnings)[0], "without --backup-to") {
		c.t.Errorf("the status has %+v", s)
	}
}

// Without it: who starts a server by hand and forgets a flag has no backup, and nobody hears of it for a day.
func TestDiscontinuedBackup(t *testing.T) {
	t.Parallel() // pauses the test, so it must precede the timeout
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	c := &cluster{t: t, ctx: ctx}
	w := newWorld(t, 1)
	k := w.begin("kept")
	k.round()
	w.node.SaveBackupStatus(ctx)
	k.endRounds()
	w.reopen()
	c.misses(w)
	w.ok(w.Close())

	w.Engine = open(t, w.fs, func(cfg *Config) { cfg.Clock, cfg.Backup.Ended = w.clock, true })
	c.until("the end of the backup", func() bool { return node.LoadBackupRecord(w.core.Catalog.View()).Kept == nil })
	if w.Status().Backup != nil {
		t.Error("a backup that was ended on purpose is missed")
	}
}

// Without it: the backup of a cluster ends when a node leads that was started without the flag.
func TestANewLeaderWithoutABackup(t *testing.T) {
	c := newCluster(t, 3)
	store, err := node.OpenDestination(vfs.NewMem(), "kept", Bucket{})
	if err != nil {
		t.Fatal(err)
	}
	first := c.leader().keepIn(store)
	first.node.BackupState.Begin(nil, first.clock.UnixMilli())
	first.round()
	first.node.SaveBackupStatus(c.ctx)
	first.endRounds()
	for i, w := range c.nodes {
		if w == first.world {
			c.stop(i)
		}
	}
	c.misses(c.leader())
}

package test

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/feature"
)

// wantCompressed checks which segments of the archive are compressed.
func (w *world) wantCompressed(want ...bool) {
	w.t.Helper()

	g := w.core.Shards[0]
	w.ok(g.CompleteHistory())

	var got []bool
	for _, s := range g.History.Segments() {
		got = append(got, s.Compressed)
	}

	if !slices.Equal(got, want) {
		w.t.Errorf("compressed segments = %v, want %v", got, want)
	}
}

func TestArchiveIsCompressedOnceFinalized(t *testing.T) {
	format := feature.CompressedArchive.Format()

	supports := format - 1
	c := newCluster(t, 3, func(cfg *Config) { nodeConfig(cfg).Supports = supports })

	supports = format
	for i := range c.nodes {
		c.stop(i)
		c.start(i)
	}

	leader := c.lead(0)
	sale := newArchivedSale(leader, 0)

	addSegment := func(want ...bool) {
		t.Helper()

		sale.addSegment()
		for _, w := range c.nodes {
			w.catchUpWithLeader()
			w.wantCompressed(want...)
			sale.wantReplays(w, len(sale.ids))
		}
	}

	backUpAndRestore := func(name string, want ...bool) {
		t.Helper()

		_, err := leader.node.Backup(c.ctx, name)
		leader.ok(err)

		_, err = RestoreTo(c.ctx, RestoreConfig{FS: leader.fs, From: name, Dir: name + "-restored", WithoutErasures: true})
		leader.ok(err)

		restored := leader.openDir(name+"-restored", endingRecovery)
		restored.wantCompressed(want...)
		sale.wantRecovered(restored, len(sale.ids))
	}

	t.Log("upgraded nodes write, repair and back up plain segments")
	addSegment(false)
	leader.flipSegmentBit(0, firstRecordAt)
	leader.ok(leader.node.ScanArchive(c.ctx))
	leader.wantCompressed(false)
	backUpAndRestore("before", false)

	t.Log("after finalization, only new segments are compressed")
	for _, g := range leader.core.Groups() {
		leader.ok(g.RaiseVersion(c.ctx, format))
	}
	for _, w := range c.nodes {
		w.catchUpWithLeader()
	}

	addSegment(false, true)
	backUpAndRestore("after", false, true)

	t.Log("a repair keeps the format of each segment")
	leader.flipSegmentBit(0, firstRecordAt)
	leader.flipSegmentBit(1, firstRecordAt)
	leader.ok(leader.node.ScanArchive(c.ctx))
	leader.ok(leader.verifyArchiveFiles())
	leader.wantCompressed(false, true)
}

func TestContinuousBackupSpansSegmentFormats(t *testing.T) {
	supports := feature.CompressedArchive.Format() - 1
	server := newWorld(t, 1, func(cfg *Config) { nodeConfig(cfg).Supports = supports })

	supports++
	server.reopen()

	sale, w := newArchivedSale(server, 1), server.keepIn(server.place("kept"))
	before := w.round()
	w.advance(1000)

	w.ok(w.core.Require(t.Context(), feature.CompressedArchive))
	sale.addSegment()
	w.nextBase()
	after := w.round()

	backup := storedBackup{server, server.place("kept")}
	if all, compressed := backup.objects(".segment"), backup.objects("/compressed/"); len(all) != 2 || len(compressed) != 1 {
		t.Errorf("segment objects = %v, want one of each format", all)
	}

	report, err := VerifyBackup(t.Context(), RestoreConfig{FS: w.fs, From: "kept"})
	w.ok(err)
	w.ok(report.Err())

	older := w.restored("kept", "older", before)
	older.wantCompressed(false)
	sale.wantRecovered(older, salesPerSegment)

	newer := w.restored("kept", "newer", after)
	newer.wantCompressed(false, true)
	sale.wantRecovered(newer, 2*salesPerSegment)
}

// catchUpWithLeader waits until a node has applied what the leader has committed to both logs.
func (w *world) catchUpWithLeader() {
	w.t.Helper()

	_, err := w.core.CatLog.ReadIndex(w.t.Context())
	w.ok(err)

	_, err = w.core.Shards[0].Log.ReadIndex(w.t.Context())
	w.ok(err)
}

package test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
)

// writingFormat makes each start write the log and the archive of a format.
func writingFormat(format *uint32) func(*Config) {
	return func(cfg *Config) {
		nodeConfig(cfg).Supports, nodeConfig(cfg).PlainSegments = *format, *format < catalog.Format8
	}
}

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

func TestPlainSegmentsStayBesideCompressedOnes(t *testing.T) {
	supports := uint32(catalog.Format7)
	w := newWorld(t, 1, writingFormat(&supports))
	sale := newArchivedSale(w, 1)

	supports = catalog.NewestVersion
	w.reopen()

	sale.addSegment()
	w.wantCompressed(false, true)
	sale.wantReplays(w, len(sale.ids))

	_, err := w.node.Backup(t.Context(), "backup")
	w.ok(err)

	_, err = RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "backup", Dir: "restored", WithoutErasures: true})
	w.ok(err)

	restored := w.openDir("restored", endingRecovery)
	restored.wantCompressed(false, true)
	sale.wantRecovered(restored, len(sale.ids))
}

func TestRepairKeepsTheFormatOfASegment(t *testing.T) {
	t.Parallel()

	for format, isCompressed := range map[uint32]bool{catalog.Format7: false, catalog.NewestVersion: true} {
		t.Run(fmt.Sprint("format ", format), func(t *testing.T) {
			c := newCluster(t, 3, writingFormat(&format))
			leader := c.lead(0)
			newArchivedSale(leader, 1)

			for _, w := range c.nodes {
				w.catchUpWithLeader()
			}

			leader.flipSegmentBit(0, firstRecordAt)
			leader.ok(leader.node.ScanArchive(c.ctx))
			leader.ok(leader.verifyArchiveFiles())
			leader.wantCompressed(isCompressed)
		})
	}
}

func TestContinuousBackupSpansSegmentFormats(t *testing.T) {
	supports := uint32(catalog.Format7)
	server := newWorld(t, 1, writingFormat(&supports))

	sale := newArchivedSale(server, 1)

	supports++
	server.reopen()

	w := server.keepIn(server.place("kept"))
	before := w.round()
	w.advance(1000)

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

package test

import (
	"errors"
	"strings"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/wire"
)

const (
	repairCommand = "scrip archive repair --data data --from "

	// Offsets in a segment file. Opening an archive reads the header, but no record.
	segmentHeaderAt = 10
	firstRecordAt   = 60
)

func (w *world) segmentPath(index int) string {
	return "data/history/shard-0/" + w.core.Shards[0].History.Segments()[index].Name
}

// flipSegmentBit damages a segment in place, so that open files see it.
func (w *world) flipSegmentBit(index int, at int64) {
	w.t.Helper()

	w.ok(flipBit(w.fs, w.segmentPath(index), at))
}

func (w *world) verifyArchiveFiles() error {
	return archive.Verify(w.fs, "data/history/shard-0", w.archivedRecords())
}

// settleArchive leaves archived records only in the archive, with no reader but the test.
func (w *world) settleArchive() {
	w.t.Helper()

	w.ok(w.customers.AwaitViews(w.t.Context()))
	_, err := w.core.Shards[0].Log.Snapshot(w.t.Context())
	w.ok(err)
}

// newArchivedTrio returns three nodes with three segments each.
func newArchivedTrio(t *testing.T) (*trio, *archivedSale) {
	n := newTrio(t)
	sale := newArchivedSale(n.a, 0)

	for range 3 {
		sale.addSegment()
		for _, w := range n.nodes {
			n.current(w)
			w.ok(w.core.Shards[0].CompleteHistory())
		}
	}

	for _, w := range n.nodes {
		w.settleArchive()
	}

	return n, sale
}

func TestArchiveHealsFromPeers(t *testing.T) {
	n, sale := newArchivedTrio(t)
	w := n.a

	t.Log("a scan repairs a flipped bit and a deleted file")
	w.flipSegmentBit(0, firstRecordAt)
	w.ok(w.fs.Remove(w.segmentPath(2)))
	w.ok(w.node.ScanArchive(n.ctx))
	w.ok(w.verifyArchiveFiles())

	_, err := w.fs.Stat(w.segmentPath(0) + ".damaged")
	w.ok(err)

	t.Log("a backup repairs a segment before it uploads it")
	w.flipSegmentBit(2, firstRecordAt)
	kept := w.keepIn(w.place("kept"))
	await.Until(t, "a complete backup", func() bool { return kept.try1() == nil && !kept.k.Begins() })

	report, err := VerifyBackup(n.ctx, RestoreConfig{FS: w.fs, From: "kept"})
	w.ok(err)
	w.ok(report.Err())

	t.Log("a failed read starts a repair, although the first peer is unreachable")
	n.lead(0)
	n.stop(1)
	w.flipSegmentBit(1, firstRecordAt)
	await.Until(t, "the retry to succeed", func() bool {
		_, err := w.shop().Try("sale-4", saleCode, tenDollars)

		return err == nil
	})

	w.ok(w.verifyArchiveFiles())
	sale.wantReplays(w, len(sale.ids))
}

// Every node has other damage, so none can open its archive without the others.
func TestArchiveHealsAtStartup(t *testing.T) {
	n, sale := newArchivedTrio(t)
	for i := range n.nodes {
		n.stop(i)
	}

	n.a.flipSegmentBit(0, segmentHeaderAt)
	n.a.flipSegmentBit(2, firstRecordAt)
	n.b.ok(n.b.fs.Remove(n.b.segmentPath(1)))
	n.c.ok(n.c.fs.Remove(n.c.segmentPath(2)))

	var starting sync.WaitGroup
	for i := range n.nodes {
		starting.Go(func() { n.start(i) })
	}
	starting.Wait()

	for _, w := range n.nodes {
		w.ok(w.verifyArchiveFiles())
		sale.wantReplays(w, len(sale.ids))
	}
}

func TestJoiningNodeCopiesArchiveFromAnotherPeer(t *testing.T) {
	n, sale := newArchivedTrio(t)
	n.shortenLogs(n.c)

	// Whichever node leads has a damaged segment.
	for i, w := range n.nodes {
		w.flipSegmentBit(i, firstRecordAt)
	}

	joined := n.add()
	joined.ok(joined.verifyArchiveFiles())
	sale.wantReplays(joined, len(sale.ids))
}

// Views halt at an unreadable record, and an idle server has no write that would wake them.
func TestViewsResumeAfterArchiveRepair(t *testing.T) {
	w := newWorld(t, 1)
	sale := newArchivedSale(w, 2)
	sale.sell(1)
	w.advance(2 * day)
	w.archiveAll() // startup no longer reads the records
	w.settleArchive()
	w.ok(w.Close())

	w.flipSegmentBit(1, firstRecordAt)
	w.ok(w.fs.RemoveAll("data/views"))
	w = w.openDir("data")
	await.Until(t, "the damage to be found", func() bool { return w.Status().ArchiveDamage != "" })

	w.flipSegmentBit(1, firstRecordAt) // as if an operator had put the file back
	await.Until(t, "the views to catch up", func() bool {
		status := w.Status()

		return status.ArchiveDamage == "" && status.Shards[0].ViewSeq >= w.archivedRecords()
	})
}

// startupError opens and closes the data directory.
func (w *world) startupError() error {
	e, err := Open(Config{Dir: "data", FS: w.fs, Clock: w.clock, Logger: w.cfg.Logger, HeartbeatTimeout: w.cfg.HeartbeatTimeout})
	if err != nil {
		return err
	}

	return e.Close()
}

func wantRepairAdvice(t *testing.T, operation string, err error) {
	t.Helper()

	if err == nil || !strings.Contains(err.Error(), repairCommand) {
		t.Fatalf("%s: error = %v, want one with %q", operation, err, repairCommand)
	}
}

func TestSingleServerRepairsArchiveFromBackup(t *testing.T) {
	suite.Parallel(t)

	for _, backup := range []string{"one-off", "continuous"} {
		t.Run(backup, func(t *testing.T) {
			w := newWorld(t, 1)
			sale, kept := newArchivedSale(w, 2), w.keepIn(w.place("continuous"))
			kept.round()
			sale.addSegment()
			kept.round()
			_, err := w.node.Backup(t.Context(), "one-off")
			w.ok(err)
			sale.sell(2) // in no backup
			w.settleArchive()

			w.flipSegmentBit(1, firstRecordAt)
			w.ok(w.fs.Remove(w.segmentPath(2)))
			wantRepairAdvice(t, "scan", w.node.ScanArchive(t.Context()))
			wantRepairAdvice(t, "status", errors.New(w.Status().ArchiveDamage))

			_, err = w.shop().Try("sale-4", saleCode, tenDollars)
			w.wants(err, wire.KeyOutcomeUnknown)

			repair := RestoreConfig{FS: w.fs, From: backup, Dir: "data"}
			if _, err := node.RepairArchive(t.Context(), repair); err == nil {
				t.Fatal("repaired the directory of a running server")
			}

			w.ok(w.Close())
			wantRepairAdvice(t, "startup", w.startupError())

			for _, want := range []int{1, 0} { // adjacent segments are rebuilt as one
				if repaired, err := node.RepairArchive(t.Context(), repair); err != nil || len(repaired) != want {
					t.Fatalf("repaired %v, %v; want %d segments", repaired, err, want)
				}
			}

			sale.wantRecovered(w.openDir("data"), len(sale.ids))
		})
	}
}

func TestArchiveRepairUsesTheLog(t *testing.T) {
	suite.Parallel(t)

	disk := vfs.NewCrashableMem()
	w := newWorldOn(t, disk, 1)
	sale := newArchivedSale(w, 3)

	w.fs = disk.CrashClone(vfs.CrashCloneCfg{})
	w.flipSegmentBit(1, firstRecordAt)

	wantRepairAdvice(t, "startup", w.startupError())

	_, err := node.RepairArchive(t.Context(), RestoreConfig{FS: w.fs, Dir: "data"})
	w.ok(err)
	sale.wantRecovered(w.openDir("data"), len(sale.ids))
}

func TestArchiveRepairRejectsUnsuitableBackups(t *testing.T) {
	w := newWorld(t, 1)
	sale := newArchivedSale(w, 1)
	backUp := func(of *world, to string) {
		_, err := of.node.Backup(t.Context(), to)
		w.ok(err)
	}

	backUp(w, "old")
	backUp(w.openDir("other"), "foreign")

	fork := &archivedSale{w: w.restored("old", "fork", 0), ids: make([]string, 100)}
	fork.addSegment()
	backUp(fork.w, "forked")

	sale.addSegment()
	w.settleArchive()
	w.ok(w.Close())
	w.flipSegmentBit(1, firstRecordAt)

	for backup, want := range map[string]string{"old": "no intact copy", "foreign": "another cluster", "forked": "another journal", "absent": "does not exist"} {
		t.Run(backup, func(t *testing.T) {
			repaired, err := node.RepairArchive(t.Context(), RestoreConfig{FS: w.fs, From: backup, Dir: "data"})
			if len(repaired) > 0 || err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("repaired %v, %v; want an error with %q", repaired, err, want)
			}
		})
	}
}

func TestDamagedSegmentStaysOutOfBackups(t *testing.T) {
	suite.Parallel(t)

	for name, damage := range map[string]func(*world){
		"flipped bit":  func(w *world) { w.flipSegmentBit(1, firstRecordAt) },
		"deleted file": func(w *world) { w.ok(w.fs.Remove(w.segmentPath(1))) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			sale, running := newArchivedSale(w, 1), w.keepIn(w.place("running"))
			running.round()
			sale.addSegment()
			w.settleArchive()

			damage(w)

			sale.sell(2)
			running.nextBase()
			wantRepairAdvice(t, "running backup", running.k.Owes())

			report, err := VerifyBackup(t.Context(), RestoreConfig{FS: w.fs, From: "running"})
			w.ok(err)
			w.ok(report.Err())
			sale.wantRecovered(w.restored("running", "restored", 0), len(sale.ids))

			_, err = w.node.Backup(t.Context(), "one-off")
			wantRepairAdvice(t, "one-off backup", err)

			running.endRounds()
			wantRepairAdvice(t, "new backup", w.keepIn(w.place("new")).try1())
		})
	}
}

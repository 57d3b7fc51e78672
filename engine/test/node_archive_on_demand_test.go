package test

import (
	"context"
	"errors"
	"io/fs"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
)

// backUp writes a backup of either format into the directory "backup".
func (w *world) backUp(format string) {
	w.t.Helper()
	w.settleArchive()

	if format == "continuous" {
		w.keepIn(w.place("backup")).round()

		return
	}

	_, err := w.node.Backup(w.t.Context(), "backup")
	w.ok(err)
}

func TestRestoreOnDemand(t *testing.T) {
	for _, format := range []string{"one-off", "continuous"} {
		t.Run(format, func(t *testing.T) {
			suite.Parallel(t)

			w := newWorld(t, 1, copyingViews)
			o := newArchivedShop(w, func() {})
			w.backUp(format)

			restore := func(dir string) {
				info, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "backup", Dir: dir, OnDemand: true, WithoutErasures: true})
				if err != nil || info.OnDemandBytes == 0 {
					t.Fatalf("restore = %+v, %v; want segments left in the backup", info, err)
				}
			}

			t.Log("reads wait for the copy of their segment")
			restore("first")
			first := w.openDir("first", endingRecovery)
			o.wantReadable(first, "right after the start")

			t.Log("the server starts and sells while the backup is unreachable")
			restore("second")
			w.ok(w.fs.Rename("backup", "unmounted"))

			second := w.openDir("second", endingRecovery)
			o.wantOutage(second)

			if status := second.Status().Archive; status.MissingBytes == 0 || status.Origin != "backup" || status.Error == "" {
				t.Errorf("status = %+v, want missing segments, their backup and an error", status)
			}

			if text := second.Status().Archive.Error; !strings.Contains(text, "archive-origin.json") || strings.Contains(text, "damaged") {
				t.Errorf("error = %q, want the remedy for a moved backup, and no damage", text)
			}

			if _, err := second.node.Backup(t.Context(), "incomplete"); err == nil {
				t.Error("a backup without the old segments succeeded")
			}

			w.ok(w.fs.Rename("unmounted", "backup"))
			second.awaitPlacement(0)
			second.ok(second.fs.RemoveAll("backup"))
			o.wantExactReturn(second, 0)

			if _, err := w.fs.Stat("second/archive-origin.json"); !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("the complete archive still names its backup: %v", err)
			}
		})
	}
}

// Each segment passes through the small cache into the location.
func TestRestoreOnDemandFillsANewLocation(t *testing.T) {
	suite.Parallel(t)

	w := newWorld(t, 1, copyingViews)
	o := newArchivedShop(w, func() {})
	w.backUp("continuous")

	_, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "backup", Dir: "restored", OnDemand: true, WithoutErasures: true})
	w.ok(errors.Join(err, w.fs.MkdirAll(locationDir, 0o700)))

	restored := w.openDir("restored", endingRecovery, withLocation)
	restored.awaitPlacement(2)
	restored.ok(restored.fs.RemoveAll("backup"))

	o.wantReadable(restored, "without the restored backup")
	o.wantExactReturn(restored, 0)
}

// restoredWithoutRoom returns a server that cannot copy segments from "backup" to its disk.
func restoredWithoutRoom(w *world) *world {
	_, err := RestoreTo(w.t.Context(), RestoreConfig{FS: w.fs, From: "backup", Dir: "restored", OnDemand: true, WithoutErasures: true})
	w.ok(err)

	rejectSegments := errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind == errorfs.OpCreate && strings.HasPrefix(op.Path, "restored/history/") {
			return errorfs.ErrInjected
		}

		return nil
	})

	return w.openDir("restored", endingRecovery, func(c *Config) { c.FS = errorfs.Wrap(w.fs, rejectSegments) })
}

func TestBackupStreamsSegmentsFromTheRestoredOne(t *testing.T) {
	for _, format := range []string{"one-off", "continuous"} {
		t.Run(format, func(t *testing.T) {
			suite.Parallel(t)

			w := newWorld(t, 1, copyingViews)
			o := newArchivedShop(w, func() {})
			w.backUp(format)

			restored := restoredWithoutRoom(w)
			_, err := restored.node.Backup(t.Context(), "new")
			w.ok(err)

			if restored.Status().Archive.MissingBytes == 0 {
				t.Error("the segments were copied to the disk")
			}

			w.ok(w.fs.RemoveAll("backup"))
			o.wantReadable(w.restored("new", "again", 0), "from the new backup")
		})
	}
}

func TestBackupRejectsADamagedSegmentOfTheRestoredOne(t *testing.T) {
	suite.Parallel(t)

	w := newWorld(t, 1, copyingViews)
	newArchivedShop(w, func() {})
	w.backUp("one-off")
	w.ok(flipBit(w.fs, "backup/history/shard-0/"+w.segments()[0].Name, firstRecordAt))

	if _, err := restoredWithoutRoom(w).node.Backup(t.Context(), "new"); err == nil || !strings.Contains(err.Error(), "cannot be read from the restored backup") {
		t.Errorf("error = %v, want one about the restored backup", err)
	}
}

func TestRestoreOnDemandOfAnOlderFormatIsWhole(t *testing.T) {
	for _, format := range []string{"one-off", "continuous"} {
		t.Run(format, func(t *testing.T) {
			w := newWorld(t, 1, writingFormat(new(uint32(catalog.Format7))))
			newArchivedSale(w, 3)
			w.backUp(format)
			w.ok(w.Close())
			w.ok(w.fs.RemoveAll("data"))

			info, err := RestoreTo(t.Context(), RestoreConfig{FS: w.fs, From: "backup", Dir: "data", OnDemand: true, WithoutErasures: true})
			if err != nil || info.OnDemandBytes != 0 {
				t.Fatalf("restore = %+v, %v; want nothing left in the backup", info, err)
			}

			w.ok(w.verifyArchiveFiles())
		})
	}
}

// newLeaderWithOldOrders returns a cluster of one node, whose log no longer has the orders.
func newLeaderWithOldOrders(t *testing.T, address string) (*world, *archivedShop) {
	w := newWorldOn(t, vfs.NewMem(), 0, clustered("a", address), copyingViews)
	o := newArchivedShop(w, func() {})

	for range 2 { // the log goes back to the older of two snapshots
		w.advance(1)
		w.settleArchive()
	}

	o.want = cursors.ReplaceAllString(o.answers(), "")

	return w, o
}

// segmentBlocker makes a disk reject copies of whole segments.
type segmentBlocker struct{ isOpen atomic.Bool }

func (*segmentBlocker) String() string { return "segment blocker" }

func (b *segmentBlocker) MaybeError(op errorfs.Op) error {
	isCopy := strings.HasSuffix(op.Path, "copy.new") || strings.HasSuffix(op.Path, ".staged")
	if op.Kind == errorfs.OpCreate && isCopy && !b.isOpen.Load() {
		return errorfs.ErrInjected
	}

	return nil
}

func TestNewNodeSellsBeforeItHasTheArchive(t *testing.T) {
	at := addresses(t, 2)
	a, o := newLeaderWithOldOrders(t, at[0])

	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()

	var blocker segmentBlocker

	b := newWorldOn(t, errorfs.Wrap(vfs.NewMem(), &blocker), 0, clustered("b", at[1], at[0]), copyingViews, sameClockAs(a))
	b.wantRemote(2)
	o.wantReadable(b, "from a peer")
	o.wantExactReturn(b, 0)

	report := func(s *ClusterStatus) bool { return nodeNamed(s, "b").Ready && nodeNamed(s, "b").MissingBytes > 0 }
	a.until(ctx, "b reports its missing segments", report)

	if a.node.Nodes.IsMember(b.core.Host.NodeID()) {
		t.Error("a node votes without the old segments")
	}

	blocker.isOpen.Store(true)
	b.awaitPlacement(0)
	b.ok(b.verifyArchiveFiles())
	a.until(ctx, "b votes", func(s *ClusterStatus) bool { return nodeNamed(s, "b").State == NodeMember })
}

func sameClockAs(w *world) func(*Config) { return func(c *Config) { c.Clock = w.clock } }

func TestNonVoterKeepsOnlyACache(t *testing.T) {
	at := addresses(t, 2)
	a, o := newLeaderWithOldOrders(t, at[0])

	withCache := func(c *Config) { c.Archive.CacheBytes = 1 }
	b := newWorldOn(t, vfs.NewMem(), 0, withoutVote("b", at[1], at[0]), copyingViews, sameClockAs(a), withCache)

	b.awaitPlacement(2)
	o.wantReadable(b, "from a peer")
	o.wantExactReturn(b, 0)

	t.Log("it drops its own segments too")
	a.archiveEarly()
	b.catchUpWithLeader()
	b.ok(b.core.Shards[0].CompleteHistory())
	b.awaitPlacement(3)
	o.wantExactReturn(b, 1)

	if status := b.Status().Archive; status.PeerBytes == 0 || status.MissingBytes != 0 {
		t.Errorf("status = %+v, want old segments on peers, and none to copy", status)
	}

	a.wantRemote(0)
}

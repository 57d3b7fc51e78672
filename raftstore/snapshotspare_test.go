package raftstore

import (
	"bytes"
	"context"
	"errors"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// reuses counts the files that are written over.
type reuses struct{ n int }

func (r *reuses) MaybeError(op errorfs.Op) error {
	if op.Kind == errorfs.OpReuseForWrite && vfs.Default.PathBase(op.Path) == snapshotSpareName {
		r.n++
	}
	return nil
}
func (r *reuses) String() string { return "reuses" }

// Without it: every snapshot would free and allocate its whole size, and the log could
// not be synced meanwhile.
func TestSnapshotsAreWrittenOverOldOnes(t *testing.T) {
	fs := vfs.NewCrashableMem()
	seen := &reuses{}
	n := start(t, testConfig(t, errorfs.Wrap(fs, seen), nil))
	for v := range uint64(6) {
		mustPropose(t, n, v+1)
		mustSnapshot(t, n)
		names, err := fs.List("data/images/00000007")
		if err != nil || len(names) != min(int(v)+1, SnapshotFiles) {
			t.Fatalf("after snapshot %d: %v, %v", v+1, names, err)
		}
	}
	if seen.n != 3 {
		t.Errorf("%d of 3 snapshots were written over an old one", seen.n)
	}
	mustClose(t, n)
	serves(t, fs, 6)
}

// Without it: where a file can be renamed and not opened, no snapshot would be made until
// the next start, and what a forgotten customer left would stay in it.
func TestSnapshotIsWrittenWithoutItsSpare(t *testing.T) {
	mem := vfs.NewCrashableMem()
	fs := &halfReuse{FS: mem}
	n := start(t, testConfig(t, fs, nil))
	for v := range uint64(SnapshotFiles + 1) {
		mustPropose(t, n, v+1)
		mustSnapshot(t, n)
	}
	if !fs.asked {
		t.Fatal("no file was written over")
	}
	if names, err := mem.List("data/images/00000007"); err != nil || len(names) != SnapshotFiles {
		t.Errorf("%v, %v", names, err)
	}
	mustClose(t, n)
	serves(t, mem, SnapshotFiles+1)
}

// halfReuse renames a file that is to be written over, and does not open it.
type halfReuse struct {
	vfs.FS
	asked bool
}

func (h *halfReuse) ReuseForWrite(old, name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	if h.PathBase(old) != snapshotSpareName {
		return h.FS.ReuseForWrite(old, name, c)
	}
	h.asked = true
	return nil, errors.Join(errors.New("injected: too many open files"), h.Rename(old, name))
}

// sunk writes a snapshot of so many random bytes through the store of n, as raft does.
func sunk(t *testing.T, n *node, size int) SnapshotInfo {
	t.Helper()
	last, _ := n.snapshots.newest()
	h := last.header
	h.Index++
	sink, err := n.snapshots.Create(1, h.Index, h.Term, singleVoter("n"), 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	sink.(*snapshotSink).header = h
	w, err := newSnapshotWriter(sink, &h)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(random(size)); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(w.finish(), sink.Close()); err != nil {
		t.Fatal(err)
	}
	k, _ := n.snapshots.newest()
	return k.SnapshotInfo
}

func fileBytes(t *testing.T, fs vfs.FS, path string) int64 {
	t.Helper()
	st, err := fs.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	return st.Size()
}

// Without it: what an older snapshot held (the key of a customer who was forgotten)
// would stay behind a shorter one, or files never shrink with the state.
func TestShorterSnapshotsLeaveNothingOfLongerOnes(t *testing.T) {
	t.Parallel()
	fs := vfs.NewCrashableMem()
	n := start(t, testConfig(t, fs, nil))
	mustPropose(t, n, 1)
	mustSnapshot(t, n)
	const large = 3 * snapshotSyncBytes
	for range 3 {
		sunk(t, n, large)
	}
	little := sunk(t, n, large-large/10)
	if got := fileBytes(t, fs, little.Path); got <= large || little.Bytes >= large {
		t.Fatalf("a snapshot of %d bytes in a file of %d: nothing was written over", little.Bytes, got)
	}
	_, r, err := n.snapshots.Open(fs.PathBase(little.Path))
	if err != nil {
		t.Fatal(err)
	}
	sent, err := io.ReadAll(r)
	if err = errors.Join(err, r.Close()); err != nil || int64(len(sent)) != little.Bytes {
		t.Errorf("%d bytes would be sent of %d, %v", len(sent), little.Bytes, err)
	}
	f, err := fs.Open(little.Path)
	if err != nil {
		t.Fatal(err)
	}
	whole, err := io.ReadAll(f)
	if err = errors.Join(err, f.Close()); err != nil {
		t.Fatal(err)
	}
	if _, err := verifySnapshot(bytes.NewReader(whole)); err != nil || len(bytes.TrimLeft(whole[little.Bytes:], "\x00")) > 0 {
		t.Errorf("behind the snapshot are old bytes: %v", err)
	}
	sunk(t, n, large/2) // how long it will be is known afterwards
	for range SnapshotFiles {
		if small := sunk(t, n, large/2); fileBytes(t, fs, small.Path) != small.Bytes {
			t.Errorf("a snapshot of %d bytes keeps a file of %d", small.Bytes, fileBytes(t, fs, small.Path))
		}
	}
	mustClose(t, n)
}

// Without it: a backup, or a member that a snapshot is sent to, would get half of an
// old snapshot and half of a new one.
func TestSnapshotsStayWhileTheyAreRead(t *testing.T) {
	n := start(t, testConfig(t, vfs.NewCrashableMem(), nil))
	mustPropose(t, n, 1)
	f, err := n.openNewSnapshot(context.Background())
	if err != nil {
		t.Fatal(err)
	}
	for v := range uint64(2 * SnapshotFiles) {
		mustPropose(t, n, v+2)
		mustSnapshot(t, n)
	}
	l := newLedger()
	if _, err := loadSnapshot(l, f); err != nil || l.size() != 1 {
		t.Errorf("%d ids in a snapshot of 1, %v", l.size(), err)
	}
	if err := f.Close(); err != nil {
		t.Fatal(err)
	}
	if f.Close() == nil {
		t.Error("closed twice")
	}
	mustPropose(t, n, 100)
	mustSnapshot(t, n)
	if n.Status().Spare.Bytes == 0 {
		t.Error("nobody reads, and yet no file is kept for the next snapshot")
	}
	mustClose(t, n)
}

package raftstore

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func readMark(t *testing.T, fs vfs.FS) markState {
	t.Helper()
	f, exists, err := openSyncedMark(fs, "floor", 7)
	if err != nil || !exists {
		t.Fatalf("open mark: exists %v, %v", exists, err)
	}
	return f.state
}

func newMark(t *testing.T, fs vfs.FS, st markState) *syncedMark {
	t.Helper()
	f, exists, err := openSyncedMark(fs, "floor", 7)
	if err != nil || exists {
		t.Fatalf("open mark: exists %v, %v", exists, err)
	}
	if err := f.create(st); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = f.close() })
	return f
}

// Without it: a synced mark that is torn while it is written, or rots in one slot, would
// be refused although the other slot is good; one that rots in both would be
// ignored.
func TestSyncedMarkSurvivesOneBadSlot(t *testing.T) {
	fs := vfs.NewCrashableMem()
	f := newMark(t, fs, markState{Term: 1, Synced: 10})
	f.noteSynced(20)
	if err := f.flush(); err != nil {
		t.Fatal(err)
	}
	if got := readMark(t, fs); got.Synced != 20 {
		t.Fatalf("got %+v", got)
	}
	spoil(t, fs, "floor", int64(f.sequence%2)*markSlotStep+40)
	if got := readMark(t, fs); got.Synced != 10 {
		t.Fatalf("after a torn write: %+v", got)
	}
	spoil(t, fs, "floor", int64((f.sequence+1)%2)*markSlotStep+40)
	if _, _, err := openSyncedMark(fs, "floor", 7); !errors.Is(err, ErrCorrupt) {
		t.Fatalf("both slots bad: %v", err)
	}
	if _, _, err := openSyncedMark(fs, "floor", 8); !errors.Is(err, ErrCorrupt) {
		t.Fatalf("another group's mark: %v", err)
	}
}

// spoil flips one bit of a file.
func spoil(t testing.TB, fs vfs.FS, path string, at int64) {
	t.Helper()
	f, err := fs.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		t.Fatal(err)
	}
	b := make([]byte, 1)
	if _, err := f.ReadAt(b, at); err != nil {
		t.Fatal(err)
	}
	b[0] ^= 0x10
	if _, err := f.WriteAt(b, at); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(f.Sync(), f.Close()); err != nil {
		t.Fatal(err)
	}
}

// Without it: a crash while the first mark is made leaves a file that no start
// accepts.
func TestSyncedMarkIsCreatedAtomically(t *testing.T) {
	fs := vfs.NewCrashableMem()
	rng := suite.Rand(t)
	newMark(t, fs, markState{Term: 3, Synced: 5})
	for range 50 {
		c := fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: 50, RNG: rng})
		if got := readMark(t, c); got.Term != 3 || got.Synced != 5 {
			t.Fatalf("after create returned: %+v", got)
		}
	}
}

// Without it: noting would cost an fsync per command, or a vote none.
func TestSyncedMarkWritesOnlyWhenItMust(t *testing.T) {
	fs := vfs.NewCrashableMem()
	f := newMark(t, fs, markState{Term: 1, Synced: 1})
	was := f.sequence
	for i := range uint64(100) {
		f.noteSynced(i + 2)
	}
	f.noteTerm(4)
	if f.sequence != was {
		t.Fatal("a note wrote the file")
	}
	if err := errors.Join(f.recordVote(4), f.flush(), f.flush()); err != nil {
		t.Fatal(err)
	}
	if f.sequence != was+1 {
		t.Fatalf("%d writes for a vote and two empty flushes, want 1", f.sequence-was)
	}
	want := markState{Term: 4, VoteTerm: 4, Synced: 101}
	if got := readMark(t, fs.CrashClone(vfs.CrashCloneCfg{})); got != want {
		t.Fatalf("got %+v, want %+v", got, want)
	}
}

// Without it: a conflict's truncation would leave the mark above a healthy disk, and
// the node would refuse to start.
func TestSyncedMarkIsLoweredBeforeSuffixTruncation(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openStores(t, fs, 1)
	s.store(t, 1, 10, 1)
	s.prog(5, 0)
	if err := s.log.mark.flush(); err != nil {
		t.Fatal(err)
	}
	if err := s.log.DeleteRange(7, 10); err != nil {
		t.Fatal(err)
	}
	c := openStores(t, fs.CrashClone(vfs.CrashCloneCfg{}), 1)
	if last, _ := c.log.LastIndex(); c.log.mark.state.Synced > last || last != 6 {
		t.Fatalf("the mark says %d, log ends at %d", c.log.mark.state.Synced, last)
	}
}

package raftstore

import (
	"runtime"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Without this a server with one P answers nobody while a table is written, or a log that grows fast waits for a writer that rests.
func TestTableWriterIsPaced(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	f := func(ps int, name string, filled int64, want int) {
		t.Helper()
		runtime.GOMAXPROCS(ps)
		rests := 0
		l := &logFiles{FS: vfs.NewMem(), sleep: func(time.Duration) { rests++ }}
		l.filled.Store(filled)
		file, err := l.Create(name, vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		for range 7 {
			if _, err := file.Write(make([]byte, tablePieceBytes/2)); err != nil {
				t.Fatal(err)
			}
		}
		if err := file.Close(); err != nil || rests != want {
			t.Errorf("%d rests, want %d: %v", rests, want, err)
		}
	}
	f(1, "000004.sst", logMemTableBytes/2-1, 3)
	f(1, "000004.sst", logMemTableBytes/2, 0)
	f(1, "000005.log", 0, 0)
	f(2, "000004.sst", 0, 0)
}

// Without this the writer of tables never learns that the log catches up with it, or never rests again once it has.
func TestLogTracksMemTableFill(t *testing.T) {
	n := start(t, testConfig(t, vfs.NewMem(), nil))
	filled := &n.host.logFiles.filled
	const size = 10_000
	if _, _, err := n.Propose(t.Context(), make([]byte, size)); err != nil || filled.Load() < size {
		t.Errorf("%d bytes after an entry of %d: %v", filled.Load(), size, err)
	}
	if err := n.host.rotateWAL(); err != nil || filled.Load() != 0 {
		t.Errorf("%d bytes in a new memtable: %v", filled.Load(), err)
	}
}

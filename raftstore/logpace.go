package raftstore

import (
	"runtime"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/pace"
)

// Pebble writes a table without blocking, and Go preempts only after 10 ms. With GOMAXPROCS=1 that
// would delay every goroutine handoff, so the table writer sleeps after each chunk. Yielding is not
// enough, because Go polls the network only when idle.
//
// Pacing stops once the next memtable is half full, to avoid a write stall. With more Ps it gains
// nothing (BenchmarkLongLog).
const (
	tablePieceBytes = 128 << 10
	tableSleep      = 500 * time.Microsecond
)

// Create satisfies vfs.FS.
func (l *logFiles) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := l.FS.Create(name, c)
	if err == nil && strings.HasSuffix(name, ".log") {
		return &filledWAL{File: f}, nil
	}
	if err != nil || !strings.HasSuffix(name, ".sst") || runtime.GOMAXPROCS(0) > 1 {
		return f, err
	}
	return &pacedTable{File: f, log: l}, nil
}

// pacedTable is the file of a table. One goroutine writes it.
type pacedTable struct {
	vfs.File
	log   *logFiles
	piece int // bytes since the last sleep
}

func (t *pacedTable) Write(p []byte) (int, error) {
	if t.piece += len(p); t.piece >= tablePieceBytes {
		t.piece = 0
		if t.log.filled.Load() < logMemTableBytes/2 {
			t.log.sleep(tableSleep)
		}
	}
	return t.File.Write(p)
}

// newPacingCondition returns the condition under which the log's compactions rest. They are never urgent:
// writes stall only at logL0StopWrites tables, and the next snapshot drops most of those.
func (l *logFiles) newPacingCondition() func() bool {
	const commandBytes = 256 // of a small redemption

	load := pace.NewLoad(func() uint64 { return l.written.Load() / commandBytes })

	return func() bool { return hasFewThreads() && load.IsBusy() }
}

// hasFewThreads reports whether background work at full speed would delay requests.
func hasFewThreads() bool {
	const fewThreads = 6

	return runtime.GOMAXPROCS(0) <= fewThreads
}

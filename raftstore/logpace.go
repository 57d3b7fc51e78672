package raftstore

import (
	"runtime"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Pebble writes a table in one go, and Go takes a P from a goroutine only after 10 ms. In a process with one P an entry
// would wait for so long at each hand-over. So there the writer of a table rests after each piece. To yield would not do: Go looks
// at the network only when no goroutine can run.
//
// It does not rest once the log has filled half of the next memtable: if that is full before the table is written, all entries wait.
//
// With more Ps the rests gain nothing (BenchmarkLongLog).
const (
	tablePieceBytes = 128 << 10
	tableRest       = 500 * time.Microsecond
)

// Create satisfies vfs.FS.
func (l *logFiles) Create(name string, c vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := l.FS.Create(name, c)
	if err != nil || !strings.HasSuffix(name, ".sst") || runtime.GOMAXPROCS(0) > 1 {
		return f, err
	}
	return &pacedTable{File: f, log: l}, nil
}

// pacedTable is the file of a table. One goroutine writes it.
type pacedTable struct {
	vfs.File
	log   *logFiles
	piece int // bytes since the last rest
}

func (t *pacedTable) Write(p []byte) (int, error) {
	if t.piece += len(p); t.piece >= tablePieceBytes {
		t.piece = 0
		if t.log.filled.Load() < logMemTableBytes/2 {
			t.log.rest(tableRest)
		}
	}
	return t.File.Write(p)
}

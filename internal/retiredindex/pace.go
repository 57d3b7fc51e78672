package retiredindex

import (
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Background work takes a quarter of a core and of the disk, in short slices, so that checkouts do not
// queue behind it. Meanwhile, readers find new batches in memory.
const (
	workSlice  = 500 * time.Microsecond
	restFactor = 3
	restMax    = 20 * time.Millisecond
)

// pacer paces one goroutine.
type pacer struct{ resumed time.Time }

func newPacer() pacer { return pacer{resumed: time.Now()} }

// restIfDue rests once a slice is used up.
func (p *pacer) restIfDue() {
	if worked := time.Since(p.resumed); worked >= workSlice {
		time.Sleep(min(restFactor*worked, restMax))
		p.resumed = time.Now()
	}
}

// compactionCategory marks the tables that Pebble writes in a compaction.
const compactionCategory vfs.DiskWriteCategory = "pebble-compaction"

// pacedFS paces compactions, except while isClosing is set.
type pacedFS struct {
	vfs.FS
	isClosing *atomic.Bool
}

func (p pacedFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := p.FS.Create(name, category)
	if err != nil || category != compactionCategory {
		return f, err
	}

	return &pacedFile{File: f, pacer: newPacer(), isClosing: p.isClosing}, nil
}

func (p pacedFS) Unwrap() vfs.FS { return p.FS }

type pacedFile struct {
	vfs.File
	pacer     pacer
	isClosing *atomic.Bool
}

func (f *pacedFile) Write(b []byte) (int, error) {
	if !f.isClosing.Load() {
		f.pacer.restIfDue()
	}

	return f.File.Write(b)
}

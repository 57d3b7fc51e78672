package pace

import (
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// compactionCategory marks the tables that Pebble writes in a compaction.
const compactionCategory vfs.DiskWriteCategory = "pebble-compaction"

// Compactions returns a file system for Pebble that paces the tables which compactions write and remove,
// while mayRest returns true. Several goroutines may call mayRest at once.
func (s *Share) Compactions(files vfs.FS, mayRest func() bool) vfs.FS {
	return &pacedFS{files, s, mayRest} // a pointer, because Pebble compares file systems
}

type pacedFS struct {
	vfs.FS
	share   *Share
	mayRest func() bool
}

func (p *pacedFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := p.FS.Create(name, category)
	if err != nil || category != compactionCategory {
		return f, err
	}

	return pacedFile{f, p.share.NewPacer(p.mayRest)}, nil
}

// Remove frees one table at a time. A file system that is mounted with discard trims everything that was
// freed since its last commit at once, and other writes wait meanwhile. Pebble removes tables on a
// goroutine of their own.
func (p *pacedFS) Remove(name string) error {
	if err := p.FS.Remove(name); err != nil {
		return err
	}

	if !strings.HasSuffix(name, ".sst") || !p.mayRest() {
		return nil
	}

	if err := durable.SyncDir(p.FS, p.PathDir(name)); err != nil {
		return err
	}

	time.Sleep(restMax)

	return nil
}

func (p *pacedFS) Unwrap() vfs.FS { return p.FS }

type pacedFile struct {
	vfs.File
	pacer *Pacer
}

func (f pacedFile) Write(b []byte) (int, error) {
	f.pacer.RestIfDue()

	return f.File.Write(b)
}

// Close makes room for the compaction's next table, which has another pacer.
func (f pacedFile) Close() error {
	f.pacer.share.leave(f.pacer)

	return f.File.Close()
}

package pace

import "github.com/cockroachdb/pebble/v2/vfs"

// compactionCategory marks the tables that Pebble writes in a compaction.
const compactionCategory vfs.DiskWriteCategory = "pebble-compaction"

// Compactions returns a file system for Pebble that paces each table of a compaction with a new pacer.
func Compactions(files vfs.FS, newPacer func() *Pacer) vfs.FS {
	return &pacedFS{files, newPacer} // a pointer, because Pebble compares file systems
}

type pacedFS struct {
	vfs.FS

	newPacer func() *Pacer
}

func (p *pacedFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := p.FS.Create(name, category)
	if err != nil || category != compactionCategory {
		return f, err
	}

	return pacedFile{f, p.newPacer()}, nil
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

package archive

import (
	"errors"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// openFilesMax bounds the open descriptors. A year produces tens of thousands of segments, more
// than a process may open, and most reads hit the newest few.
const openFilesMax = 16

// fileCache is an LRU cache of open segment files. It is safe for concurrent use.
type fileCache struct {
	fs  vfs.FS
	dir string

	remote Remote

	// These serve the compressed segments.
	firstBlocks, blocks blockCache
	decoders            decoderPool

	mu   sync.Mutex // guards the fields below
	idle sync.Cond  // signaled when a file has no readers
	open []*openFile
}

type openFile struct {
	vfs.File
	name    string
	readers int
}

func newFileCache(fsys vfs.FS, dir string) *fileCache {
	f := &fileCache{fs: fsys, dir: dir}
	f.idle.L = &f.mu
	return f
}

// file reads a segment through the cache.
type file struct {
	files *fileCache
	name  string
	// replaced is set before another file takes the name. Its indexes may differ from those that a
	// reader of this one has cached.
	replaced *atomic.Bool
	// moved is set before the file is removed, once its segment has another.
	moved *atomic.Bool
}

func (f file) ReadAt(b []byte, at int64) (int, error) {
	o, err := f.files.acquire(f)
	if err != nil {
		return 0, err
	}
	defer f.files.release(o)

	if f.replaced.Load() {
		return 0, damaged("the segment is being replaced")
	}

	return o.ReadAt(b, at)
}

// acquire pins a file for one read, blocking while all cached files are in use.
func (f *fileCache) acquire(wanted file) (*openFile, error) {
	f.mu.Lock()
	defer f.mu.Unlock()

	name := wanted.name
	for {
		// Under the lock, so that a file is not opened again between its eviction and its removal.
		if wanted.moved.Load() {
			return nil, errMoved
		}

		if i := slices.IndexFunc(f.open, func(o *openFile) bool { return o.name == name }); i >= 0 {
			o := f.open[i]
			f.open = append(slices.Delete(f.open, i, i+1), o) // most recently used
			o.readers++
			return o, nil
		}
		if len(f.open) < openFilesMax {
			break
		}
		i := slices.IndexFunc(f.open, func(o *openFile) bool { return o.readers == 0 })
		if i < 0 {
			f.idle.Wait()
			continue
		}
		gone := f.open[i]
		f.open = slices.Delete(f.open, i, i+1)
		if err := gone.Close(); err != nil {
			return nil, err
		}
	}
	opened, err := f.fs.Open(f.fs.PathJoin(f.dir, name))
	if err != nil {
		return nil, err
	}
	o := &openFile{File: opened, name: name, readers: 1}
	f.open = append(f.open, o)
	return o, nil
}

func (f *fileCache) release(o *openFile) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if o.readers--; o.readers == 0 {
		f.idle.Broadcast()
	}
}

// evict closes a file once it has no readers, since its name may be reused.
func (f *fileCache) evict(name string) error {
	f.mu.Lock()
	defer f.mu.Unlock()

	for {
		i := slices.IndexFunc(f.open, func(o *openFile) bool { return o.name == name })
		if i < 0 {
			return nil
		}

		if gone := f.open[i]; gone.readers == 0 {
			f.open = slices.Delete(f.open, i, i+1)
			return gone.Close()
		}

		f.idle.Wait()
	}
}

// close closes all files. There must be no readers.
func (f *fileCache) close() error {
	f.mu.Lock()
	defer f.mu.Unlock()
	var errs []error
	for _, o := range f.open {
		errs = append(errs, o.Close())
	}
	f.open = nil
	return errors.Join(errs...)
}

package durable

import "github.com/cockroachdb/pebble/v2/vfs"

const (
	// writeBackBytes takes a disk about half a millisecond.
	writeBackBytes = 128 << 10
	// fullSyncBytes applies where writing back takes a full sync, which is too slow to repeat as often.
	fullSyncBytes = 1 << 20
)

// WriteBack returns a new file whose data goes to the disk in small steps, as it is written. A sync of the
// log waits for all data that is in flight, so one of a few megabytes would delay every checkout. The
// file is still durable only after Sync.
func WriteBack(f vfs.File) vfs.File { return &writeBackFile{File: f, step: writeBackBytes} }

type writeBackFile struct {
	vfs.File

	step    int64
	written int64
	queued  int64 // of the written bytes, those that were sent to the disk
}

func (f *writeBackFile) Write(b []byte) (int, error) {
	done := 0

	for done < len(b) {
		room := f.queued + f.step - f.written

		n, err := f.File.Write(b[done:][:min(int64(len(b)-done), room)])
		done += n
		f.written += int64(n)

		if err == nil && int64(n) == room {
			err = f.queue()
		}

		if err != nil {
			return done, err
		}
	}

	return done, nil
}

// queue waits for the previous step, and starts the next.
func (f *writeBackFile) queue() error {
	f.queued = f.written

	isFullSync, err := f.SyncTo(f.written)
	if isFullSync {
		f.step = fullSyncBytes
	}

	return err
}

// WriteBackFS applies WriteBack to each file that it creates.
func WriteBackFS(fsys vfs.FS) vfs.FS { return writeBackFS{fsys} }

type writeBackFS struct{ vfs.FS }

func (w writeBackFS) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	f, err := w.FS.Create(name, category)
	if err != nil {
		return nil, err
	}

	return WriteBack(f), nil
}

func (w writeBackFS) Unwrap() vfs.FS { return w.FS }

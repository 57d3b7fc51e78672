package extsort

import (
	"errors"
	"io"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// syncBytes bounds unsynced data, whose writeback would stall the Raft log.
const syncBytes = 1 << 20

// File is temporary storage. Close deletes it.
type File interface {
	io.WriteCloser
	io.ReaderAt
}

// CreateFile creates a File that leaves the disk space that checkouts need. disk may be nil.
func CreateFile(fs vfs.FS, path string, disk *diskspace.Disk) (File, error) {
	space, err := disk.AskForJob(0)
	if err != nil {
		return nil, err
	}

	f, err := durable.CreatePrivate(fs, path)
	if err != nil {
		return nil, err
	}
	f = vfs.NewSyncingFile(f, vfs.SyncingFileOptions{BytesPerSync: syncBytes, NoSyncOnClose: true})

	return &tempFile{File: space.File(f), fs: fs, path: path}, nil
}

type tempFile struct {
	vfs.File
	fs   vfs.FS
	path string
}

func (f *tempFile) Close() error {
	return errors.Join(f.File.Close(), f.fs.Remove(f.path))
}

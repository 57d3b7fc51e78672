package main

import (
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// withoutWAL discards the content of write-ahead logs, which only a restart reads. A file in memory is
// copied whenever it grows, and that would add up to 15 KB per request to whichever call was running.
type withoutWAL struct{ vfs.FS }

func (fs withoutWAL) Create(name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	file, err := fs.FS.Create(name, category)

	return discardWAL(name, file), err
}

func (fs withoutWAL) ReuseForWrite(oldName, name string, category vfs.DiskWriteCategory) (vfs.File, error) {
	file, err := fs.FS.ReuseForWrite(oldName, name, category)

	return discardWAL(name, file), err
}

func (fs withoutWAL) Unwrap() vfs.FS { return fs.FS }

func discardWAL(name string, file vfs.File) vfs.File {
	if file == nil || !strings.HasSuffix(name, ".log") {
		return file
	}

	return discardingFile{file}
}

type discardingFile struct{ vfs.File }

func (discardingFile) Write(p []byte) (int, error)            { return len(p), nil }
func (discardingFile) WriteAt(p []byte, _ int64) (int, error) { return len(p), nil }

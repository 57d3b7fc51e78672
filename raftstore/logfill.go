package raftstore

import (
	"errors"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Syncing an append also writes the file's new size, which doubles the cost of a small entry. Pebble
// avoids that by recycling WAL files, but only after tens of megabytes since each start. Until then,
// files are extended with zeros ahead of the writer. Recovery treats zeros like the stale tail of a
// recycled file.
const (
	// fillFrom spares an idle log the extra writes.
	fillFrom = 128 << 10
	// fillBytes is the size of one extension. It is written in pieces, because the page cache would
	// otherwise use large pages, which are slower to sync.
	fillBytes      = 256 << 10
	fillPieceBytes = 16 << 10
	// fillWriteMax is the largest write that extends the file. Beyond it, writing everything twice costs
	// more than it saves.
	fillWriteMax = 8 << 10
)

// filledWAL is a WAL file that is written from its start, by one goroutine at a time.
type filledWAL struct {
	vfs.File
	written int64
	size    int64
}

// fillRecycled wraps a WAL file that already has content.
func fillRecycled(f vfs.File) (vfs.File, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}

	return &filledWAL{File: f, size: info.Size()}, nil
}

func (w *filledWAL) Write(p []byte) (int, error) {
	n, err := w.File.Write(p)
	w.written += int64(n)
	if err != nil || w.written <= w.size {
		return n, err
	}

	w.size = w.written
	if w.written < fillFrom || n > fillWriteMax {
		return n, nil
	}

	return n, w.extend()
}

func (w *filledWAL) extend() error {
	zeros := make([]byte, fillPieceBytes)

	for range fillBytes / fillPieceBytes {
		n, err := w.WriteAt(zeros[w.size%fillPieceBytes:], w.size)
		w.size += int64(n)
		if err != nil {
			return err
		}
	}

	return nil
}

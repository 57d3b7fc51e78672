package views

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// ingestKeysMin is the size from which a commit is worth a table and three syncs of its own.
const ingestKeysMin = 16 << 10

// ingester commits a large write buffer as a table, bypassing the memtable.
//
// The table is durable at once, so earlier commits must become durable first (V2). Every commit
// contains the shard's watermark key, and Pebble flushes memtables that overlap a new table.
type ingester struct {
	fs      vfs.FS
	path    string
	keysMin int // smaller commits are written as batches
	options sstable.WriterOptions
	log     *slog.Logger

	out         *bufio.Writer
	metaFlushed bool // the format key overlaps no table, so it needs an explicit flush
}

func (v *Views) newIngester(db *pebble.DB, dir string, shard int) *ingester {
	options := v.pebbleOptions(v.generation)
	options.EnsureDefaults()
	return &ingester{
		fs:      options.FS,
		path:    v.cfg.FS.PathJoin(dir, fmt.Sprintf("ingest-%d", shard)),
		options: options.MakeWriterOptions(0, db.TableFormat()),
		keysMin: ingestKeysMin,
		log:     v.log,
	}
}

// commit writes the buffer atomically and empties it.
func (in *ingester) commit(db *pebble.DB, buffer *writeBuffer) error {
	if len(buffer.entries) < in.keysMin {
		return buffer.commit(db)
	}
	if err := in.writeTable(buffer); err != nil {
		// The store is intact, and returning the error would rebuild it.
		in.log.Warn("views: cannot write a table; using the memtable", "error", err)
		return buffer.commit(db)
	}
	buffer.reset()
	if !in.metaFlushed {
		if err := db.Flush(); err != nil {
			return err
		}
		in.metaFlushed = true
	}
	return db.Ingest(context.Background(), []string{in.path})
}

func (in *ingester) writeTable(buffer *writeBuffer) error {
	// After a crash the path may be a hard link to a live table. Create unlinks it first.
	file, err := in.fs.Create(in.path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	if in.out == nil {
		in.out = bufio.NewWriterSize(file, 128<<10)
	}
	in.out.Reset(file)
	w := sstable.NewWriter(tableOutput{in.out}, in.options)
	err = buffer.each(func(key, value []byte) error {
		if len(value) == 0 {
			return w.Delete(key)
		}
		return w.Set(key, value)
	})
	if err := errors.Join(err, w.Close(), file.Sync(), file.Close()); err != nil {
		return errors.Join(err, in.fs.Remove(in.path))
	}
	return nil
}

// tableOutput is an objstorage.Writable. Pebble's own makes a system call for every block.
type tableOutput struct{ out *bufio.Writer }

func (t tableOutput) Write(p []byte) error {
	_, err := t.out.Write(p)
	return err
}

func (t tableOutput) Finish() error { return t.out.Flush() }

// Abort has nothing to release: writeTable owns the file.
func (t tableOutput) Abort() {}

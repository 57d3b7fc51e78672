package archive

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// Copy durably copies and verifies the segments of dir up to the one containing record last,
// creating target. A missing dir counts as empty. It returns the bytes copied and the copy's last
// record.
func Copy(from vfs.FS, dir string, to vfs.FS, target string, last uint64) (bytes int64, end uint64, err error) {
	bytes, end, err = copyAll(from, dir, to, target, last)
	if err != nil {
		err = fmt.Errorf("copy the history in %s: %w", dir, err)
	}
	return bytes, end, err
}

// Verify checks the segments of dir up to the one containing record last.
func Verify(fsys vfs.FS, dir string, last uint64) error {
	if _, _, err := copyAll(fsys, dir, nil, "", last); err != nil {
		return fmt.Errorf("verify the history in %s: %w", dir, err)
	}
	return nil
}

// copyAll only verifies if to is nil.
func copyAll(from vfs.FS, dir string, to vfs.FS, target string, last uint64) (bytes int64, end uint64, err error) {
	names, err := segmentNames(from, dir)
	if errors.Is(err, fs.ErrNotExist) && last == 0 {
		return 0, 0, nil
	}
	if err != nil {
		return 0, 0, err
	}
	if to != nil {
		if err := durable.MakeDir(to, target); err != nil {
			return 0, 0, err
		}
	}
	chain := uint64(0)
	for _, name := range names {
		if end >= last {
			continue
		}
		g, err := verifySegment(from, dir, name)
		if err != nil {
			return bytes, end, err
		}
		if g.first != end+1 || g.chainBefore != chain {
			return bytes, end, fmt.Errorf("%w: %s does not follow record %d", ErrDamaged, name, end)
		}
		if to != nil {
			if err := copyFile(from, dir, to, target, name); err != nil {
				return bytes, end, err
			}
			// The copy is verified, too: it will be needed when the original is gone.
			if g, err = verifySegment(to, target, name); err != nil {
				return bytes, end, err
			}
		}
		bytes, end, chain = bytes+g.size, g.last, g.chain
	}
	if end < last {
		return bytes, end, fmt.Errorf("%w: it ends at record %d, before %d", ErrDamaged, end, last)
	}
	if to == nil {
		return bytes, end, nil
	}
	return bytes, end, durable.SyncDir(to, target)
}

func copyFile(from vfs.FS, dir string, to vfs.FS, target, name string) (err error) {
	src, err := from.Open(from.PathJoin(dir, name))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, src.Close()) }()
	dst, err := to.Create(to.PathJoin(target, name), vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}
	_, err = io.CopyBuffer(struct{ io.Writer }{dst}, struct{ io.Reader }{src}, make([]byte, writeBytes))
	if err == nil {
		err = dst.Sync()
	}
	return errors.Join(err, dst.Close())
}

// verifySegment reads every byte of a segment. The returned segment is closed.
func verifySegment(fsys vfs.FS, dir, name string) (g *segment, err error) {
	all := newFileCache(fsys, dir)
	defer func() { err = errors.Join(err, all.close()) }()

	return openVerified(all, name)
}

// openVerified opens a segment and reads every byte of it.
func openVerified(files *fileCache, name string) (*segment, error) {
	g, err := openSegment(files, name)
	if err != nil {
		return nil, err
	}
	if err := g.verifyRecords(); err != nil {
		return nil, fmt.Errorf("segment %s: %w", name, err)
	}
	return g, g.verifyIndex()
}

// verifyIndex reads the pages and the filter.
func (g *segment) verifyIndex() error {
	for i := range g.index {
		if err := g.index[i].visitAll(func(entry) {}); err != nil {
			return fmt.Errorf("segment %s: %w", g.name, err)
		}
	}

	return g.loadFilter()
}

func (g *segment) verifyRecords() error {
	in, err := readSection(g.content, headerBytes, g.dataEnd, scanBufferBytes)
	if err != nil {
		return err
	}

	cursor := newCursor(g.format, in, g.first)
	err = visitRecords(cursor, g.first, g.last, func(uint64, []byte) error { return nil })
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return damaged("missing records")
	}
	if err != nil {
		return err
	}

	bytes, err := cursor.consumed()
	if err == nil && headerBytes+bytes != g.dataEnd {
		return damaged("trailing bytes after the records")
	}

	return err
}

package archive

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// A remote segment has an index file in place of its own. It holds everything but the records, so a
// lookup of an absent key is decided locally:
//
//	"SCHI" | length of the object's name u16 | name | CRC u32 | the segment's header | all after its records
//
// The object holds a copy of the segment's file. Its name is empty if there is none.
const (
	indexSuffix = ".index"
	indexMagic  = "SCHI"
	// indexNameAt is the offset of the object's name.
	indexNameAt = len(indexMagic) + 2
	// unfinishedIndexName is the temporary file of Drop.
	unfinishedIndexName = "index.new"
)

// HeaderBytes is the size of the header that starts a segment's file, and its index.
const HeaderBytes = headerBytes

// indexName returns the name of a segment's index file.
func indexName(name string) string { return strings.TrimSuffix(name, segmentSuffix) + indexSuffix }

func appendIndexPreamble(dst []byte, object string) []byte {
	start := len(dst)
	dst = binary.LittleEndian.AppendUint16(append(dst, indexMagic...), uint16(len(object)))
	dst = append(dst, object...)

	return binary.LittleEndian.AppendUint32(dst, crc32c.Sum(dst[start:]))
}

// indexFile is an open index file.
type indexFile struct {
	file     file
	headerAt int64
	dataEnd  int64 // where the records end in the segment's file
}

// offsetOf translates an offset of the segment's file. It returns false for one in the records.
func (f *indexFile) offsetOf(at int64) (offset int64, isLocal bool) {
	if at < headerBytes {
		return f.headerAt + at, true
	}

	return f.headerAt + headerBytes + at - f.dataEnd, at >= f.dataEnd
}

// openIndexFile returns the segment's file that an index file describes, and its size.
func openIndexFile(f file, fileBytes int64) (*remoteFile, int64, error) {
	object, headerAt, err := readIndexPreamble(f)
	if err != nil {
		return nil, 0, err
	}

	_, foot, err := readHeaderAndFooter(io.NewSectionReader(f, headerAt, fileBytes-headerAt), fileBytes-headerAt)
	if err != nil {
		return nil, 0, err
	}
	if foot.dataEnd <= headerBytes || foot.dataEnd > 2*plainEndMax {
		return nil, 0, damaged("inconsistent sections")
	}

	index := indexFile{file: f, headerAt: headerAt, dataEnd: int64(foot.dataEnd)}
	segmentBytes := index.dataEnd + fileBytes - headerAt - headerBytes

	return &remoteFile{index: index, object: object, readObject: f.files.remote.ReadObject}, segmentBytes, nil
}

func readIndexPreamble(f io.ReaderAt) (object string, bytes int64, err error) {
	start := make([]byte, indexNameAt)
	if err := readFull(f, start, 0); err != nil {
		return "", 0, err
	}
	if string(start[:len(indexMagic)]) != indexMagic {
		return "", 0, damaged("start of the index file")
	}

	nameEnd := indexNameAt + int(binary.LittleEndian.Uint16(start[len(indexMagic):]))
	preamble := make([]byte, nameEnd+checksumBytes)
	if err := readFull(f, preamble, 0); err != nil {
		return "", 0, err
	}

	return string(preamble[indexNameAt:nameEnd]), int64(len(preamble)), checkSection("start of the index file", preamble)
}

// indexStream returns the segment's header, and all after its records.
func (g *segment) indexStream() io.Reader {
	return io.MultiReader(io.NewSectionReader(g.content, 0, headerBytes), io.NewSectionReader(g.content, int64(g.dataEnd), g.size-int64(g.dataEnd)))
}

// indexBytes returns the size of indexStream.
func (g *segment) indexBytes() int64 { return headerBytes + g.size - int64(g.dataEnd) }

// writeIndexFile writes and verifies the index file of a segment under a temporary name. It returns the
// segment, closed.
func writeIndexFile(fsys vfs.FS, dir, temporary, name, object string, index io.Reader) (_ *segment, err error) {
	preamble := strings.NewReader(string(appendIndexPreamble(nil, object)))
	if err := writeFile(fsys, fsys.PathJoin(dir, temporary), io.MultiReader(preamble, index)); err != nil {
		return nil, err
	}

	files := newFileCache(fsys, dir)
	defer func() { err = errors.Join(err, files.close()) }()

	g, err := openStored(files, name, temporary, true)
	if err != nil {
		return nil, err
	}

	return g, g.verifyIndex()
}

// writeFile creates and syncs a file. It leaves none after an error.
func writeFile(fsys vfs.FS, path string, content io.Reader) error {
	f, err := fsys.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return err
	}

	_, err = io.CopyBuffer(struct{ io.Writer }{durable.WriteBack(f)}, struct{ io.Reader }{content}, make([]byte, writeBytes))
	if err == nil {
		err = f.Sync()
	}

	if err = errors.Join(err, f.Close()); err != nil {
		return errors.Join(err, fsys.Remove(path))
	}

	return nil
}

// AddIndex durably adds a remote segment to the directory, which must exist. index has the first
// HeaderBytes of the segment's file, and then those from Info.IndexAt. Calls for different segments may
// run concurrently.
func (d *Directory) AddIndex(name string, index io.Reader) error {
	if _, _, ok := parseName(name); !ok {
		return fmt.Errorf("segment %s: %w", name, damaged("file name"))
	}

	temporary := indexName(name) + durable.TempSuffix
	if _, err := writeIndexFile(d.FS, d.Dir, temporary, name, "", index); err != nil {
		return err
	}

	return renameDurably(d.FS, d.Dir, temporary, indexName(name))
}

// CopyIndexes is like Copy, but copies only the index of each segment before the last one. It returns
// the bytes that it left out. It copies everything if that segment is plain, since the releases that write
// those cannot read index files.
func (d *Directory) CopyIndexes(to *Directory, last uint64) (omitted int64, err error) {
	files := newFileCache(d.FS, d.Dir)
	defer func() { err = errors.Join(err, files.close()) }()

	all, err := openUpTo(files, last)
	if err != nil || len(all) == 0 {
		return 0, err
	}

	newest := all[len(all)-1]
	if newest.format == plain {
		_, _, err := Copy(d.FS, d.Dir, to.FS, to.Dir, last)

		return 0, err
	}

	if err := durable.MakeDir(to.FS, to.Dir); err != nil {
		return 0, err
	}

	for _, g := range all[:len(all)-1] {
		if err := to.AddIndex(g.name, g.indexStream()); err != nil {
			return 0, err
		}

		omitted += g.size - g.indexBytes()
	}

	if err := copyFile(d.FS, d.Dir, to.FS, to.Dir, newest.name); err != nil {
		return 0, err
	}

	_, err = verifyFile(to.FS, to.Dir, newest.name)

	return omitted, errors.Join(err, durable.SyncDir(to.FS, to.Dir))
}

// openUpTo opens the segments up to the one with record last.
func openUpTo(files *fileCache, last uint64) (all []*segment, err error) {
	names, err := segmentNames(files.fs, files.dir)
	if err != nil {
		return nil, err
	}

	end := uint64(0)
	for i := 0; i < len(names) && end < last; i++ {
		g, err := openSegment(files, names[i])
		if err != nil {
			return nil, err
		}

		all, end = append(all, g), g.last
		if err := checkContiguous(all); err != nil {
			return nil, err
		}
	}

	if end < last {
		return nil, fmt.Errorf("%w: it ends at record %d, before %d", ErrDamaged, end, last)
	}

	return all, nil
}

func renameDurably(fsys vfs.FS, dir, from, to string) error {
	if err := fsys.Rename(fsys.PathJoin(dir, from), fsys.PathJoin(dir, to)); err != nil {
		return err
	}

	return durable.SyncDir(fsys, dir)
}

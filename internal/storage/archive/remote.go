package archive

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
)

// ErrUnavailable means that a record exists in a remote segment, and cannot be read now.
var ErrUnavailable = errors.New("history: a remote record is unavailable")

// errMoved means that a segment became local or remote during a read, which must start again.
var errMoved = errors.New("history: the segment has moved")

// unavailable does not wrap the cause, which could pass for damage to a local file or for an absent record.
func unavailable(cause error) error { return fmt.Errorf("%w: %s", ErrUnavailable, cause.Error()) }

// Remote reads the records of segments of which only the index is local. Its functions are called
// concurrently, and should time out. Either may be nil.
type Remote struct {
	// ReadObject fills b from an offset of the object that holds a copy of a segment's file.
	ReadObject func(object string, b []byte, at int64) error
	// Records visits consecutive records after a sequence, for a segment without such an object. It visits
	// at least one, and should stop after about the given bytes. Instead, it may wait for Store.Fill.
	Records func(after uint64, bytes int, visit func(seq uint64, record []byte) error) error
}

// remoteScanBytes is the size of each read of a remote scan, which amortizes its round trip.
const remoteScanBytes = 512 << 10

// remoteFile presents an index file and its object as the file of the segment.
type remoteFile struct {
	index      indexFile
	object     string
	readObject func(object string, b []byte, at int64) error
}

// ReadAt reads within one section.
func (f *remoteFile) ReadAt(b []byte, at int64) (int, error) {
	if offset, isLocal := f.index.offsetOf(at); isLocal {
		return f.index.file.ReadAt(b, offset)
	}

	if f.object == "" || f.readObject == nil {
		return 0, unavailable(errors.New("the segment has no readable copy of its file"))
	}

	if err := f.readObject(f.object, b, at); err != nil {
		return 0, unavailable(err)
	}

	return len(b), nil
}

// OpenSegment returns the file of a segment, from its object if it is remote. The caller closes it.
func (s *Store) OpenSegment(name string) (io.ReadCloser, error) {
	f, err := s.cfg.FS.Open(s.cfg.FS.PathJoin(s.cfg.Dir, name))
	if !errors.Is(err, fs.ErrNotExist) {
		return f, err
	}

	g := s.segmentNamed(name)
	if g == nil || g.isLocal() {
		return nil, err
	}

	return io.NopCloser(&sectionStream{file: g.content, ends: []int64{headerBytes, int64(g.dataEnd), g.size}}), nil
}

// sectionStream reads a file in large pieces, none of which crosses the end of a section.
type sectionStream struct {
	file   io.ReaderAt
	ends   []int64 // of the sections that are left
	offset int64   // of the next piece
	buf    []byte
	unread []byte // of buf
}

// streamBytes is the size of each read of a whole remote segment.
const streamBytes = 4 << 20

func (s *sectionStream) Read(b []byte) (int, error) {
	if len(s.unread) == 0 {
		if err := s.readPiece(); err != nil {
			return 0, err
		}
	}

	n := copy(b, s.unread)
	s.unread = s.unread[n:]

	return n, nil
}

func (s *sectionStream) readPiece() error {
	if len(s.ends) == 0 {
		return io.EOF
	}

	size := min(streamBytes, s.ends[0]-s.offset)
	if int64(cap(s.buf)) < size {
		s.buf = make([]byte, size)
	}

	if err := readFull(s.file, s.buf[:size], s.offset); err != nil {
		return err
	}

	s.unread = s.buf[:size]
	if s.offset += size; s.offset == s.ends[0] {
		s.ends = s.ends[1:]
	}

	return nil
}

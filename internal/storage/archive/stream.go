package archive

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

const (
	checksumBytes = 4
	// tracePagesMax and filterBytesMax bound what ReadSegment reads before it reaches the footer.
	tracePagesMax  = (tracesMax*SegmentRecordsMax + pageEntriesMin - 1) / pageEntriesMin
	filterBytesMax = tracesMax * SegmentRecordsMax * filterBitsPerTrace / 8
)

// SegmentRange returns the first and last record of the segment with a file name.
func SegmentRange(name string) (first, last uint64, ok bool) { return parseName(name) }

// ReadSegment verifies every byte of a segment file in one pass and a few MiB of memory, and returns
// the journal digest at its end. visit, which may be nil, receives each record and must not retain it.
func ReadSegment(name string, r io.Reader, visit func(seq uint64, record []byte) error) (digest uint64, err error) {
	first, last, ok := parseName(name)
	if !ok || first == 0 || last < first {
		return 0, fmt.Errorf("segment %s: %w", name, damaged("file name"))
	}

	file := &endDetector{Reader: r}
	stream := segmentStream{in: bufio.NewReaderSize(file, scanBufferBytes), first: first, last: last}

	digest, err = stream.read(visit)
	isShortRead := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
	if isShortRead && file.ended {
		err = damaged("truncated")
	}
	if err != nil {
		return 0, fmt.Errorf("segment %s: %w", name, err)
	}

	return digest, nil
}

// endDetector distinguishes the end of a file from an interrupted download, which is no damage.
type endDetector struct {
	io.Reader
	ended bool
}

func (d *endDetector) Read(b []byte) (int, error) {
	n, err := d.Reader.Read(b)
	d.ended = errors.Is(err, io.EOF)

	return n, err
}

// segmentStream reads the sections of a segment in file order.
type segmentStream struct {
	in          *bufio.Reader
	first, last uint64
	offset      uint64
	format      format // once the header is read
}

func (s *segmentStream) read(visit func(seq uint64, record []byte) error) (digest uint64, err error) {
	if err := s.readHeader(); err != nil {
		return 0, err
	}

	if err := s.readRecords(visit); err != nil {
		return 0, err
	}

	for range byTrace + 1 {
		if err := s.readTable(); err != nil {
			return 0, err
		}
	}

	if err := s.readSection("groups", groupsBytes); err != nil {
		return 0, err
	}

	return s.readFilterAndFooter()
}

func (s *segmentStream) take(bytes uint64) ([]byte, error) {
	b := make([]byte, bytes)
	_, err := io.ReadFull(s.in, b)
	s.offset += bytes

	return b, err
}

func (s *segmentStream) readHeader() error {
	b, err := s.take(headerBytes)
	if err != nil {
		return err
	}

	head, err := decodeHeader(b)
	if err == nil && head.first != s.first {
		return damaged("header of another segment")
	}
	s.format = head.format

	return err
}

func (s *segmentStream) readRecords(visit func(seq uint64, record []byte) error) error {
	if visit == nil {
		visit = func(uint64, []byte) error { return nil }
	}

	cursor := newCursor(s.format, s.in, s.first)
	if err := visitRecords(cursor, s.first, s.last, visit); err != nil {
		return err
	}

	bytes, err := cursor.consumed()
	s.offset += bytes

	return err
}

// readTable reads pages while their checksums match, because only the footer has their number. A
// damaged page is taken for the first keys that follow the pages, and fails their checksum.
func (s *segmentStream) readTable() error {
	pages := uint64(0)
	for ; pages < tracePagesMax; pages++ {
		page, err := s.in.Peek(pageBytes)
		if err != nil {
			return err
		}
		if binary.LittleEndian.Uint32(page[pageChecksum:]) != pageSum(page, pages) {
			break
		}

		if _, err := s.in.Discard(pageBytes); err != nil {
			return err
		}
		s.offset += pageBytes
	}

	return s.readSection("index", pages*8+checksumBytes)
}

func (s *segmentStream) readSection(name string, bytes uint64) error {
	b, err := s.take(bytes)
	if err != nil {
		return err
	}

	return checkSection(name, b)
}

func (s *segmentStream) readFilterAndFooter() (digest uint64, err error) {
	footerSize := s.format.footerBytes()

	rest, err := io.ReadAll(io.LimitReader(s.in, int64(filterBytesMax+checksumBytes+footerSize+1)))
	if err != nil {
		return 0, err
	}
	if len(rest) < checksumBytes+footerSize {
		return 0, io.ErrUnexpectedEOF
	}

	footerAt := len(rest) - footerSize
	foot, err := decodeFooter(rest[footerAt:], s.format)
	if err != nil {
		return 0, err
	}

	matchesName := foot.first == s.first && foot.last == s.last
	matchesFile := foot.filterAt == s.offset && foot.valid(s.offset+uint64(len(rest)))
	if !matchesName || !matchesFile {
		return 0, damaged("inconsistent sections")
	}

	return foot.chain, checkSection("filter", rest[:footerAt])
}

// checkSection verifies a section that ends in its checksum.
func checkSection(name string, b []byte) error {
	body := b[:len(b)-checksumBytes]
	if binary.LittleEndian.Uint32(b[len(body):]) != crc32c.Sum(body) {
		return damaged(name)
	}

	return nil
}

package history

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"github.com/bits-and-blooms/bloom/v3"

	"github.com/scrip-engine/scrip/internal/crc32c"
)

const (
	segmentSuffix = ".segment"
	// unfinishedName is the temporary file of Write.
	unfinishedName = "next.new"
)

func segmentName(first, last uint64) string {
	return fmt.Sprintf("%016x-%016x%s", first, last, segmentSuffix)
}

func parseName(name string) (first, last uint64, ok bool) {
	base, found := strings.CutSuffix(name, segmentSuffix)
	if !found {
		return 0, 0, false
	}
	n, err := fmt.Sscanf(base, "%016x-%016x", &first, &last)
	return first, last, err == nil && n == 2 && segmentName(first, last) == name
}

// segment is an opened segment. All fields except filter are immutable.
type segment struct {
	footer
	name        string
	size        int64
	file        file
	chainBefore uint64
	index       [3]table
	records     recordSection
	groups      []uint32           // newest number of each, up to this segment
	filter      *bloom.BloomFilter // nil: it is on disk only
}

// openSegment opens a file and verifies everything but records and pages, which are
// verified when they are read.
func openSegment(all *fileCache, name string) (_ *segment, err error) {
	f := file{all, name, new(atomic.Bool)}
	g := &segment{name: name, file: f}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("segment %s: %w", name, err), all.evict(name))
		}
	}()
	info, err := all.fs.Stat(all.fs.PathJoin(all.dir, name))
	if err != nil {
		return nil, err
	}
	g.size = info.Size()

	if err := g.readHeaderAndFooter(); err != nil {
		return nil, err
	}

	for i, p := range g.tables {
		if g.index[i], err = openTable(f, g.format, p); err != nil {
			return nil, err
		}
	}

	if g.format == compressed {
		g.records = &compressedRecords{
			file: f, index: g.index[bySeq], first: g.first, end: g.dataEnd,
			firstBlocks: &all.firstBlocks, blocks: &all.blocks, decoders: &all.decoders,
		}
	} else {
		g.records = &plainRecords{file: f, index: g.index[bySeq], first: g.first, last: g.last, end: g.dataEnd}
	}

	return g, g.readGroups()
}

func (g *segment) readHeaderAndFooter() error {
	if g.size < headerBytes+footerBytes {
		return damaged("shorter than its header and footer")
	}

	b := make([]byte, headerBytes)
	if err := readFull(g.file, b, 0); err != nil {
		return err
	}

	head, err := decodeHeader(b)
	if err != nil {
		return err
	}
	g.chainBefore = head.chainBefore

	b = make([]byte, head.format.footerBytes())
	if err := readFull(g.file, b, g.size-int64(len(b))); err != nil {
		return err
	}
	if g.footer, err = decodeFooter(b, head.format); err != nil {
		return err
	}

	if head.first != g.first || segmentName(g.first, g.last) != g.name || !g.valid(uint64(g.size)) {
		return damaged("inconsistent sections")
	}

	return nil
}

func (g *segment) readGroups() error {
	b := make([]byte, groupsBytes)
	if err := readFull(g.file, b, int64(g.groupsAt)); err != nil {
		return err
	}
	body := b[:Groups*4]
	if binary.LittleEndian.Uint32(b[len(body):]) != crc32c.Sum(body) {
		return damaged("groups")
	}
	g.groups = make([]uint32, Groups)
	for i := range g.groups {
		g.groups[i] = binary.LittleEndian.Uint32(b[4*i:])
	}
	return nil
}

func readFull(f io.ReaderAt, b []byte, at int64) error {
	if n, err := f.ReadAt(b, at); n != len(b) {
		return errors.Join(err, damaged("short read"))
	}
	return nil
}

// readSection returns a buffered reader of the records between two offsets of a file.
func readSection(f io.ReaderAt, from, to uint64, bufferBytes int) (*bufio.Reader, error) {
	if from < headerBytes || from >= to {
		return nil, damaged("record offset")
	}

	size := int64(to - from)
	bufferBytes = int(min(int64(bufferBytes), size+blockHeaderBytes)) // a header must fit

	return bufio.NewReaderSize(io.NewSectionReader(f, int64(from), size), bufferBytes), nil
}

func (g *segment) filterBytes() int64 { return int64(g.filterWords) * 8 }

func (g *segment) loadFilter() error {
	if g.filterWords == 0 {
		return nil
	}
	b := make([]byte, g.filterBytes()+4)
	if err := readFull(g.file, b, int64(g.filterAt)); err != nil {
		return err
	}
	body := b[:len(b)-4]
	if binary.LittleEndian.Uint32(b[len(body):]) != crc32c.Sum(body) {
		return fmt.Errorf("segment %s: %w", g.name, damaged("filter"))
	}
	words := make([]uint64, g.filterWords)
	for i := range words {
		words[i] = binary.LittleEndian.Uint64(b[8*i:])
	}
	g.filter = bloom.From(words, uint(g.filterHashes))
	return nil
}

// mayContain reports false when no record of the segment has the trace.
func (g *segment) mayContain(trace uint64) bool {
	if g.filter == nil {
		return g.tables[byTrace].entries > 0
	}
	var b [8]byte
	binary.LittleEndian.PutUint64(b[:], trace)
	return g.filter.Test(b[:])
}

// memory is what the segment keeps in memory, in bytes.
func (g *segment) memory() (n int64) {
	for i := range g.index {
		n += g.index[i].memory()
	}
	if g.filter != nil {
		n += g.filterBytes()
	}
	return n + int64(len(g.groups))*4
}

// lookup appends the newest record under key that satisfies match, which may be nil. seqOf extracts
// the sequence needed to verify the checksum.
func (g *segment) lookup(dst []byte, index int, key uint64, seqOf func([]byte) uint64, match func([]byte) bool) ([]byte, error) {
	references, err := g.index[index].find(key, make([]uint32, 0, 8))
	if err != nil {
		return dst, fmt.Errorf("segment %s: %w", g.name, err)
	}
	for i := len(references) - 1; i >= 0; i-- {
		out, err := g.records.byReference(dst, references[i], seqOf)
		if err != nil {
			return dst, fmt.Errorf("segment %s: %w", g.name, err)
		}
		if match == nil || match(out[len(dst):]) {
			return out, nil
		}
	}
	return dst, ErrNotFound
}

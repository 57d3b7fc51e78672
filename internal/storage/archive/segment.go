package archive

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"sync/atomic"

	"github.com/bits-and-blooms/bloom/v3"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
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

// segmentOf returns the segment that a file holds, whole or as an index.
func segmentOf(file string) (name string, ok bool) {
	name = file
	if base, isIndex := strings.CutSuffix(file, indexSuffix); isIndex {
		name = base + segmentSuffix
	}

	_, _, ok = parseName(name)
	if !ok {
		return "", false
	}

	return name, true
}

// segment is an opened segment. All fields except filter are immutable.
type segment struct {
	footer
	name        string
	size        int64       // with its records, wherever they are
	content     io.ReaderAt // reads those bytes
	file        file        // its own, or its index file
	fileBytes   int64
	object      string // holds a copy of a remote segment's file, or is empty
	chainBefore uint64
	index       [3]table
	records     recordSection
	groups      []uint32           // newest number of each, up to this segment
	filter      *bloom.BloomFilter // nil: it is on disk only
}

// isLocal reports whether the segment's records are in the directory.
func (g *segment) isLocal() bool { return g.file.name == g.name }

// openSegment opens a segment's file, or else its index file. It verifies everything but records and
// pages, which are verified when they are read.
func openSegment(all *fileCache, name string) (*segment, error) {
	stored := storedName(all.fs, all.dir, name)

	return openStored(all, name, stored, stored != name)
}

// storedName returns the name of a segment's index file if it has only that, and otherwise its own.
func storedName(fsys vfs.FS, dir, name string) string {
	if _, err := fsys.Stat(fsys.PathJoin(dir, name)); !errors.Is(err, fs.ErrNotExist) {
		return name
	}

	if _, err := fsys.Stat(fsys.PathJoin(dir, indexName(name))); errors.Is(err, fs.ErrNotExist) {
		return name
	}

	return indexName(name)
}

// openStored opens a segment from a file with any name.
func openStored(all *fileCache, name, stored string, isIndex bool) (_ *segment, err error) {
	g := &segment{name: name, file: file{all, stored, new(atomic.Bool), new(atomic.Bool)}}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("segment %s: %w", name, err), all.evict(stored))
		}
	}()

	if err := g.openContent(isIndex); err != nil {
		return nil, err
	}

	head, foot, err := readHeaderAndFooter(g.content, g.size)
	if err != nil {
		return nil, err
	}

	g.footer, g.chainBefore = foot, head.chainBefore
	if head.first != g.first || segmentName(g.first, g.last) != g.name || !g.valid(uint64(g.size)) {
		return nil, damaged("inconsistent sections")
	}

	for i, p := range g.tables {
		if g.index[i], err = openTable(g.content, g.format, p); err != nil {
			return nil, err
		}
	}

	g.records = g.openRecords(isIndex)

	return g, g.readGroups()
}

func (g *segment) openContent(isIndex bool) error {
	all := g.file.files

	info, err := all.fs.Stat(all.fs.PathJoin(all.dir, g.file.name))
	if err != nil {
		return err
	}

	g.content, g.size, g.fileBytes = g.file, info.Size(), info.Size()
	if !isIndex {
		return nil
	}

	remote, size, err := openIndexFile(g.file, g.fileBytes)
	if err != nil {
		return err
	}

	g.content, g.size, g.object = remote, size, remote.object

	return nil
}

func (g *segment) openRecords(isRemote bool) recordSection {
	all, index := g.file.files, g.index[bySeq]

	scanBytes := scanBufferBytes
	if isRemote {
		scanBytes = remoteScanBytes
	}

	hasObject := g.object != "" && all.remote.ReadObject != nil

	switch {
	case isRemote && !hasObject:
		return &remoteRecords{
			fetch: all.remote.Records, format: g.format, index: index, first: g.first, last: g.last,
			blocks: &all.blocks, moved: g.file.moved,
		}
	case g.format == compressed:
		return &compressedRecords{
			file: g.content, index: index, first: g.first, end: g.dataEnd, scanBytes: scanBytes,
			firstBlocks: &all.firstBlocks, blocks: &all.blocks, decoders: &all.decoders,
		}
	default:
		return &plainRecords{file: g.content, index: index, first: g.first, last: g.last, end: g.dataEnd, scanBytes: scanBytes}
	}
}

// readHeaderAndFooter reads the two ends of a file.
func readHeaderAndFooter(f io.ReaderAt, size int64) (head header, foot footer, err error) {
	if size < headerBytes+footerBytes {
		return head, foot, damaged("shorter than its header and footer")
	}

	b := make([]byte, headerBytes)
	if err := readFull(f, b, 0); err != nil {
		return head, foot, err
	}

	if head, err = decodeHeader(b); err != nil {
		return head, foot, err
	}

	b = make([]byte, head.format.footerBytes())
	if err := readFull(f, b, size-int64(len(b))); err != nil {
		return head, foot, err
	}

	foot, err = decodeFooter(b, head.format)

	return head, foot, err
}

func (g *segment) readGroups() error {
	b := make([]byte, groupsBytes)
	if err := readFull(g.content, b, int64(g.groupsAt)); err != nil {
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
	n, err := f.ReadAt(b, at)
	if n == len(b) {
		return nil
	}

	if errors.Is(err, ErrUnavailable) || errors.Is(err, errMoved) {
		return err
	}

	return errors.Join(err, damaged("short read"))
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
	if err := readFull(g.content, b, int64(g.filterAt)); err != nil {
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

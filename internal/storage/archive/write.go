package archive

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/bits-and-blooms/bloom/v3"
	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const (
	// tracesMax bounds the traces of one record.
	tracesMax = 2
	// filterBitsPerTrace and filterHashes give one false positive in 2,200: Bloom,
	// Communications of the ACM, 1970; k = m/n ln 2.
	filterBitsPerTrace = 16
	filterHashes       = 11
	writeBytes         = 256 << 10
	// bytesPerSync bounds unsynced data. One large sync would stall the log's syncs and could
	// trigger the disk watchdog.
	bytesPerSync = 1 << 20
)

// Entry is a record and its lookup keys.
type Entry struct {
	Record []byte // not empty, at most RecordBytesMax; the writer copies it
	Stamp  int64
	Group  uint16            // below Groups
	Number uint32            // above every earlier one of the group
	Traces [tracesMax]uint64 // 0 for none
	Chain  uint64            // digest of the journal up to this record
}

// Write writes one segment of the records after Durable, until upTo or until it is full. next
// supplies each record. On success they are durable (H1). On error the store is unchanged and the
// caller may retry. Writes must not run concurrently.
func (s *Store) Write(upTo uint64, next func(seq uint64, e *Entry) error) error {
	return s.WritePaced(upTo, next, func() {})
}

// WritePaced is Write for a caller that limits its use of the CPU. It calls rest after each fraction of a
// millisecond of work, also while it builds the indexes.
func (s *Store) WritePaced(upTo uint64, next func(seq uint64, e *Entry) error, rest func()) error {
	first, chain := s.end()
	if upTo < first+1 {
		return fmt.Errorf("history: a segment from %d to %d", first+1, upTo)
	}
	fsys, unfinished := s.cfg.FS, s.cfg.FS.PathJoin(s.cfg.Dir, unfinishedName)
	if err := s.removeUnpublished(first); err != nil {
		return fmt.Errorf("history: %w", err)
	}
	head := header{format: s.nextFormat(), first: first + 1, chainBefore: chain}
	last, err := writeSegment(fsys, unfinished, head, min(upTo, first+SegmentRecordsMax), groupsAfter(*s.segments.Load()), next, rest)
	if err != nil {
		// Free the space, in case the disk is full.
		if gone := fsys.Remove(unfinished); !errors.Is(gone, fs.ErrNotExist) {
			err = errors.Join(err, gone)
		}
		return fmt.Errorf("history: write a segment from %d: %w", first+1, err)
	}
	name := segmentName(first+1, last)
	if err := fsys.Rename(unfinished, fsys.PathJoin(s.cfg.Dir, name)); err != nil {
		return fmt.Errorf("history: %w", err)
	}
	if err := s.install(name); err != nil {
		// A retry may end at another record and would overlap this segment.
		return fmt.Errorf("history: %w", errors.Join(err, durable.Remove(fsys, s.cfg.Dir, name)))
	}
	return nil
}

func (s *Store) nextFormat() format {
	if s.cfg.Compress != nil && s.cfg.Compress() {
		return compressed
	}

	return plain
}

// install syncs the directory and publishes a renamed segment.
func (s *Store) install(name string) error {
	if err := durable.SyncDir(s.cfg.FS, s.cfg.Dir); err != nil {
		return err
	}
	g, err := openSegment(s.files, name)
	if err != nil {
		return err
	}
	return s.add(g)
}

// output buffers the bytes of a new segment.
type output struct {
	file    vfs.File
	buf     []byte
	written uint64
}

// offset returns the offset of the next byte.
func (o *output) offset() uint64 { return o.written + uint64(len(o.buf)) }

// flush writes the buffer. The file may modify it but does not retain it.
func (o *output) flush() error {
	o.written += uint64(len(o.buf))
	_, err := o.file.Write(o.buf)
	o.buf = o.buf[:0]

	return err
}

type writer struct {
	out     output
	records recordEncoder
	foot    footer
	entries [3][]entry
	groups  []uint32

	rest func() // see Store.WritePaced
	work int    // since the last rest
}

// Work is counted in comparisons of index entries, of which about 10,000 take 100 µs.
const (
	workPerRest   = 10_000
	workPerRecord = 400
	workPerEntry  = 10
)

func (w *writer) spend(work int) {
	if w.work += work; w.work >= workPerRest {
		w.work = 0
		w.rest()
	}
}

// presizedRecordsMax is what a segment holds at 256 bytes a record.
const presizedRecordsMax = SegmentBytesMax / 256

// writeSegment writes the records from head.first up to last, or until the segment is full. Both
// formats are full at the same record, so a repair or a peer can rewrite a segment in either.
func writeSegment(fsys vfs.FS, path string, head header, last uint64, groups []uint32, next func(uint64, *Entry) error, rest func()) (end uint64, err error) {
	f, err := fsys.Create(path, vfs.WriteCategoryUnspecified)
	if err != nil {
		return 0, err
	}
	f = vfs.NewSyncingFile(f, vfs.SyncingFileOptions{BytesPerSync: bytesPerSync, NoSyncOnClose: true})
	defer func() { err = errors.Join(err, f.Close()) }()

	w := &writer{
		out:     output{file: f, buf: head.append(make([]byte, 0, writeBytes+RecordBytesMax))},
		records: newRecordEncoder(head.format, head.first),
		foot:    footer{format: head.format, first: head.first, plainEnd: headerBytes, filterHashes: filterHashes},
		groups:  groups,
		rest:    rest,
	}

	// Growing the indexes by appending would allocate five times their size.
	records := min(last-head.first+1, presizedRecordsMax)
	w.entries[byID], w.entries[byTrace] = make([]entry, 0, records), make([]entry, 0, records)

	var e Entry

	for seq := head.first; seq <= last && w.foot.plainEnd <= SegmentBytesMax; seq++ {
		e = Entry{}
		if err := next(seq, &e); err != nil {
			return 0, err
		}
		if err := w.record(seq, &e); err != nil {
			return 0, err
		}
		w.spend(workPerRecord)
	}

	if err := w.finish(); err != nil {
		return 0, err
	}

	return w.foot.last, f.Sync()
}

func (w *writer) record(seq uint64, e *Entry) error {
	if len(e.Record) == 0 || len(e.Record) > RecordBytesMax {
		return fmt.Errorf("record %d of %d bytes", seq, len(e.Record))
	}
	if e.Group >= Groups || e.Number <= w.groups[e.Group] {
		return fmt.Errorf("record %d is number %d of group %d", seq, e.Number, e.Group)
	}

	reference, err := w.records.add(&w.out, seq, w.foot.plainEnd, e.Record)
	if err != nil {
		return err
	}

	w.groups[e.Group] = e.Number
	w.entries[byID] = append(w.entries[byID], entry{idKey(e.Group, e.Number), reference})
	for _, t := range e.Traces {
		if t != 0 {
			w.entries[byTrace] = append(w.entries[byTrace], entry{t, reference})
		}
	}

	if seq == w.foot.first {
		w.foot.firstStamp = e.Stamp
	}
	w.foot.last, w.foot.lastStamp, w.foot.chain = seq, e.Stamp, e.Chain
	w.foot.plainEnd += frameBytes + uint64(len(e.Record))

	if len(w.out.buf) < writeBytes {
		return nil
	}

	return w.out.flush()
}

// finish ends the records, and writes the indexes, the filter and the footer.
func (w *writer) finish() (err error) {
	if w.entries[bySeq], err = w.records.finish(&w.out); err != nil {
		return err
	}
	w.foot.dataEnd = w.out.offset()

	filter := w.makeFilter()
	for i := range w.entries {
		if err := w.writeTable(i); err != nil {
			return err
		}
	}

	w.foot.groupsAt = w.out.offset()
	groups := make([]byte, 0, groupsBytes)
	for _, n := range w.groups {
		groups = binary.LittleEndian.AppendUint32(groups, n)
	}
	w.appendSection(groups)

	w.foot.filterAt, w.foot.filterWords = w.out.offset(), uint64(len(filter))
	words := make([]byte, 0, 8*len(filter))
	for _, word := range filter {
		words = binary.LittleEndian.AppendUint64(words, word)
	}
	w.appendSection(words)

	w.out.buf = w.foot.append(w.out.buf)

	return w.out.flush()
}

func (w *writer) writeTable(i int) error {
	at, entries := w.out.offset(), w.entries[i]
	w.entries[i] = nil

	slices.SortFunc(entries, func(a, b entry) int {
		w.spend(1)

		if a.key != b.key {
			return cmp.Compare(a.key, b.key)
		}

		return cmp.Compare(a.value, b.value)
	})

	var pages uint64
	w.out.buf, pages = appendTable(w.out.buf, w.foot.format, entries)
	w.foot.tables[i] = tableExtent{at: at, entries: uint64(len(entries)), firstKeys: at + pages*pageBytes}

	return w.out.flush()
}

// appendSection appends a section and its checksum.
func (w *writer) appendSection(body []byte) {
	w.out.buf = append(w.out.buf, body...)
	w.out.buf = binary.LittleEndian.AppendUint32(w.out.buf, crc32c.Sum(body))
}

func idKey(group uint16, number uint32) uint64 { return uint64(group)<<32 | uint64(number) }

// makeFilter is the words of a Bloom filter over the traces.
func (w *writer) makeFilter() []uint64 {
	traces := w.entries[byTrace]
	if len(traces) == 0 {
		return nil
	}
	words := make([]uint64, (len(traces)*filterBitsPerTrace+63)/64)
	filter := bloom.From(words, filterHashes)
	var b [8]byte
	for _, e := range traces {
		binary.LittleEndian.PutUint64(b[:], e.key)
		filter.Add(b[:])
		w.spend(workPerEntry)
	}
	return words
}

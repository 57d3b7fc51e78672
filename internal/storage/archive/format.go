package archive

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A segment is little-endian and uses CRC-32C:
//
//	header   "SCHS" | version u16 | 0 u16 | first u64 | digest before u64 | CRC u32
//	records  plain: frames of length u32 | CRC of sequence and record u32 | record
//	         compressed: blocks; see block.go
//	indexes  by sequence, by ID, by trace; see table.go
//	groups   highest number so far in each group u32 ×4096 | CRC u32
//	filter   words u64 … | CRC u32
//	footer   see below | CRC u32
//
// The file name holds the first and last sequence.
const (
	magic       = "SCHS"
	headerBytes = 28
	frameBytes  = 8
	footerBytes = 4 + 8*(6+3*tableFields+4) + 4
	tableFields = 3
)

// format is the version in a segment's header.
type format uint16

const (
	plain      format = 1
	compressed format = 2 // unknown to v1.6.0 and earlier
)

// footerBytes returns the size of the footer, to which the compressed format adds plainEnd.
func (f format) footerBytes() int {
	if f == compressed {
		return footerBytes + 8
	}

	return footerBytes
}

// Bounds of a segment.
const (
	// SegmentRecordsMax limits the writer's index memory to 36 MiB.
	SegmentRecordsMax = 1 << 20
	// SegmentBytesMax bounds a segment's record data before compression, so that it is quick to copy.
	SegmentBytesMax = 512 << 20
	// RecordBytesMax bounds one record, far above what a journal writes.
	RecordBytesMax = 1 << 20
	// Groups is the number of ID groups. Numbers ascend within a group, so each segment's maximum
	// locates an ID.
	Groups      = 4096
	groupsBytes = Groups*4 + 4
)

// Read errors. All except ErrNotFound indicate a storage problem.
var (
	ErrNotFound = errors.New("history: no such record")
	ErrDamaged  = errors.New("history: damaged")
	ErrClosed   = errors.New("history: closed")
)

func damaged(detail string) error { return fmt.Errorf("%w: %s", ErrDamaged, detail) }

// header starts a segment.
type header struct {
	format      format
	first       uint64
	chainBefore uint64
}

func (h header) append(dst []byte) []byte {
	le := binary.LittleEndian
	at := len(dst)
	dst = le.AppendUint16(le.AppendUint16(append(dst, magic...), uint16(h.format)), 0)
	dst = le.AppendUint64(le.AppendUint64(dst, h.first), h.chainBefore)

	return le.AppendUint32(dst, crc32c.Sum(dst[at:]))
}

func decodeHeader(b []byte) (header, error) {
	le := binary.LittleEndian
	if len(b) != headerBytes || string(b[:4]) != magic || le.Uint16(b[6:]) != 0 {
		return header{}, damaged("header")
	}
	if err := checkSection("header", b); err != nil {
		return header{}, err
	}

	h := header{format: format(le.Uint16(b[4:])), first: le.Uint64(b[8:]), chainBefore: le.Uint64(b[16:])}
	if h.format != plain && h.format != compressed {
		return header{}, damaged(fmt.Sprintf("unknown segment format %d", h.format))
	}

	return h, nil
}

func appendFrame(dst []byte, seq uint64, record []byte) []byte {
	le := binary.LittleEndian
	dst = le.AppendUint32(dst, uint32(len(record)))
	var s [8]byte
	le.PutUint64(s[:], seq)
	dst = le.AppendUint32(dst, crc32c.Sum(s[:], record))
	return append(dst, record...)
}

// frameSize returns the total size of the frame that starts b.
func frameSize(b []byte) (int, error) {
	if len(b) < frameBytes {
		return 0, damaged("record beyond the end")
	}
	n := binary.LittleEndian.Uint32(b)
	if n == 0 || n > RecordBytesMax {
		return 0, damaged("length of a record")
	}
	return frameBytes + int(n), nil
}

// decodeFrame returns the record of a whole frame, which aliases b.
func decodeFrame(b []byte, seq uint64) ([]byte, error) {
	var s [8]byte
	binary.LittleEndian.PutUint64(s[:], seq)
	if binary.LittleEndian.Uint32(b[4:]) != crc32c.Sum(s[:], b[frameBytes:]) {
		return nil, damaged(fmt.Sprintf("record %d", seq))
	}
	return b[frameBytes:], nil
}

// footer locates the sections of a segment.
type footer struct {
	format format // from the header
	// plainEnd is where the records would end in a plain segment.
	plainEnd uint64

	last, chain           uint64 // last sequence and the journal digest up to it
	firstStamp, lastStamp int64
	first, dataEnd        uint64
	tables                [3]tableExtent
	groupsAt              uint64
	filterAt, filterWords uint64
	filterHashes          uint64
}

// tableExtent locates a table's pages and first keys.
type tableExtent struct{ at, entries, firstKeys uint64 }

func (t tableExtent) pages() uint64 { return (t.firstKeys - t.at) / pageBytes }

// Tables of a segment, in the order of the file.
const (
	bySeq = iota
	byID
	byTrace
)

func (f *footer) fields() []*uint64 {
	all := []*uint64{&f.first, &f.last, &f.chain, &f.dataEnd}
	for i := range f.tables {
		t := &f.tables[i]
		all = append(all, &t.at, &t.entries, &t.firstKeys)
	}
	all = append(all, &f.groupsAt, &f.filterAt, &f.filterWords, &f.filterHashes)

	if f.format == compressed {
		all = append(all, &f.plainEnd)
	}

	return all
}

func (f *footer) append(dst []byte) []byte {
	le := binary.LittleEndian
	at := len(dst)
	dst = append(dst, "SCHF"...)
	dst = le.AppendUint64(le.AppendUint64(dst, uint64(f.firstStamp)), uint64(f.lastStamp))
	for _, v := range f.fields() {
		dst = le.AppendUint64(dst, *v)
	}
	return le.AppendUint32(dst, crc32c.Sum(dst[at:]))
}

func decodeFooter(b []byte, of format) (footer, error) {
	f := footer{format: of}
	if len(b) != of.footerBytes() || string(b[:4]) != "SCHF" {
		return f, damaged("footer")
	}
	if err := checkSection("footer", b); err != nil {
		return f, err
	}

	le := binary.LittleEndian
	f.firstStamp, f.lastStamp = int64(le.Uint64(b[4:])), int64(le.Uint64(b[12:]))
	for i, v := range f.fields() {
		*v = le.Uint64(b[20+8*i:])
	}

	if of == plain {
		f.plainEnd = f.dataEnd
	}

	return f, nil
}

// plainEndMax allows for the record that fills a segment.
const plainEndMax = SegmentBytesMax + headerBytes + RecordBytesMax + frameBytes

// valid checks the section layout against the file size, which thereby bounds all allocations.
func (f *footer) valid(size uint64) bool {
	hasRange := f.first != 0 && f.last >= f.first && f.last-f.first < SegmentRecordsMax
	if !hasRange || f.plainEnd > plainEndMax || f.dataEnd > size {
		return false
	}

	at := f.dataEnd
	for i, t := range f.tables {
		if t.at != at || !f.hasValidEntries(i) || !f.hasValidPages(t) {
			return false
		}
		at = t.firstKeys + t.pages()*8 + checksumBytes
	}

	hasGroups := f.groupsAt == at && f.filterAt == at+groupsBytes
	hasFilter := f.filterWords <= size/8 && f.filterHashes <= 64
	end := f.filterAt + f.filterWords*8 + checksumBytes + uint64(f.format.footerBytes())

	return hasGroups && hasFilter && end == size
}

func (f *footer) hasValidEntries(table int) bool {
	entries, records := f.tables[table].entries, f.last-f.first+1

	switch {
	case table == byTrace:
		return entries <= tracesMax*SegmentRecordsMax
	case table == bySeq && f.format == compressed:
		return entries >= 1 && entries <= records
	default:
		return entries == records
	}
}

func (f *footer) hasValidPages(t tableExtent) bool {
	if t.firstKeys != t.at+t.pages()*pageBytes {
		return false
	}

	if f.format == plain {
		return t.pages() == pagesOf(t.entries)
	}

	return t.pages() <= t.entries && t.entries <= t.pages()*pageBytes
}

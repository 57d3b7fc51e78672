package history

import (
	"encoding/binary"
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/crc32c"
)

// A segment is little-endian and uses CRC-32C:
//
//	header   "SCHS" | version u16 | 0 u16 | first u64 | digest before u64 | CRC u32
//	records  each: length u32 | CRC of sequence and record u32 | record
//	indexes  by sequence, by ID, by trace; see table.go
//	groups   highest number so far in each group u32 ×4096 | CRC u32
//	filter   words u64 … | CRC u32
//	footer   see below | CRC u32
//
// The file name holds the first and last sequence.
const (
	magic       = "SCHS"
	version     = 1
	headerBytes = 28
	frameBytes  = 8
	footerBytes = 4 + 8*(6+3*tableFields+4) + 4
	tableFields = 3
)

// Bounds of a segment.
const (
	// SegmentRecordsMax limits the writer's index memory to 36 MiB.
	SegmentRecordsMax = 1 << 20
	// SegmentBytesMax bounds a segment's record data, so that it is quick to copy.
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

func appendHeader(dst []byte, first, chain uint64) []byte {
	le := binary.LittleEndian
	at := len(dst)
	dst = le.AppendUint16(le.AppendUint16(append(dst, magic...), version), 0)
	dst = le.AppendUint64(le.AppendUint64(dst, first), chain)
	return le.AppendUint32(dst, crc32c.Sum(dst[at:]))
}

func decodeHeader(b []byte) (first, chain uint64, err error) {
	le := binary.LittleEndian
	if len(b) != headerBytes || string(b[:4]) != magic || le.Uint16(b[4:]) != version || le.Uint16(b[6:]) != 0 ||
		le.Uint32(b[headerBytes-4:]) != crc32c.Sum(b[:headerBytes-4]) {
		return 0, 0, damaged("header")
	}
	return le.Uint64(b[8:]), le.Uint64(b[16:]), nil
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
	return append(all, &f.groupsAt, &f.filterAt, &f.filterWords, &f.filterHashes)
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

func (f *footer) decode(b []byte) error {
	le := binary.LittleEndian
	if len(b) != footerBytes || string(b[:4]) != "SCHF" || le.Uint32(b[footerBytes-4:]) != crc32c.Sum(b[:footerBytes-4]) {
		return damaged("footer")
	}
	f.firstStamp, f.lastStamp = int64(le.Uint64(b[4:])), int64(le.Uint64(b[12:]))
	for i, v := range f.fields() {
		*v = le.Uint64(b[20+8*i:])
	}
	return nil
}

// valid checks the section layout against the file size, which thereby bounds all allocations.
func (f *footer) valid(size uint64) bool {
	n := f.last - f.first + 1
	if f.first == 0 || f.last < f.first || n > SegmentRecordsMax || f.dataEnd > SegmentBytesMax+headerBytes+RecordBytesMax+frameBytes {
		return false
	}
	at := f.dataEnd
	for i, t := range f.tables {
		limit := uint64(tracesMax * SegmentRecordsMax)
		if t.at != at || t.entries > limit || i != byTrace && t.entries != n || t.firstKeys != at+pagesOf(t.entries)*pageBytes {
			return false
		}
		at = t.firstKeys + pagesOf(t.entries)*8 + 4
	}
	return f.groupsAt == at && f.filterAt == at+groupsBytes && f.filterWords <= size/8 && f.filterHashes <= 64 &&
		f.filterAt+f.filterWords*8+4+footerBytes == size
}

package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/cockroachdb/errors/oserror"
	"github.com/cockroachdb/pebble/v2"
	"github.com/cockroachdb/pebble/v2/batchrepr"
	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/wal"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// Pebble discards an unreadable WAL tail, so the newest file is scanned first. What follows the
// last intact record is one of:
//
//	nothing  the process was stopped or killed
//	torn     power loss before the sync; never acknowledged
//	lost     a later record or the synced mark shows that it was synced
//
// A lost tail is rejected (R1, R12). Pebble itself rejects damage in older files and damage that
// its own offsets reveal.

// logEnd describes the tail of the newest WAL file.
type logEnd struct {
	path       string
	file       uint64            // its number
	intact     int64             // end offset of the last intact record
	next       uint64            // sequence number after that record; 0 if none
	stamp      int64             // replicated time of the last intact entry, Unix ms
	before     int64             // time of earlier data, if the file has no intact entry
	bySnapshot bool              // before is the time of a snapshot
	last       map[uint32]uint64 // last index in the file, by group
	torn       int64             // length of the damaged tail
	lost       bool
}

// readLogEnd returns nil when there is no log yet.
func readLogEnd(fsys vfs.FS, dir string) (*logEnd, error) {
	logs, err := wal.Scan(wal.Dir{FS: fsys, Dirname: dir})
	if oserror.IsNotExist(err) || err == nil && len(logs) == 0 {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	newest := logs[len(logs)-1]
	e := &logEnd{file: uint64(newest.Num), last: make(map[uint32]uint64)}
	_, e.path = newest.SegmentLocation(0)
	r := newest.OpenForRead()
	for {
		record, at, err := r.NextRecord()
		e.intact = at.Physical
		if err != nil {
			// Whatever is wrong with the next record, Pebble will stop there too.
			if cerr := r.Close(); cerr != nil {
				return nil, cerr
			}
			break
		}
		b, err := io.ReadAll(record)
		if err != nil {
			return nil, errors.Join(err, r.Close())
		}
		e.take(b)
	}
	return e, e.readRest(fsys)
}

func (e *logEnd) take(b []byte) {
	h, _ := batchrepr.ReadHeader(b) // the reader has checked that there is one
	e.next = uint64(h.SeqNum) + uint64(h.Count)
	for r := batchrepr.Read(b); ; {
		kind, key, v, ok, err := r.Next()
		if !ok || err != nil {
			return // Pebble will report the error
		}
		if kind != pebble.InternalKeyKindSet || len(key) != keySize || key[4] != kindLog {
			continue
		}
		e.last[binary.BigEndian.Uint32(key)] = indexOf(key)
		e.stamp = max(e.stamp, stampOf(v))
	}
}

// readRest scans for valid chunks after the last intact record.
func (e *logEnd) readRest(fsys vfs.FS) error {
	f, err := fsys.Open(e.path)
	if err != nil {
		return err
	}
	info, err := f.Stat()
	if err != nil {
		return errors.Join(err, f.Close())
	}
	b := make([]byte, max(info.Size()-e.intact, 0))
	if n, err := f.ReadAt(b, e.intact); n < len(b) {
		return errors.Join(fmt.Errorf("read the end of %s: %w", e.path, err), f.Close())
	}
	if err := f.Close(); err != nil {
		return err
	}
	begins := 0
	if left := int(blockBytes - e.intact%blockBytes); left < chunkHeader {
		begins = left // nothing fits into the rest of the block
	}
	if c := e.chunkAt(b, begins); c.ours {
		e.torn = int64(c.end)
	}
	number := binary.LittleEndian.AppendUint32(nil, uint32(e.file))
	for at := 0; ; at++ {
		i := bytes.Index(b[at:], number)
		if i < 0 {
			return nil
		}
		at += i
		c := e.chunkAt(b, at-chunkNumberAt)
		if !c.valid {
			continue
		}
		e.torn = max(e.torn, int64(c.end))
		if n, ok := firstNote(c.data); ok && n.file == e.file && n.next > e.next {
			e.lost = true
		}
	}
}

// Pebble splits WAL records into chunks within 32 KiB blocks:
//
//	crc u32 | size u16 | type u8 | file number u32 | synced offset u64 | data
//
// The CRC covers everything after the size. A new directory's first file uses other types, without
// the synced offset.
const (
	blockBytes    = 32 << 10
	chunkNumberAt = 7
	chunkHeader   = 11
	chunkOffset   = 8
	chunkTypes    = 5 // first of four types: full, first, middle, last
	chunkTypesNew = 9
	chunkTypesEnd = 13
)

// chunk is a candidate WAL chunk.
type chunk struct {
	ours  bool // the header matches this file
	valid bool // the CRC matches too
	end   int
	data  []byte // set only for a record's first chunk
}

// chunkAt parses a chunk in b, which starts after the last intact record.
func (e *logEnd) chunkAt(b []byte, at int) (c chunk) {
	if at < 0 || at+chunkHeader > len(b) {
		return c
	}
	h := b[at:]
	kind, header, end := h[6], chunkHeader, int(binary.LittleEndian.Uint16(h[4:]))
	if kind < chunkTypes || kind >= chunkTypesEnd || binary.LittleEndian.Uint32(h[chunkNumberAt:]) != uint32(e.file) {
		return c
	}
	if kind >= chunkTypesNew {
		header += chunkOffset
	}
	end += header
	c.ours, c.end = true, min(at+end, len(b))
	if int((e.intact+int64(at))%blockBytes)+end > blockBytes || end > len(h) {
		return c
	}
	c.valid = chunkSum(h[6:end]) == binary.LittleEndian.Uint32(h)
	if begins := (kind-chunkTypes)%4 < 2; c.valid && begins {
		c.data = h[header:end]
	}
	return c
}

// chunkSum is Pebble's crc (internal/crc there).
func chunkSum(b []byte) uint32 {
	c := crc32c.Sum(b)
	return (c>>15 | c<<17) + 0xa282ead8
}

// firstNote returns the sync note at the start of a possibly partial record.
func firstNote(b []byte) (syncNote, bool) {
	const at = batchrepr.HeaderLen + 2 // after the kind and length
	if len(b) < at+noteBytes || b[at-2] != byte(pebble.InternalKeyKindLogData) || b[at-1] != noteBytes {
		return syncNote{}, false
	}
	return decodeNote(b[at : at+noteBytes])
}

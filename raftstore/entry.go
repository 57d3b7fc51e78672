package raftstore

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// Log entry format, little endian. It is persistent, so entry_test.go has golden bytes.
//
//	format u8 | kind u8 | count u32 | stamp i64 ms | crc32c u32 | body
//
//	kind 1 commands      body: count × (length u32 | bytes)
//	kind 2 TermStart     body: supported version u32 (count 0)
//	kind 3 RaiseVersion  body: version u32 (count 0); 0 requests a digest (digest.go)
//	kind 4 TurnBack      body: 0 u32 (count 0)
//	kind 5 batches       body: term u64 | batches u32 | batches × (number u64 | commands u32) |
//	                     count × (length u32 | bytes)
//	                     cluster only (forward.go); ignored if logged in another term
//
// The CRC covers the first 14 bytes and the body. Unlike the log value's CRC, it also protects the
// entry across raft and the network.
const (
	entryFormat     = 1
	entryHeaderSize = 1 + 1 + 4 + 8 + 4
	entrySumAt      = entryHeaderSize - 4
	commandOverhead = 4
)

type entryKind uint8

const (
	entryCommands     entryKind = 1
	entryTermStart    entryKind = 2
	entryRaiseVersion entryKind = 3
	entryTurnBack     entryKind = 4
	entryBatches      entryKind = 5
)

// entry is the decoded form. commands point into the encoded bytes.
type entry struct {
	kind     entryKind
	stamp    int64
	version  uint32 // for TermStart and RaiseVersion
	commands [][]byte
	term     uint64 // term in which the batches are valid; 0 for any
	batches  []entryBatch
}

// entryBatch is a run of an entry's commands.
type entryBatch struct {
	number uint64
	count  uint32
}

// appendCommands encodes an entry of the given commands; nil ones were withdrawn
// and are left out.
func appendCommands(dst []byte, stamp int64, count int, commands [][]byte) []byte {
	start := len(dst)
	dst = appendParts(appendEntryHeader(dst, entryCommands, stamp, count), commands)
	putEntrySum(dst[start:])
	return dst
}

// appendParts appends commands with their lengths, and leaves nil ones out.
func appendParts(dst []byte, commands [][]byte) []byte {
	for _, c := range commands {
		if c == nil {
			continue
		}
		dst = binary.LittleEndian.AppendUint32(dst, uint32(len(c)))
		dst = append(dst, c...)
	}
	return dst
}

// appendBatches encodes a cluster entry.
func appendBatches[R any](stamp int64, term uint64, batches []*batch[R]) []byte {
	count, size := 0, entryHeaderSize+8+4
	for _, b := range batches {
		count, size = count+b.live, size+8+4+b.bytes
	}
	dst := appendEntryHeader(make([]byte, 0, size), entryBatches, stamp, count)
	dst = binary.LittleEndian.AppendUint64(dst, term)
	dst = binary.LittleEndian.AppendUint32(dst, uint32(len(batches)))
	for _, b := range batches {
		dst = binary.LittleEndian.AppendUint64(dst, b.submission.number)
		dst = binary.LittleEndian.AppendUint32(dst, uint32(b.live))
	}
	for _, b := range batches {
		dst = appendParts(dst, b.commands)
	}
	putEntrySum(dst)
	return dst
}

// appendControl encodes an entry without commands.
func appendControl(dst []byte, kind entryKind, stamp int64, version uint32) []byte {
	start := len(dst)
	dst = appendEntryHeader(dst, kind, stamp, 0)
	dst = binary.LittleEndian.AppendUint32(dst, version)
	putEntrySum(dst[start:])
	return dst
}

func appendEntryHeader(dst []byte, kind entryKind, stamp int64, count int) []byte {
	dst = append(dst, entryFormat, byte(kind))
	dst = binary.LittleEndian.AppendUint32(dst, uint32(count))
	dst = binary.LittleEndian.AppendUint64(dst, uint64(stamp))
	return append(dst, 0, 0, 0, 0) // checksum placeholder
}

func putEntrySum(b []byte) { crc32c.Put(b[entrySumAt:], b[:entrySumAt], b[entryHeaderSize:]) }

// decode fills e from b, reusing e.commands. An error is fatal for a committed entry (R6).
func (e *entry) decode(b []byte) error {
	e.commands, e.batches, e.term = e.commands[:0], e.batches[:0], 0
	if len(b) < entryHeaderSize {
		return fmt.Errorf("%w: entry of %d bytes is shorter than its header", ErrCorrupt, len(b))
	}
	if got, want := crc32c.Sum(b[:entrySumAt], b[entryHeaderSize:]), binary.LittleEndian.Uint32(b[entrySumAt:]); got != want {
		return fmt.Errorf("%w: entry has checksum %08x, want %08x", ErrCorrupt, got, want)
	}
	if b[0] != entryFormat {
		return fmt.Errorf("%w: entry format %d, this binary supports %d", ErrBinaryTooOld, b[0], entryFormat)
	}
	e.kind = entryKind(b[1])
	count := binary.LittleEndian.Uint32(b[2:])
	e.stamp = int64(binary.LittleEndian.Uint64(b[6:]))
	body := b[entryHeaderSize:]
	switch e.kind {
	case entryCommands:
		return e.decodeCommands(count, body)
	case entryBatches:
		return e.decodeBatches(count, body)
	case entryTermStart, entryRaiseVersion, entryTurnBack:
		if len(body) != 4 || count != 0 {
			return fmt.Errorf("%w: control entry of kind %d has %d bytes and %d commands", ErrCorrupt, e.kind, len(body), count)
		}
		e.version = binary.LittleEndian.Uint32(body)
		return nil
	default:
		return fmt.Errorf("%w: entry kind %d", ErrBinaryTooOld, e.kind)
	}
}

func (e *entry) decodeCommands(count uint32, body []byte) error {
	if uint64(count)*commandOverhead > uint64(len(body)) {
		return fmt.Errorf("%w: %d commands in %d bytes", ErrCorrupt, count, len(body))
	}
	for i := range count {
		if len(body) < commandOverhead {
			return fmt.Errorf("%w: command %d has no length", ErrCorrupt, i)
		}
		n := binary.LittleEndian.Uint32(body)
		body = body[commandOverhead:]
		if uint64(n) > uint64(len(body)) {
			return fmt.Errorf("%w: command %d of %d bytes, %d left", ErrCorrupt, i, n, len(body))
		}
		e.commands = append(e.commands, body[:n:n])
		body = body[n:]
	}
	if len(body) != 0 {
		return fmt.Errorf("%w: %d bytes after the last command", ErrCorrupt, len(body))
	}
	return nil
}

func (e *entry) decodeBatches(count uint32, body []byte) error {
	r := binread.New(body)
	e.term = r.U64()
	n := r.U32()
	if uint64(n)*(8+4) > uint64(r.Len()) {
		return fmt.Errorf("%w: %d batches in %d bytes", ErrCorrupt, n, r.Len())
	}
	all := uint64(0)
	for range n {
		b := entryBatch{r.U64(), r.U32()}
		e.batches = append(e.batches, b)
		all += uint64(b.count)
	}
	if !r.Ok() || e.term == 0 || all != uint64(count) {
		return fmt.Errorf("%w: batches of %d commands in an entry of %d, term %d", ErrCorrupt, all, count, e.term)
	}
	return e.decodeCommands(count, r.Rest())
}

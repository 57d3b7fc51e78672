package views

import (
	"github.com/scrip-engine/scrip/internal/journal"
)

// encodedSource is optionally implemented by a Source, to let the follower read records without
// an allocation or an archive lookup for each.
type encodedSource interface {
	// AppendEncoded appends an encoded record to dst, or nothing if it is not in memory.
	AppendEncoded(dst []byte, seq uint64) []byte
	// ScanArchive visits the archived records from seq on, until visit returns false or a read fails.
	ScanArchive(seq uint64, visit func(encoded []byte) bool)
}

// readAheadBytes is how much of the archive a journalReader buffers.
const readAheadBytes = 512 << 10

// journalReader reads consecutive records into a reused buffer.
type journalReader struct {
	src     Source
	first   uint64 // sequence of the first record in data
	data    []byte
	offsets []int // record first+i is data[offsets[i]:offsets[i+1]]
}

// read is like Source.Record, but rec is valid only until the next call.
func (r *journalReader) read(seq uint64, rec *journal.Record) bool {
	if src, ok := r.src.(encodedSource); ok && !r.holds(seq) {
		r.fill(src, seq)
	}
	if !r.holds(seq) {
		return r.src.Record(seq, rec)
	}
	i := seq - r.first
	return journal.DecodeRecord(r.data[r.offsets[i]:r.offsets[i+1]], rec) == nil
}

func (r *journalReader) holds(seq uint64) bool {
	return seq >= r.first && seq-r.first+1 < uint64(len(r.offsets))
}

func (r *journalReader) fill(src encodedSource, seq uint64) {
	r.first, r.offsets = seq, append(r.offsets[:0], 0)
	r.data = src.AppendEncoded(r.data[:0], seq)
	if len(r.data) > 0 {
		r.offsets = append(r.offsets, len(r.data))
		return
	}
	src.ScanArchive(seq, func(encoded []byte) bool {
		r.data = append(r.data, encoded...)
		r.offsets = append(r.offsets, len(r.data))
		return len(r.data) < readAheadBytes
	})
}

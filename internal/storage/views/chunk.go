package views

import (
	"cmp"
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// chunkRuns is the number of runs per chunk, about 100 bytes. The partial last chunk is stored in
// the head, so a short list takes one key; a busy list rewrites its head on every commit. Chunk
// boundaries depend only on the run count (V1).
const chunkRuns = 32

// run is one list entry, or all codes issued by one record, with consecutive positions and
// ordinals.
type run struct {
	start int64 // first position, derived from the chunk's key
	count int64
	seq   uint64 // of the record
	stamp int64
	// first is the shard-wide ordinal of the first code or, in a holder's list, the result of
	// packHeld.
	first uint64
}

func (r *run) end() int64 { return r.start + r.count }

// appendTo delta-encodes r against its predecessor. The low bit indicates that count and first
// follow.
func (r *run) appendTo(dst []byte, before *run) []byte {
	codes := r.count != 1 || r.first != 0
	delta := (r.seq - before.seq) << 1
	if codes {
		delta |= 1
	}
	dst = binary.AppendUvarint(dst, delta)
	dst = binary.AppendVarint(dst, r.stamp-before.stamp)
	if codes {
		dst = binary.AppendUvarint(dst, uint64(r.count))
		dst = binary.AppendUvarint(dst, r.first)
	}
	return dst
}

// decodeRuns appends to dst the runs of one chunk, whose first is at start.
func decodeRuns(dst []run, start int64, b []byte) ([]run, error) {
	in := binread.New(b)
	r := run{start: start}
	for n := 0; in.Len() > 0; n++ {
		delta := in.Uvarint()
		r.start += r.count
		r.seq += delta >> 1
		r.stamp += in.Varint()
		r.count, r.first = 1, 0
		if delta&1 != 0 {
			r.count, r.first = int64(in.Uvarint()), in.Uvarint()
		}
		if !in.Ok() || n == chunkRuns || r.count < 1 {
			return dst, errFormat
		}
		dst = append(dst, r)
	}
	return dst, nil
}

// head holds a list's length, its marked count and the tail of runs not yet in a chunk. Between
// commits the tail may contain full chunks.
type head struct {
	n, marked int64

	start int64  // position of the tail's first run
	tail  []byte // runs, chunk after chunk
	runs  int    // in the partial chunk
	last  run    // its newest
	full  []cut  // where a full chunk of the tail ends
}

// cut is the end of a chunk within a tail, in bytes and as a position.
type cut struct {
	at  int
	end int64
}

// reset makes h empty and keeps its memory.
func (h *head) reset() { *h = head{tail: h.tail[:0], full: h.full[:0]} }

func (h *head) appendTo(dst []byte) []byte {
	if h.n == 0 {
		return dst
	}
	dst = binary.AppendUvarint(binary.AppendUvarint(dst, uint64(h.n)), uint64(h.marked))
	return append(dst, h.tail...)
}

func (h *head) decode(b []byte) error {
	in := binread.New(b)
	h.reset()
	h.n, h.marked = int64(in.Uvarint()), int64(in.Uvarint())
	if !in.Ok() || h.n < 1 || h.marked < 0 || h.marked > h.n {
		return errFormat
	}
	var few [chunkRuns]run
	runs, err := decodeRuns(few[:0], 0, in.Rest())
	if err != nil || len(runs) == chunkRuns {
		return errFormat
	}
	h.start, h.runs = h.n, len(runs)
	for i := range runs {
		h.start -= runs[i].count
		h.last = runs[i]
		if h.start < 0 {
			return errFormat
		}
	}
	h.tail = append(h.tail, in.Rest()...)
	return nil
}

// add puts a run at the end, and sets its position.
func (h *head) add(r *run) {
	r.start = h.n
	h.tail = r.appendTo(h.tail, &h.last)
	h.n += r.count
	h.last = *r
	if h.runs++; h.runs == chunkRuns {
		h.full = append(h.full, cut{len(h.tail), h.n})
		h.runs, h.last = 0, run{}
	}
}

// chunkAt returns the tail chunk containing pos.
func (h *head) chunkAt(pos int64) (start int64, b []byte) {
	i, _ := slices.BinarySearchFunc(h.full, pos+1, func(c cut, end int64) int { return cmp.Compare(c.end, end) })
	start, from, until := h.start, 0, len(h.tail)
	if i > 0 {
		start, from = h.full[i-1].end, h.full[i-1].at
	}
	if i < len(h.full) {
		until = h.full[i].at
	}
	return start, h.tail[from:until]
}

// tailCapacityMax bounds the buffer that a tail retains after a burst.
const tailCapacityMax = 1 << 10

// spill moves full chunks to their own keys. key is the head's.
func (h *head) spill(key []byte, d *writeBuffer) {
	if len(h.full) == 0 {
		return
	}
	var space [keyBytesMax]byte
	list := append(space[:0], key[:len(key)-1]...)
	from := 0
	for _, c := range h.full {
		d.set(appendAt(list, partEntry, h.start), h.tail[from:c.at])
		from, h.start = c.at, c.end
	}
	if cap(h.tail) > tailCapacityMax {
		h.tail, h.full = slices.Clone(h.tail[from:]), nil
		return
	}
	h.tail = append(h.tail[:0], h.tail[from:]...)
	h.full = h.full[:0]
}

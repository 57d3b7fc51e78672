package tables

import (
	"encoding/binary"
	"io"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

const (
	// batchRows is the number of rows copied per lock acquisition: tens of microseconds, well under
	// the 5 ms that a snapshot may stall Apply.
	batchRows  = 512
	flushBytes = 256 << 10
)

// snapshotWriter buffers the output of a snapshot, so that no lock is held during I/O.
type snapshotWriter struct {
	w   io.Writer
	b   []byte
	n   int64
	err error

	locks     *locks
	batchRows uint32
	hooks     WriteHooks
	version   uint16

	// Of the codes of the current slot.
	ordinals []uint32
	hashes   []uint32
}

func (w *snapshotWriter) hasRetired() bool { return w.version >= snapshotVersionRetired }

func (w *snapshotWriter) hasPublications() bool { return w.version >= snapshotVersionPublications }

func (w *snapshotWriter) u8(v byte)          { w.b = append(w.b, v) }
func (w *snapshotWriter) u16(v uint16)       { w.b = binary.LittleEndian.AppendUint16(w.b, v) }
func (w *snapshotWriter) u32(v uint32)       { w.b = binary.LittleEndian.AppendUint32(w.b, v) }
func (w *snapshotWriter) u64(v uint64)       { w.b = binary.LittleEndian.AppendUint64(w.b, v) }
func (w *snapshotWriter) i64(v int64)        { w.u64(uint64(v)) }
func (w *snapshotWriter) raw(b []byte)       { w.b = append(w.b, b...) }
func (w *snapshotWriter) bytes(b []byte)     { w.b = codec.AppendBytes(w.b, b) }
func (w *snapshotWriter) bool(v bool)        { w.u8(codec.BoolByte(v)) }
func (w *snapshotWriter) varint(v int64)     { w.b = binary.AppendVarint(w.b, v) }
func (w *snapshotWriter) hash(h coupon.Hash) { w.b = codec.AppendHash(w.b, h) }

func (w *snapshotWriter) link(l retired.Link) {
	w.u64(l.Seq)
	w.u64(l.Digest)
}

// flush writes the buffer if it is full or all is set. No lock may be held.
func (w *snapshotWriter) flush(all bool) {
	if w.hooks.AfterRow != nil {
		w.hooks.AfterRow()
	}

	if w.err != nil || len(w.b) == 0 || !all && len(w.b) < flushBytes {
		return
	}

	n, err := w.w.Write(w.b)
	w.n += int64(n)
	w.err = err
	w.b = w.b[:0]
}

func (w *snapshotWriter) section(name string, write func(*snapshotWriter)) {
	write(w)

	if w.hooks.AfterSection != nil {
		w.hooks.AfterSection(name, w.n+int64(len(w.b)))
	}
}

// eachRow calls write for each i < n within a view of the slot, a batch at a time.
func (w *snapshotWriter) eachRow(slot uint16, n uint32, write func(i uint32)) {
	for i := uint32(0); i < n; {
		view := w.locks.viewSlot(slot)
		for end := min(i+w.batchRows, n); i < end; i++ {
			write(i)
		}
		view.Close()

		w.flush(false)
	}
}

// immutableRows writes append-only shared rows. It needs no lock, and taking one would stall
// redemptions.
func (w *snapshotWriter) immutableRows(a *arena.Arena, t *rows, size int) {
	w.u32(t.n)

	for i := uint32(0); i < t.n; i += rowsPerChunk {
		n := min(rowsPerChunk, t.n-i)
		w.raw(a.At(t.chunks[i/rowsPerChunk], int(n)*size))
		w.flush(false)
	}
}

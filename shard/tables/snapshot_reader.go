package tables

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/sys/arena"
)

// snapshotReader reads a snapshot. After an error it returns zeros; a caller that loops checks err.
type snapshotReader struct {
	r       *bufio.Reader
	buf     []byte
	err     error
	version uint16

	// These are verified after the journal is read.
	chain   uint64 // expected journal digest
	codes   uint64 // read so far
	lastUse uint64 // the newest that a code's row points to
}

// newSnapshotReader reads the magic and the version.
func newSnapshotReader(in *bufio.Reader) *snapshotReader {
	r := &snapshotReader{r: in}
	if string(r.raw(len(snapshotMagic))) != snapshotMagic {
		r.fail("magic")
	}

	r.version = r.u16()
	if r.version == 0 || r.version > snapshotVersionGroupings {
		r.fail("version")
	}

	return r
}

func (r *snapshotReader) hasRetired() bool { return r.version >= snapshotVersionRetired }

func (r *snapshotReader) hasPublications() bool { return r.version >= snapshotVersionPublications }

func (r *snapshotReader) fail(detail string) {
	if r.err == nil {
		r.err = fmt.Errorf("snapshot: %s: %w", detail, codec.ErrFormat)
	}
}

// raw returns the next n bytes, good until the next read.
func (r *snapshotReader) raw(n int) []byte {
	if b, err := r.r.Peek(min(n, r.r.Buffered())); r.err == nil && err == nil && len(b) == n {
		_, r.err = r.r.Discard(n) // of what is buffered: never an error
		return b
	}

	if cap(r.buf) < n {
		r.buf = make([]byte, n)
	}

	b := r.buf[:n]
	if r.err != nil {
		clear(b)
		return b
	}

	if _, err := io.ReadFull(r.r, b); err != nil {
		r.err = fmt.Errorf("snapshot: %w: %w", err, codec.ErrFormat)
		clear(b)
	}

	return b
}

func (r *snapshotReader) u8() byte          { return r.raw(1)[0] }
func (r *snapshotReader) u16() uint16       { return binary.LittleEndian.Uint16(r.raw(2)) }
func (r *snapshotReader) u32() uint32       { return binary.LittleEndian.Uint32(r.raw(4)) }
func (r *snapshotReader) u64() uint64       { return binary.LittleEndian.Uint64(r.raw(8)) }
func (r *snapshotReader) i64() int64        { return int64(r.u64()) }
func (r *snapshotReader) hash() coupon.Hash { return codec.HashAt(r.raw(16)) }

func (r *snapshotReader) link() retired.Link { return retired.Link{Seq: r.u64(), Digest: r.u64()} }

func (r *snapshotReader) varint() int64 {
	v, err := binary.ReadVarint(r.r)
	if err != nil {
		r.fail("varint")
	}

	return v
}

func (r *snapshotReader) amount(name string) int64 {
	v := r.i64()
	if money.CheckAmount(v) != nil {
		r.fail(name)
	}

	return v
}

func (r *snapshotReader) bytes(limit int) []byte {
	n, err := binary.ReadUvarint(r.r)

	switch {
	case r.err != nil:
		return nil
	case err != nil:
		r.err = fmt.Errorf("snapshot: length: %w: %w", err, codec.ErrFormat)
		return nil
	case n > uint64(limit):
		r.fail("length")
		return nil
	}

	return r.raw(int(n))
}

func (r *snapshotReader) immutableRows(a *arena.Arena, t *rows, size int) {
	for n := r.u32(); n > 0 && r.err == nil; n-- {
		_, row := t.add(a, size)
		copy(row, r.raw(size))
	}
}

// end returns the first error, and rejects trailing bytes.
func (r *snapshotReader) end() error {
	if r.err != nil {
		return r.err
	}

	if _, err := r.r.ReadByte(); err != io.EOF {
		r.fail("trailing bytes")
	}

	return r.err
}

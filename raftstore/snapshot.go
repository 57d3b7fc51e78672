package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"runtime"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A snapshot file holds a Machine's state at one index, with the metadata needed to resume. Little
// endian:
//
//	header   magic "SCRIPIMG" | format u32 | group u32 | index u64 | term u64 |
//	         configuration index u64 | last stamp i64 ms | active version u32 |
//	         configuration length u32 | configuration | crc32c u32
//	blocks   length u32 (1..64 KiB) | number u32 | crc32c u32 | data
//	trailer  0xffffffff u32 | blocks u32 | data bytes u64 | header's crc32c u32 |
//	         crc32c u32
//
// A block's CRC also covers its length, its number and the header's CRC, which detects reordered
// blocks and leftovers in a recycled file. The trailer repeats the header's CRC for the same
// reason. Only zero padding may follow it; see snapshotspare.go. A verification failure is
// ErrCorrupt, never an empty state (R12).
const (
	snapshotMagic          = "SCRIPIMG"
	snapshotFormat         = 2 // format 1 has no padding and no header CRC in blocks
	snapshotFixedHeader    = 8 + 4 + 4 + 8 + 8 + 8 + 8 + 4 + 4
	snapshotBlockHeader    = 4 + 4 + 4
	snapshotTrailerMark    = 0xffffffff
	snapshotTrailerSize    = 4 + 4 + 8 + 4 + 4
	snapshotConfigBytesMax = 1 << 20

	// snapshotBlockBytesMax is the amount written between yields: about 20 µs of work, against a
	// 100 µs budget for background loops.
	snapshotBlockBytesMax = 64 << 10
)

type snapshotHeader struct {
	Group       uint32
	Index       uint64
	Term        uint64
	ConfigIndex uint64
	Stamp       int64
	Version     uint32
	Config      []byte // raft.EncodeConfiguration

	format uint32 // of the file that it was read from
}

func (h *snapshotHeader) encode() []byte {
	b := make([]byte, 0, snapshotFixedHeader+len(h.Config)+4)
	b = append(b, snapshotMagic...)
	b = binary.LittleEndian.AppendUint32(b, snapshotFormat)
	b = binary.LittleEndian.AppendUint32(b, h.Group)
	b = binary.LittleEndian.AppendUint64(b, h.Index)
	b = binary.LittleEndian.AppendUint64(b, h.Term)
	b = binary.LittleEndian.AppendUint64(b, h.ConfigIndex)
	b = binary.LittleEndian.AppendUint64(b, uint64(h.Stamp))
	b = binary.LittleEndian.AppendUint32(b, h.Version)
	b = binary.LittleEndian.AppendUint32(b, uint32(len(h.Config)))
	b = append(b, h.Config...)
	return binary.LittleEndian.AppendUint32(b, crc32c.Sum(b))
}

// readSnapshotHeader returns the header and its CRC, or ErrBinaryTooOld for a newer format.
func readSnapshotHeader(r io.Reader) (h snapshotHeader, crc uint32, err error) {
	fixed := make([]byte, snapshotFixedHeader)
	if _, err := io.ReadFull(r, fixed); err != nil {
		return h, 0, corruptSnapshot("header", err)
	}
	if string(fixed[:8]) != snapshotMagic {
		return h, 0, fmt.Errorf("%w: snapshot has no magic", ErrCorrupt)
	}
	if f := binary.LittleEndian.Uint32(fixed[8:]); f > snapshotFormat {
		return h, 0, fmt.Errorf("%w: snapshot format %d, this binary supports %d", ErrBinaryTooOld, f, snapshotFormat)
	}
	n := binary.LittleEndian.Uint32(fixed[52:])
	if n > snapshotConfigBytesMax {
		return h, 0, fmt.Errorf("%w: snapshot configuration of %d bytes", ErrCorrupt, n)
	}
	rest := make([]byte, n+4)
	if _, err := io.ReadFull(r, rest); err != nil {
		return h, 0, corruptSnapshot("header", err)
	}
	crc = binary.LittleEndian.Uint32(rest[n:])
	if crc32c.Sum(fixed, rest[:n]) != crc {
		return h, 0, fmt.Errorf("%w: checksum of the snapshot header", ErrCorrupt)
	}
	h = snapshotHeader{
		Group:       binary.LittleEndian.Uint32(fixed[12:]),
		Index:       binary.LittleEndian.Uint64(fixed[16:]),
		Term:        binary.LittleEndian.Uint64(fixed[24:]),
		ConfigIndex: binary.LittleEndian.Uint64(fixed[32:]),
		Stamp:       int64(binary.LittleEndian.Uint64(fixed[40:])),
		Version:     binary.LittleEndian.Uint32(fixed[48:]),
		Config:      rest[:n:n],
		format:      binary.LittleEndian.Uint32(fixed[8:]),
	}
	return h, crc, nil
}

// corruptSnapshot maps EOF to ErrCorrupt and wraps other read errors.
func corruptSnapshot(detail string, err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: snapshot %s is truncated", ErrCorrupt, detail)
	}
	return fmt.Errorf("read snapshot %s: %w", detail, err)
}

// snapshotWriter frames what a Machine writes. After every block it yields.
type snapshotWriter struct {
	w      io.Writer
	block  []byte // block header and data, up to snapshotBlockBytesMax of it
	blocks uint32
	data   uint64
	header uint32 // the header's crc
	seed   []byte // the header's CRC, as the seed of block CRCs
}

func newSnapshotWriter(w io.Writer, h *snapshotHeader) (*snapshotWriter, error) {
	head := h.encode()
	crc := binary.LittleEndian.Uint32(head[len(head)-4:]) // before Write: a vfs.File may scribble on what it is given
	if _, err := w.Write(head); err != nil {
		return nil, err
	}
	return &snapshotWriter{
		w:      w,
		block:  make([]byte, snapshotBlockHeader, snapshotBlockHeader+snapshotBlockBytesMax),
		header: crc,
		seed:   binary.LittleEndian.AppendUint32(nil, crc),
	}, nil
}

func (w *snapshotWriter) Write(p []byte) (int, error) {
	n := len(p)
	for len(p) > 0 {
		room := cap(w.block) - len(w.block)
		take := min(room, len(p))
		w.block = append(w.block, p[:take]...)
		p = p[take:]
		if len(w.block) == cap(w.block) {
			if err := w.flush(); err != nil {
				return n - len(p), err
			}
		}
	}
	return n, nil
}

func (w *snapshotWriter) flush() error {
	n := len(w.block) - snapshotBlockHeader
	if n == 0 {
		return nil
	}
	binary.LittleEndian.PutUint32(w.block, uint32(n))
	binary.LittleEndian.PutUint32(w.block[4:], w.blocks)
	crc32c.Put(w.block[8:], w.seed, w.block[:8], w.block[snapshotBlockHeader:])
	if _, err := w.w.Write(w.block); err != nil {
		return err
	}
	w.blocks++
	w.data += uint64(n)
	w.block = w.block[:snapshotBlockHeader]
	runtime.Gosched()
	return nil
}

// finish writes the last block and the trailer.
func (w *snapshotWriter) finish() error {
	if err := w.flush(); err != nil {
		return err
	}
	t := make([]byte, 0, snapshotTrailerSize)
	t = binary.LittleEndian.AppendUint32(t, snapshotTrailerMark)
	t = binary.LittleEndian.AppendUint32(t, w.blocks)
	t = binary.LittleEndian.AppendUint64(t, w.data)
	t = binary.LittleEndian.AppendUint32(t, w.header)
	t = binary.LittleEndian.AppendUint32(t, crc32c.Sum(t))
	_, err := w.w.Write(t)
	return err
}

// snapshotReader verifies a snapshot's data block by block. It returns io.EOF only after a valid
// trailer.
type snapshotReader struct {
	r      io.Reader
	header uint32
	seed   []byte // nil in format 1
	buf    []byte
	left   []byte
	blocks uint32
	data   uint64
	done   bool
}

// openSnapshot reads the header and returns a reader for the data.
func openSnapshot(r io.Reader) (snapshotHeader, *snapshotReader, error) {
	h, crc, err := readSnapshotHeader(r)
	if err != nil {
		return h, nil, err
	}
	body := &snapshotReader{r: r, header: crc, buf: make([]byte, snapshotBlockHeader+snapshotBlockBytesMax)}
	if h.format > 1 {
		body.seed = binary.LittleEndian.AppendUint32(nil, crc)
	}
	return h, body, nil
}

func (r *snapshotReader) Read(p []byte) (int, error) {
	for len(r.left) == 0 {
		if r.done {
			return 0, io.EOF
		}
		if err := r.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, r.left)
	r.left = r.left[n:]
	return n, nil
}

func (r *snapshotReader) next() error {
	head := r.buf[:snapshotBlockHeader]
	if _, err := io.ReadFull(r.r, head); err != nil {
		return corruptSnapshot("block header", err)
	}
	n := binary.LittleEndian.Uint32(head)
	if n == snapshotTrailerMark {
		return r.trailer(head)
	}
	if n == 0 || n > snapshotBlockBytesMax || binary.LittleEndian.Uint32(head[4:]) != r.blocks {
		return fmt.Errorf("%w: snapshot block %d declares %d bytes", ErrCorrupt, r.blocks, n)
	}
	data := r.buf[snapshotBlockHeader : snapshotBlockHeader+n]
	if _, err := io.ReadFull(r.r, data); err != nil {
		return corruptSnapshot("block", err)
	}
	if crc32c.Sum(r.seed, head[:8], data) != binary.LittleEndian.Uint32(head[8:]) {
		return fmt.Errorf("%w: checksum of snapshot block %d", ErrCorrupt, r.blocks)
	}
	r.blocks++
	r.data += uint64(n)
	r.left = data
	return nil
}

func (r *snapshotReader) trailer(head []byte) error {
	t := make([]byte, snapshotTrailerSize)
	copy(t, head)
	if _, err := io.ReadFull(r.r, t[snapshotBlockHeader:]); err != nil {
		return corruptSnapshot("trailer", err)
	}
	u32 := binary.LittleEndian.Uint32
	if crc32c.Sum(t[:20]) != u32(t[20:]) || u32(t[4:]) != r.blocks || binary.LittleEndian.Uint64(t[8:]) != r.data || u32(t[16:]) != r.header {
		return fmt.Errorf("%w: snapshot trailer does not match the snapshot", ErrCorrupt)
	}
	if err := r.rest(); err != nil {
		return err
	}
	r.done = true
	return nil
}

// rest checks that only zeros follow the trailer.
func (r *snapshotReader) rest() error {
	for {
		n, err := r.r.Read(r.buf)
		if len(bytes.TrimLeft(r.buf[:n], "\x00")) > 0 {
			return fmt.Errorf("%w: unexpected data after the snapshot trailer", ErrCorrupt)
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("read past the snapshot trailer: %w", err)
		}
	}
}

func verifySnapshot(r io.Reader) (snapshotHeader, error) {
	h, body, err := openSnapshot(r)
	if err != nil {
		return h, err
	}
	_, err = io.Copy(io.Discard, body)
	return h, err
}

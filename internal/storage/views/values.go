package views

import (
	"encoding/binary"
	"errors"
	"math/bits"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// errFormat indicates a corrupt store (V6).
var errFormat = errors.New("views: malformed value")

// finishDecode returns errFormat after a decoding error or if bytes remain.
func finishDecode(r *binread.Reader) error {
	if r.End() != "" {
		return errFormat
	}
	return nil
}

// watermark is the indexed position in a shard's journal.
type watermark struct {
	seq   uint64
	stamp int64
	codes uint64 // issued by the records covered: the next shard-wide ordinal
	check uint64 // hash of the record at seq, to detect divergence
}

func (w *watermark) appendTo(dst []byte) []byte {
	dst = binary.AppendUvarint(dst, w.seq)
	dst = binary.AppendVarint(dst, w.stamp)
	dst = binary.AppendUvarint(dst, w.codes)
	return binary.AppendUvarint(dst, w.check)
}

func (w *watermark) decode(b []byte) error {
	in := binread.New(b)
	*w = watermark{in.Uvarint(), in.Varint(), in.Uvarint(), in.Uvarint()}
	return finishDecode(&in)
}

// packHeld encodes a code for a holder's list.
func packHeld(campaign uint32, p Place) uint64 {
	return uint64(campaign)<<32 | uint64(p.Slot)<<20 | uint64(p.Ordinal)
}

func unpackHeld(v uint64) (campaign uint32, p Place) {
	return uint32(v >> 32), Place{uint16(v >> 20 & (coupon.Slots - 1)), uint32(v & (1<<20 - 1))}
}

// sum counts the marks in a range of positions.
type sum struct{ marked int64 }

func (s *sum) appendTo(dst []byte) []byte {
	if s.marked == 0 {
		return dst
	}
	return binary.AppendUvarint(dst, uint64(s.marked))
}

func (s *sum) decode(b []byte) error {
	in := binread.New(b)
	s.marked = int64(in.Uvarint())
	if s.marked < 0 || s.marked > 1<<topShift {
		return errFormat
	}
	return finishDecode(&in)
}

// block has one bit for each of blockPositions positions: set is marked.
type block struct{ words [blockPositions / 64]uint64 }

const (
	// A search scans the whole top level (200 keys for 100 million entries) and 32 keys of each
	// lower level.
	topShift   = 19
	superShift = 14
	blockShift = 9

	blockPositions = 1 << blockShift

	blockBits = 1 // followed by the bitmap, without trailing zero bytes
	blockFull = 2
)

func (b *block) count() (n int64) {
	for _, w := range b.words {
		n += int64(bits.OnesCount64(w))
	}
	return n
}

func (b *block) has(bit int64) bool { return b.words[bit/64]>>(bit%64)&1 == 1 }

// appendTo encodes a full block as one byte; a deleted campaign has thousands.
func (b *block) appendTo(dst []byte) []byte {
	switch b.count() {
	case 0:
		return dst
	case blockPositions:
		return append(dst, blockFull)
	}
	dst = append(dst, blockBits)
	for _, w := range b.words {
		dst = binary.LittleEndian.AppendUint64(dst, w)
	}
	for dst[len(dst)-1] == 0 {
		dst = dst[:len(dst)-1]
	}
	return dst
}

func (b *block) decode(v []byte) error {
	*b = block{}
	switch {
	case len(v) == 1 && v[0] == blockFull:
		for i := range b.words {
			b.words[i] = ^uint64(0)
		}
	case len(v) > 1 && len(v) <= 1+blockPositions/8 && v[0] == blockBits:
		for i, x := range v[1:] {
			b.words[i/8] |= uint64(x) << (8 * (i % 8))
		}
	default:
		return errFormat
	}
	return nil
}

// codeState is stored for disabled or assigned codes and for deleted gift cards, which can still
// receive refunds.
type codeState struct {
	disabled bool
	deleted  bool
	holder   coupon.ID
	held     int64 // position in the holder's list
}

func (s *codeState) appendTo(dst []byte) []byte {
	if *s == (codeState{}) {
		return dst
	}
	flags := uint64(0)
	if s.disabled {
		flags |= 1
	}
	if s.deleted {
		flags |= 2
	}
	dst = binary.AppendUvarint(dst, flags)
	return binary.AppendUvarint(binary.AppendUvarint(dst, packID(s.holder)), uint64(s.held))
}

func (s *codeState) decode(b []byte) error {
	in := binread.New(b)
	flags := in.Uvarint()
	*s = codeState{flags&1 != 0, flags&2 != 0, unpackID(in.Uvarint()), int64(in.Uvarint())}
	return finishDecode(&in)
}

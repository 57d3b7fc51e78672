package retired

import (
	"encoding/binary"
	"iter"
	"math"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// NoHash is the Hash of a code whose text was issued again, so that only its place finds it.
const NoHash = math.MaxUint32

// ordinalBits is the size of an ordinal within a place.
const ordinalBits = 20

// Code is the complete state of a retired code. Its byte fields alias the list that it was read from.
type Code struct {
	Place   uint32 // a 12-bit slot above a 20-bit ordinal
	Hash    uint32 // 28 bits of the hash of its text, or NoHash
	Issue   uint32
	Version uint32
	Flags   uint8
	Text    []byte
	Extra   []byte // its extra block, if it has one
	Uses    []byte // its counters per customer
}

// Slot returns the slot of the code.
func (c *Code) Slot() uint16 { return uint16(c.Place >> ordinalBits) }

// Ordinal returns the position of the code in its slot.
func (c *Code) Ordinal() uint32 { return c.Place & (1<<ordinalBits - 1) }

// List is a sequence of encoded codes.
type List []byte

// With appends a code to the list.
func (l List) With(c *Code) List {
	l = binary.LittleEndian.AppendUint32(l, c.Place)
	l = binary.LittleEndian.AppendUint32(l, c.Hash)
	l = binary.AppendUvarint(l, uint64(c.Issue))
	l = binary.AppendUvarint(l, uint64(c.Version))
	l = append(l, c.Flags)

	for _, field := range [...][]byte{c.Text, c.Extra, c.Uses} {
		l = binary.AppendUvarint(l, uint64(len(field)))
		l = append(l, field...)
	}

	return l
}

// All yields the codes of the list, up to the first malformed one.
func (l List) All() iter.Seq[Code] {
	return func(yield func(Code) bool) {
		for r := binread.New(l); r.Len() > 0; {
			if code := readCode(&r); !r.Ok() || !yield(code) {
				return
			}
		}
	}
}

// IsValid reports whether the list consists of whole codes.
func (l List) IsValid() bool {
	r := binread.New(l)
	for r.Ok() && r.Len() > 0 {
		readCode(&r)
	}

	return r.Ok()
}

func readCode(r *binread.Reader) Code {
	return Code{
		Place:   r.U32(),
		Hash:    r.U32(),
		Issue:   readUvarint32(r),
		Version: readUvarint32(r),
		Flags:   r.U8(),
		Text:    r.Bytes(r.Len()),
		Extra:   r.Bytes(r.Len()),
		Uses:    r.Bytes(r.Len()),
	}
}

func readUvarint32(r *binread.Reader) uint32 {
	v := r.Uvarint()
	if v > math.MaxUint32 {
		r.Fail("32-bit number")
	}

	return uint32(v)
}

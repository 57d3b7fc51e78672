package retired

import (
	"encoding/binary"
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Publication is a retired entry of a shard's index of publications.
type Publication struct {
	Name   coupon.Hash // of a source ID, or of a customer's n-th code in a campaign
	Record uint64      // the packed ID of the publication's record; 0 if the name has no entry
	Place  uint32      // of its code
}

// Exists reports whether the name has an entry.
func (p Publication) Exists() bool { return p.Record != 0 }

// publicationBytes is the size of an encoded Publication: its fields in order, little-endian.
const publicationBytes = 28

// Publications is a sequence of encoded entries.
type Publications []byte

// With appends an entry to the list.
func (l Publications) With(p Publication) Publications {
	l = binary.LittleEndian.AppendUint64(l, p.Name.Hi)
	l = binary.LittleEndian.AppendUint64(l, p.Name.Lo)
	l = binary.LittleEndian.AppendUint64(l, p.Record)

	return binary.LittleEndian.AppendUint32(l, p.Place)
}

// IsValid reports whether the list consists of whole entries.
func (l Publications) IsValid() bool { return len(l)%publicationBytes == 0 }

// All yields the whole entries of the list.
func (l Publications) All() iter.Seq[Publication] {
	return func(yield func(Publication) bool) {
		for b := range slices.Chunk(l, publicationBytes) {
			if len(b) < publicationBytes || !yield(decodePublication(b)) {
				return
			}
		}
	}
}

// Find returns the first entry with a name.
func (l Publications) Find(name coupon.Hash) (p Publication, isListed bool) {
	for p := range l.All() {
		if p.Name == name {
			return p, true
		}
	}

	return Publication{}, false
}

func decodePublication(b []byte) Publication {
	return Publication{
		Name:   coupon.Hash{Hi: binary.LittleEndian.Uint64(b), Lo: binary.LittleEndian.Uint64(b[8:])},
		Record: binary.LittleEndian.Uint64(b[16:]),
		Place:  binary.LittleEndian.Uint32(b[24:]),
	}
}

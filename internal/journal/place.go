package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// CodePlace is the location of a code's row.
type CodePlace struct {
	Slot    uint16
	Ordinal uint32
}

// NoCode is the ordinal of a nonexistent code.
const NoCode = ^uint32(0)

// Pack is PackPlace for a CodePlace.
func Pack(p CodePlace) uint32 { return PackPlace(p.Slot, p.Ordinal) }

// Unpack reverses Pack.
func Unpack(v uint32) CodePlace {
	slot, ordinal := UnpackPlace(v)
	return CodePlace{Slot: slot, Ordinal: ordinal}
}

// PackPlace puts a 12-bit slot above a 20-bit ordinal.
func PackPlace(slot uint16, ordinal uint32) uint32 { return uint32(slot)<<20 | ordinal }

// UnpackPlace reverses PackPlace.
func UnpackPlace(v uint32) (slot uint16, ordinal uint32) { return uint16(v >> 20), v & (1<<20 - 1) }

// PlaceFields codes a list of at most limit locations.
func PlaceFields(c *codec.Coder, locations *[]CodePlace, limit int) {
	codec.Length(c, locations, limit)
	for i := range *locations {
		p := &(*locations)[i]
		packed := Pack(*p)
		if c.U32(&packed); !c.Writes {
			p.Slot, p.Ordinal = UnpackPlace(packed)
		}
	}
}

// AppendLocations appends the value of TagPublished.
func AppendLocations(dst []byte, locations []CodePlace) []byte {
	c := codec.NewEncoder(dst)
	PlaceFields(c, &locations, 0)
	return c.Out
}

// Published appends the codes of a publication record to dst.
func Published(dst []CodePlace, rec *Record) []CodePlace {
	if rec.Kind != KindPublish {
		return dst
	}
	var locations []CodePlace
	c := codec.NewDecoder(DetailOf(rec.Details, TagPublished))
	PlaceFields(c, &locations, coupon.PublishedCodesMax)
	return append(dst, locations...)
}

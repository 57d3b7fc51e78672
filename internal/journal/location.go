package journal

import (
	"encoding/binary"
	"slices"
)

// Spot is a location: the catalog ordinals of a store and a register, opaque to the shard. The zero
// value is no location. Till is 0 if the caller specified only a store.
type Spot struct{ Branch, Till uint32 }

const LocationBytes = 8

// DecodeLocation reads the first LocationBytes of b.
func DecodeLocation(b []byte) Spot {
	return Spot{binary.LittleEndian.Uint32(b), binary.LittleEndian.Uint32(b[4:])}
}

// KeepsSpot reports whether records of kind k store their location.
func (k Kind) KeepsSpot() bool {
	return k == KindRedeem || k == KindOrder || k == KindRollback || k == KindOrderRollback || k == KindReturn || k == KindSale
}

// Spot returns the location where r originated.
func (r *Record) Spot() Spot {
	if b := DetailOf(r.Details, TagSpot); len(b) == LocationBytes {
		return DecodeLocation(b)
	}
	return Spot{}
}

// SetLocation adds TagSpot to a copy of r's details, if its kind stores a location.
func SetLocation(r *Record, at Spot) {
	if r.Kind.KeepsSpot() {
		r.Details = AppendLocation(append(slices.Clip(r.Details), byte(TagSpot), LocationBytes), at)
	}
}

// AppendLocation appends the encoding of p.
func AppendLocation(dst []byte, p Spot) []byte {
	return binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(dst, p.Branch), p.Till)
}

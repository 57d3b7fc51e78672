package shard

import (
	"encoding/binary"
	"slices"
)

// Spot is a location: the catalog ordinals of a store and a register, opaque to the shard. The zero
// value is no location. Till is 0 if the caller specified only a store.
type Spot struct{ Branch, Till uint32 }

const locationBytes = 8

func (p Spot) appendTo(dst []byte) []byte {
	return binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(dst, p.Branch), p.Till)
}

func decodeLocation(b []byte) Spot {
	return Spot{binary.LittleEndian.Uint32(b), binary.LittleEndian.Uint32(b[4:])}
}

// KeepsSpot reports whether records of kind k store their location.
func (k Kind) KeepsSpot() bool {
	return k == KindRedeem || k == KindOrder || k == KindRollback || k == KindOrderRollback || k == KindReturn || k == KindSale
}

// Spot returns the location where r originated.
func (r *Record) Spot() Spot {
	if b := DetailOf(r.Details, TagSpot); len(b) == locationBytes {
		return decodeLocation(b)
	}
	return Spot{}
}

func (r *Record) setLocation(at Spot) {
	if r.Kind.KeepsSpot() {
		r.Details = at.appendTo(append(slices.Clip(r.Details), byte(TagSpot), locationBytes))
	}
}

package shard

import (
	"encoding/binary"
	"slices"
)

// Spot is where something is done: the ordinals of a branch and of a till in the catalog. The shard only keeps it. The
// zero value is nowhere, and a server that names a branch has no till.
type Spot struct{ Branch, Till uint32 }

// spotBytes is what a spot takes in a header and in a record.
const spotBytes = 8

func (p Spot) appendTo(dst []byte) []byte {
	return binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(dst, p.Branch), p.Till)
}

func spotAt(b []byte) Spot {
	return Spot{binary.LittleEndian.Uint32(b), binary.LittleEndian.Uint32(b[4:])}
}

// KeepsSpot reports the kinds of records that say where they were made: what is redeemed, given back and sold.
func (k Kind) KeepsSpot() bool {
	return k == KindRedeem || k == KindOrder || k == KindRollback || k == KindOrderRollback || k == KindReturn || k == KindSale
}

// Spot is where the record was made.
func (r *Record) Spot() Spot {
	if b := DetailOf(r.Details, TagSpot); len(b) == spotBytes {
		return spotAt(b)
	}
	return Spot{}
}

// noteSpot has a record say where its command was given.
func (r *Record) noteSpot(at Spot) {
	if r.Kind.KeepsSpot() {
		r.Details = at.appendTo(append(slices.Clip(r.Details), byte(TagSpot), spotBytes))
	}
}

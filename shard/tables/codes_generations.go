package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// generationList has an entry for each restore after which a slot got codes, so that the ID of a
// retired code needs no lookup. It is append-only. Earlier ordinals have generation 0.
type generationList []generationStart

type generationStart struct {
	ordinal    uint32
	generation uint16
}

func codeID(place journal.CodePlace, generation uint16) coupon.ID {
	return coupon.ID{Slot: place.Slot, Seq: uint64(generation)<<32 | uint64(place.Ordinal+1)}
}

func (l generationList) of(ordinal uint32) uint16 {
	for _, start := range slices.Backward(l) {
		if start.ordinal <= ordinal {
			return start.generation
		}
	}

	return 0
}

// note records the generation of the newest ordinal.
func (l *generationList) note(ordinal uint32, generation uint16) {
	if l.of(ordinal) != generation {
		*l = append(*l, generationStart{ordinal, generation})
	}
}

func (l generationList) write(w *snapshotWriter) {
	w.u32(uint32(len(l)))

	for _, start := range l {
		w.u32(start.ordinal)
		w.u16(start.generation)
	}
}

func (l *generationList) read(r *snapshotReader) {
	for n := r.u32(); n > 0 && r.err == nil; n-- {
		*l = append(*l, generationStart{ordinal: r.u32(), generation: r.u16()})
	}
}

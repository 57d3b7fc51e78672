package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// The entries of publications follow their codes to the journal, in a chain for the slot of their names
// (docs/adr/0112). They are never revived: a resident entry hides all retired ones with its name.

// PublicationBytes is the part of the budget that a resident entry takes.
const PublicationBytes = meterBytes

// publishedCode returns the code of a row that is an entry of a publication. An entry for the very first
// place looks like a limit counter, so it stays in memory.
func (m meterRow) publishedCode() (code journal.CodePlace, isPublication bool) {
	distance := uint64(AlwaysUntil - m.until())
	place := uint32(distance >> publicationBits)

	return journal.Unpack(place), !m.name().IsZero() && distance < lifetimeSpan && place != 0
}

// ScanPublications visits the entries among n rows of a slot, and reports whether more rows follow.
func (t *Meters) ScanPublications(slot uint16, from, n uint32, visit func(row uint32, code journal.CodePlace)) (more bool) {
	s := &t.slots[slot]

	for i := from; i < min(from+n, s.rows.n); i++ {
		if code, isPublication := s.row(i).publishedCode(); isPublication {
			visit(i, code)
		}
	}

	return from+n < s.rows.n
}

// CanRetire reports whether a row is the entry of a publication whose code is retired. It is for the writer.
func (t *Meters) CanRetire(slot uint16, row uint32) bool {
	s := &t.slots[slot]
	if row >= s.rows.n {
		return false
	}

	code, isPublication := s.row(row).publishedCode()

	return isPublication && t.codes.IsRetired(code)
}

// Retire removes distinct rows that satisfy CanRetire. It returns the batch, which the journal's next
// record must hold.
func (t *Meters) Retire(slot uint16, rows []uint32) (batch []byte) {
	var list retired.Publications

	for _, ordinal := range rows {
		row := t.slots[slot].row(ordinal)
		code, _ := row.publishedCode()

		list = list.With(retired.Publication{Name: row.name(), Record: uint64(row.used()), Place: journal.Pack(code)})
		t.remove(slot, ordinal)
	}

	return t.codes.extendChain(retired.PublicationChain(slot), list)
}

// NewestPublication returns the entry with a name, which may not exist. It is resident, in an unarchived
// batch or in found. The result is undecided if a batch that found lacks is archived.
func (t *Meters) NewestPublication(name coupon.Hash, found retired.FoundPublication) (entry retired.Publication, isDecided bool) {
	if p, isResident := t.Publication(name); isResident {
		return retired.Publication{Name: name, Record: codec.PackID(p.ID), Place: journal.Pack(p.Code)}, true
	}

	isInBatch := false

	isDecided = t.codes.eachBatch(retired.PublicationChain(name.Slot()), found.UpTo, func(content []byte) (more bool) {
		entry, isInBatch = retired.Publications(content).Find(name)
		return !isInBatch
	})

	if isDecided && !isInBatch {
		entry = found.Entry
	}

	return entry, isDecided
}

// PublicationOf decodes an entry that exists.
func PublicationOf(entry retired.Publication) Publication {
	return Publication{ID: codec.UnpackID(entry.Record), Code: journal.Unpack(entry.Place)}
}

// hasRetired reports whether an entry has ever been retired.
func (t *Meters) hasRetired() bool {
	for slot := range uint16(coupon.Slots) {
		if t.codes.ChainSeq(retired.PublicationChain(slot)) != 0 {
			return true
		}
	}

	return false
}

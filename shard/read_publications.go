package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// PublicationNamed returns the publication with a source hash, unless its code is deleted. An error wraps
// ErrUndecided.
func (s *Shard) PublicationNamed(name coupon.Hash) (id coupon.ID, exists bool, err error) {
	entry, err := s.newestPublication(name)
	if err != nil || !entry.Exists() {
		return coupon.ID{}, false, err
	}

	publication := tables.PublicationOf(entry)
	err = s.withCodeAt(publication.Code, func(code tables.Code) { exists = code.Exists() && !code.IsGone() })

	return publication.ID, exists, err
}

// newestPublication returns the resident or retired entry with a name, which may not exist.
func (s *Shard) newestPublication(name coupon.Hash) (retired.Publication, error) {
	if entry, isDecided := s.tryPublication(name, retired.FoundPublication{}); isDecided {
		return entry, nil
	}

	if s.retiredIndex == nil {
		return retired.Publication{}, undecided(errNoIndex)
	}

	for range searchesMax {
		found, err := s.retiredIndex.Publication(name)
		if err != nil {
			return retired.Publication{}, undecided(err)
		}

		if entry, isDecided := s.tryPublication(name, found); isDecided {
			return entry, nil
		}

		if err := s.retiredIndex.CatchUp(retired.PublicationChain(name.Slot())); err != nil {
			return retired.Publication{}, undecided(err)
		}
	}

	return retired.Publication{}, ErrUndecided
}

func (s *Shard) tryPublication(name coupon.Hash, found retired.FoundPublication) (entry retired.Publication, isDecided bool) {
	defer s.tables.ViewSlot(name.Slot()).Close()
	return s.tables.Meters.NewestPublication(name, found)
}

// searchPublications returns the entries that q is compared with, including those that do not exist. It omits
// the slots that have retired none, so a command needs format 9 only after that is active.
func (s *Shard) searchPublications(q *Publish) (list retired.Publications, err error) {
	search := func(name coupon.Hash) (exists bool) {
		if err != nil || s.tables.Codes.ChainSeq(retired.PublicationChain(name.Slot())) == 0 {
			return false
		}

		var entry retired.Publication
		entry, err = s.newestPublication(name)

		entry.Name = name
		list = list.With(entry)

		return entry.Exists()
	}

	if !q.Source.IsZero() {
		search(q.Source)
	}

	for _, id := range s.tables.Customers.IDs(q.Customer) {
		for n := range publicationsMax {
			if !search(publicationName(q.scope(), id, n)) {
				break
			}
		}
	}

	return list, err
}

// FindDeadPublications returns the rows of a slot that hold publications of retired codes, in order.
func (s *Shard) FindDeadPublications(slot uint16) (rows []uint32) {
	type entry struct {
		row  uint32
		code journal.CodePlace
	}

	var entries []entry

	collect := func(row uint32, code journal.CodePlace) { entries = append(entries, entry{row, code}) }

	for from, more := uint32(0), true; more; from += deadScanBatch {
		view := s.tables.ViewSlot(slot)
		more = s.tables.Meters.ScanPublications(slot, from, deadScanBatch, collect)
		view.Close()
	}

	for _, e := range entries {
		if s.isRetired(e.code) {
			rows = append(rows, e.row)
		}
	}

	return rows
}

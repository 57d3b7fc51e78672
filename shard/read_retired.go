package shard

import (
	"errors"
	"fmt"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// ErrUndecided is wrapped by the error of a read that needs retired codes while their index lags or is
// unreadable. It never means that a code does not exist.
var ErrUndecided = errors.New("the index of retired codes is not ready")

// searchesMax bounds the attempts of a read. After the index has caught up, one fails only if a newer
// batch is written and archived meanwhile.
const searchesMax = 4

// UseIndex sets the index of retired codes. It must precede the first read. Without one, a read finds
// only those in unarchived records.
func (s *Shard) UseIndex(index retired.Index) { s.retiredIndex = index }

// LastRetirement returns the sequence of the newest record of KindRetire, or 0.
func (s *Shard) LastRetirement() uint64 { return s.tables.Codes.LastRetirement() }

// RetiredChain returns the head of a chain of batches.
func (s *Shard) RetiredChain(chain uint16) retired.Link {
	if chain == retired.CreationChain {
		defer s.tables.ViewShared().Close()
	} else {
		defer s.tables.ViewSlot(retired.SlotOf(chain)).Close()
	}

	return s.tables.Codes.ChainHead(chain)
}

func (s *Shard) isRetired(place journal.CodePlace) bool {
	defer s.tables.ViewSlot(place.Slot).Close()
	return s.tables.Codes.IsRetired(place)
}

// MayBeRetired reports whether a retired code can be the result of q, by its text. It reads only memory.
// With a Bloom filter of the resident codes, test that first: a code leaves it only after its retirement.
func (s *Shard) MayBeRetired(q *Query) bool {
	slot := q.Hash.Slot()

	head := s.tables.Codes.ChainSeq(slot)
	if head == 0 || q.Resident {
		return false
	}

	return s.retiredIndex == nil || s.retiredIndex.MayContain(slot, tables.ShortHash(q.Hash), head)
}

func (q *Query) slot() uint16 {
	if q.ByPlace {
		return q.Slot
	}

	return q.Hash.Slot()
}

// findResident returns the code that q selects, unless it may be retired. It needs a view.
func (s *Shard) findResident(q *Query, scratch *[]byte) (code tables.Code, isDecided bool) {
	codes := &s.tables.Codes

	if q.ByPlace {
		code = codes.At(q.Slot, q.Ordinal)
		return code, code.Exists() || !codes.WasIssued(code.Place())
	}

	text := q.text()
	code = codes.Find(&text, scratch)

	return code, code.Exists() || !s.MayBeRetired(q)
}

// withCode calls read with the resident or retired code that q selects, which may not exist. read runs
// within a view of its slot and the shared state. It does not run if the result is an error.
func (s *Shard) withCode(q *Query, scratch *[]byte, read func(tables.Code)) error {
	if s.tryCode(q, nil, scratch, read) {
		return nil
	}

	for range searchesMax {
		found, err := s.searchIndex(q)
		if err != nil {
			return undecided(err)
		}

		if s.tryCode(q, &found, scratch, read) {
			return nil
		}

		if err := s.catchUpIndex(q); err != nil {
			return undecided(err)
		}
	}

	return ErrUndecided
}

// withCodeAt is withCode by place.
func (s *Shard) withCodeAt(place journal.CodePlace, read func(tables.Code)) error {
	return s.withCode(&Query{ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, nil, read)
}

func undecided(cause error) error { return fmt.Errorf("%w: %w", ErrUndecided, cause) }

// tryCode calls read if memory and found suffice to decide q. found is nil before a search.
func (s *Shard) tryCode(q *Query, found *retired.Found, scratch *[]byte, read func(tables.Code)) bool {
	defer s.tables.View(q.slot()).Close()

	code, isDecided := s.findResident(q, scratch)
	if !isDecided && found != nil {
		code, isDecided = s.findRetired(q, *found, scratch)
	}

	if isDecided {
		read(code)
	}

	return isDecided
}

// findRetired returns the code that q selects among found and the unarchived batches. It needs a view.
func (s *Shard) findRetired(q *Query, found retired.Found, scratch *[]byte) (code tables.Code, isDecided bool) {
	if q.ByPlace {
		code = s.tables.Codes.RetiredAt(journal.CodePlace{Slot: q.Slot, Ordinal: q.Ordinal}, found)
		return code, code.Exists()
	}

	text := q.text()

	return s.tables.Codes.RetiredWithText(&text, found, scratch)
}

var errNoIndex = errors.New("the shard has no index")

func (s *Shard) searchIndex(q *Query) (retired.Found, error) {
	switch {
	case s.retiredIndex == nil:
		return retired.Found{}, nil
	case q.ByPlace:
		return s.retiredIndex.ByOrdinal(q.Slot, q.Ordinal)
	}

	return s.retiredIndex.ByHash(q.Hash.Slot(), tables.ShortHash(q.Hash))
}

func (s *Shard) catchUpIndex(q *Query) error {
	switch {
	case s.retiredIndex == nil:
		return errNoIndex
	case q.ByPlace:
		return s.retiredIndex.CatchUp(q.Slot)
	}

	// Any text can be requested, so a flood of guesses must not queue up behind a rebuild.
	return s.retiredIndex.TryCatchUp(q.Hash.Slot())
}

// trimmedPlace returns the location of a code whose page of the creation log is trimmed.
func (s *Shard) trimmedPlace(position uint32) (uint32, error) {
	if s.retiredIndex == nil {
		return 0, undecided(errNoIndex)
	}

	for range searchesMax {
		page, err := s.retiredIndex.CreationPage(position / retired.CreationPageCodes)
		if page != nil {
			return page.Place(position), nil
		}

		if err == nil {
			err = s.retiredIndex.CatchUp(retired.CreationChain)
		}

		if err != nil {
			return 0, undecided(err)
		}
	}

	return 0, ErrUndecided
}

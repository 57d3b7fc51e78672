package shard

import (
	"errors"
	"sort"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// CodeID returns the public ID of a code, including its generation, or zero if there is no such
// code.
func (s *Shard) CodeID(slot uint16, ordinal uint32) coupon.ID {
	if slot >= coupon.Slots {
		return coupon.ID{}
	}

	defer s.tables.ViewSlot(slot).Close()

	return s.tables.Codes.ID(journal.CodePlace{Slot: slot, Ordinal: ordinal})
}

func (s *Shard) creationLog() tables.CreationLog {
	defer s.tables.ViewShared().Close()
	return s.tables.Codes.CreationLog()
}

// Issued returns the number of codes ever created.
func (s *Shard) Issued() uint32 {
	defer s.tables.ViewShared().Close()
	return s.tables.Codes.Len()
}

// Resident returns the number of codes in memory, which are all but the retired ones.
func (s *Shard) Resident() uint32 {
	retiredCodes := s.tables.Codes.Retired() // first, so that it cannot exceed the total
	return s.Issued() - retiredCodes
}

// ErrNotIssued means that a shard-wide ordinal is beyond the newest code.
var ErrNotIssued = errors.New("no code has this position")

// Locate returns the location of the code with a shard-wide ordinal, counted from 0 in creation order.
// An error is ErrNotIssued, or wraps ErrUndecided.
func (s *Shard) Locate(ordinal uint32) (journal.CodePlace, error) {
	log := s.creationLog()
	return s.locate(&log, ordinal)
}

func (s *Shard) locate(log *tables.CreationLog, ordinal uint32) (journal.CodePlace, error) {
	if ordinal >= log.Codes() {
		return journal.CodePlace{}, ErrNotIssued
	}

	if place, isResident := log.Place(ordinal); isResident {
		return place, nil
	}

	packed, err := s.trimmedPlace(ordinal)

	return journal.Unpack(packed), err
}

// Place is Locate for callers that treat all errors alike.
func (s *Shard) Place(ordinal uint32) (slot uint16, inSlot uint32, ok bool) {
	place, err := s.Locate(ordinal)
	return place.Slot, place.Ordinal, err == nil
}

// EachCode yields the texts of n codes in creation order from first, including deleted ones. It returns
// false if there are fewer, or if a retired one cannot be read. yield must not retain the text or call
// the shard.
func (s *Shard) EachCode(first uint32, n int, yield func(code []byte)) (ok bool) {
	log := s.creationLog()
	if uint64(first)+uint64(n) > uint64(log.Codes()) {
		return false
	}

	for next, end := first, first+uint32(n); next < end; {
		batchEnd := min(next+tables.PrefetchMax, end)

		for next += log.EachText(next, batchEnd-next, yield); next < batchEnd; next++ {
			if s.withCreated(&log, next, func(code tables.Code) { yield(code.Text()) }) != nil {
				return false
			}
		}
	}

	return true
}

// withCreated is withCode by shard-wide ordinal.
func (s *Shard) withCreated(log *tables.CreationLog, ordinal uint32, read func(tables.Code)) error {
	place, err := s.locate(log, ordinal)
	if err != nil {
		return err
	}

	return s.withCodeAt(place, read)
}

// IssuedWithin returns the sequences of the records that issued codes in [from, to] for the
// selected campaigns. Campaign 0 means standalone.
func (s *Shard) IssuedWithin(of func(campaign uint32) bool, from, to int64) (seqs []uint64) {
	log := s.creationLog()
	first := sort.Search(int(log.Issues()), func(i int) bool { return log.Issue(uint32(i)).Stamp >= from })

	for i := uint32(first); i < log.Issues(); i++ {
		issue := log.Issue(i)
		if issue.Stamp > to {
			break
		}

		if of(issue.Campaign) {
			seqs = append(seqs, issue.Seq)
		}
	}

	return seqs
}

// BloomKeys calls yield with the key of every resident code until it returns false, for rebuilding a
// filter. Concurrently issued codes may be missed, but are passed to Add. Each slot is scanned
// under its stripe, about 0.1 ms for 24,000 codes, so yield must not call the shard.
func (s *Shard) BloomKeys(yield func(key uint64) bool) { s.tables.Codes.ScanBloomKeys(yield) }

// NextEnd returns a lower bound on the replicated time of the next unrecorded points expiration.
func (s *Shard) NextEnd() int64 { return s.tables.Codes.NextDue() }

// EndedCards appends cards with unrecorded expirations as of now, up to the given length.
func (s *Shard) EndedCards(dst []journal.CodePlace, now int64, limit int) []journal.CodePlace {
	return s.tables.Codes.ScanDueCards(dst, now, limit)
}

// PendingCards lists the cards of a campaign that have pending points, in the order of their slots.
func (s *Shard) PendingCards(campaign uint32) (all []journal.CodePlace) {
	return s.tables.Codes.ScanPendingCards(campaign)
}

// EachResidentCode visits the codes that are not retired, slot by slot. visit must not retain v or call
// the shard.
func (s *Shard) EachResidentCode(visit func(v *tables.CodeView)) {
	for slot := range uint16(coupon.Slots) {
		s.scanResident(slot, func(_ tables.Code, v *tables.CodeView) { visit(v) })
	}
}

// scanResident releases the slot between batches.
func (s *Shard) scanResident(slot uint16, visit func(tables.Code, *tables.CodeView)) {
	var v tables.CodeView

	read := func(code tables.Code) {
		code.Read(&v)
		v.Code = code.Text()
		visit(code, &v)
	}

	for from, more := uint32(0), true; more; from += deadScanBatch {
		view := s.tables.View(slot)
		more = s.tables.Codes.ScanResident(slot, from, deadScanBatch, read)
		view.Close()
	}
}

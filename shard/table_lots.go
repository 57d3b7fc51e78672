package shard

import (
	"encoding/binary"
	"slices"

	"github.com/scrip-engine/scrip/shard/internal/record"
)

func (b extraBlock) lots() record.Lots {
	if binary.LittleEndian.Uint32(b)&hasLots == 0 || len(b) < extraFixedBytes+2 {
		return nil
	}
	end := len(b) - 2
	begin := max(end-int(binary.LittleEndian.Uint16(b[end:]))*record.LotBytes, extraFixedBytes)
	return record.Lots(b[begin:end:end])
}

// advanceTo activates pending points and expires lots in v as of now.
func (v *CodeView) advanceTo(now int64) {
	for e, rest, ok := v.pending.first(); ok && e.From <= now; e, rest, ok = rest.first() {
		v.pending = rest
		repaid := min(e.Amount, v.Debt)
		remaining := e.Amount - repaid
		v.Debt -= repaid
		v.Balance, v.Issued, v.Come = v.Balance+remaining, v.Issued+remaining, v.Come+e.Amount
		v.Updated = max(v.Updated, e.From)
		if e.Until != 0 && remaining > 0 {
			v.lots = v.lots.With(e.Until, remaining)
		}
	}
	n, ended := v.lots.Expired(now)
	v.Balance += v.Ended - ended
	v.Issued += v.Ended - ended
	if v.Ended = ended; n > 0 {
		v.Updated = max(v.Updated, v.lots.Until(n-1)) // expiration counts as an update
	}
}

// PointsUntil returns the points that expire at the given time. They remain after that time until a
// record of the expiration is written.
func (v *CodeView) PointsUntil(until int64) (points int64) {
	for i := range v.lots.Len() {
		if v.lots.Until(i) == until {
			points += v.lots.Amount(i)
		}
	}

	return points
}

// EachEnd calls f for each unexpired lot, in order of expiration.
func (v *CodeView) EachEnd(f func(until, points int64)) {
	left := v.Ended
	for i := range v.lots.Len() {
		if left > 0 { // skip expired lots
			left -= v.lots.Amount(i)
			continue
		}
		f(v.lots.Until(i), v.lots.Amount(i))
	}
}

// setLots replaces a card's lots. The stripe must be held.
func (s *Shard) setLots(slot uint16, ordinal uint32, row codeRow, all record.Lots) {
	s.setLotsAndPending(slot, ordinal, row, all, s.extraOf(slot, row).pendings())
}

func (s *Shard) setLotsAndPending(slot uint16, ordinal uint32, row codeRow, all record.Lots, waiting pendings) {
	extra := s.mutableExtra(slot, ordinal, row)
	previous, waited := extra.lots(), extra.pendings()
	s.scheduleExpiry(slot, ordinal, nextDueTime(previous, waited), nextDueTime(all, waiting))
	if len(previous) == len(all) && len(waited) == len(waiting) {
		copy(previous, all)
		copy(waited, waiting)
		return
	}
	var sp Spec
	extra.spec(&sp)
	sp.lots, sp.pending = all, waiting
	updated := extra.i64(extraUpdated)
	s.replaceExtra(slot, ordinal, row, &sp)
	s.extraOf(slot, row).put(extraUpdated, updated)
}

// nextDueTime returns the next expiration or activation time, or 0.
func nextDueTime(l record.Lots, waiting pendings) (next int64) {
	if l.Len() > 0 {
		next = l.Until(0)
	}
	if e, _, ok := waiting.first(); ok && (next == 0 || e.From < next) {
		next = e.From
	}
	return next
}

// expirySchedule maps a slot's cards to their next expiration or activation. It is derived state for the
// engine's scheduling; Apply does not depend on it.
type expirySchedule struct {
	first map[uint32]int64
	next  int64 // lower bound over all cards
}

// scheduleExpiry updates the schedule when a card's nextDueTime changes. The stripe must be held.
func (s *Shard) scheduleExpiry(slot uint16, ordinal uint32, previous, is int64) {
	e := &s.slots[slot].expiries
	switch {
	case is == 0 && previous == 0:
		return
	case is == 0:
		delete(e.first, ordinal)
		s.grow(-expiryEntryBytes)
		return
	case previous == 0:
		s.grow(expiryEntryBytes)
	}
	if e.first == nil {
		e.first, e.next = map[uint32]int64{}, AlwaysUntil
	}
	e.first[ordinal] = is
	e.next = min(e.next, is)
	s.lowerNextDue(e.next)
}

// lowerNextDue lowers nextPointsDue.
func (s *Shard) lowerNextDue(until int64) {
	for old := s.nextPointsDue.Load(); until < old && !s.nextPointsDue.CompareAndSwap(old, until); {
		old = s.nextPointsDue.Load()
	}
}

// NextEnd returns a lower bound on the replicated time of the next unrecorded points expiration.
func (s *Shard) NextEnd() int64 { return s.nextPointsDue.Load() }

// EndedCards appends cards with unrecorded expirations as of now, up to the given length.
func (s *Shard) EndedCards(dst []CodePlace, now int64, limit int) []CodePlace {
	s.nextPointsDue.Store(AlwaysUntil)
	for slot := range s.slots {
		p := s.lock(uint16(slot))
		e := &s.slots[slot].expiries
		if e.first != nil && e.next <= now && len(dst) < limit {
			e.next = AlwaysUntil
			for ordinal, until := range e.first { // order: each gets a command of its own
				e.next = min(e.next, until)
				if until <= now && len(dst) < limit {
					dst = append(dst, CodePlace{Slot: uint16(slot), Ordinal: ordinal})
				}
			}
		}
		if e.first != nil {
			s.lowerNextDue(e.next)
		}
		p.mu.Unlock()
	}
	return dst
}

// PendingCards lists the cards of a campaign that have pending points, in the order of their slots.
func (s *Shard) PendingCards(campaign uint32) (all []CodePlace) {
	for slot := range s.slots {
		p := s.rlock(uint16(slot))
		s.meta.RLock()
		for ordinal := range s.slots[slot].expiries.first { // order: sorted below
			row := s.codeRow(uint16(slot), ordinal)
			if s.issueAt(row.issue()).campaign() == campaign && s.extraOf(uint16(slot), row).pendings() != nil {
				all = append(all, CodePlace{Slot: uint16(slot), Ordinal: ordinal})
			}
		}
		s.meta.RUnlock()
		p.mu.RUnlock()
	}
	slices.SortFunc(all, func(a, b CodePlace) int { return int(record.Pack(a)) - int(record.Pack(b)) })
	return all
}

const (
	hasLots = uint32(1) << 31
	// expiryEntryBytes is the budget cost of a card's entry in the expiry schedule.
	expiryEntryBytes = 32
)

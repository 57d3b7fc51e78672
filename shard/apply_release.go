package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// Sessions. What one reserves counts against every limit and balance for everybody but
// itself, until it is replaced, used up, let go or over. Over is exact: what ended by
// replicated time is gone before any command of an entry is decided (P9). Nothing was
// consumed, so the journal has no record of it.

// swapReservation puts one reservation in the place of another at one instant; either may be nil.
func (s *Shard) swapReservation(old, h *reservation) {
	s.meta.Lock()
	defer s.meta.Unlock()
	s.swapReservationLocked(old, h)
}

// swapReservationLocked is swapReservation with meta held for writing.
func (s *Shard) swapReservationLocked(old, h *reservation) {
	if old != nil {
		s.reservations.remove(old)
		s.grow(-old.bytes())
	}
	if h != nil {
		s.reservations.add(h)
		s.grow(h.bytes())
	}
}

// expire lets go every reservation that is over. Each was paid for by the command that
// made it, and reservedUnitsMax bounds how many there are at once.
func (s *Shard) expire() {
	for q := &s.reservations.queue; len(*q) > 0 && (*q)[0].until <= s.now; {
		s.swapReservation((*q)[0], nil)
	}
}

// shiftReservations moves the end of every reservation by so many milliseconds. A snapshot that is
// being written keeps the old ones.
func (s *Shard) shiftReservations(by int64) {
	for _, old := range slices.Clone(s.reservations.queue) {
		moved := *old
		moved.until += by
		s.swapReservation(old, &moved)
	}
}

// applyRelease lets a session go, or one code of it.
func (s *Shard) applyRelease(h *Header, body []byte, r *Reply) error {
	var q Release
	if err := q.fields(reading(body)).end(); err != nil {
		return err
	}
	if s.now > h.NotAfter {
		r.Outcome = coupon.TooLate
		return nil
	}
	old := s.reservations.byName[q.Session]
	var rest *reservation
	if q.OneCode && old != nil {
		found := false
		if rest, found = old.without(func(p reservedPart) bool { return p.slot == h.Slot && p.ordinal == q.Ordinal }); !found {
			old = nil
		}
	}
	if old == nil {
		r.Outcome = coupon.NotFound
		return nil
	}
	// ---- nothing refuses below this line ----
	s.swapReservation(old, rest)
	return nil
}

// fillReserved fills in what other sessions have reserved of a code. own is the session that asks, or
// nil. For Apply's goroutine, or under meta.
func (s *Shard) fillReserved(v *CodeView, customer coupon.ID, own *reservation) {
	x := &s.reservations
	place := packPlace(v.Slot, v.Ordinal)
	v.Reserved, v.ReservedBalance = x.uses[place], x.credits[place]
	for _, person := range s.persons(customer) {
		v.CustomerReserved += x.byPerson[personUse{place, person}]
	}
	if own == nil {
		return
	}
	for i := range own.parts {
		p := &own.parts[i]
		if p.place() != place {
			continue
		}
		v.Reserved--
		v.ReservedBalance -= p.gift
		v.OwnReserved++
		v.OwnReservedBalance += p.gift
		if p.byCustomer && s.isPerson(customer, own.customer) {
			v.CustomerReserved--
		}
	}
}

// reservationsOf counts the sessions that a customer has open besides own. For Apply's
// goroutine, or under meta.
func (s *Shard) reservationsOf(customer coupon.ID, own *reservation) (n int64) {
	for _, person := range s.persons(customer) {
		n += int64(len(s.reservations.sessions[person]))
	}
	if own != nil && own.customer != (coupon.ID{}) && s.isPerson(customer, own.customer) {
		n--
	}
	return n
}

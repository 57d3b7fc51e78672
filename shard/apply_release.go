package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// A reservation counts against limits and balances for all other sessions until it is replaced,
// consumed, released or expired. Expiration follows replicated time and precedes every command of
// an entry (P9). Reservations write no journal records.

// swapReservation atomically replaces old with h. Either may be nil.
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

// uncaptured returns what a redemption leaves of its session's reservation, or nil.
func (s *Shard) uncaptured(o *redemption) *reservation {
	if o.own == nil || !o.own.multiCapture {
		return nil
	}
	rest := *o.own
	rest.parts = slices.Clone(rest.parts)
	for i := range o.Parts {
		p := &o.Parts[i]
		paid := p.Gift
		for k := 0; o.replaces != nil && k < len(s.refunds); k++ { // an order change captures only the increase
			if b := &s.refunds[k]; b.isOf(p.Slot, p.Ordinal) {
				paid -= min(paid, b.credits())
			}
		}
		for k := range rest.parts {
			if held := &rest.parts[k]; held.slot == p.Slot && held.ordinal == p.Ordinal {
				captured := min(paid, held.gift)
				held.gift, paid = held.gift-captured, paid-captured
			}
		}
	}
	rest.parts = slices.DeleteFunc(rest.parts, func(p reservedPart) bool { return p.gift == 0 })
	if len(rest.parts) == 0 {
		return nil
	}
	return &rest
}

// expireReservations releases expired reservations. The cost is amortized over their creation and bounded by
// reservedUnitsMax.
func (s *Shard) expireReservations() {
	for q := &s.reservations.queue; len(*q) > 0 && (*q)[0].until <= s.now; {
		s.swapReservation((*q)[0], nil)
	}
}

// shiftReservations moves every expiration by the given milliseconds. It copies reservations, since
// a snapshot may be reading them.
func (s *Shard) shiftReservations(by int64) {
	for _, old := range slices.Clone(s.reservations.queue) {
		moved := *old
		moved.until += by
		s.swapReservation(old, &moved)
	}
}

func (s *Shard) applyRelease(h *Header, body []byte, r *Reply) error {
	var q Release
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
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
	// ---- no declines below this line ----
	s.swapReservation(old, rest)
	return nil
}

// fillReserved adds reservation totals to v. own is the caller's reservation, or nil. It requires
// the Apply goroutine or meta.
func (s *Shard) fillReserved(v *CodeView, customer coupon.ID, own *reservation) {
	x := &s.reservations
	place := record.PackPlace(v.Slot, v.Ordinal)
	v.Reserved, v.ReservedBalance = x.uses[place], x.credits[place]
	for _, person := range s.customerIDs(customer) {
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
		if p.byCustomer && s.sameCustomer(customer, own.customer) {
			v.CustomerReserved--
		}
	}
}

// reservationsOf counts a customer's reservations other than own. It requires the Apply goroutine
// or meta.
func (s *Shard) reservationsOf(customer coupon.ID, own *reservation) (n int64) {
	for _, person := range s.customerIDs(customer) {
		n += int64(len(s.reservations.sessions[person]))
	}
	if own != nil && own.customer != (coupon.ID{}) && s.sameCustomer(customer, own.customer) {
		n--
	}
	return n
}

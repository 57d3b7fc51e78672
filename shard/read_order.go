package shard

import "github.com/scrip-engine/scrip/coupon"

// These reads supply the limits and reservations for running ExaminePart before proposing.

// OneState runs the function and reports whether no entry was applied meanwhile. If not, the caller
// should retry or decide through the log.
func (s *Shard) OneState(look func()) bool {
	before := s.entries.Load()
	look()
	return before%2 == 0 && s.entries.Load() == before
}

// BetweenEntries runs the function while blocking Apply. It is the fallback when OneState keeps
// failing under load. The function must not block.
func (s *Shard) BetweenEntries(look func()) {
	s.entryMu.RLock()
	defer s.entryMu.RUnlock()
	look()
}

// LookTakes appends a view of each take's meter to dst, excluding session's own reservation.
// customer and session may be zero. The caller must add the usage of the order's other parts.
func (s *Shard) LookTakes(dst []MeterView, campaign uint32, takes []Take, customer coupon.ID, session coupon.Hash) []MeterView {
	for i := range takes {
		t := &takes[i]
		var v MeterView
		for _, person := range s.customerIDs(customer) {
			one := s.lookupMeter(campaign, t, person, session)
			if !t.ByCustomer {
				v = one
				break
			}
			v = t.Combine(v, one)
		}
		dst = append(dst, v)
	}
	return dst
}

func (s *Shard) lookupMeter(campaign uint32, t *Take, customer coupon.ID, session coupon.Hash) MeterView {
	name := t.meterOf(campaign, customer)
	p := s.rlock(name.Slot())
	defer p.mu.RUnlock()
	if s.hasPlace(t, customer) {
		return MeterView{}
	}
	s.meta.RLock()
	defer s.meta.RUnlock()
	v := MeterView{Used: s.usedOf(campaign, t, name), Reserved: s.reservations.meter(name)}
	if v.Reserved != 0 {
		v.Reserved -= s.reservations.byName[session].amountOn(name)
	}
	return v
}

// Reserved returns how much of a limit a session has reserved for p, or -1. See Order.Kept.
func (s *Shard) Reserved(session coupon.Hash, p *Part, t *Take, customer coupon.ID) int64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.reservations.byName[session].reserved(p, t, customer)
}

// MeterKey returns the resolved meter of t. Takes with equal keys share a counter.
func (t *Take) MeterKey(campaign uint32, customer coupon.ID) coupon.Hash {
	return t.meterOf(campaign, customer)
}

// OpenReservations counts a customer's reservations other than session.
func (s *Shard) OpenReservations(customer coupon.ID, session coupon.Hash) int64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return s.reservationsOf(customer, s.reservations.byName[session])
}

// MultiCaptureUntil returns the expiration of a session's multi-capture reservation, or 0.
func (s *Shard) MultiCaptureUntil(session coupon.Hash) int64 {
	s.meta.RLock()
	defer s.meta.RUnlock()
	if res := s.reservations.byName[session]; res != nil && res.multiCapture {
		return res.until
	}
	return 0
}

// ReservationView is a copy of a reservation.
type ReservationView struct {
	Until    int64 // replicated time
	Customer coupon.ID
	Codes    []ReservationPart
}

// ReservationPart is one code of a reservation.
type ReservationPart struct {
	Slot             uint16
	Ordinal          uint32
	Applied, Credits int64 // reserved discount and card payment
}

// Reservation reads a session's reservation and reports whether it exists.
func (s *Shard) Reservation(name coupon.Hash, v *ReservationView) bool {
	s.meta.RLock()
	defer s.meta.RUnlock()
	h := s.reservations.byName[name]
	if h == nil {
		return false
	}
	*v = ReservationView{Until: h.until, Customer: h.customer, Codes: v.Codes[:0]}
	for i := range h.parts {
		p := &h.parts[i]
		v.Codes = append(v.Codes, ReservationPart{p.slot, p.ordinal, p.applied, p.gift})
	}
	return true
}

// Reservations returns the number of open reservations.
func (s *Shard) Reservations() int {
	s.meta.RLock()
	defer s.meta.RUnlock()
	return len(s.reservations.byName)
}

// NextExpiry returns the earliest reservation expiration, or AlwaysUntil. If the clock has passed
// it but replicated time has not, blocked requests must go through the log (P9).
func (s *Shard) NextExpiry() int64 { return s.nextExpiry.Load() }

// ReservedCode is one code that a session has reserved.
type ReservedCode struct {
	Session coupon.Hash
	Slot    uint16
	Ordinal uint32
}

// ReservedCodes appends the reservations of one code, or of the whole campaign if ordinal is
// NoCode.
func (s *Shard) ReservedCodes(dst []ReservedCode, campaign uint32, slot uint16, ordinal uint32) []ReservedCode {
	s.meta.RLock()
	defer s.meta.RUnlock()
	for _, h := range s.reservations.queue {
		for i := range h.parts {
			p := &h.parts[i]
			if ordinal == NoCode && p.campaign == campaign || p.slot == slot && p.ordinal == ordinal {
				dst = append(dst, ReservedCode{h.name, p.slot, p.ordinal})
			}
		}
	}
	return dst
}

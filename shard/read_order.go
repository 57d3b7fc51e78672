package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// These reads supply the limits and reservations for running ExaminePart before proposing.

// LookTakes appends a view of each take's meter to dst, excluding session's own reservation.
// customer and session may be zero. The caller must add the usage of the order's other parts.
func (s *Shard) LookTakes(dst []MeterView, campaign uint32, takes []Take, customer coupon.ID, session coupon.Hash) []MeterView {
	for i := range takes {
		t := &takes[i]
		var v MeterView
		for _, person := range s.tables.Customers.IDs(customer) {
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
	defer s.tables.View(name.Slot()).Close()

	if s.usage.hasPlace(t, customer) {
		return MeterView{}
	}

	v := MeterView{Used: s.usage.usedOf(campaign, t, name), Reserved: s.tables.Reservations.Meter(name)}
	if v.Reserved != 0 {
		v.Reserved -= s.tables.Reservations.Get(session).AmountOn(name)
	}

	return v
}

// Reserved returns how much of a limit a session has reserved for p, or -1. See Order.Kept.
func (s *Shard) Reserved(session coupon.Hash, p *Part, t *Take, customer coupon.ID) int64 {
	defer s.tables.ViewShared().Close()
	return s.usage.reservedFor(session, p, t, customer)
}

// OpenReservations counts a customer's reservations other than session.
func (s *Shard) OpenReservations(customer coupon.ID, session coupon.Hash) int64 {
	defer s.tables.ViewShared().Close()
	return s.usage.otherSessions(customer, s.tables.Reservations.Get(session))
}

// MultiCaptureUntil returns the expiration of a session's multi-capture reservation, or 0.
func (s *Shard) MultiCaptureUntil(session coupon.Hash) int64 {
	defer s.tables.ViewShared().Close()

	if res := s.tables.Reservations.Get(session); res.IsMultiCapture() {
		return res.Session().Until
	}

	return 0
}

// MultiCapturesOf returns the sessions of an order's multi-capture reservations that are open at
// now, and the amount that they hold.
func (s *Shard) MultiCapturesOf(project uint32, order []byte, now int64) (sessions []coupon.Hash, credits int64) {
	name := orderDigest(project, order)
	defer s.tables.ViewShared().Close()

	for res := range s.tables.Reservations.OfOrder(name) {
		if session := res.Session(); session.Until > now {
			sessions = append(sessions, session.Name)
			credits = min(credits+res.Credits(), money.AmountMax)
		}
	}

	return sessions, credits
}

// Quote returns the quote of a session, and whether the session has a reservation at all. The caller
// must not modify the quote.
func (s *Shard) Quote(session coupon.Hash) (quote []byte, reserved bool) {
	defer s.tables.ViewShared().Close()

	if res := s.tables.Reservations.Get(session); res != nil {
		return res.Session().Quote, true
	}

	return nil, false
}

// CanTakeOver reports whether q would move any reservation.
func (s *Shard) CanTakeOver(slot uint16, q *TakeOver) bool {
	defer s.tables.ViewShared().Close()

	created, _ := planTakeOver(&s.tables.Reservations, &s.tables.Customers, slot, q)

	return created != nil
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
	defer s.tables.ViewShared().Close()

	res := s.tables.Reservations.Get(name)
	if res == nil {
		return false
	}

	session := res.Session()
	*v = ReservationView{Until: session.Until, Customer: session.Customer, Codes: v.Codes[:0]}

	for p := range res.Parts() {
		v.Codes = append(v.Codes, ReservationPart{p.Code.Slot, p.Code.Ordinal, p.Applied, p.Gift})
	}

	return true
}

// Reservations returns the number of open reservations.
func (s *Shard) Reservations() int {
	defer s.tables.ViewShared().Close()
	return s.tables.Reservations.Len()
}

// NextExpiry returns the earliest reservation expiration, or AlwaysUntil. If the clock has passed
// it but replicated time has not, blocked requests must go through the log (P9).
func (s *Shard) NextExpiry() int64 { return s.tables.Reservations.NextExpiry() }

// ReservedCode is one code that a session has reserved.
type ReservedCode struct {
	Session coupon.Hash
	Slot    uint16
	Ordinal uint32
}

// ReservedCodes appends the reservations of one code, or of the whole campaign if ordinal is
// NoCode.
func (s *Shard) ReservedCodes(dst []ReservedCode, campaign uint32, slot uint16, ordinal uint32) []ReservedCode {
	defer s.tables.ViewShared().Close()

	code := journal.CodePlace{Slot: slot, Ordinal: ordinal}

	for res := range s.tables.Reservations.All() {
		for p := range res.Parts() {
			if ordinal == journal.NoCode && p.Campaign == campaign || p.Code == code {
				dst = append(dst, ReservedCode{res.Session().Name, p.Code.Slot, p.Code.Ordinal})
			}
		}
	}

	return dst
}

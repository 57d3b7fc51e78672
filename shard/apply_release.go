package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// sessionRules releases reservations, and moves them between a customer's sessions.
//
// A reservation counts against limits and balances for all other sessions until it is replaced,
// consumed, released or expired. Expiration follows replicated time and precedes every command of
// an entry (P9). Reservations write no journal records.
type sessionRules struct {
	gate *gate

	budget       *tables.Budget
	campaigns    *tables.Campaigns
	customers    *tables.Customers
	reservations *tables.Reservations
}

func (sr *sessionRules) applyRelease(h *Header, body []byte, r *Reply) error {
	var q Release
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	old := sr.reservations.Get(q.Session)
	isReleased := func(p tables.ReservedPart) bool { return p.Code == journal.CodePlace{Slot: h.Slot, Ordinal: q.Ordinal} }

	switch {
	case sr.gate.isLate(h):
		r.Outcome = coupon.TooLate
	case old == nil, q.OneCode && !hasPart(old, isReleased):
		r.Outcome = coupon.NotFound
	case q.OneCode:
		sr.reservations.Replace(old, withoutParts(old, isReleased))
	default:
		sr.reservations.Replace(old, nil)
	}

	return nil
}

func hasPart(res *tables.Reservation, matches func(tables.ReservedPart) bool) bool {
	for p := range res.Parts() {
		if matches(p) {
			return true
		}
	}

	return false
}

// withoutParts returns a copy of res without the matching parts and the quote, or nil if none remain.
func withoutParts(res *tables.Reservation, matches func(tables.ReservedPart) bool) *tables.Reservation {
	session := res.Session()
	session.Quote = nil

	return tables.NewReservation(session, slices.DeleteFunc(slices.Collect(res.Parts()), matches))
}

package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// A takeover lets a customer continue on another device without being blocked by their own cart.
// Reserved codes move atomically to the new session, leaving the totals unchanged (P2). The next
// request then replaces that reservation.

// TakeOver moves the customer's other reservations of the code at (Header.Slot, Ordinal) to
// Session, except those being paid. The reply is NotFound if there are none.
type TakeOver struct {
	Project uint32
	Ordinal uint32
	// Campaign, if nonzero, extends the takeover to all codes of the campaign.
	Campaign uint32
	Session  coupon.Hash
	Customer coupon.ID
}

func (r *TakeOver) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project, &r.Ordinal, &r.Campaign)
	c.Hash(&r.Session)
	c.ID(&r.Customer)
	c.Check(!r.Session.IsZero() && r.Customer != (coupon.ID{}), "take-over without a session or a customer")
	return c
}

// AppendTakeOver appends the body to dst.
func AppendTakeOver(dst []byte, r *TakeOver) []byte { return r.fields(codec.NewEncoder(dst)).Out }

func (r *TakeOver) matcher(slot uint16) func(tables.ReservedPart) bool {
	return func(p tables.ReservedPart) bool {
		return p.Code.Slot == slot && p.Code.Ordinal == r.Ordinal || r.Campaign != 0 && p.Campaign == r.Campaign
	}
}

func (sr *sessionRules) applyTakeOver(h *Header, body []byte, r *Reply) error {
	var q TakeOver
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if !sr.gate.admit(h, sr.campaigns.ProjectFence(q.Project), r) {
		return nil
	}

	created, sources := planTakeOver(sr.reservations, sr.customers, h.Slot, &q)

	switch {
	case created == nil:
		r.Outcome = coupon.NotFound
	case sr.budget.FullForRecords(tables.ReservationBytes):
		r.Outcome = coupon.CapacityExceeded
	default:
		for _, old := range sources {
			sr.reservations.Replace(old, withoutParts(old, q.matcher(h.Slot)))
		}

		sr.reservations.Replace(sr.reservations.Get(q.Session), created)
	}

	return nil
}

// planTakeOver returns the resulting reservation and its sources, or nil if nothing moves or the
// result is too large.
func planTakeOver(reservations *tables.Reservations, customers *tables.Customers, slot uint16, q *TakeOver) (created *tables.Reservation, sources []*tables.Reservation) {
	moves := q.matcher(slot)

	for _, id := range customers.IDs(q.Customer) {
		for old := range reservations.OfCustomer(id) {
			if session := old.Session(); !session.Paying && session.Name != q.Session && hasPart(old, moves) {
				sources = append(sources, old)
			}
		}
	}

	if sources == nil {
		return nil, nil
	}

	slices.SortFunc(sources, tables.CompareReservations)

	var parts []tables.ReservedPart
	session, limit := tables.Session{Name: q.Session}, coupon.RedeemablesMax

	if own := reservations.Get(q.Session); own != nil {
		session, limit = own.Session(), partsMax(own)

		for p := range own.Parts() {
			p.ByCustomer = p.ByCustomer && customers.Same(q.Customer, session.Customer) // the cart may have had another
			parts = append(parts, p)
		}
	}

	session.Customer, session.Quote = sources[0].Session().Customer, nil

	for _, old := range sources {
		session.Until = max(session.Until, old.Session().Until)

		for p := range old.Parts() {
			if moves(p) {
				parts = append(parts, p)
			}
		}
	}

	if len(parts) > limit {
		return nil, nil
	}

	return tables.NewReservation(session, parts), sources
}

// partsMax returns the bound of the oldest format that can hold the reservation, which all nodes
// therefore read.
func partsMax(res *tables.Reservation) int {
	switch {
	case res.Len() > coupon.OrderRedemptionsMax:
		return ordersize.RedemptionsMax
	case res.Len() > coupon.RedeemablesMax || len(res.Session().Quote) > 0:
		return coupon.OrderRedemptionsMax
	}

	return coupon.RedeemablesMax
}

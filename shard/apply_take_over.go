package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/ordersize"
	"github.com/scrip-engine/scrip/shard/internal/codec"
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

func (r *TakeOver) matcher(slot uint16) func(reservedPart) bool {
	return func(p reservedPart) bool {
		return p.slot == slot && p.ordinal == r.Ordinal || r.Campaign != 0 && p.campaign == r.Campaign
	}
}

// CanTakeOver reports whether q would move any reservation.
func (s *Shard) CanTakeOver(slot uint16, q *TakeOver) bool {
	s.meta.RLock()
	defer s.meta.RUnlock()
	created, _ := s.planTakeOver(slot, q)
	return created != nil
}

func (s *Shard) applyTakeOver(h *Header, body []byte, r *Reply) error {
	var q TakeOver
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if !s.admit(h, s.projectFence(q.Project), r) {
		return nil
	}
	created, from := s.planTakeOver(h.Slot, &q)
	switch {
	case created == nil:
		r.Outcome = coupon.NotFound
		return nil
	case s.fullForRecords(reservationBytes):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- no declines below this line ----
	s.meta.Lock()
	defer s.meta.Unlock()
	for _, old := range from {
		rest, _ := old.without(q.matcher(h.Slot))
		s.swapReservationLocked(old, rest)
	}
	s.swapReservationLocked(s.reservations.byName[q.Session], created)
	return nil
}

// planTakeOver returns the resulting reservation and its sources, or nil if nothing moves or the
// result is too large. It requires the Apply goroutine or meta.
func (s *Shard) planTakeOver(slot uint16, q *TakeOver) (created *reservation, from []*reservation) {
	moves := q.matcher(slot)
	for _, person := range s.customerIDs(q.Customer) {
		for _, old := range s.reservations.sessions[person] {
			if !old.paying && old.name != q.Session && slices.ContainsFunc(old.parts, moves) {
				from = append(from, old)
			}
		}
	}
	if from == nil {
		return nil, nil
	}
	slices.SortFunc(from, compareReservations)
	created = &reservation{name: q.Session, customer: from[0].customer}
	partsMax := coupon.RedeemablesMax
	if own := s.reservations.byName[q.Session]; own != nil {
		partsMax = own.partsMax()
		created.until, created.paying, created.multiCapture, created.order = own.until, own.paying, own.multiCapture, own.order
		for _, p := range own.parts {
			// the cart may have had another customer
			p.byCustomer = p.byCustomer && s.sameCustomer(q.Customer, own.customer)
			created.parts = append(created.parts, p)
		}
	}
	for _, old := range from {
		created.until = max(created.until, old.until)
		for _, p := range old.parts {
			if moves(p) {
				created.parts = append(created.parts, p)
			}
		}
	}
	if len(created.parts) > partsMax {
		return nil, nil
	}
	return created, from
}

// partsMax returns the bound of the oldest format that can hold the reservation, which all nodes
// therefore read.
func (res *reservation) partsMax() int {
	switch {
	case len(res.parts) > coupon.OrderRedemptionsMax:
		return ordersize.RedemptionsMax
	case len(res.parts) > coupon.RedeemablesMax || len(res.quote) > 0:
		return coupon.OrderRedemptionsMax
	}

	return coupon.RedeemablesMax
}

package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

// A customer who goes on at another device is not locked out by her own cart. What that has reserved moves to the newer session in
// one step, so that nobody else can take it in between. Nothing more is reserved than before, and nothing less (P2). The request
// that follows puts what it needs in the place of it.

// TakeOver gives a session what other sessions of the customer have reserved of the code at (Header.Slot, Ordinal), unless they are
// being paid. Where there is nothing the answer is NotFound.
type TakeOver struct {
	Project uint32
	Ordinal uint32
	// Campaign adds what they have reserved of all its codes; 0 for none.
	Campaign uint32
	Session  coupon.Hash
	Customer coupon.ID
}

func (r *TakeOver) fields(c *coder) *coder {
	c.u32(&r.Project, &r.Ordinal, &r.Campaign)
	c.hash(&r.Session)
	c.id(&r.Customer)
	c.check(!r.Session.IsZero() && r.Customer != (coupon.ID{}), "take-over without a session or a customer")
	return c
}

// AppendTakeOver appends the body to dst.
func AppendTakeOver(dst []byte, r *TakeOver) []byte { return r.fields(writing(dst)).out }

// means tells the parts that move.
func (r *TakeOver) means(slot uint16) func(reservedPart) bool {
	return func(p reservedPart) bool {
		return p.slot == slot && p.ordinal == r.Ordinal || r.Campaign != 0 && p.campaign == r.Campaign
	}
}

// CanTakeOver reports whether the command would find something.
func (s *Shard) CanTakeOver(slot uint16, q *TakeOver) bool {
	s.meta.RLock()
	defer s.meta.RUnlock()
	made, _ := s.takenOver(slot, q)
	return made != nil
}

func (s *Shard) applyTakeOver(h *Header, body []byte, r *Reply) error {
	var q TakeOver
	if err := q.fields(reading(body)).end(); err != nil {
		return err
	}
	if !s.admit(h, s.projectFence(q.Project), r) {
		return nil
	}
	made, from := s.takenOver(h.Slot, &q)
	switch {
	case made == nil:
		r.Outcome = coupon.NotFound
		return nil
	case s.fullForRecords(reservationBytes):
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	// ---- nothing refuses below this line ----
	s.meta.Lock()
	defer s.meta.Unlock()
	for _, old := range from {
		rest, _ := old.without(q.means(h.Slot))
		s.swapReservationLocked(old, rest)
	}
	s.swapReservationLocked(s.reservations.byName[q.Session], made)
	return nil
}

// takenOver is the reservation of the session afterwards, and those that give something up; nil where none does, or one
// reservation cannot hold it all. For Apply's goroutine, or under meta.
func (s *Shard) takenOver(slot uint16, q *TakeOver) (made *reservation, from []*reservation) {
	moves := q.means(slot)
	for _, person := range s.persons(q.Customer) {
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
	made = &reservation{name: q.Session, customer: from[0].customer}
	if own := s.reservations.byName[q.Session]; own != nil {
		made.until, made.paying = own.until, own.paying
		for _, p := range own.parts {
			p.byCustomer = p.byCustomer && s.isPerson(q.Customer, own.customer) // the cart may have been somebody else's
			made.parts = append(made.parts, p)
		}
	}
	for _, old := range from {
		made.until = max(made.until, old.until)
		for _, p := range old.parts {
			if moves(p) {
				made.parts = append(made.parts, p)
			}
		}
	}
	if len(made.parts) > coupon.RedeemablesMax {
		return nil, nil
	}
	return made, from
}

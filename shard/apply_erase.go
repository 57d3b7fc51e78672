package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// applyForget erases a customer with all their IDs and identifiers. The rows remain as tombstones.
// Destroying the data key makes the copies in the log unreadable.
func (c *customerRules) applyForget(h *Header, body []byte, r *Reply) error {
	var q Forget
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if !c.gate.owns(q.ID.Slot) {
		r.Outcome = coupon.Moved
		return nil
	}

	if f := c.gate.receipt(h); f != nil {
		return replayReceipt(f, h, r)
	}

	id := c.customers.Canonical(q.ID)
	customer := c.customers.InProject(q.Project, id)

	switch {
	case c.gate.isLate(h):
		r.Outcome = coupon.TooLate
	case !customer.Exists():
		r.Outcome = coupon.NotFound
	case c.budget.ReserveExhausted(tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
	default:
		rec := c.recorder.begin(h)
		rec.Project, rec.Ordinal, rec.Customer = q.Project, customer.Ordinal(), id
		c.recorder.appendReceipt(h.Slot, rec)

		c.customers.Erase(id)
		r.fill(rec)
	}

	return nil
}

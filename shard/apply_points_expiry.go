package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Expire writes the ledger entry for expired points of the card at (Header.Slot, Ordinal). The
// points expire whether or not it runs.
type Expire struct{ Ordinal uint32 }

func (r *Expire) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal)
	return c
}

// AppendExpire appends the body to dst.
func AppendExpire(dst []byte, r *Expire) []byte { return r.fields(codec.NewEncoder(dst)).Out }

func (c *cardRules) applyExpire(h *Header, body []byte, r *Reply) error {
	var q Expire
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}

	if !c.reviver.at(journal.CodePlace{Slot: h.Slot, Ordinal: q.Ordinal}, r) {
		return nil
	}

	card := c.codes.At(h.Slot, q.Ordinal)

	switch {
	case c.gate.isLate(h):
		r.Outcome = coupon.TooLate
	case !card.Exists():
		r.Outcome = coupon.NotFound
	case c.budget.ReserveExhausted(tables.OverheadMax):
		r.Outcome = coupon.CapacityExceeded
	default:
		card.Read(&c.view)

		if rec := c.ledger.recordDuePoints(h, card, &c.view); rec != nil {
			r.fill(rec)
		}
	}

	return nil
}

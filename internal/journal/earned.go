package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Earned attributes a balance change to an order (TagEarned). The entries for one rule and order
// sum to between 0 and First.
type Earned struct {
	Rule  uint32    // ordinal of the earning rule in the catalog
	Cause coupon.ID // the record by which the order was paid, cancelled, …
	// First is the amount originally earned, on an order amount of Of.
	First, Of int64
	// Stands is the order's net earnings after this entry. The entries may sum to more, since a
	// reversal debits at most the balance.
	Stands int64
	// ByHand is the amount debited manually before the reversal.
	ByHand int64
	// Expired is the part of a reversal that created no debt because the points had expired
	// unspent, and ExpiredAt is their expiration time. Both need format 4.
	Expired, ExpiredAt int64
}

func (e *Earned) fields(c *codec.Coder) *codec.Coder {
	c.U32(&e.Rule)
	c.ID(&e.Cause)
	c.Varint(&e.First, &e.Of, &e.Stands, &e.ByHand)
	if c.More(e.Expired != 0) {
		c.Varint(&e.Expired, &e.ExpiredAt)
	}
	return c
}

// AppendEarned appends the field to the details of a balance change.
func AppendEarned(details []byte, e *Earned) []byte {
	return AppendDetail(details, TagEarned, e.fields(codec.NewEncoder(nil)).Out)
}

// Earned returns the TagEarned field, if present.
func (r *Record) Earned() (e Earned, ok bool) {
	b := DetailOf(r.Details, TagEarned)
	if r.Kind != KindBalance && r.Kind != KindPending || b == nil {
		return e, false
	}
	c := codec.NewDecoder(b)
	return e, e.fields(c).In.Ok()
}

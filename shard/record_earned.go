package shard

import "github.com/scrip-engine/scrip/coupon"

// Earned says why the balance of a card was changed by an order of its holder (TagEarned). The
// entries of one rule for one order are what the order has earned by it; their sum is from 0 to
// First.
type Earned struct {
	Rule  uint32    // ordinal of the earning rule in the catalog
	Cause coupon.ID // the record by which the order was paid, cancelled, …
	// First is what the order earned at first, when it cost Of.
	First, Of int64
	// Stands is what the order has earned from this entry on. A card that has less than what
	// goes back loses no more than it has, so the sum of the entries may be more.
	Stands int64
	// ByHand is what somebody had taken off the card already when it was to go back.
	ByHand int64
	// Expired is the part of a reversal that created no debt because the points had expired
	// unspent, and ExpiredAt is their expiration time. Both need format 4.
	Expired, ExpiredAt int64
}

func (e *Earned) fields(c *coder) *coder {
	c.u32(&e.Rule)
	c.id(&e.Cause)
	c.varint(&e.First, &e.Of, &e.Stands, &e.ByHand)
	if c.more(e.Expired != 0) {
		c.varint(&e.Expired, &e.ExpiredAt)
	}
	return c
}

// AppendEarned appends the field to the details of a balance change.
func AppendEarned(details []byte, e *Earned) []byte {
	return AppendDetail(details, TagEarned, e.fields(writing(nil)).out)
}

// Earned reads the field; false for a record that has none.
func (r *Record) Earned() (e Earned, ok bool) {
	b := DetailOf(r.Details, TagEarned)
	if r.Kind != KindBalance && r.Kind != KindPending || b == nil {
		return e, false
	}
	c := reading(b)
	return e, e.fields(c).in.Ok()
}

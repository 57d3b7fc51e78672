package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// A shop that moves here brings along what was redeemed before, so that its customers are not new. Such a redemption has
// happened: no check stands in its way, and it may be of a code that is used up, over or deleted. It counts for its
// customer, and takes nothing else. What it says that a card has paid was off the balance before the card came here.
//
// The way is that of a redemption (apply_redeem.go), with its key and once for its order. The record is a KindRedeem with
// TagPast. A rollback gives back what the record says: to the customer her use, and to a card what it paid.

func (s *Shard) applyPast(h *Header, body []byte, r *Reply) error {
	o := &s.deciding
	if err := decodePast(body, &o.Order, &s.customerBody); err != nil {
		return err
	}
	o.asItIs, o.past = false, true
	defer func() { o.past = false }()
	return s.redeem(h, o, len(body), r)
}

// decodePast reads an Order of one code, without a session, which takes uses of meters and nothing else.
func decodePast(b []byte, r *Order, customer *Customer) error {
	if err := decodeOrder(b, r, customer); err != nil {
		return err
	}
	ok := len(r.Parts) == 1 && r.Name == 0 && r.Session.IsZero() && r.Parts[0].isPast()
	for i := range r.Parts[0].Takes {
		t := &r.Parts[0].Takes[i]
		ok = ok && t.Measure == MeasureUses && !t.Meter.IsZero()
	}
	if !ok {
		return fmt.Errorf("historical redemption: %w", ErrFormat)
	}
	return nil
}

// isPast reports a part that says that it has happened before the shop moved here.
func (p *Part) isPast() bool { return HasField(p.Details, TagPast) }

// tellsPast reports a part that takes no use and no money. Only two kinds of commands are believed that.
func (o *redemption) tellsPast(p *Part) bool { return o.past || o.replaces != nil && p.isPast() }

// examinePast refuses what cannot have happened: a redemption of somebody else's code, and a payment by no card.
func (s *Shard) examinePast(o *redemption) coupon.Outcome {
	s.noteReserved(o)
	p, v := &o.Parts[0], &o.codes[0].view
	switch {
	case !v.Found || v.Project != o.Project:
		return coupon.NotFound
	case p.Gift != 0 && !v.IsGift:
		return coupon.InvalidAmount
	}
	return coupon.OK
}

// tooMuchBack reports a card that cannot hold what a redemption of the past gives back: no redemption here has taken that
// from it.
func (s *Shard) tooMuchBack(b *refund) bool {
	if !b.isGift() || !b.red.IsPast() {
		return false
	}
	s.view(b.red.ID.Slot, b.red.Ordinal, s.codeRow(b.red.ID.Slot, b.red.Ordinal), &s.codeView)
	return s.codeView.Balance > coupon.AmountMax-b.amount
}

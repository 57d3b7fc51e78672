package shard

import "github.com/scrip-engine/scrip/coupon"

// Deed is a completed scheduled action (TagDeed). It is stored in an internal message, so it is
// permanent and atomic with its change (S15).
type Deed struct {
	// Event and Channel are the API names of the event type and notification channel.
	Event, Channel string
	Customer       coupon.ID
	Campaign       uint32
	// Code is the affected code, unless the change created it.
	Code []CodePlace
	// Sale is an order record that lists the card with index Card, or else the order's first
	// record.
	Sale coupon.ID
	Card int64
	// Amount is money, points or uses, out of a maximum of Most. At is an expiration time.
	Amount, Most, At int64
	// Text is a failure reason or identifies a limit.
	Text string
}

// DeedCardSold is the Deed.Event for a gift card sale.
const DeedCardSold = "gift_card.sold"

// DeedTextBytesMax bounds Deed.Text.
const DeedTextBytesMax = 500

func (d *Deed) fields(c *coder) *coder {
	c.text(&d.Event, wordBytesMax)
	c.text(&d.Channel, wordBytesMax)
	c.id(&d.Customer)
	c.u32(&d.Campaign)
	c.locations(&d.Code, 1)
	c.id(&d.Sale)
	c.varint(&d.Card, &d.Amount, &d.Most, &d.At)
	c.text(&d.Text, DeedTextBytesMax)
	return c
}

// AppendDeed appends TagDeed, for use in Message.Answer.
func AppendDeed(details []byte, d *Deed) []byte {
	return AppendDetail(details, TagDeed, d.fields(newEncoder(nil)).out)
}

// Deed returns the TagDeed field, if present.
func (r *Record) Deed() (d Deed, ok bool) {
	b := DetailOf(r.Details, TagDeed)
	if r.Kind != KindMessage || b == nil {
		return d, false
	}
	ok = d.fields(newDecoder(b)).in.Ok()
	return d, ok
}

package shard

import "github.com/scrip-engine/scrip/coupon"

// Deed is what the server has done since it was due (TagDeed). It stands in the record of a message that the server
// gave itself, so it is known for good, and is written in one step with the change that the record refers to (S15).
type Deed struct {
	// Event is its type, and Channel how somebody is told of it, both in the words of the API.
	Event, Channel string
	Customer       coupon.ID
	Campaign       uint32
	// Code is the one that it is about, unless the change has made that.
	Code []CodePlace
	// Sale is a record of the order that it is about: one that lists the card with the number Card, or else its first.
	Sale coupon.ID
	Card int64
	// Amount is money, points or uses, of Most at most. At is when something ends.
	Amount, Most, At int64
	// Text says why something failed, or which limit it is about.
	Text string
}

// DeedCardSold is the Event of a deed that sells a gift card.
const DeedCardSold = "gift_card.sold"

// DeedTextBytesMax is enough for the text of an error.
const DeedTextBytesMax = 500

func (d *Deed) fields(c *coder) *coder {
	c.text(&d.Event, wordBytesMax)
	c.text(&d.Channel, wordBytesMax)
	c.id(&d.Customer)
	c.u32(&d.Campaign)
	c.places(&d.Code, 1)
	c.id(&d.Sale)
	c.varint(&d.Card, &d.Amount, &d.Most, &d.At)
	c.text(&d.Text, DeedTextBytesMax)
	return c
}

// AppendDeed appends the field to the answer of a message.
func AppendDeed(details []byte, d *Deed) []byte {
	return AppendDetail(details, TagDeed, d.fields(writing(nil)).out)
}

// Deed reads the field; false for a record that has none.
func (r *Record) Deed() (d Deed, ok bool) {
	b := DetailOf(r.Details, TagDeed)
	if r.Kind != KindMessage || b == nil {
		return d, false
	}
	ok = d.fields(reading(b)).in.Ok()
	return d, ok
}

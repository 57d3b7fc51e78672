package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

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

func (d *Deed) fields(c *codec.Coder) *codec.Coder {
	c.Text(&d.Event, wordBytesMax)
	c.Text(&d.Channel, wordBytesMax)
	c.ID(&d.Customer)
	c.U32(&d.Campaign)
	PlaceFields(c, &d.Code, 1)
	c.ID(&d.Sale)
	c.Varint(&d.Card, &d.Amount, &d.Most, &d.At)
	c.Text(&d.Text, DeedTextBytesMax)
	return c
}

// AppendDeed appends TagDeed, for use in Message.Answer.
func AppendDeed(details []byte, d *Deed) []byte {
	return AppendDetail(details, TagDeed, d.fields(codec.NewEncoder(nil)).Out)
}

// Deed returns the TagDeed field, if present.
func (r *Record) Deed() (d Deed, ok bool) {
	b := DetailOf(r.Details, TagDeed)
	if r.Kind != KindMessage || b == nil {
		return d, false
	}
	ok = d.fields(codec.NewDecoder(b)).In.Ok()
	return d, ok
}

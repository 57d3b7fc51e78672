package shard

import "github.com/scrip-engine/scrip/coupon"

// Referred identifies the code that referred the customer of a custom event (TagReferred).
type Referred struct {
	Campaign uint32 // the referral program
	Code     CodePlace
}

func (r *Referred) fields(c *coder) *coder {
	c.u32(&r.Campaign)
	r.Code.fields(c)
	return c
}

func (p *CodePlace) fields(c *coder) *coder {
	c.u16(&p.Slot)
	c.u32(&p.Ordinal)
	c.check(p.Slot < coupon.Slots, "slot of a code")
	return c
}

// AppendReferred appends TagReferred to the details of a custom event.
func AppendReferred(details []byte, r *Referred) []byte {
	return AppendDetail(details, TagReferred, r.fields(newEncoder(nil)).out)
}

// Referred returns the TagReferred field, if present.
func (r *Record) Referred() (by Referred, ok bool) {
	if r.Kind != KindHappening {
		return by, false
	}
	err := by.fields(newDecoder(DetailOf(r.Details, TagReferred))).end()
	return by, err == nil
}

// AppendCard appends a loyalty card (TagCard) to the details of a custom event.
func AppendCard(details []byte, card CodePlace) []byte {
	return AppendDetail(details, TagCard, card.fields(newEncoder(nil)).out)
}

// Card returns the TagCard field, if present.
func (r *Record) Card() (card CodePlace, ok bool) {
	if r.Kind != KindHappening {
		return card, false
	}
	err := card.fields(newDecoder(DetailOf(r.Details, TagCard))).end()
	return card, err == nil
}

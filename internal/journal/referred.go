package journal

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Referred identifies the code that referred the customer of a custom event (TagReferred).
type Referred struct {
	Campaign uint32 // the referral program
	Code     CodePlace
}

func (r *Referred) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Campaign)
	r.Code.fields(c)
	return c
}

func (p *CodePlace) fields(c *codec.Coder) *codec.Coder {
	c.U16(&p.Slot)
	c.U32(&p.Ordinal)
	c.Check(p.Slot < coupon.Slots, "slot of a code")
	return c
}

// AppendReferred appends TagReferred to the details of a custom event.
func AppendReferred(details []byte, r *Referred) []byte {
	return AppendDetail(details, TagReferred, r.fields(codec.NewEncoder(nil)).Out)
}

// Referred returns the TagReferred field, if present.
func (r *Record) Referred() (by Referred, ok bool) {
	if r.Kind != KindHappening {
		return by, false
	}
	err := by.fields(codec.NewDecoder(DetailOf(r.Details, TagReferred))).End()
	return by, err == nil
}

// AppendCard appends a loyalty card (TagCard) to the details of a custom event.
func AppendCard(details []byte, card CodePlace) []byte {
	return AppendDetail(details, TagCard, card.fields(codec.NewEncoder(nil)).Out)
}

// Card returns the TagCard field, if present.
func (r *Record) Card() (card CodePlace, ok bool) {
	if r.Kind != KindHappening {
		return card, false
	}
	err := card.fields(codec.NewDecoder(DetailOf(r.Details, TagCard))).End()
	return card, err == nil
}

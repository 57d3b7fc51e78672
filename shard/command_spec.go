package shard

import (
	"math"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// specPIN flags a PIN in the mask of a command's Spec.
const specPIN tables.SpecMask = 1 << 15

func specFields(c *codec.Coder, s *tables.Spec) {
	mask := s.Mask
	if !s.PIN.IsZero() {
		mask |= specPIN
	}
	if c.U16((*uint16)(&mask)); !c.Writes {
		s.Mask = mask &^ specPIN
	}
	if mask&specPIN != 0 {
		pinFields(c, &s.PIN)
	}
	if s.Mask&tables.SpecLimit != 0 {
		c.Varint(&s.Limit)
	}
	if s.Mask&tables.SpecPerCustomer != 0 {
		c.Varint(&s.PerCustomer)
	}
	if s.Mask&tables.SpecGift != 0 {
		c.Varint(&s.Gift)
		c.U16(&s.Currency)
	}
	if s.Mask&tables.SpecFrom != 0 {
		c.I64(&s.From)
	}
	if s.Mask&tables.SpecUntil != 0 {
		c.I64(&s.Until)
	}
	if s.Mask&tables.SpecHolder != 0 {
		c.ID(&s.Holder)
	}
	for _, f := range tables.Blobs(s) {
		if s.Mask&f.Bit != 0 {
			c.Bytes(f.Value, f.Max)
		}
	}
	if s.Mask&tables.SpecOpening != 0 {
		if !c.Writes {
			s.Opening = new(tables.Opening)
		}
		openingFields(c, s.Opening)
		c.Check(s.Opening.Balance <= s.Gift, "imported usage of a code")
	}
	c.Check(tables.BoundedLimits(s.Limit, s.PerCustomer, s.Gift), "limits or balance of a code")
}

func pinFields(c *codec.Coder, v *coupon.PIN) {
	c.U64(&v.Hash)
	c.U32(&v.Salt)
	c.Check(!v.IsZero(), "PIN")
}

func openingFields(c *codec.Coder, o *tables.Opening) {
	c.Natural(&o.Uses)
	c.Natural(&o.Balance)
	codec.Length(c, &o.By, coupon.CarriedCustomersMax)
	for i := range o.By {
		u := &o.By[i]
		customer := codec.PackID(u.Customer)
		if c.Uvarint(&customer); !c.Writes {
			u.Customer = codec.UnpackID(customer)
		}
		c.Natural(&u.Uses)
		c.Check(u.Customer.Slot < coupon.Slots && u.Uses >= 1 && u.Uses <= math.MaxInt32, "uses of a customer")
	}
	c.Check(o.Uses >= 0 && o.Uses <= money.IntMax && o.Balance >= 0, "imported usage of a code")
}

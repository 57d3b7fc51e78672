package shard

import (
	"math"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// Opening is the prior usage of an imported code. It appears only in commands, at the end of a Spec
// with SpecOpening.
type Opening struct {
	Uses int64
	// Balance is the remainder of Spec.Gift. It applies only with SpecGift.
	Balance int64
	// By lists prior uses for per-customer limits.
	By []CustomerUses
}

// CustomerUses is how often one customer has used a code.
type CustomerUses struct {
	Customer coupon.ID
	Uses     int64
}

const originBits = SpecGiven | SpecGoodwill | SpecOpening

// Origin returns the source of a card's funds for accounting.
func (m SpecMask) Origin() Origin {
	switch {
	case m&SpecOpening != 0:
		return OriginBrought
	case m&(SpecGiven|SpecGoodwill) == SpecGiven:
		return OriginGiven
	case m&(SpecGiven|SpecGoodwill) == SpecGoodwill:
		return OriginGoodwill
	}
	return OriginSold
}

func (o *Opening) fields(c *codec.Coder) *codec.Coder {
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
	c.Check(o.Uses >= 0 && o.Uses <= coupon.IntMax && o.Balance >= 0, "imported usage of a code")
	return c
}

// users returns the number of per-customer use rows that a new code needs.
func (s *Spec) users() int {
	if s.Opening == nil {
		return 0
	}
	return len(s.Opening.By)
}

package shard

import (
	"math"

	"github.com/scrip-engine/scrip/coupon"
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

// Origin is the source of a card's funds. The values are persisted in view keys.
type Origin uint8

const (
	OriginSold     Origin = 0 // also the default
	OriginGiven    Origin = 1
	OriginGoodwill Origin = 2
	OriginBrought  Origin = 3 // imported balance
)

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

func (o *Opening) fields(c *coder) *coder {
	c.natural(&o.Uses)
	c.natural(&o.Balance)
	length(c, &o.By, coupon.CarriedCustomersMax)
	for i := range o.By {
		u := &o.By[i]
		customer := packID(u.Customer)
		if c.uvarint(&customer); !c.writes {
			u.Customer = unpackID(customer)
		}
		c.natural(&u.Uses)
		c.check(u.Customer.Slot < coupon.Slots && u.Uses >= 1 && u.Uses <= math.MaxInt32, "uses of a customer")
	}
	c.check(o.Uses >= 0 && o.Uses <= coupon.IntMax && o.Balance >= 0, "imported usage of a code")
	return c
}

// users returns the number of per-customer use rows that a new code needs.
func (s *Spec) users() int {
	if s.Opening == nil {
		return 0
	}
	return len(s.Opening.By)
}

package shard

import (
	"math"

	"github.com/scrip-engine/scrip/coupon"
)

// Opening is what a new code brings along that was used before, here or elsewhere. It stands
// behind the other fields of a Spec with SpecOpening, and in commands alone.
type Opening struct {
	Uses int64
	// Balance is what is left of Gift. It counts where the code says itself what it was
	// issued with.
	Balance int64
	// By says which customers used the code, as far as limits by customer ask for it.
	By []CustomerUses
}

// CustomerUses is how often one customer has used a code.
type CustomerUses struct {
	Customer coupon.ID
	Uses     int64
}

// Origin says where the money on a card came from. The numbers are in keys of the views.
type Origin uint8

const (
	OriginSold     Origin = 0 // or nobody said
	OriginGiven    Origin = 1
	OriginGoodwill Origin = 2
	OriginBrought  Origin = 3 // the card had it before it came here
)

// originBits are the switches of a Spec that say where a card's money came from.
const originBits = SpecGiven | SpecGoodwill | SpecOpening

// Origin is where the card's money came from, to the books of this server.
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

// users is how many rows of uses a new code takes.
func (s *Spec) users() int {
	if s.Opening == nil {
		return 0
	}
	return len(s.Opening.By)
}

package shard

import "github.com/scrip-engine/scrip/coupon"

// SpecMask names the fields of a Spec that are present. The bits are in the
// log and the snapshot for ever.
type SpecMask uint16

const (
	SpecLimit SpecMask = 1 << iota
	SpecPerCustomer
	SpecGift // amount and currency
	SpecFrom
	SpecUntil
	SpecHolder
	SpecDiscount
	SpecMetadata
	SpecInfo
	SpecCategory
	SpecDisabled
	SpecHolderOnly // a switch: without a holder nobody may redeem
	// SpecGiven and SpecGoodwill are switches of cards: their money was given away, or makes good
	// for something. Both together say that it was sold, as neither does of a card of which nobody
	// said anything.
	SpecGiven
	SpecGoodwill
	// SpecOpening: the code brings something along. Stored, it says that a card's money did.
	SpecOpening

	specMaskAll = 1<<iota - 1
)

// Unlimited is a limit that never refuses.
const Unlimited = int64(-1)

// Spec is what a code says of itself, apart from its campaign. Fields whose bit
// is not in Mask are zero and not stored.
type Spec struct {
	Mask        SpecMask
	Limit       int64 // uses; Unlimited for no limit
	PerCustomer int64 // uses per customer; 0 for no limit
	Gift        int64 // issued balance in minor units
	Currency    uint16
	From, Until int64 // unix milliseconds, [From, Until)
	Holder      coupon.ID
	Discount    []byte // encoded by promo
	Metadata    []byte // canonical JSON
	Info        []byte
	Category    []byte
	PIN         coupon.PIN // it has no bit in Mask

	past    past     // of a stored code; in no command
	lots    lots     // the same
	pending pendings // the same
	tries   pinTries // the same
	debt    int64    // the same
	Opening *Opening // only in commands
}

func (s *Spec) has(m SpecMask) bool { return s.Mask&m != 0 }

func (s *Spec) fields(c *coder) *coder {
	mask := s.Mask
	if !s.PIN.IsZero() {
		mask |= specPIN
	}
	if c.u16((*uint16)(&mask)); !c.writes {
		s.Mask = mask &^ specPIN
	}
	if mask&specPIN != 0 {
		c.pin(&s.PIN)
	}
	if s.has(SpecLimit) {
		c.varint(&s.Limit)
	}
	if s.has(SpecPerCustomer) {
		c.varint(&s.PerCustomer)
	}
	if s.has(SpecGift) {
		c.varint(&s.Gift)
		c.u16(&s.Currency)
	}
	if s.has(SpecFrom) {
		c.i64(&s.From)
	}
	if s.has(SpecUntil) {
		c.i64(&s.Until)
	}
	if s.has(SpecHolder) {
		c.id(&s.Holder)
	}
	for _, f := range s.blobs() {
		if s.has(f.bit) {
			c.bytes(f.b, f.max)
		}
	}
	if s.has(SpecOpening) {
		if !c.writes {
			s.Opening = new(Opening)
		}
		s.Opening.fields(c)
		c.check(s.Opening.Balance <= s.Gift, "imported usage of a code")
	}
	c.check(boundedLimits(s.Limit, s.PerCustomer, s.Gift), "limits or balance of a code")
	return c
}

type specBlob struct {
	bit SpecMask
	b   *[]byte
	max int
}

// blobs lists the byte fields in the order in which they are encoded.
func (s *Spec) blobs() [4]specBlob {
	return [4]specBlob{
		{SpecDiscount, &s.Discount, discountBytesMax},
		{SpecMetadata, &s.Metadata, coupon.MetadataBytesMax},
		{SpecInfo, &s.Info, coupon.MetadataBytesMax},
		{SpecCategory, &s.Category, coupon.NameBytesMax},
	}
}

// boundedLimits holds counts and amounts to what the API can express, so that no
// sum of two wraps.
func boundedLimits(limit, perCustomer, gift int64) bool {
	return limit >= Unlimited && limit <= coupon.IntMax &&
		perCustomer >= 0 && perCustomer <= coupon.IntMax && gift >= 0 && gift <= coupon.AmountMax
}

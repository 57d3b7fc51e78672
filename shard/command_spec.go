package shard

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
	"github.com/scrip-engine/scrip/shard/internal/record"
)

// SpecMask is the set of fields present in a Spec. The bits are persisted and must not change.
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
	SpecHolderOnly // flag: not redeemable without a holder
	// SpecGiven and SpecGoodwill mark a card's funds as a giveaway or as compensation. Both
	// together mean sold, which is also the default.
	SpecGiven
	SpecGoodwill
	// SpecOpening marks a code with an Opening. On a stored card it marks an imported balance.
	SpecOpening

	specMaskAll = 1<<iota - 1
)

// Unlimited disables a limit.
const Unlimited = int64(-1)

// Spec holds a code's overrides of its campaign's values. Fields absent from Mask are zero and not
// stored.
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

	history termsHistory // this and the next four are never in commands
	lots    record.Lots
	pending pendings
	tries   pinTries
	debt    int64
	Opening *Opening // only in commands
}

func (s *Spec) has(m SpecMask) bool { return s.Mask&m != 0 }

func (s *Spec) fields(c *codec.Coder) *codec.Coder {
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
	if s.has(SpecLimit) {
		c.Varint(&s.Limit)
	}
	if s.has(SpecPerCustomer) {
		c.Varint(&s.PerCustomer)
	}
	if s.has(SpecGift) {
		c.Varint(&s.Gift)
		c.U16(&s.Currency)
	}
	if s.has(SpecFrom) {
		c.I64(&s.From)
	}
	if s.has(SpecUntil) {
		c.I64(&s.Until)
	}
	if s.has(SpecHolder) {
		c.ID(&s.Holder)
	}
	for _, f := range s.blobs() {
		if s.has(f.bit) {
			c.Bytes(f.b, f.max)
		}
	}
	if s.has(SpecOpening) {
		if !c.Writes {
			s.Opening = new(Opening)
		}
		s.Opening.fields(c)
		c.Check(s.Opening.Balance <= s.Gift, "imported usage of a code")
	}
	c.Check(boundedLimits(s.Limit, s.PerCustomer, s.Gift), "limits or balance of a code")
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

// boundedLimits reports whether the values are in the API's range, where adding two cannot
// overflow.
func boundedLimits(limit, perCustomer, gift int64) bool {
	return limit >= Unlimited && limit <= coupon.IntMax &&
		perCustomer >= 0 && perCustomer <= coupon.IntMax && gift >= 0 && gift <= coupon.AmountMax
}

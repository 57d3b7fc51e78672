package tables

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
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

const originBits = SpecGiven | SpecGoodwill | SpecOpening

// Origin returns the source of a card's funds for accounting.
func (m SpecMask) Origin() journal.Origin {
	switch {
	case m&SpecOpening != 0:
		return journal.OriginBrought
	case m&(SpecGiven|SpecGoodwill) == SpecGiven:
		return journal.OriginGiven
	case m&(SpecGiven|SpecGoodwill) == SpecGoodwill:
		return journal.OriginGoodwill
	}

	return journal.OriginSold
}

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
	Discount    []byte // encoded by package discount
	Metadata    []byte // canonical JSON
	Info        []byte
	Category    []byte
	PIN         coupon.PIN // it has no bit in Mask

	history termsHistory // this and the next four are never in commands
	lots    journal.Lots
	pending Pendings
	tries   PINTries
	debt    int64
	Opening *Opening // only in commands
}

func (s *Spec) has(m SpecMask) bool { return s.Mask&m != 0 }

// SpecBlob is a byte field of a Spec.
type SpecBlob struct {
	Bit   SpecMask
	Value *[]byte
	Max   int
}

// Blobs lists the byte fields of s in the order in which they are encoded.
func Blobs(s *Spec) [4]SpecBlob {
	return [4]SpecBlob{
		{SpecDiscount, &s.Discount, DiscountBytesMax},
		{SpecMetadata, &s.Metadata, coupon.MetadataBytesMax},
		{SpecInfo, &s.Info, coupon.MetadataBytesMax},
		{SpecCategory, &s.Category, coupon.NameBytesMax},
	}
}

// BoundedLimits reports whether the values are in the API's range, where adding two cannot
// overflow.
func BoundedLimits(limit, perCustomer, gift int64) bool {
	return limit >= Unlimited && limit <= money.IntMax &&
		perCustomer >= 0 && perCustomer <= money.IntMax && gift >= 0 && gift <= money.AmountMax
}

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

// PriorUsers returns the number of rows of Uses that a new code needs.
func PriorUsers(s *Spec) int {
	if s.Opening == nil {
		return 0
	}

	return len(s.Opening.By)
}

// NewCode is a code to be issued.
type NewCode struct {
	Hash   coupon.Hash // keyed hash of the folded text; determines the slot
	Issued []byte      // trimmed and in NFC
	Spec   Spec        // overrides of the campaign's values
}

package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Enable enables or disables the code at (Header.Slot, Ordinal).
type Enable struct {
	Ordinal uint32
	Project uint32
	On      bool
}

func (r *Enable) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	c.Bool(&r.On)
	return c
}

// AppendEnable appends the body to dst.
func AppendEnable(dst []byte, r *Enable) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// Update changes a code. Fields in Set.Mask are written, and fields in Clear revert to the
// campaign's values.
type Update struct {
	Ordinal uint32
	Project uint32
	Clear   tables.SpecMask
	Set     tables.Spec
	Details []byte
	// Merged makes the reply LookAgain unless the metadata still equals Was. Concurrent changes to
	// different keys thus both survive, without conflicting with redemptions as a version check
	// would.
	Merged bool
	Was    []byte
	// Terms makes the reply LookAgain unless the code was last updated at Seen (0 for never). It is
	// required to change fields in the Terms mask.
	Terms bool
	Seen  int64
	// DropsPIN removes the PIN, and EndsPINWait resets its lockout. Set holds a new PIN.
	DropsPIN, EndsPINWait bool
}

// These flags share a word with Update.Clear. They indicate that Was and Seen follow the details,
// in that order.
const (
	updateMerged = 1 << 15
	updateTerms  = 1 << 14
)

// Updatable is the set of fields that Update may change. Use Balance for the balance.
const Updatable = tables.Terms | tables.SpecFrom | tables.SpecUntil | tables.SpecHolder | tables.SpecMetadata | tables.SpecInfo | tables.SpecCategory | tables.SpecDisabled | tables.SpecHolderOnly

func (r *Update) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	flags := uint16(r.Clear) | uint16(codec.BoolByte(r.Merged))*updateMerged | uint16(codec.BoolByte(r.Terms))*updateTerms
	if c.U16(&flags); !c.Writes {
		r.Clear, r.Merged, r.Terms = tables.SpecMask(flags&^(updateMerged|updateTerms)), flags&updateMerged != 0, flags&updateTerms != 0
	}
	specFields(c, &r.Set)
	c.Bytes(&r.Details, coupon.TailBytesMax)
	if r.Merged {
		c.Bytes(&r.Was, coupon.MetadataBytesMax)
	}
	if r.Terms {
		c.Varint(&r.Seen)
	}
	if c.More(r.DropsPIN || r.EndsPINWait) {
		c.Bits(&r.DropsPIN, &r.EndsPINWait)
		c.Check(r.DropsPIN || r.EndsPINWait, "change of a PIN")
	}
	changed := r.Clear | r.Set.Mask
	c.Check(changed&^Updatable == 0 && (changed&tables.Terms == 0 || r.Terms) && r.Clear&r.Set.Mask == 0, "fields of an update")
	return c
}

// AppendUpdate appends the body to dst.
func AppendUpdate(dst []byte, r *Update) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// Delete deletes a code but not its redemptions. Its text cannot be reissued while it has live
// receipts.
type Delete struct {
	Ordinal uint32
	Project uint32
	// Untouched requires that the code is not reserved and was not redeemed, assigned or adjusted
	// after creation.
	Untouched bool
}

func (r *Delete) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	if c.More(r.Untouched) {
		c.Bits(&r.Untouched)
		c.Check(r.Untouched, "kind of a deletion")
	}
	return c
}

// AppendDelete appends the body to dst.
func AppendDelete(dst []byte, r *Delete) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// Balance adds Amount, which may be negative, to a card.
type Balance struct {
	Ordinal uint32
	Project uint32
	Amount  int64
	Details []byte
	// Until is the expiration of added points, or 0 for never. A debit takes points with this
	// expiration first.
	Until int64
	// Debt is added to the card's debt. Amount must then take the whole balance. It needs format 4.
	Debt int64
}

func (r *Balance) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	c.Varint(&r.Amount)
	c.Bytes(&r.Details, coupon.TailBytesMax)
	if c.More(r.Until != 0 || r.Debt != 0) {
		c.Varint(&r.Until)
		if c.More(r.Debt != 0) {
			c.Varint(&r.Debt)
			c.Check(r.Debt > 0 && r.Debt <= money.AmountMax, "debt")
		}
		c.Check((r.Until > 0 || r.Until == 0 && r.Debt > 0) && r.Until <= tables.StampMax, "points expiration")
	}
	c.Check(r.Amount >= -money.AmountMax && r.Amount <= money.AmountMax, "amount of a balance change")
	return c
}

// AppendBalance appends the body to dst.
func AppendBalance(dst []byte, r *Balance) []byte { return r.fields(codec.NewEncoder(dst)).Out }

// FenceScope is the kind of object that a fence protects.
type FenceScope uint8

const (
	FenceProject  FenceScope = 1
	FenceCampaign FenceScope = 2
	// FenceSoft is a project's fence for redemptions and reservations without Header.AfterBarrier. It
	// needs format 6.
	FenceSoft FenceScope = 3
)

// Fence raises a fence to a catalog index (P7). Commands evaluated at a lower index get Stale.
// Fences never decrease.
type Fence struct {
	Scope   FenceScope
	Ordinal uint32
	Index   uint64
	// Terms applies the following fields to the campaign from Index on.
	Terms       bool
	Limit       int64 // as in Campaign
	PerCustomer int64
	Gift        int64 // for cards issued afterward
}

func (r *Fence) fields(c *codec.Coder) *codec.Coder {
	c.U8((*uint8)(&r.Scope))
	c.U32(&r.Ordinal)
	c.U64(&r.Index)
	c.Check(r.Scope >= FenceProject && r.Scope <= FenceSoft && r.Ordinal != 0, "scope of a fence")
	if c.More(r.Terms) {
		if !c.Writes {
			r.Terms = true
		}
		c.Varint(&r.Limit, &r.PerCustomer, &r.Gift)
		c.Check(r.Scope == FenceCampaign && tables.BoundedLimits(r.Limit, r.PerCustomer, r.Gift), "terms of a campaign")
	}
	return c
}

// AppendFence appends the body to dst.
func AppendFence(dst []byte, r *Fence) []byte { return r.fields(codec.NewEncoder(dst)).Out }

func campaignFields(c *codec.Coder, r *tables.Campaign) *codec.Coder {
	c.U32(&r.Ordinal, &r.Project)
	c.U64(&r.CreatedIndex)
	c.Varint(&r.Limit, &r.PerCustomer, &r.Gift)
	c.Bool(&r.IsGift)
	c.U16(&r.Currency)
	c.Bool(&r.Ended)
	c.Check(r.Ordinal != 0 && tables.BoundedLimits(r.Limit, r.PerCustomer, r.Gift), "ordinal, limits or balance of a campaign")
	if c.More(r.Referral) {
		c.Bits(&r.Referral)
		c.Check(r.Referral, "kind of a campaign")
	}
	return c
}

// AppendCampaign appends the body to dst.
func AppendCampaign(dst []byte, r *tables.Campaign) []byte {
	return campaignFields(codec.NewEncoder(dst), r).Out
}

// Forget erases a customer and destroys their data key.
type Forget struct {
	Project uint32
	ID      coupon.ID
}

func (r *Forget) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project)
	c.ID(&r.ID)
	return c
}

// AppendForget appends the body to dst.
func AppendForget(dst []byte, r *Forget) []byte { return r.fields(codec.NewEncoder(dst)).Out }

package shard

import "github.com/scrip-engine/scrip/coupon"

// Enable switches the code at (Header.Slot, Ordinal).
type Enable struct {
	Ordinal uint32
	Project uint32
	On      bool
}

func (r *Enable) fields(c *coder) *coder {
	c.u32(&r.Ordinal, &r.Project)
	c.bool(&r.On)
	return c
}

// AppendEnable appends the body to dst.
func AppendEnable(dst []byte, r *Enable) []byte { return r.fields(writing(dst)).out }

// Update changes what a code says of itself: fields in Set.Mask are written,
// those in Clear go back to what the campaign says, others stay as they are.
type Update struct {
	Ordinal uint32
	Project uint32
	Clear   SpecMask
	Set     Spec
	Details []byte
	// Merged: the new metadata was made out of Was, those that the code had. It is answered
	// LookAgain where they are others by now. So two changes of different keys both hold,
	// and neither waits for redemptions, which change the code's version.
	Merged bool
	Was    []byte
	// Terms: the update changes fields of Terms, or is made for a code as it was after its
	// change at Seen, 0 for none. It is answered LookAgain where there was another one since.
	Terms bool
	Seen  int64
	// DropsPIN takes the PIN away, and EndsPINWait what was tried. A new one is in Set.
	DropsPIN, EndsPINWait bool
}

// updateMerged and updateTerms stand beside Clear. Where an update is Merged, Was follows the
// details, and behind it Seen, where it has Terms.
const (
	updateMerged = 1 << 15
	updateTerms  = 1 << 14
)

// Updatable are the fields that may change after the creation. A balance has a command of its
// own.
const Updatable = Terms | SpecFrom | SpecUntil | SpecHolder | SpecMetadata | SpecInfo | SpecCategory | SpecDisabled | SpecHolderOnly

func (r *Update) fields(c *coder) *coder {
	c.u32(&r.Ordinal, &r.Project)
	flags := uint16(r.Clear) | uint16(boolByte(r.Merged))*updateMerged | uint16(boolByte(r.Terms))*updateTerms
	if c.u16(&flags); !c.writes {
		r.Clear, r.Merged, r.Terms = SpecMask(flags&^(updateMerged|updateTerms)), flags&updateMerged != 0, flags&updateTerms != 0
	}
	r.Set.fields(c)
	c.bytes(&r.Details, coupon.TailBytesMax)
	if r.Merged {
		c.bytes(&r.Was, coupon.MetadataBytesMax)
	}
	if r.Terms {
		c.varint(&r.Seen)
	}
	if c.more(r.DropsPIN || r.EndsPINWait) {
		c.bits(&r.DropsPIN, &r.EndsPINWait)
		c.check(r.DropsPIN || r.EndsPINWait, "change of a PIN")
	}
	changed := r.Clear | r.Set.Mask
	c.check(changed&^Updatable == 0 && (changed&Terms == 0 || r.Terms) && r.Clear&r.Set.Mask == 0, "fields of an update")
	return c
}

// AppendUpdate appends the body to dst.
func AppendUpdate(dst []byte, r *Update) []byte { return r.fields(writing(dst)).out }

// Delete ends a code. Its redemptions stay, and while receipts of it live the
// same text cannot be issued again.
type Delete struct {
	Ordinal uint32
	Project uint32
	// Untouched: only if nobody has redeemed or reserved the code, became its holder later, or moved its money.
	Untouched bool
}

func (r *Delete) fields(c *coder) *coder {
	c.u32(&r.Ordinal, &r.Project)
	if c.more(r.Untouched) {
		c.bits(&r.Untouched)
		c.check(r.Untouched, "kind of a deletion")
	}
	return c
}

// AppendDelete appends the body to dst.
func AppendDelete(dst []byte, r *Delete) []byte { return r.fields(writing(dst)).out }

// Balance adds Amount to a gift card, or takes it away when negative.
type Balance struct {
	Ordinal uint32
	Project uint32
	Amount  int64
	Details []byte
	// Until is when points end that are added; 0: never. Of points that are taken away, those with
	// this end go first.
	Until int64
	// Debt is added to the card's debt. Amount must then take the whole balance. It needs format 4.
	Debt int64
}

func (r *Balance) fields(c *coder) *coder {
	c.u32(&r.Ordinal, &r.Project)
	c.varint(&r.Amount)
	c.bytes(&r.Details, coupon.TailBytesMax)
	if c.more(r.Until != 0 || r.Debt != 0) {
		c.varint(&r.Until)
		if c.more(r.Debt != 0) {
			c.varint(&r.Debt)
			c.check(r.Debt > 0 && r.Debt <= coupon.AmountMax, "debt")
		}
		c.check((r.Until > 0 || r.Until == 0 && r.Debt > 0) && r.Until <= stampMax, "points expiration")
	}
	c.check(r.Amount >= -coupon.AmountMax && r.Amount <= coupon.AmountMax, "amount of a balance change")
	return c
}

// AppendBalance appends the body to dst.
func AppendBalance(dst []byte, r *Balance) []byte { return r.fields(writing(dst)).out }

// FenceScope says what a fence protects.
type FenceScope uint8

const (
	FenceProject  FenceScope = 1
	FenceCampaign FenceScope = 2
)

// Fence raises a fence to a catalog index (P7): commands evaluated at an older
// one are answered Stale. A fence never goes down.
type Fence struct {
	Scope   FenceScope
	Ordinal uint32
	Index   uint64
	// Terms: the campaign's codes have the following from Index on.
	Terms       bool
	Limit       int64 // as in Campaign
	PerCustomer int64
	Gift        int64 // of cards that are issued from then on
}

func (r *Fence) fields(c *coder) *coder {
	c.u8((*uint8)(&r.Scope))
	c.u32(&r.Ordinal)
	c.u64(&r.Index)
	c.check((r.Scope == FenceProject || r.Scope == FenceCampaign) && r.Ordinal != 0, "scope of a fence")
	if c.more(r.Terms) {
		if !c.writes {
			r.Terms = true
		}
		c.varint(&r.Limit, &r.PerCustomer, &r.Gift)
		c.check(r.Scope == FenceCampaign && boundedLimits(r.Limit, r.PerCustomer, r.Gift), "terms of a campaign")
	}
	return c
}

// AppendFence appends the body to dst.
func AppendFence(dst []byte, r *Fence) []byte { return r.fields(writing(dst)).out }

// Campaign introduces a campaign to the shard, before its first code, or ends
// it: the codes of an ended campaign do not exist any more.
type Campaign struct {
	Ordinal      uint32 // from 1, dense: the next one or one that is known
	Project      uint32
	CreatedIndex uint64 // catalog index of its creation
	Limit        int64  // uses of each code; Unlimited for no limit
	PerCustomer  int64  // uses of each code per customer; 0 for no limit
	Gift         int64  // balance of each code
	IsGift       bool
	Currency     uint16
	Ended        bool
	// Referral: each code belongs to a referrer, and everybody else may redeem it.
	Referral bool
}

func (r *Campaign) fields(c *coder) *coder {
	c.u32(&r.Ordinal, &r.Project)
	c.u64(&r.CreatedIndex)
	c.varint(&r.Limit, &r.PerCustomer, &r.Gift)
	c.bool(&r.IsGift)
	c.u16(&r.Currency)
	c.bool(&r.Ended)
	c.check(r.Ordinal != 0 && boundedLimits(r.Limit, r.PerCustomer, r.Gift), "ordinal, limits or balance of a campaign")
	if c.more(r.Referral) {
		c.bits(&r.Referral)
		c.check(r.Referral, "kind of a campaign")
	}
	return c
}

// AppendCampaign appends the body to dst.
func AppendCampaign(dst []byte, r *Campaign) []byte { return r.fields(writing(dst)).out }

// Forget deletes the customer with ID and destroys the key of its data.
type Forget struct {
	Project uint32
	ID      coupon.ID
}

func (r *Forget) fields(c *coder) *coder {
	c.u32(&r.Project)
	c.id(&r.ID)
	return c
}

// AppendForget appends the body to dst.
func AppendForget(dst []byte, r *Forget) []byte { return r.fields(writing(dst)).out }

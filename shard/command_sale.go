package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Sale stores the complete new state of an order, which the proposer read as of Header.Seen.
type Sale struct {
	Project uint32
	// Order is the order's first record, a sale or redemption. It is zero for a new order.
	Order    coupon.ID
	Customer coupon.ID
	Currency uint16
	Amount   int64
	Discount int64 // as reported by the shop
	// Count is the contribution to the customer's order count: 1 if paid, 0 if unpaid or cancelled,
	// and more for imported order totals.
	Count int64
	// Over marks a cancelled order. Its redemptions do not count as an order either.
	Over bool
	// GivesBack, with Over, has the engine roll back the order's redemptions, even across a
	// restart.
	GivesBack bool
	Details   []byte
}

// Happening records a custom event of a customer. It changes no other state.
type Happening struct {
	Project  uint32
	Customer coupon.ID
	Details  []byte
}

// saleCountMax bounds the earlier orders of a customer.
const saleCountMax = 1 << 30

func (r *Sale) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project)
	c.ID(&r.Order)
	c.ID(&r.Customer)
	c.U16(&r.Currency)
	c.Varint(&r.Amount, &r.Discount, &r.Count)
	c.Bits(&r.Over, &r.GivesBack)
	c.Bytes(&r.Details, longDetailsMax)
	c.Check(r.Amount >= 0 && r.Discount >= 0 && r.Count >= 0 && r.Count <= saleCountMax && (r.Over || !r.GivesBack), "amounts of an order")
	return c
}

// AppendSale appends the body to dst.
func AppendSale(dst []byte, r *Sale) []byte { return r.fields(codec.NewEncoder(dst)).Out }

func (r *Happening) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project)
	c.ID(&r.Customer)
	c.Bytes(&r.Details, coupon.TailBytesMax)
	return c
}

// AppendHappening appends the body to dst.
func AppendHappening(dst []byte, r *Happening) []byte { return r.fields(codec.NewEncoder(dst)).Out }

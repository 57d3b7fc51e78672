package shard

import "github.com/scrip-engine/scrip/coupon"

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

func (r *Sale) fields(c *coder) *coder {
	c.u32(&r.Project)
	c.id(&r.Order)
	c.id(&r.Customer)
	c.u16(&r.Currency)
	c.varint(&r.Amount, &r.Discount, &r.Count)
	c.bits(&r.Over, &r.GivesBack)
	c.bytes(&r.Details, longDetailsMax)
	c.check(r.Amount >= 0 && r.Discount >= 0 && r.Count >= 0 && r.Count <= saleCountMax && (r.Over || !r.GivesBack), "amounts of an order")
	return c
}

// AppendSale appends the body to dst.
func AppendSale(dst []byte, r *Sale) []byte { return r.fields(newEncoder(dst)).out }

func (r *Happening) fields(c *coder) *coder {
	c.u32(&r.Project)
	c.id(&r.Customer)
	c.bytes(&r.Details, coupon.TailBytesMax)
	return c
}

// AppendHappening appends the body to dst.
func AppendHappening(dst []byte, r *Happening) []byte { return r.fields(newEncoder(dst)).out }

package shard

import "github.com/scrip-engine/scrip/coupon"

// WithdrawVersion is the first log version that supports Withdraw.
const WithdrawVersion = 3

// Withdraw suspends codes ahead of their deletion, or reinstates them.
type Withdraw struct {
	Project uint32
	// Back reinstates withdrawn codes.
	Back bool
	// Used includes codes that are in use.
	Used  bool
	Codes []CodePlace // of this shard, up to coupon.ImportChunkCodesMax
}

func (r *Withdraw) fields(c *coder) *coder {
	c.u32(&r.Project)
	c.bits(&r.Back, &r.Used)
	c.locations(&r.Codes, coupon.ImportChunkCodesMax)
	return c
}

// AppendWithdraw appends the body to dst.
func AppendWithdraw(dst []byte, r *Withdraw) []byte { return r.fields(newEncoder(dst)).out }

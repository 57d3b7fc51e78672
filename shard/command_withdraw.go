package shard

import "github.com/scrip-engine/scrip/coupon"

// WithdrawVersion is the active version of the log since which codes can be withdrawn.
const WithdrawVersion = 3

// Withdraw takes codes out of use that are to be deleted one by one, or gives them back.
type Withdraw struct {
	Project uint32
	// Back: those of the codes that were withdrawn redeem again.
	Back bool
	// Used: also codes that somebody uses already.
	Used  bool
	Codes []CodePlace // of this shard, up to coupon.ImportChunkCodesMax
}

func (r *Withdraw) fields(c *coder) *coder {
	c.u32(&r.Project)
	c.bits(&r.Back, &r.Used)
	c.places(&r.Codes, coupon.ImportChunkCodesMax)
	return c
}

// AppendWithdraw appends the body to dst.
func AppendWithdraw(dst []byte, r *Withdraw) []byte { return r.fields(writing(dst)).out }

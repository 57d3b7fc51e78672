package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Withdraw suspends codes ahead of their deletion, or reinstates them.
type Withdraw struct {
	Project uint32
	// Back reinstates withdrawn codes.
	Back bool
	// Used includes codes that are in use.
	Used  bool
	Codes []journal.CodePlace // of this shard, up to coupon.ImportChunkCodesMax
}

func (r *Withdraw) fields(c *codec.Coder) *codec.Coder {
	c.U32(&r.Project)
	c.Bits(&r.Back, &r.Used)
	journal.PlaceFields(c, &r.Codes, coupon.ImportChunkCodesMax)
	return c
}

// AppendWithdraw appends the body to dst.
func AppendWithdraw(dst []byte, r *Withdraw) []byte { return r.fields(codec.NewEncoder(dst)).Out }

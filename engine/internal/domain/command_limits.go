package domain

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// An undecodable command stops every replica, because skipping it would fork the ledger. All input
// is therefore checked against the command limits before it is proposed (P10).

// EncryptedBytesMax bounds a customer's encrypted source ID and profile.
const EncryptedBytesMax = 8 << 10

// CommandBytesMax bounds one command. The largest is an order with 256 KiB of lines and metadata
// and 30 codes, each needing under 16 KiB for 500 lines. Rollbacks carry neither lines nor strings
// and are smaller.
const CommandBytesMax = 1 << 20

// CheckSpec checks the sizes of a code's fields.
func CheckSpec(c *core.Call, sp *tables.Spec) error {
	for _, f := range [...]struct {
		name  string
		value []byte
		most  int
	}{
		{"metadata", sp.Metadata, coupon.MetadataBytesMax},
		{"additional_info", sp.Info, coupon.MetadataBytesMax},
		{"category", sp.Category, coupon.NameBytesMax},
		{"discount", sp.Discount, discount.DiscountBytesMax},
	} {
		if err := core.CheckBytes(c, wire.KeyInvalidVoucher, f.name, len(f.value), f.most); err != nil {
			return err
		}
	}
	return nil
}

// CheckLimits validates redemption limits. limit is at least 1 or tables.Unlimited; a perCustomer of
// 0 means none.
func CheckLimits(c *core.Call, key, path string, limit, perCustomer int64) error {
	if limit != tables.Unlimited && (limit < 1 || limit > money.IntMax) {
		return core.Field(c, key, path+"redemption.quantity", "must be at least 1, or null for no limit")
	}
	if perCustomer < 0 || perCustomer > money.IntMax {
		return core.Field(c, key, path+"redemption.per_customer", "must be at least 1")
	}
	return nil
}

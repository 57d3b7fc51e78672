package node

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

func TestOnlyOrdersExpireFromTheErasureList(t *testing.T) {
	t.Parallel()

	kept := []tables.Forgotten{
		{ID: coupon.ID{Slot: 1, Seq: 1}, Stamp: 1},
		{ID: coupon.ID{Slot: RevokedKeySlot, Seq: coupon.CatalogIndexMax}, Stamp: 1},
		{ID: coupon.ID{Slot: revokedSecretSlot, Seq: erasedOrderBit}, Stamp: 1},
		{ID: erasedOrderID(coupon.Hash{Hi: 1}), Stamp: 2},
		{ID: coupon.ID{Slot: 1, Seq: 2}, Stamp: 2 + erasedOrderAge.Milliseconds()},
	}
	expired := []tables.Forgotten{{ID: erasedOrderID(coupon.Hash{Hi: 2}), Stamp: 1}}

	if got := withoutOldOrders(slices.Concat(expired, kept)); !slices.Equal(got, kept) {
		t.Errorf("list = %v, want %v", got, kept)
	}
}

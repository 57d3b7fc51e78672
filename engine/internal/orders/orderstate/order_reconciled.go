package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// A reconciled redemption only holds the place of a request that a restore has lost. Once it is rolled
// back and the shop has sent a request of its own, it is no longer part of the order (docs/adr/0096).

// IsReconciled reports whether reconciliation wrote a redemption.
func IsReconciled(rec *journal.Record) bool {
	return rec.Kind == journal.KindRedeem && rec.FPVersion == coupon.ListedFingerprintVersion
}

// DropRedemptions removes the requests with the given IDs. The order keeps its ID.
func (o *ShopOrder) DropRedemptions(ids []coupon.ID) {
	o.Redemptions = slices.DeleteFunc(o.Redemptions, func(on RedeemedOn) bool { return slices.Contains(ids, on.Rec.ID) })
}

// dropSuperseded removes the reconciled redemptions that are no longer part of the order.
func (o *ShopOrder) dropSuperseded() error {
	var (
		ended       []coupon.ID
		hasFollower bool
	)

	for i := range slices.Backward(o.Redemptions) {
		on := &o.Redemptions[i]
		if !IsReconciled(&on.Rec) {
			hasFollower = true
			continue
		}

		if !hasFollower {
			continue
		}

		status, err := ReadRedemption(on.Group, &on.Rec)
		if err != nil {
			return err
		}

		if !status.IsActive() {
			ended = append(ended, on.Rec.ID)
		}
	}

	if len(ended) > 0 {
		o.DropRedemptions(ended)
	}

	return nil
}

package redemption

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/wire"
)

// checkOfflineCount bounds the promotion tiers of an offline sale, which do not count as codes.
func checkOfflineCount(c *core.Call, redeemables []wire.Redeemable) error {
	tiers := 0
	for i := range redeemables {
		if redeemables[i].Object == wire.ObjectPromotionTier {
			tiers++
		}
	}

	if tiers > ordersize.TiersMax || len(redeemables)-tiers > coupon.RedeemablesMax {
		return core.Field(c, wire.KeyInvalidPayload, "redeemables",
			fmt.Sprintf("An offline sale can have at most %d promotion tiers and %d codes", ordersize.TiersMax, coupon.RedeemablesMax))
	}

	return nil
}

// checkSparseShares validates given.lines for an order of n lines. field is the redeemable's path.
func checkSparseShares(c *core.Call, field string, given *wire.Given, n int) error {
	if len(given.Lines) > 0 && len(given.Items) > 0 {
		return core.Field(c, wire.KeyInvalidPayload, field+"given.lines", "cannot be combined with given.items")
	}

	listed := make(map[int64]bool, len(given.Lines))
	rest := given.Amount

	for i, share := range given.Lines {
		if share.Line < 0 || share.Line >= int64(n) || listed[share.Line] {
			return core.Field(c, wire.KeyInvalidPayload, fmt.Sprintf("%sgiven.lines[%d].line", field, i),
				"must be the index of an order item, counted from 0 and listed only once")
		}
		if share.Amount < 0 || share.Amount > rest {
			return core.Field(c, wire.KeyInvalidPayload, field+"given.lines", "must be parts of given.amount")
		}

		listed[share.Line] = true
		rest -= share.Amount
	}

	return nil
}

// reportedShares returns the share of each of the order's n lines, or nil if the shop reported none.
func reportedShares(given *wire.Given, n int) []int64 {
	if given == nil {
		return nil
	}
	if len(given.Lines) == 0 {
		return given.Items
	}

	shares := make([]int64, n)
	for _, share := range given.Lines {
		shares[share.Line] = share.Amount
	}

	return shares
}

// newReport returns what a shop has granted for an entry, on an order with a number of lines.
func newReport(entry *wire.Redeemable, lines int) *pricing.Report {
	return &pricing.Report{Amount: reportedAmount(entry), Shares: reportedShares(entry.Given, lines), Points: entry.Reward.Points.Value}
}

package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// In projects that redeem a code once per order, points are spent once per order and reward, so a
// repeated checkout does not spend them twice. The shard cannot decide this, because one order may
// buy several rewards. It is checked like an earlier gift card payment.

// spendsOnce reports whether a keyed request spends points under that rule.
func (ld *loader) spendsOnce() bool {
	if ld.id.Flags&shard.FlagOnce == 0 || ld.req.Past || ld.quote {
		return false
	}
	for i := range ld.Codes {
		if v := &ld.Codes[i].Look.View; v.Found && v.InPoints() {
			return true
		}
	}
	return false
}

// loadPointsReceipt uses the order's active redemption of the same reward as the receipt.
func (ld *loader) loadPointsReceipt(ctx context.Context) error {
	if ld.receipt != nil || !ld.spendsOnce() {
		return nil
	}
	ld.endSpeculation()
	o, err := ld.loadOrderRedemptions(ctx)
	if o == nil || err != nil {
		return domain.WireError(ld.Call, err)
	}
	return domain.WireError(ld.Call, o.EachCode(func(red *journal.Record, _ int64, active bool) error {
		if p := ld.codeFor(red); active && ld.receipt == nil && p != nil && p.Look.View.InPoints() && ld.isSameReward(p, red) {
			ld.receipt = red
		}
		return nil
	}))
}

// isSameReward compares rewards, whose price may have changed, or else points.
func (ld *loader) isSameReward(p *loadedCode, red *journal.Record) bool {
	requested := &p.Requested.Reward
	if !journal.HasField(red.Details, journal.TagReward) {
		return requested.ID == "" && requested.Points.Or(0) == red.Gift
	}
	_, reward := render.RewardFor(ld.View, red)
	return reward != nil && reward.ID == requested.ID
}

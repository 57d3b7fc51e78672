package offers

import (
	"context"
	"errors"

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

// findSpent uses the order's active redemption of the same reward as the receipt.
func (ld *loader) findSpent(ctx context.Context) error {
	if ld.receipt != nil || !ld.spendsOnce() {
		return nil
	}
	o, err := ld.E.redeemedOnNumber(ctx, ld.C, ld.project, ld.orderNumber())
	if errors.Is(err, errViewsBehind) {
		return ld.paidUnseen()
	}
	if o == nil || err != nil {
		return OrNil(ld.C, err)
	}
	return OrNil(ld.C, o.EachCode(func(red *shard.Record, _ int64, stands bool) error {
		if p := ld.named(red); stands && ld.receipt == nil && p != nil && p.Look.View.InPoints() && ld.buysTheSame(p, red) {
			ld.receipt = red
		}
		return nil
	}))
}

// buysTheSame compares rewards, whose price may have changed, or else points.
func (ld *loader) buysTheSame(p *redeemable, red *shard.Record) bool {
	asked := &p.asked.Reward
	if !shard.HasField(red.Details, shard.TagReward) {
		return asked.ID == "" && asked.Points.Or(0) == red.Gift
	}
	_, reward := rewardFor(ld.View, red)
	return reward != nil && reward.ID == asked.ID
}

package offers

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/shard"
)

// Where a discount code is redeemed once for an order whatever the key (key_order.go), points are spent once for the same
// thing: a checkout whose payment fails sends its request again. The shard does not decide that, since a card may buy
// several rewards with one order. It is read as what a gift card has paid, and the command rests on it alike (paid.go).

// spendsOnce reports a request with a key of its own for points that its order may have spent already.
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

// findSpent takes the redemption that stands, and by which the order has spent the points of the request, as its receipt.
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

// buysTheSame compares by the reward, whose price may be another by now, and without one by the points.
func (ld *loader) buysTheSame(p *redeemable, red *shard.Record) bool {
	asked := &p.asked.Reward
	if !shard.HasField(red.Details, shard.TagReward) {
		return asked.ID == "" && asked.Points.Or(0) == red.Gift
	}
	_, reward := rewardFor(ld.View, red)
	return reward != nil && reward.ID == asked.ID
}

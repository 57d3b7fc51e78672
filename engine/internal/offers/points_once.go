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
func (r *Redemption) spendsOnce() bool {
	if r.id.Flags&shard.FlagOnce == 0 || r.isPast || r.validates {
		return false
	}
	for i := range r.Parts {
		if v := &r.Parts[i].Look.View; v.Found && v.InPoints() {
			return true
		}
	}
	return false
}

// findSpent takes the redemption that stands, and by which the order has spent the points of the request, as its receipt.
func (r *Redemption) findSpent(ctx context.Context) error {
	if r.receipt != nil || !r.spendsOnce() {
		return nil
	}
	o, err := r.E.redeemedOnNumber(ctx, r.C, r.project, r.orderNumber())
	if errors.Is(err, errViewsBehind) {
		return r.paidUnseen()
	}
	if o == nil || err != nil {
		return OrNil(r.C, err)
	}
	return OrNil(r.C, o.EachCode(func(red *shard.Record, _ int64, stands bool) error {
		if p := r.named(red); stands && r.receipt == nil && p != nil && p.Look.View.InPoints() && r.buysTheSame(p, red) {
			r.receipt = red
		}
		return nil
	}))
}

// buysTheSame compares by the reward, whose price may be another by now, and without one by the points.
func (r *Redemption) buysTheSame(p *part, red *shard.Record) bool {
	asked := &p.asked.Reward
	if !shard.HasField(red.Details, shard.TagReward) {
		return asked.ID == "" && asked.Points.Or(0) == red.Gift
	}
	_, reward := rewardFor(r.View, red)
	return reward != nil && reward.ID == asked.ID
}

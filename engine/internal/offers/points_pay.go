package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Points that pay. With a reward of the type COIN a loyalty card buys a discount of the goods: its one record has the
// points that the card gave and the money that the order got off (shard.Record.PaysWithPoints). A part of the money is
// no whole number of points, so such a redemption goes back whole or not at all.

// pays reports a card whose points are to pay.
func (p *redeemable) pays() bool { return p.reward != nil && p.reward.coin != nil }

// payWithPoints takes off the order what the points are worth: those that the request names, or all that are free. The
// card gives no more of them than the order needs, and the last one also for a fraction of its worth.
func (ev *Evaluation) payWithPoints(p *part) coupon.Outcome {
	v, coin := &p.Look.View, p.reward.coin
	switch {
	case !ev.cart.has:
		return coupon.MissingOrder
	case ev.cart.isForeign():
		return coupon.CurrencyMismatch
	}
	money, points := rateOf(coin, ev.cart.home)
	offered := p.points()
	if offered == 0 {
		offered = max(v.Balance-v.ReservedBalance, 1) // a card without any is refused for that
	}
	worth, _ := mulDiv(offered, money, points)
	d := &promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: max(worth, 1), OfGoods: true}
	if refusal := ev.stack.Discount(d); refusal != coupon.OK {
		return refusal
	}
	step := ev.lastStep()
	if p.use.GiftAsked = offered; worth == 0 || step.Taken() == 0 { // whatever the project says of codes: points are not spent for nothing
		return coupon.NoEffect
	}
	needed, fraction := mulDiv(step.Taken(), points, money)
	if fraction {
		needed++
	}
	p.fillStep(step)
	p.use.Gift = min(needed, offered)
	p.use.GiftMax = p.use.Gift
	return coupon.OK
}

// rateOf is so many minor units for so many points. The ratio of a coin is in hundredths of a whole unit.
func rateOf(coin *wire.RewardCoin, currency coupon.Currency) (money, points int64) {
	money, points = int64(coin.ExchangeRatio.Value), coin.PointsRatio.Value*100
	for range currency.Exponent() {
		money *= 10
	}
	return money, points
}

// WorthOfPoints is what some points take off an order at most.
func WorthOfPoints(coin *wire.RewardCoin, currency coupon.Currency, has int64) int64 {
	money, points := rateOf(coin, currency)
	worth, _ := mulDiv(has, money, points)
	return worth
}

// errPaidWithPoints refuses to give back a part of an order on which points have paid.
func errPaidWithPoints(c *core.Call) error {
	return core.Fail(c, wire.KeyNotSupported, "This order was paid with points, which cannot be partially refunded. "+
		"Roll back the redemption, then redeem again for the items the customer keeps")
}

func (s *storedOrder) isPaidWithPoints() bool {
	return slices.ContainsFunc(s.children, func(red shard.Record) bool { return red.PaysWithPoints() })
}

// isInOrderCurrency reports a redemption of an earlier request whose amounts are in the currency of this one. Points
// pay in that of the project.
func (in *input) isInOrderCurrency(red *shard.Record) bool {
	if red.PaysWithPoints() {
		return homeCurrency(in.project).Numeric() == in.orderCurrency()
	}
	return red.Currency == in.orderCurrency()
}

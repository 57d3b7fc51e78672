package redemption

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orderlines"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A COIN reward converts points to a discount, and one record stores both amounts
// (shard.Record.PaysWithPoints). Returns and order changes refund points at the ratio of the two.

// paysWithPoints reports whether the reward has an exchange rate, or had one before an order change.
func (p *loadedCode) paysWithPoints() bool {
	return p.reward != nil && p.reward.coin != nil || p.previous != nil && p.previous.inPoints()
}

// offersAllPoints reports whether the request leaves the number of points to the card's balance.
func (p *loadedCode) offersAllPoints() bool { return p.paysWithPoints() && p.points() == 0 }

// payWithPoints deducts the value of the requested points, or of all available ones. It spends only
// as many as the order needs, rounded up.
func (ev *Evaluation) payWithPoints(p *Part) coupon.Outcome {
	v, coin := &p.Look.View, p.reward.coin
	switch {
	case !ev.Cart.HasOrder:
		return coupon.MissingOrder
	case ev.Cart.IsForeign():
		return coupon.CurrencyMismatch
	}
	money, points := rateOf(coin, ev.Cart.Home)
	offered := p.points()
	if offered == 0 {
		offered = max(v.Balance-v.ReservedBalance, 1) // so that an empty card is declined
	}
	worth, _ := ledger.MulDiv(offered, money, points)
	d := &promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: max(worth, 1), OfGoods: true}
	if decline := ev.Stack.Discount(d); decline != coupon.OK {
		return decline
	}
	step := ev.lastStep()
	// points are never spent for nothing, whatever the stacking rules
	if p.use.GiftAsked = offered; worth == 0 || step.Taken() == 0 {
		return coupon.NoEffect
	}
	needed, fraction := ledger.MulDiv(step.Taken(), points, money)
	if fraction {
		needed++
	}
	p.fillStep(step)
	p.use.Gift = min(needed, offered)
	p.use.GiftMax = p.use.Gift
	return coupon.OK
}

// reapplyPoints repeats a payment with points on a changed order. It keeps the original rate and
// never grows.
func (ev *Evaluation) reapplyPoints(p *Part) coupon.Outcome {
	if ev.priced != coupon.OK {
		return ev.priced
	}
	was := p.previous
	d := &promo.Discount{Kind: promo.Amount, Effect: promo.ApplyToOrder, AmountOff: max(was.remaining, 1), OfGoods: true}
	if was.remaining == 0 || ev.Stack.Discount(d) != coupon.OK {
		ev.Stack.Nothing(d)
		return coupon.OK
	}
	p.fillStep(ev.lastStep())
	refunded, _ := ledger.MulDiv(was.points, was.remaining-p.use.Applied, was.remaining)
	p.use.Gift = was.points - refunded
	p.use.GiftMax = p.use.Gift
	return coupon.OK
}

// rateOf returns the exchange rate as minor units per points. ExchangeRatio is in hundredths of a
// major unit.
func rateOf(coin *wire.RewardCoin, currency coupon.Currency) (money, points int64) {
	money, points = int64(coin.ExchangeRatio.Value), coin.PointsRatio.Value*100
	for range currency.Exponent() {
		money *= 10
	}
	return money, points
}

// PointsValue returns the maximum discount that a number of points buys.
func PointsValue(coin *wire.RewardCoin, currency coupon.Currency, has int64) int64 {
	money, points := rateOf(coin, currency)
	worth, _ := ledger.MulDiv(has, money, points)
	return worth
}

// isInOrderCurrency reports whether red's amounts are in the request's currency. Points pay in the
// project's.
func (in *Input) isInOrderCurrency(red *shard.Record) bool {
	if red.PaysWithPoints() {
		return orderlines.HomeCurrency(in.Project).Numeric() == in.orderCurrency()
	}
	return red.Currency == in.orderCurrency()
}

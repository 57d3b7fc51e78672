package pricing

import (
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// The shard treats a loyalty card as a gift card in the currency money.Points, so points are as
// exact as money. A request names a number of points or a priced reward. The order amount is
// unaffected unless the reward has an exchange rate.

type Reward struct {
	Assignment uint32
	Campaign   uint32 // issues the reward; 0 for a product
	Points     int64
	Coin       *wire.RewardCoin // exchange rate; nil for a fixed price
	// ByBalance is set if points depends on the balance and must be recomputed when that changes.
	ByBalance bool
}

// PointsFit reports whether the request names points exactly if the code is a loyalty card.
func (p *Offer) PointsFit() bool {
	if spendsPoints := p.Points() > 0 || p.PaysWithPoints(); spendsPoints != p.Look.View.InPoints() {
		return false
	}

	return p.Reward != nil || p.Requested.Reward.ID == ""
}

// Points returns the reported points, the reward's price, or else the requested points.
func (p *Offer) Points() int64 {
	if p.IsReported() && p.Report.Points > 0 {
		return p.Report.Points
	}
	if p.Reward != nil && !p.PaysWithPoints() {
		return p.Reward.Points
	}
	return p.Requested.Reward.Points.Or(0)
}

// applyLoyaltyCard spends the requested points. In the order's arithmetic this is a card payment of zero.
func applyLoyaltyCard(cart *Cart, p *Verdict) coupon.Outcome {
	if p.PaysWithPoints() {
		return payWithPoints(cart, p)
	}
	points := p.Points()
	p.Use.Gift, p.Use.GiftMax, p.Use.GiftAsked = points, points, points
	return cart.Stack.Gift(discount.Gift{HasCredits: true})
}

// A COIN reward converts points to a discount, and one record stores both amounts
// (journal.Record.PaysWithPoints). Returns and order changes refund points at the ratio of the two.

// PaysWithPoints reports whether the reward has an exchange rate, or had one before an order change.
func (p *Offer) PaysWithPoints() bool {
	return p.Reward != nil && p.Reward.Coin != nil || p.Held != nil && p.Held.InPoints()
}

// payWithPoints deducts the value of the requested points, or of all available ones. It spends only
// as many as the order needs, rounded up.
func payWithPoints(cart *Cart, p *Verdict) coupon.Outcome {
	v, coin := &p.Look.View, p.Reward.Coin
	switch {
	case !cart.HasOrder:
		return coupon.MissingOrder
	case cart.IsForeign():
		return coupon.CurrencyMismatch
	}
	money, points := rateOf(coin, cart.Home)
	offered := p.Points()
	switch {
	case p.IsReported(): // at the rate of the sale, up to the balance
		money, points = p.Report.Amount, max(offered, 1)
		offered = min(points, max(v.Balance, 1))
	case offered == 0:
		offered = max(v.Balance-v.ReservedBalance, 1) // so that an empty card is declined
	}
	worth, _ := ledger.MulDiv(offered, money, points)
	d := &discount.Discount{Kind: discount.Amount, Effect: discount.ApplyToOrder, AmountOff: max(worth, 1)}
	if decline := cart.Stack.Discount(d); decline != coupon.OK {
		return decline
	}
	step := cart.LastStep()
	// points are never spent for nothing, whatever the stacking rules
	if p.Use.GiftAsked = offered; worth == 0 || step.Taken() == 0 {
		return coupon.NoEffect
	}
	needed, fraction := ledger.MulDiv(step.Taken(), points, money)
	if fraction {
		needed++
	}
	p.fillStep(step)
	p.Use.Gift = min(needed, offered)
	p.Use.GiftMax = p.Use.Gift
	return coupon.OK
}

// reapplyPoints repeats a payment with points on a changed order. It keeps the original rate and
// never grows.
func reapplyPoints(cart *Cart, p *Verdict) coupon.Outcome {
	if cart.Outcome != coupon.OK {
		return cart.Outcome
	}
	was := p.Held
	d := &discount.Discount{Kind: discount.Amount, Effect: discount.ApplyToOrder, AmountOff: max(was.Remaining, 1)}
	if was.Remaining == 0 || cart.Stack.Discount(d) != coupon.OK {
		cart.Stack.Nothing(d)
		return coupon.OK
	}
	p.fillStep(cart.LastStep())
	refunded, _ := ledger.MulDiv(was.Points, was.Remaining-p.Use.Applied, was.Remaining)
	p.Use.Gift = was.Points - refunded
	p.Use.GiftMax = p.Use.Gift
	return coupon.OK
}

// rateOf returns the exchange rate as minor units per points. ExchangeRatio is in hundredths of a
// major unit.
func rateOf(coin *wire.RewardCoin, currency money.Currency) (money, points int64) {
	money, points = int64(coin.ExchangeRatio.Value), coin.PointsRatio.Value*100
	for range currency.Exponent() {
		money *= 10
	}
	return money, points
}

// PointsValue returns the maximum discount that a number of points buys.
func PointsValue(coin *wire.RewardCoin, currency money.Currency, has int64) int64 {
	money, points := rateOf(coin, currency)
	worth, _ := ledger.MulDiv(has, money, points)
	return worth
}

// PointsCost returns the fewest points that buy an amount.
func PointsCost(coin *wire.RewardCoin, currency money.Currency, amount int64) int64 {
	money, points := rateOf(coin, currency)

	cost, hasFraction := ledger.MulDiv(amount, points, money)
	if hasFraction {
		cost++
	}

	return cost
}

// PointsFor returns what a loyalty card spends in a quote for a report, or 0 unless it pays amount there.
// q may be nil.
func (q *Quote) PointsFor(card *Offer, amount int64) int64 {
	if q == nil || q.outline == nil {
		return 0
	}

	for i := range q.codes {
		if q.outline.codes[i] == card.soldCode() && q.codes[i].step.Taken() == amount {
			return q.codes[i].points
		}
	}

	return 0
}

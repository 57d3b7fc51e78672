package promo

import "github.com/scrip-engine/scrip/coupon"

// Cash rounding. Some currencies, such as the forint, have a minor unit that cannot be paid. If an
// order is in whole coins, OfGoods discounts and refunds are too:
//
//	20 % off 7999 Ft is 1600 Ft, not 1599.80
//
// Other orders are computed to the minor unit.

// enableCashRounding enables cash rounding for a discount if the total is in whole coins.
func (r *Result) enableCashRounding(d *Discount, o *Order) {
	if d.OfGoods && o.Coin > 1 && r.TotalAmount%o.Coin == 0 {
		r.coin = o.Coin
	}
}

// percent returns a percentage of base, rounded half up.
func (r *Result) percent(part coupon.Percent, base int64) int64 {
	if r.coin > 1 && base%r.coin == 0 {
		return part.Of(base/r.coin) * r.coin
	}
	return part.Of(base)
}

// enableCardRounding enables cash rounding for the line shares of a card payment. Stacks of older projects
// do not round them.
func (r *Result) enableCardRounding(o *Order) {
	if o != nil && o.CardsInCoins && o.Coin > 1 && r.TotalAmount%o.Coin == 0 {
		r.coin = o.Coin
	}
}

// allocationUnit returns the allocation unit: a coin if all amounts allow it, else 1.
func (r *Result) allocationUnit(whole int64) int64 {
	if r.coin <= 1 || whole%r.coin != 0 {
		return 1
	}
	if r.rounds {
		return r.coin
	}
	for i := range r.parts {
		if r.parts[i].weight%r.coin != 0 {
			return 1
		}
	}
	return r.coin
}

// coin returns the rounding unit for refunds.
func (s *Sale) coin() int64 {
	if s.Order == nil || s.Order.Coin <= 1 {
		return 1
	}
	for i := range s.Steps {
		if d := s.Steps[i].Discount; d != nil && !d.OfGoods {
			return 1
		}
	}
	return s.Order.Coin
}

// newAllocator returns a scratch Result that allocates whole coins regardless of the weights.
func (s *Sale) newAllocator() Result { return Result{coin: s.coin(), rounds: true} }

// roundRetained adjusts the retained amounts so that the customer and each card, if they paid whole
// coins, are refunded whole coins. The retained total is preserved, so equal items get equal
// refunds across returns.
func (s *Sale) roundRetained(paid []int64, retained *retainedAmounts) {
	coin := s.coin()
	if coin <= 1 {
		return
	}
	var left, keeps, all, cards int64
	for i := range paid {
		left += paid[i] - at(s.Refunded.Lines, i)
		keeps += retained.lines[i]
	}
	all = keeps
	for i := range s.Steps {
		had := retained.steps[i]
		retained.steps[i] = wholeCoins(coin, had, s.Steps[i].Taken()-at(s.Refunded.Steps, i))
		if s.Steps[i].Discount == nil {
			all += had
			cards += retained.steps[i]
		}
	}
	money := wholeCoins(coin, keeps, left)
	if whole := (all + coin/2) / coin * coin; left%coin == 0 && cards%coin == 0 && keeps <= left {
		money = min(max(whole-cards, 0), left)
	}
	s.spread(money, retained.lines)
}

// wholeCoins rounds the retained part of left, if left is in whole coins.
func wholeCoins(coin, retained, left int64) int64 {
	if left%coin != 0 || retained > left {
		return retained
	}
	return (retained + coin/2) / coin * coin
}

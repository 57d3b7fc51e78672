package discount

import (
	"github.com/scrip-engine/scrip/internal/money"
)

// Cash rounding. Some currencies, such as the forint, have a minor unit that cannot be paid. If an
// order is in whole coins, discounts and refunds are too:
//
//	20 % off 7999 Ft is 1600 Ft, not 1599.80
//
// Other orders are computed to the minor unit.

// percent returns a percentage of base, rounded half up.
func (r *Result) percent(part money.Percent, base int64) int64 {
	if r.coin > 1 && base%r.coin == 0 {
		return part.Of(base/r.coin) * r.coin
	}
	return part.Of(base)
}

// enableCardRounding enables cash rounding for the line shares of a card payment.
func (r *Result) enableCardRounding(o *Order) {
	if o != nil && o.Coin > 1 && r.TotalAmount%o.Coin == 0 {
		r.coin = o.Coin
	}
}

// allocationUnit returns the allocation unit: a coin if all amounts allow it, else 1.
func (r *Result) allocationUnit(whole int64) int64 {
	if r.coin <= 1 || whole%r.coin != 0 {
		return 1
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
		if d := s.Steps[i].Discount; d != nil && !d.WasOfGoods() {
			return 1
		}
	}
	return s.Order.Coin
}

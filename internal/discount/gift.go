package discount

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
)

// Gift is a gift card's balance and the requested debit.
type Gift struct {
	Balance    int64 // minor units
	Credits    int64 // requested amount; valid only with HasCredits
	HasCredits bool  // false: as much as the order needs
}

// EvaluateGift writes the card's payment, min(balance, remaining total, credits), to
// r.AppliedDiscountAmount, and that bound without the balance to r.GiftMaximum. Declines, in order:
// MissingOrder (no order and no credits), InvalidAmount, MissingAmount, CurrencyMismatch and
// GiftAmountExceeded (credits above the balance, or an empty card with an amount due).
//
// The balance may change before the command is applied. Without credits the command therefore
// carries GiftMaximum, Apply debits min(balance, GiftMaximum), and ApplyGift allocates that to
// lines.
func EvaluateGift(g Gift, o *Order, r *Result) coupon.Outcome {
	r.reset()
	outcome := g.check(o)
	if outcome == coupon.OK && o != nil {
		outcome = o.price(r)
	}
	if outcome == coupon.OK {
		r.enableCardRounding(o)
		outcome = g.apply(r)
		r.coin = 0
	}
	if outcome != coupon.OK {
		r.reset()
	}
	return outcome
}

// check runs the checks that do not need the order's amounts.
func (g Gift) check(o *Order) coupon.Outcome {
	if o == nil && !g.HasCredits {
		return coupon.MissingOrder
	}
	if !amountInRange(g.Balance) || (g.HasCredits && !amountInRange(g.Credits)) {
		return coupon.InvalidAmount
	}
	return coupon.OK
}

// apply pays the remaining total in r with the card. A decline changes only r.GiftMaximum.
func (g Gift) apply(r *Result) coupon.Outcome {
	r.GiftMaximum = g.maximum(r)
	if g.isShort(r.GiftMaximum) {
		return coupon.GiftAmountExceeded
	}
	r.pay(min(g.Balance, r.GiftMaximum))
	return coupon.OK
}

// isShort reports whether the card lacks the requested credits, or is empty while an amount is due.
func (g Gift) isShort(due int64) bool {
	return g.HasCredits && g.Credits > g.Balance || g.Balance == 0 && due > 0
}

// maximum returns the most the card may pay, ignoring its balance.
func (g Gift) maximum(r *Result) int64 {
	switch {
	case !r.HasOrder:
		return g.Credits
	case g.HasCredits:
		return min(r.TotalAmount, g.Credits)
	}
	return r.TotalAmount
}

// ApplyGift writes to r the order after a card paid amount, the shard's actual debit. It returns
// InvalidAmount if amount exceeds the remaining total, and otherwise declines like EvaluateGift.
func ApplyGift(amount int64, o *Order, r *Result) coupon.Outcome {
	outcome := EvaluateGift(Gift{Balance: money.AmountMax, Credits: amount, HasCredits: true}, o, r)
	if outcome == coupon.OK && amount > r.GiftMaximum {
		r.reset()
		return coupon.InvalidAmount
	}
	return outcome
}

// pay deducts amount from the whole order. Without an order, only the applied amounts change.
func (r *Result) pay(amount int64) {
	if r.HasOrder {
		r.discountOrder(amount)
		return
	}
	r.AppliedDiscountAmount += amount
	r.TotalAppliedDiscountAmount += amount
}

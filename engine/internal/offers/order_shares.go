package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Orders show per-line discounts, which invoices and taxes need. After a partial rollback or a
// change of lines, only the total is known.

// asRedeemed combines the active redemptions into one order, or returns nil if they do not fit
// together.
func (o *ShopOrder) asRedeemed() (*wire.OrderCalculated, error) {
	active := slices.DeleteFunc(slices.Clone(o.Redemptions), func(r RedeemedOn) bool { return r.EndedAt != Moment{} })
	switch len(active) {
	case 0:
		return nil, nil
	case 1:
		then, _, err := orderFor(nil, active[0].Group, &active[0].Rec)
		return then, err
	}
	var base *orderRequest
	var with, cards []paidUse
	for i := range active {
		on := &active[i]
		s, err := SaleOf(on.Group, on.Rec.ID, on.Rec.Project)
		if err != nil || s == nil || !s.hasOrder || on.Reversed || on.Group != active[0].Group {
			return nil, err
		}
		if one := (&orderRequest{storedOrder: s}); base == nil || compareSales(one, base) > 0 {
			base = one
		}
		for k, use := range s.uses() {
			if s.children[k].IsDiscount() {
				with = append(with, use)
			} else {
				cards = append(cards, use)
			}
		}
	}
	if len(with)+len(cards) > coupon.RedeemablesMax {
		return nil, nil
	}
	whole, err := joinSales(active[0].Group, base.storedOrder, with)
	if err != nil {
		return nil, err
	}
	whole.before = 0 // the steps include the earlier requests
	if !whole.payLast(cards) {
		return nil, nil
	}
	return whole.RenderFinal()
}

// payLast applies card payments after the steps, in whole coins. It returns false if too little is
// left to pay.
func (s *orderSteps) payLast(cards []paidUse) bool {
	if currency, err := coupon.ParseCurrency(s.head.Currency); err == nil {
		s.Order.Coin, s.Order.CardsInCoins = currency.Coin(), true
	}
	var again promo.Stack
	again.Start(&s.Order)
	for i := range s.Steps {
		again.Repeat(&s.Steps[i], true)
	}
	for _, card := range cards {
		s.pays |= 1 << len(again.Steps())
		if again.Gift(promo.Gift{Balance: card.amount, Credits: card.amount, HasCredits: true}) != coupon.OK {
			return false
		}
	}
	s.Steps = again.Steps()
	return true
}

// renderLineShares fills in per-line discounts that add up to off. It returns false if they are unknown.
func (o *ShopOrder) renderLineShares(out *wire.OrderCalculated, off int64) (bool, error) {
	if off == 0 {
		return false, nil
	}
	then, err := o.asRedeemed()
	if err != nil || then == nil {
		return false, err
	}
	if then.TotalDiscountAmount != off || then.Amount != out.Amount || len(then.Items) != len(out.Items) {
		return false, nil
	}
	for i := range out.Items {
		was, is := toItem(&then.Items[i].OrderItem), toItem(&out.Items[i].OrderItem)
		if !was.IsSame(&is) || was.Quantity != is.Quantity || then.Items[i].Amount != out.Items[i].Amount {
			return false, nil
		}
	}
	for i := range out.Items {
		was, is := &then.Items[i], &out.Items[i]
		is.DiscountQuantity, is.DiscountAmount, is.AppliedPaymentAmount = was.DiscountQuantity, was.DiscountAmount, was.AppliedPaymentAmount
		is.AppliedDiscountAmount, is.TotalAppliedDiscountAmount, is.SubtotalAmount = was.AppliedDiscountAmount, was.TotalAppliedDiscountAmount, was.SubtotalAmount
	}
	out.DiscountAmount, out.AppliedDiscountAmount, out.AppliedPaymentAmount = then.DiscountAmount, then.AppliedDiscountAmount, then.AppliedPaymentAmount
	out.ItemsDiscountAmount, out.ItemsAppliedDiscountAmount = then.ItemsDiscountAmount, then.ItemsAppliedDiscountAmount
	out.TotalDiscountAmount, out.TotalAppliedDiscountAmount, out.TotalAmount = off, off, out.Amount-off
	return true, nil
}

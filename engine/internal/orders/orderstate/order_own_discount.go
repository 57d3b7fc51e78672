package orderstate

import "github.com/scrip-engine/scrip/engine/internal/orders/ledger"

// UnpricedDiscount returns the discount_amount that the shop wrote before any redemption, unless the
// order's records account for it. The next redemption stores it as an over-limit amount, which ends with
// that redemption's rollback.
func (o *ShopOrder) UnpricedDiscount() (int64, error) {
	if o.Sale == nil || o.Sale.Discount == 0 || isOverLimit(o.Sale) {
		return 0, nil
	}

	if len(o.Redemptions) == 0 {
		return o.Sale.Discount, nil
	}

	// A later write may repeat what the redemptions deducted.
	if !o.HasOverLimit() || !ledger.MomentOf(o.Sale).IsBefore(&o.Redemptions[0].Rec) {
		return 0, nil
	}

	l, err := o.Ledger()
	if err != nil || l.IsPriced || len(l.OverLimitOn(nil)) > 0 {
		return 0, err
	}

	return o.Sale.Discount, nil
}

package orderstate

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/wire"
)

// Orders show per-line discounts, which invoices and taxes need. After a partial rollback or a
// change of lines, only the total is known.

// asRedeemed combines the active redemptions into one order, or returns nil if they do not fit
// together.
func (o *ShopOrder) asRedeemed(b *render.Buffer) (*wire.OrderCalculated, error) {
	var active []*RedeemedOn
	for i := range o.Redemptions {
		if on := &o.Redemptions[i]; on.EndedAt == (domain.Moment{}) {
			active = append(active, on)
		}
	}

	switch len(active) {
	case 0:
		return nil, nil
	case 1:
		return active[0].renderOrder(b)
	}

	return renderJoined(active)
}

// renderJoined is asRedeemed for several requests.
func renderJoined(active []*RedeemedOn) (*wire.OrderCalculated, error) {
	var base *OrderRequest
	var with, cards []render.PaidUse
	for _, on := range active {
		s, err := on.sale()
		if err != nil || !s.HasOrder || on.Reversed || on.Group != active[0].Group {
			return nil, err
		}
		if request := (&OrderRequest{StoredOrder: s}); base == nil || compareSales(request, base) > 0 {
			base = request
		}
		for k, use := range s.Uses() {
			if s.Children[k].IsDiscount() {
				with = append(with, use)
			} else {
				cards = append(cards, use)
			}
		}
	}
	if len(with)+len(cards) > coupon.OrderRedemptionsMax {
		return nil, nil
	}
	whole, err := JoinSales(active[0].Group, base.StoredOrder, with)
	if err != nil {
		return nil, err
	}
	whole.Before = 0 // the steps include the earlier requests
	if !whole.PayLast(cards) {
		return nil, nil
	}
	return whole.RenderFinal()
}

// renderLineShares fills in per-line discounts that add up to off. It returns false if they are unknown.
func (o *ShopOrder) renderLineShares(scratch *render.Buffer, out *wire.OrderCalculated, off int64) (bool, error) {
	if off == 0 {
		return false, nil
	}
	then, err := o.asRedeemed(scratch)
	if err != nil || then == nil {
		return false, err
	}
	if then.TotalDiscountAmount != off || then.Amount != out.Amount || len(then.Items) != len(out.Items) {
		return false, nil
	}
	for i := range out.Items {
		was, is := domain.ToItem(&then.Items[i].OrderItem), domain.ToItem(&out.Items[i].OrderItem)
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

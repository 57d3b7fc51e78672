package orders

import (
	"slices"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/redemption"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// A RECOMPUTE return checks the codes' validation rules against the remaining items, so a discount
// is lost if the order falls below its minimum. Only conditions on the order are checked again.
// Rules apply as they were at the sale; later changes and assignments are ignored.

// rules returns that check, or nil if no eligible discount has rules.
func (r *ItemReturn) rules() func(step int, remaining *promo.Goods) bool {
	s := r.Sold
	if policyOf(r.Req) != promo.Recompute || !slices.ContainsFunc(s.Steps, func(st promo.Step) bool { return st.Discount != nil && st.Discount.OfGoods }) {
		return nil
	}
	q := r.originalCheckout()
	defer q.Release()
	parts := make([]*redemption.Part, len(s.Children))
	some := false
	for i := range s.Children {
		if d := s.Steps[i].Discount; d != nil && d.OfGoods && !s.Children[i].PaysWithPoints() {
			parts[i] = &redemption.Part{Redeemable: *q.LoadCodeAsOf(&s.Children[i])}
			some = some || len(parts[i].Rules) > 0
		}
	}
	if !some {
		return nil
	}
	return func(step int, remaining *promo.Goods) bool {
		return parts[step] == nil || r.meets(parts[step], remaining)
	}
}

// originalCheckout returns the request of the sale, as of the time of the sale.
func (r *ItemReturn) originalCheckout() *redemption.Checkout {
	co := r.Service.redemption.NewCheckout(r.Call, &wire.RedeemRequest{Order: r.Sold.AsRequest()})
	co.UseView(r.Service.core.Catalog.View())
	co.Group, co.Now = r.Group, r.Sold.Parent.Stamp
	return co
}

// meets checks a code's rules against the remaining items.
func (r *ItemReturn) meets(p *redemption.Part, remaining *promo.Goods) bool {
	co := r.originalCheckout()
	defer co.Release()
	q := redemption.NewEvaluation(&co.Input)
	defer q.Release()
	q.PurchasedOnly = true
	q.AttachProducts()
	for i := range remaining.Items {
		remaining.Items[i].Known = q.Cart.Order.Items[i].Known
	}
	for i := range p.Rules {
		req := promo.RuleRequest{Order: q.Order, Items: remaining.Items, Amount: remaining.Amount, InitialAmount: remaining.Amount, TotalAmount: remaining.Left,
			Now: q.Now, Zone: q.ZoneOf(p.Campaign), UTCBounds: r.Service.core.IsLegacy(q.Project), Context: &redemption.RuleContext{Ev: q, P: p}, OfGoods: true, OrderAlone: true,
			Currency: q.Cart.Currency}
		if decline, _ := p.Rules[i].Rules.Check(&req); decline != coupon.OK {
			return false
		}
	}
	return true
}

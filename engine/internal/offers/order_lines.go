package offers

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// When a stored order and a redemption disagree on its lines:
//
//   - Until payment the newer cart wins, since the customer may change it at checkout.
//   - A request without lines uses the stored ones if it has no amount either, or if gift cards
//     would otherwise be discounted.
//   - Sold items keep their price (atPricesOf).

// storedLines returns the lines and amount of an order written by the shop.
func (o *ShopOrder) storedLines() (lines []wire.OrderItem, amount int64, err error) {
	if o.newer != nil {
		return slices.Clone(o.newer.Items), o.newer.Amount.Value, nil
	}
	lines, err = storedItems(o.Sale)
	return lines, o.Sale.Order, err
}

// readNewerCart adopts the lines of a later redemption if they differ. Orders that sell gift cards
// are exempt, because a shop may omit those when it redeems.
func (svc *Offers) readNewerCart(p *catalog.Project, o *ShopOrder) error {
	if EvaluationOf(p) < wire.EvaluationOfGoods || o.Sale == nil || o.Sale.Counted().Settled || len(o.Redemptions) == 0 {
		return nil
	}
	b, err := o.purchase()
	if err != nil || b.grossAmount == 0 || !MomentOf(o.Sale).IsBefore(&b.on.Rec) {
		return err
	}
	s, err := SaleOf(b.on.Group, b.on.Rec.ID, p.Ordinal)
	if err != nil || s == nil {
		return err
	}
	was, err := storedItems(o.Sale)
	now := s.purchasedLines()
	isSame := slices.EqualFunc(was, now, func(a, b wire.OrderItem) bool {
		one, other := toItem(&a), toItem(&b)
		return one.Quantity == other.Quantity && (lacksPrice([]wire.OrderItem{a, b}) || costOf(&one) == costOf(&other))
	})
	if err != nil || len(was) == 0 || len(now) == 0 || isSame || svc.costOfCards(p, was) > 0 {
		return err
	}
	amount := b.grossAmount
	if amount == orderAmount(&wire.Order{Items: now}) { // preserve charges outside the lines
		amount += max(o.Sale.Order-orderAmount(&wire.Order{Items: was}), 0)
	}
	o.newer = &wire.Order{Items: now, Amount: wire.Some(amount)}
	return nil
}

func (svc *Offers) costOfCards(p *catalog.Project, lines []wire.OrderItem) (cost int64) {
	for i := range lines {
		if g := svc.lineProduct(svc.core.Catalog.View(), p.Ordinal, &lines[i]); g.isCard() {
			cost += orderAmount(&wire.Order{Items: lines[i : i+1]})
		}
	}
	return cost
}

// withStoredLines completes the request's order from the stored lines, or returns nil if it needs no
// change.
func (ld *loader) withStoredLines(o *ShopOrder) (*wire.Order, error) {
	own := *ld.req.Order
	if o.Sale == nil || ld.reconciled() != nil || len(own.Items) > 0 && !ld.E.hasProducts(ld.View, ld.project.Ordinal) {
		return nil, nil
	}
	lines, amount, err := o.storedLines()
	if err != nil {
		return nil, err
	}
	goods := amount - ld.E.costOfCards(ld.project, lines)
	if ld.priorOrder.sellsCards = goods < amount; len(own.Items) > 0 {
		if !lacksPrice(own.Items) {
			return nil, nil
		}
		own.Items = ld.E.atPricesOf(ld.project, own.Items, lines, o.Sale.Uses > 0)
		return &own, nil
	}
	byNumber := !own.Amount.Set && len(o.Redemptions) == 0 && EvaluationOf(ld.project) >= wire.EvaluationOfGoods
	own.Items, own.Amount = lines, wire.Some(own.Amount.Or(amount))
	if withCards := ld.priorOrder.sellsCards && own.Amount.Value > goods; !byNumber && !withCards {
		return nil, nil
	}
	return &own, nil
}

// warnIgnoredRedeemables warns that an order write ignores redeemables. out may be nil.
func (svc *Offers) warnIgnoredRedeemables(c *core.Call, req *wire.OrderPut, out *wire.OrderCalculated) *wire.OrderCalculated {
	if out != nil && req.HasRedeemables() && EvaluationOf(ProjectOf(c, svc.core.Catalog.View())) >= wire.EvaluationOfGoods {
		out.Notice = joinSentences(out.Notice, "The field redeemables is ignored here. POST /v1/redemptions redeems codes, and POST /v1/orders/{id}/changes changes those of an order.")
	}
	return out
}

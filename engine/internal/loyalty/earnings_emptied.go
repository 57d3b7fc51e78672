package loyalty

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// isEmptied reports whether all goods of an order were returned.
//
// A shop may record the return of 20.00 of 40.00, and then lower the order to 15.00. The customer still
// has goods, so the returns must also cover the order as it was before them.
func (ly *Loyalty) isEmptied(c *core.Call, o *earningOrder) (bool, error) {
	returnsCover := func(order *wire.OrderCalculated) bool {
		amount := order.InitialAmount.Or(order.Amount)

		return amount > 0 && o.returned >= amount || ly.allGoodsReturned(c.Caller.Project, order.Items)
	}

	if o.returned == 0 || !returnsCover(o.shown) {
		return false, nil
	}

	returns, err := o.returns()
	if err != nil {
		return false, err
	}

	before := *o.ShopOrder
	if first := slices.IndexFunc(returns, func(r *shard.Record) bool { return !o.IsChangedSince(r) }); first >= 0 {
		if before.Sale, err = ly.saleAsOf(c, o.ShopOrder, domain.MomentOf(returns[first])); err != nil {
			return false, err
		}
	}

	shown, err := ly.orderState.RenderOrder(before.AsRedeemed())

	return err == nil && returnsCover(shown), err
}

// allGoodsReturned reports whether an order had goods and only shipping or fees remain.
func (ly *Loyalty) allGoodsReturned(project uint32, lines []wire.OrderItemCalculated) bool {
	isGoods := func(line wire.OrderItemCalculated) bool { return ly.redemption.IsMerchandise(project, &line.OrderItem) }
	return slices.ContainsFunc(lines, isGoods) && !slices.ContainsFunc(orderstate.UnreturnedLines(lines, nil), isGoods)
}

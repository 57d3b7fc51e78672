package loyalty

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/internal/journal"
)

// isEmptied reports whether all goods of an order were returned.
//
// A shop may record the return of 20.00 of 40.00, and then lower the order to 15.00. The customer still
// has goods, so the returns must also cover the order as it was before them.
func (ly *Loyalty) isEmptied(c *core.Call, o *earningOrder) (bool, error) {
	returnsCover := func(order *ledger.Ledger) bool {
		return order.Amount > 0 && o.returned >= order.Amount || ly.allGoodsReturned(c.Caller.Project, order.Lines)
	}

	if o.returned == 0 || !returnsCover(o.state) {
		return false, nil
	}

	returns, err := o.returns()
	if err != nil {
		return false, err
	}

	before := *o.ShopOrder
	if first := slices.IndexFunc(returns, func(r *journal.Record) bool { return !o.state.IsChangedSince(ledger.MomentOf(r)) }); first >= 0 {
		if before.Sale, err = ly.orderState.WriteAsOf(c, o.ShopOrder, ledger.MomentOf(returns[first])); err != nil {
			return false, err
		}
	}

	state, err := before.AsRedeemed().Ledger()

	return err == nil && returnsCover(state), err
}

// allGoodsReturned reports whether an order had goods and only shipping or fees remain.
func (ly *Loyalty) allGoodsReturned(project uint32, lines []ledger.Line) bool {
	isGoods := func(line ledger.Line) bool { return ly.redemption.IsMerchandise(project, line.Item) }
	keepsGoods := func(line ledger.Line) bool { return line.Purchased > line.Returned && isGoods(line) }

	return slices.ContainsFunc(lines, isGoods) && !slices.ContainsFunc(lines, keepsGoods)
}

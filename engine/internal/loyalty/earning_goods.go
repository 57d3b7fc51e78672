package loyalty

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// earningGoods is what an earning rule is evaluated on.
type earningGoods struct {
	wire.Order // without gifts; each item has a quantity and an amount

	subtotals   []int64 // of each item, after its discounts
	saleSavings []int64 // of each item; nil if none is on sale
	total       int64   // after all discounts and cards
}

// readGoods sets o's ledger, goods and amount from an order's records.
func (o *earningOrder) readGoods(records *orderstate.ShopOrder) (err error) {
	if o.state, err = records.Ledger(); err != nil {
		return err
	}

	o.amount = o.state.Amount
	o.goods = earningGoods{Order: records.AsPlaced(o.state), total: o.state.Totals().Net()}
	o.goods.saleSavings = saleSavings(o.state, len(o.goods.Items))
	o.goods.subtotals, err = records.Subtotals(o.state)

	return err
}

// withoutReturns returns the order with only the goods that the customer keeps. sold is the order at the
// time of purchase, and total is the result of earningTotal.
func (o *earningOrder) withoutReturns(sold *earningOrder, total int64) *earningOrder {
	retained := *o
	retained.amount = o.amount - o.returned

	goods := &retained.goods
	goods.Status, goods.Metadata = sold.goods.Status, sold.goods.Metadata
	goods.Amount, goods.total = wire.Some(retained.amount), max(total-o.state.Totals().Returned, 0)
	goods.Items, goods.subtotals, goods.saleSavings = nil, nil, nil

	for i := range o.goods.Items {
		item, some := ledger.LessUnits(o.goods.Items[i], o.state.Lines[i].Returned)
		if !some || item.Quantity.Value == 0 {
			continue
		}

		item.ExclusiveTaxAmount = wire.Opt[int64]{} // rounded differently, so it could exceed the amount
		goods.Items = append(goods.Items, item)
		goods.subtotals = append(goods.subtotals, o.keptSubtotal(i, sold))

		if o.goods.saleSavings != nil {
			kept := owed.Prorate(o.goods.saleSavings[i], item.Portions(), o.goods.Items[i].Portions())
			goods.saleSavings = append(goods.saleSavings, kept)
		}
	}

	return &retained
}

// keptSubtotal returns the subtotal of a line's kept units. They count with the discounts that they had
// in sold, unless their price has changed.
func (o *earningOrder) keptSubtotal(index int, sold *earningOrder) (subtotal int64) {
	line, item := &o.state.Lines[index], orderlines.ToItem(&o.goods.Items[index])
	others := line.Kept()

	for _, origin := range line.Origins {
		then := slices.IndexFunc(sold.state.Lines[:len(sold.goods.Items)], func(l ledger.Line) bool { return l.Position() == origin.Position })
		if then < 0 {
			continue
		}

		units := origin.Units - origin.Returned
		if bought := orderlines.ToItem(&sold.goods.Items[then]); bought.IsAtPriceOf(&item) && bought.Portions() >= units {
			subtotal += sold.goods.subtotalOf(then, units)
			others -= units
		}
	}

	return subtotal + o.goods.subtotalOf(index, others)
}

// subtotalOf returns the subtotal of some of an item's units.
func (g *earningGoods) subtotalOf(item int, units int64) int64 {
	part, _ := money.MulDivHalfUp(g.subtotals[item], units, max(g.Items[item].Portions(), 1)) // at most the subtotal

	return part
}

package orderstate

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/coupon/ordersize"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/money"
)

// Orders show per-line discounts, which invoices and taxes need. After a partial rollback, or a
// write with other lines, they show only the total.

// itemize returns the sale of the active requests and replays it into result. It returns nil unless
// that matches the ledger's lines.
func (o *ShopOrder) itemize(l *ledger.Ledger, result *discount.Result) (*render.StoredOrder, error) {
	if l.Totals().Deducted == 0 {
		return nil, nil
	}

	sale, err := o.activeSale(l)
	if sale == nil || !sale.HasOrder {
		return nil, err
	}

	if !replaysAs(l, sale, result) {
		return nil, nil
	}

	if followsRolledBack := sale.Before > 0 && result.TotalAmount > 0; followsRolledBack {
		return nil, nil
	}

	return sale, nil
}

// replaysAs replays a sale into result, and reports whether that has the ledger's lines and deductions.
func replaysAs(l *ledger.Ledger, sale *render.StoredOrder, result *discount.Result) bool {
	if discount.Replay(&sale.Order, sale.Steps, result) != coupon.OK {
		return false
	}

	return l.IsPricedAs(&sale.Order, result) || omitAddedUnits(result) && l.IsPricedAs(&sale.Order, result)
}

// omitAddedUnits removes the units that offers added, with their discounts, because the shop's own lines
// lack them. It returns false, and leaves r unusable, if one of them was not free.
func omitAddedUnits(r *discount.Result) bool {
	for i := range r.Lines {
		line := &r.Lines[i]

		cost := line.Amount - line.InitialAmount
		if line.DiscountAmount < cost {
			return false
		}

		line.DiscountQuantity -= line.Quantity - line.InitialQuantity
		line.DiscountAmount -= cost
		line.Quantity, line.Amount = line.InitialQuantity, line.InitialAmount

		r.Amount -= cost
		r.ItemsDiscountAmount -= cost
		r.TotalDiscountAmount -= cost
		r.ItemsAppliedDiscountAmount -= cost
		r.TotalAppliedDiscountAmount -= cost
	}

	r.Lines, r.Added = r.Lines[:len(r.Lines)-len(r.Added)], r.Added[:0]

	return true
}

// Subtotals returns the cost of each of the ledger's purchased lines after its item discounts, as far
// as the order shows them.
func (o *ShopOrder) Subtotals(l *ledger.Ledger) ([]int64, error) {
	var result discount.Result

	sale, err := o.itemize(l, &result)
	subtotals := make([]int64, len(l.Items))

	for i := range subtotals {
		subtotals[i] = l.Lines[i].Cost
		if sale != nil {
			subtotals[i] = result.Lines[i].SubtotalAmount()
		}
	}

	return subtotals, err
}

// activeSale combines the active requests into one sale, or returns nil if they do not fit together.
func (o *ShopOrder) activeSale(l *ledger.Ledger) (*render.StoredOrder, error) {
	var sales []*render.StoredOrder
	var group *core.ShardGroup

	canJoin := true

	for i := range l.Requests {
		if request := &l.Requests[i]; request.IsActive() {
			sales = append(sales, o.Stored(i))
			group = cmp.Or(group, o.Redemptions[i].Group)

			isWhole := request.Order != nil && !request.Redemptions.HaveRollbacks()
			canJoin = canJoin && isWhole && o.Redemptions[i].Group == group
		}
	}

	switch {
	case len(sales) == 1 && l.RemainingOverLimit() == 0:
		return sales[0], nil
	case len(sales) == 0 && l.Totals().OverLimit > 0:
		return overLimitSale(l)
	case len(sales) == 0 || !canJoin:
		return nil, nil
	}

	return joinWithCardsLast(group, sales, l)
}

func joinWithCardsLast(g *core.ShardGroup, sales []*render.StoredOrder, l *ledger.Ledger) (*render.StoredOrder, error) {
	var discounts, cards []render.PaidUse

	for _, s := range sales {
		for k, use := range s.Uses() {
			if s.Children[k].IsDiscount() {
				discounts = append(discounts, use)
			} else {
				cards = append(cards, use)
			}
		}
	}

	if len(discounts)+len(cards) > ordersize.RedemptionsMax {
		return nil, nil
	}

	base := slices.MaxFunc(sales, func(a, b *render.StoredOrder) int { return ledger.CompareOrders(&a.Order, &b.Order) })

	joined, err := JoinSales(g, base, discounts)
	if err == nil {
		err = deductOverLimit(joined, l)
	}
	if err != nil || !payLast(joined, cards) {
		return nil, err
	}
	joined.Before = 0 // the steps include the earlier requests

	return joined, nil
}

// coinOf returns the smallest payable amount of an order's currency, which may be empty.
func coinOf(code string) int64 {
	if currency, err := money.ParseCurrency(code); err == nil {
		return currency.Coin()
	}

	return 1
}

// payLast applies card payments after a sale's steps, in whole coins. It returns false if too little
// is left to pay.
func payLast(s *render.StoredOrder, cards []render.PaidUse) bool {
	s.Order.Coin = coinOf(s.Head.Currency)

	var stack discount.Stack
	stack.Start(&s.Order)

	for i := range s.Steps {
		stack.Repeat(&s.Steps[i], true)
	}

	for _, card := range cards {
		s.Pays.Add(len(stack.Steps()))

		if stack.Gift(discount.Gift{Balance: card.Amount, Credits: card.Amount, HasCredits: true}) != coupon.OK {
			return false
		}
	}

	s.Steps = stack.Steps()

	return true
}

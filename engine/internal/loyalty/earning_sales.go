package loyalty

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/wire"
)

// saleSavings returns what sales take off each of an order's first lines, or nil if it has no sale. Returned
// units count like the kept ones of their line.
func saleSavings(order *ledger.Ledger, lines int) []int64 {
	var sales []coupon.ID

	for i := range order.Requests {
		request := &order.Requests[i]

		for step := range request.Steps {
			if request.Steps[step].Discount.IsSale() && request.Redemptions[step].IsActive() {
				sales = append(sales, request.Redemptions[step].ID)
			}
		}
	}

	if len(sales) == 0 {
		return nil
	}

	savings, shares, kept := make([]int64, lines), order.Shares(), order.Kept()

	for _, sale := range sales {
		for i, amount := range shares[sale].Lines {
			if line := kept.Lines[i]; amount > 0 && line < lines {
				units := max(order.Lines[line].Kept(), 1)
				whole, _ := ledger.MulDiv(amount, units+order.Lines[line].Returned, units) // a fraction is dropped
				savings[line] += whole
			}
		}
	}

	return savings
}

// currentSaleSavings is saleSavings for a cart that is checked out now.
func (ly *Loyalty) currentSaleSavings(ctx context.Context, c *core.Call, cart *wire.Order, customer *wire.Customer) ([]int64, error) {
	probe, err := ly.redemption.NewProbe(ctx, c, &wire.RedeemRequest{Order: cart, Customer: customer}, pricing.Assumptions{})
	if err != nil {
		return nil, err
	}
	defer probe.Release()

	if err := probe.ApplySales(ctx); err != nil {
		return nil, err
	}

	return probe.Unpriced().Input.SaleSavings(), nil
}

// atSalePrices returns a copy of the order as validation rules see it.
func (g *earningGoods) atSalePrices() wire.Order {
	order := g.Order
	order.Items = slices.Clone(order.Items)

	for i, saving := range g.saleSavings {
		if saving == 0 {
			continue
		}

		item := &order.Items[i]
		item.Amount = wire.Some(max(item.Amount.Value-saving, 0))
		item.Price = wire.Some(owed.Prorate(item.Amount.Value, 1, item.Quantity.Value))
		order.Amount = wire.Some(max(order.Amount.Value-saving, 0))
	}

	return order
}

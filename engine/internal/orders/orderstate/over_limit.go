package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
)

// HasOverLimit reports whether a request or the latest write has over-limit amounts, without decoding
// them. A change that removed all codes is neither. o may be nil.
func (o *ShopOrder) HasOverLimit() bool {
	if o == nil {
		return false
	}

	for i := range o.Redemptions {
		if journal.HasField(o.Redemptions[i].Rec.Details, journal.TagOverLimit) {
			return true
		}
	}

	return isOverLimit(o.Sale)
}

// deductOverLimit appends the order's over-limit amounts to a sale's discounts, as one step.
func deductOverLimit(sale *render.StoredOrder, l *ledger.Ledger) error {
	amount := l.Totals().OverLimit
	if amount == 0 || len(sale.Items) != len(l.Items) {
		return nil
	}

	result, err := sale.Replay()
	if err != nil {
		return err
	}

	room := ledger.Costs(l.Items, l.Amount)
	for line := range l.Items {
		room[line] = result.Lines[line].TotalAmount()
	}

	shares := l.OverLimitShares(amount, l.Items, l.KeptUnits(), room)
	sale.Steps = append(sale.Steps, discount.Step{Order: owed.Sum(shares), Lines: shares[:len(l.Items)]})

	return nil
}

// overLimitSale returns the sale of an order whose only deductions are over-limit amounts.
func overLimitSale(l *ledger.Ledger) (*render.StoredOrder, error) {
	order := discount.Order{Amount: l.Amount, HasAmount: true, Items: orderlines.AppendItems(nil, l.Items)}
	sale := &render.StoredOrder{OrderSteps: render.OrderSteps{HasOrder: true, Order: order, Items: l.Items}}

	return sale, deductOverLimit(sale, l)
}

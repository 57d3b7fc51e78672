package orderstate

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// UnreturnedLines returns the purchased units of an order that were not returned. Units that a code added
// count as returned first. An order with returns no longer shows the discount of each line, so
// subtotals come from sold, its lines at the time of purchase.
func UnreturnedLines(lines, sold []wire.OrderItemCalculated) (remaining []wire.OrderItemCalculated) {
	for i, line := range lines {
		all := line.Quantity.Or(1)
		bought := line.InitialQuantity.Or(all)
		units := min(bought, all-line.ReturnedQuantity.Or(0))
		if units <= 0 {
			continue
		}
		if i < len(sold) && sold[i].Amount == line.Amount {
			line.SubtotalAmount = sold[i].SubtotalAmount
		}
		share := func(amount int64) wire.Opt[int64] {
			part, _ := coupon.MulDivHalfUp(amount, units, bought) // at most amount
			return wire.Some(part)
		}
		line.SubtotalAmount = share(line.SubtotalAmount.Or(line.Amount.Value))
		line.Amount = share(line.InitialAmount.Or(line.Amount.Value))
		line.Quantity = wire.Some(units)
		var absent wire.Opt[int64]
		line.InitialQuantity, line.InitialAmount, line.ReturnedQuantity = absent, absent, absent
		remaining = append(remaining, line)
	}
	return remaining
}

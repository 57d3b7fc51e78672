package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
)

// QuotedGifts returns the gifts of a sale that lists them as ordered units. ordered has the quantity without
// gifts, for each line that has some.
func QuotedGifts(sale *Sale, ordered map[int]int64) (gifts []Gift) {
	purchased := slices.Clone(sale.lines())

	for i := range purchased {
		line := &purchased[i]

		if quantity, hasGifts := ordered[i]; hasGifts {
			units := line.Quantity - quantity
			gifts = append(gifts, Gift{Item: &sale.Items[i], Units: units, Cost: prorate(CostOf(line), units, line.Quantity)})
			line.Quantity = quantity
		}
	}

	for i := range gifts {
		product := orderlines.ToItem(gifts[i].Item)
		gifts[i].purchased = countProduct(&product, purchased)
	}

	return gifts
}

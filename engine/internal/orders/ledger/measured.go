package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/wire"
)

// MeasuredAsBefore returns the lines, with a whole quantity read as a measure if the order had the product only as
// a measured line. Cheese that is weighed again at exactly 2 kg thus stays the same goods.
func MeasuredAsBefore(lines, before []wire.OrderItem) []wire.OrderItem {
	if !slices.ContainsFunc(before, func(line wire.OrderItem) bool { return line.IsMeasured() }) {
		return lines
	}

	lines, held := slices.Clone(lines), orderlines.AppendItems(nil, before)

	for i := range lines {
		line, units := &lines[i], lines[i].Quantity.Or(1)
		if line.IsMeasured() || units == 0 || units > int64(wire.MeasureMax/wire.MeasureUnit) {
			continue
		}

		measured := *line
		measured.Quantity, measured.Measure = wire.Some[int64](1), wire.Measure(units)*wire.MeasureUnit
		measured.ReturnedQuantity.Value *= int64(wire.MeasureUnit)

		asCounted, asMeasured := orderlines.ToItem(line), orderlines.ToItem(&measured)
		if unitsOf(&asMeasured, held) > 0 && unitsOf(&asCounted, held) == 0 {
			*line = measured
		}
	}

	return lines
}

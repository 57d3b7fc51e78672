package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// CostOf returns a line's amount, or else price times quantity.
func CostOf(it *discount.Item) int64 {
	if it.HasAmount {
		return it.Amount
	}

	cost, _ := money.MulAmount(it.Price, it.Quantity)

	return cost
}

func costOfAll(items []wire.OrderItem) (sum int64) {
	for i := range items {
		sum += orderlines.Cost(&items[i])
	}

	return sum
}

func hasPrice(it *discount.Item) bool { return it.HasAmount || it.HasPrice }

// AreSameLines compares lines, whether they carry a price or an amount.
func AreSameLines(a, b []discount.Item) bool {
	return slices.EqualFunc(a, b, func(a, b discount.Item) bool {
		return a.IsSame(&b) && a.Portions() == b.Portions() && CostOf(&a) == CostOf(&b)
	})
}

// unitsOf counts the units of a product.
func unitsOf(product *discount.Item, lines []discount.Item) (units int64) {
	for i := range lines {
		if lines[i].IsSame(product) {
			units += lines[i].Quantity
		}
	}

	return units
}

// LineTaxes returns the exclusive tax of each line.
func LineTaxes(items []wire.OrderItem) []int64 {
	taxes := make([]int64, len(items))
	for i := range items {
		taxes[i] = items[i].ExclusiveTaxAmount.Value
	}

	return taxes
}

// TotalTax returns the exclusive tax of all lines.
func TotalTax(items []wire.OrderItem) (sum int64) {
	for i := range items {
		sum += min(items[i].ExclusiveTaxAmount.Value, money.AmountMax) // so that the sum cannot overflow
	}

	return sum
}

// LessUnits removes portions from a line, with their amount and tax. It returns false if none remain.
func LessUnits(line wire.OrderItem, removed int64) (wire.OrderItem, bool) {
	line.ReturnedQuantity = wire.Opt[int64]{}
	if removed == 0 {
		return line, true
	}

	it := orderlines.ToItem(&line)

	portions := it.Portions()
	if removed >= portions {
		return line, false
	}

	line.SetPortions(portions - removed)
	line.ExclusiveTaxAmount.Value -= prorate(line.ExclusiveTaxAmount.Value, removed, portions) // rounded as in a return

	if it.HasAmount {
		line.Amount = wire.Some(it.Amount - prorate(it.Amount, removed, portions))
	}

	return line, true
}

// prorate returns amount × part ÷ whole, rounded half up, with part limited to whole.
func prorate(amount, part, whole int64) int64 {
	if part <= 0 || whole <= 0 {
		return 0
	}

	return owed.Prorate(amount, min(part, whole), whole)
}

// prorateDown is prorate, rounded down.
func prorateDown(amount, part, whole int64) int64 {
	if part <= 0 || whole <= 0 {
		return 0
	}

	share, _, _ := money.MulDiv(max(amount, -amount), min(part, whole), whole) // at most amount
	if amount < 0 {
		return -share
	}

	return share
}

// at returns list[i], or 0 past the end.
func at(list []int64, i int) int64 {
	if i < len(list) {
		return list[i]
	}

	return 0
}

func sum(amounts []int64) (total int64) {
	for _, amount := range amounts {
		total += amount
	}

	return total
}

// AsAmounts returns lines that each state their amount.
func AsAmounts(lines []wire.OrderItem) []wire.OrderItem {
	lines = slices.Clone(lines)
	for i := range lines {
		lines[i].Amount = wire.Some(costOfAll(lines[i : i+1]))
	}

	return lines
}

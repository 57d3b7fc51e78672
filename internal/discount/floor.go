package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// Each discount stops at the minimum price of a unit (docs/adr/0116-minimum-prices.md). Boots at 100.00 that never
// sell below 50.00 cost 60.00 in a sale of 40%, and a code for 20% then takes off 10.00 instead of 12.00.

// HasUnitAtFloor reports whether a minimum price leaves some unit without room for a discount.
func (s *Stack) HasUnitAtFloor() bool {
	if !s.byUnit() || s.order.Floors == nil {
		return false
	}

	return slices.ContainsFunc(s.Runs(), func(run units.Run) bool { return s.floorOf(run.Line) > 0 && s.room(&run) == 0 })
}

// floorOf returns the minimum price of one unit of a line, or 0.
func (s *Stack) floorOf(line int) int64 {
	floor := at(s.order.Floors, line)
	if floor == 0 {
		return 0
	}

	return s.order.Items[line].scaled(floor, 1)
}

// paidByCards returns the part of a line that earlier payments cover. It counts toward the minimum price.
func (s *Stack) paidByCards(line int) (paid int64) {
	for i := range s.steps {
		if s.steps[i].Discount == nil {
			paid += at(s.steps[i].Lines, line)
		}
	}

	return paid
}

// room returns the largest discount on one unit of a run.
func (s *Stack) room(run *units.Run) int64 {
	floor := s.floorOf(run.Line)
	if floor == 0 {
		return run.Price
	}

	floor -= s.paidByCards(run.Line) / max(s.order.Items[run.Line].Quantity, 1)

	return min(max(run.Price-floor, 0), run.Price)
}

// lineRoom is room for a whole line. It can be less than that of its units, because an order-level step is spread
// over them by price.
func (s *Stack) lineRoom(line int) int64 {
	floor := multiply(s.floorOf(line), s.order.Items[line].Quantity)

	return max(s.result.Lines[line].TotalAmount()+s.paidByCards(line)-floor, 0)
}

// aboveFloors lowers the discounts of runs to their room, and leaves out those that lose all of theirs.
func (s *Stack) aboveFloors(runs units.Runs) (limited units.Runs) {
	for line := range runs.Sort(units.ByPosition).Groups(units.SameLine) {
		index := line[0].Line
		if s.floorOf(index) == 0 {
			limited = append(limited, line...)
			continue
		}

		line = slices.Clone(line)
		for i := range line {
			line[i].Off = min(line[i].Off, s.room(&line[i]))
		}

		limited = line.Scale(s.lineRoom(index), 1).AppendWhere(limited, func(run *units.Run) bool { return run.Off > 0 })
	}

	return limited
}

// orderSharesAboveFloors divides an order-level discount among the lines of goods and, last, the unitemized amount.
// What a line cannot take of an amount moves to the others. That of a percentage is lost, because each of them has
// got its percentage.
func (s *Stack) orderSharesAboveFloors(d *Discount, base int64, goods units.Runs, unitemized int64) []int64 {
	lines, coin := len(s.order.Items), s.coin()
	amount, shares := d.amountOff(&Result{coin: coin}, base), make([]int64, lines+1)

	if unitemized > 0 {
		shares[lines] = owed.Prorate(amount, unitemized, unitemized+goods.Cost())
	}

	for _, run := range s.aboveFloors(slices.Clone(goods).Spread(amount-shares[lines], coin)) {
		shares[run.Line] += run.Count * run.Off
	}

	if d.PercentOff == 0 {
		shares = s.withExcess(shares, amount, goods, unitemized)
	}

	if total := s.result.TotalAmount; owed.Sum(shares) > total { // because of negative lines
		return owed.Divide(total, shares, 1)
	}

	return shares
}

// withExcess raises the shares of the lines that have room, until they add up to amount.
func (s *Stack) withExcess(shares []int64, amount int64, goods units.Runs, unitemized int64) []int64 {
	room := make([]int64, len(shares))
	room[len(room)-1] = unitemized

	for _, run := range s.aboveFloors(slices.Clone(goods).Spread(goods.Cost(), 1)) {
		room[run.Line] += run.Count * run.Off
	}

	for line := range room {
		room[line] = max(room[line]-shares[line], 0)
	}

	return addSlices(shares, owed.Divide(min(amount-owed.Sum(shares), owed.Sum(room)), room, 1))
}

// HasGiftThatIsNeverFree reports whether the discount cannot give one of its gifts; see Ref.IsNeverFree.
func (d *Discount) HasGiftThatIsNeverFree() bool {
	return d.Kind == Unit && slices.ContainsFunc(d.free(new([1]FreeUnits)), func(gift FreeUnits) bool { return gift.isNeverFree() })
}

func (u *FreeUnits) isNeverFree() bool { return u.Product.IsNeverFree }

package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
)

// Volume is a number of units and their price before any discount.
type Volume struct{ Units, Amount int64 }

// unitsCosting returns the fewest units that can have a discount of amount.
func (v Volume) unitsCosting(amount int64) int64 {
	if amount >= v.Amount {
		return v.Units
	}

	units := owed.Prorate(min(v.Units, money.AmountMax), amount, v.Amount)
	if owed.Prorate(v.Amount, units, v.Units) < amount {
		units++
	}

	return units
}

// lineCoverage counts the units of one line that take part in a step.
type lineCoverage struct {
	discounted int64 // including added ones
	required   int64 // and not discounted
}

// Coverage returns the units that the step discounted, added or required, given the ordered lines. Three
// for two covers three of four teas at 5.00, worth 15.00. A step that records only amounts, such as one
// on the whole order, covers all units of the lines that have a share.
func (s *Step) Coverage(ordered []Volume) (total Volume) {
	if s.Taken() == 0 && len(s.Units) == 0 {
		return total
	}

	if s.isOrderLevel() || len(s.Units) > 0 {
		for line := range s.Lines {
			s.addVolume(&total, ordered, line, s.coverageOf(ordered, line))
		}

		return total
	}

	// Most item discounts concern few of the lines.
	allocated := s.allocation.linesInto(make([]int, 0, typicalLinesMax))

	for line, amount := range s.Lines {
		isAllocated := len(allocated) > 0 && allocated[0] == line
		if isAllocated {
			allocated = allocated[1:]
		}

		if isAllocated || amount > 0 {
			s.addVolume(&total, ordered, line, s.coverageOf(ordered, line))
		}
	}

	return total
}

// DecodeCoverage is DecodeAllocatedStep followed by Step.Coverage, for a step that took a known amount.
// Most of a step is its discount, which it skips if the allocation accounts for that amount.
func DecodeCoverage(step, allocation []byte, taken int64, ordered []Volume) (Volume, error) {
	var s Step
	if err := s.DecodeAllocation(allocation); err != nil {
		return Volume{}, err
	}

	var allocated int64
	for _, one := range s.allocation.discounted {
		allocated += one.Count * one.off
	}

	if taken > 0 && allocated == taken && !IsGiftStep(step) {
		var total Volume
		for _, line := range s.allocation.linesInto(make([]int, 0, typicalLinesMax)) {
			s.addVolume(&total, ordered, line, s.coverageOf(ordered, line))
		}

		return total, nil
	}

	s, err := DecodeAllocatedStep(step, allocation)

	return s.Coverage(ordered), err
}

// linesInto fills an empty slice with the lines that have discounted or required units.
func (a *allocation) linesInto(lines []int) []int {
	for _, one := range a.discounted {
		lines = append(lines, one.Line)
	}

	for _, span := range a.required {
		lines = append(lines, span.Line)
	}

	slices.Sort(lines)

	return slices.Compact(lines)
}

func (s *Step) coverageOf(ordered []Volume, line int) lineCoverage {
	covered := lineCoverage{discounted: s.DiscountedUnits(line)}
	if covered.discounted == 0 && at(s.Lines, line) > 0 {
		return lineCoverage{discounted: orderedAt(ordered, line).Units}
	}

	for _, span := range s.allocation.required {
		if span.Line != line {
			continue
		}

		covered.required += span.Count
		for _, one := range s.allocation.onLine(line) {
			covered.required -= max(min(span.End(), one.End())-max(span.First, one.First), 0)
		}
	}

	// A change can book more on a line than the units that the step's terms choose there are worth.
	added := s.addedTo(line)
	onOrdered := at(s.Lines, line) - added.Amount

	if hasOnlyGifts := len(s.Units) > 0 && onOrdered <= 0; covered.discounted > 0 && !hasOnlyGifts {
		needed := added.Units + orderedAt(ordered, line).unitsCosting(onOrdered)
		covered.discounted = max(covered.discounted, needed-covered.required)
	}

	return covered
}

// addedTo returns the units that the step added to a line.
func (s *Step) addedTo(line int) (added Volume) {
	for i := range s.Units {
		if free := &s.Units[i]; free.Line == line {
			added.Units += free.Added
			added.Amount += free.Cost
		}
	}

	return added
}

// orderedAt returns nothing for a line that a step added. A line without a quantity is one unit.
func orderedAt(ordered []Volume, line int) Volume {
	if line >= len(ordered) {
		return Volume{}
	}

	return Volume{max(ordered[line].Units, 1), ordered[line].Amount}
}

// addVolume prices the covered units of a line, starting with those that the step added.
func (s *Step) addVolume(total *Volume, ordered []Volume, line int, covered lineCoverage) {
	add := func(units int64, of Volume) int64 {
		units = min(units, of.Units)
		if units > 0 {
			total.Units += units
			total.Amount += owed.Prorate(of.Amount, units, of.Units)
		}

		return units
	}

	for i := range s.Units {
		if free := &s.Units[i]; free.Line == line {
			covered.discounted -= add(covered.discounted, Volume{free.Added, free.Cost})
		}
	}

	add(covered.discounted+covered.required, orderedAt(ordered, line))
}

// Volumes returns the order's lines for Step.Coverage. o may be nil.
func (o *Order) Volumes() []Volume {
	if o == nil {
		return nil
	}

	lines := make([]Volume, len(o.Items))
	for i := range o.Items {
		amount, _, _ := o.Items[i].amount()
		lines[i] = Volume{o.Items[i].Quantity, amount}
	}

	return lines
}

// Coverage returns Step.Coverage for each step, net of the sale's returns. It returns false if the steps
// do not match the order.
func (s *Sale) Coverage() ([]Volume, bool) {
	var sold Result
	if Replay(s.Order, s.Steps, &sold) != coupon.OK {
		return nil, false
	}

	held := s.heldOf(&sold)
	kept := keptVolumes(&sold, held)
	ordered, all := s.Order.Volumes(), make([]Volume, len(s.Steps))

	for i := range s.Steps {
		step, refunded := &s.Steps[i], at(s.Refunded.Steps, i)
		isUnpricedGift := step.Taken() == 0 && len(step.Units) > 0

		if refunded < step.Taken() || isUnpricedGift {
			lines, covered := step.heldLines(ordered, held, i), make([]Volume, len(kept))

			for _, group := range step.groupsOf(s.Order) {
				step.addKeptCoverage(covered, ordered, lines, group)
			}

			onLines := step.Taken() - refunded - at(held.Unitemized.Steps, i)
			all[i] = coverCost(covered, kept, held.LinesOf(i, len(kept)), onLines)
		}
	}

	return all, true
}

// keptVolumes returns what a customer holds of each line, including the gifts of all steps.
func keptVolumes(sold *Result, held *owed.Ledger) []Volume {
	kept := make([]Volume, len(sold.Lines))
	for _, entry := range held.Entries {
		kept[entry.Line].Units += entry.Count
	}

	for i := range kept {
		line := &sold.Lines[i]
		kept[i] = Volume{unitsOf(line), line.Amount}.first(kept[i].Units)

		if line.Measure != 0 {
			kept[i].Units = min(kept[i].Units, 1)
		}
	}

	return kept
}

// first returns up to a number of the volume's units.
func (v Volume) first(units int64) Volume {
	units = min(units, v.Units)

	return Volume{units, owed.Prorate(v.Amount, units, v.Units)}
}

// coverCost returns the sum of the covered units, extended until they are worth a step's cost. A discount
// that a return could not collect lies on units which its terms do not choose, such as another offer's gift.
// The lines that have shares of it come first.
func coverCost(covered, kept []Volume, shares []int64, cost int64) (total Volume) {
	for _, volume := range covered {
		total.Units += volume.Units
		total.Amount += volume.Amount
	}

	extend := func(line int, amount int64) {
		if total.Amount >= cost || amount <= covered[line].Amount || kept[line].Amount <= covered[line].Amount {
			return
		}

		wider := kept[line].first(kept[line].unitsCosting(amount))
		total.Units += wider.Units - covered[line].Units
		total.Amount += wider.Amount - covered[line].Amount
		covered[line] = wider
	}

	for line, share := range shares {
		extend(line, share)
	}

	for line := range covered {
		extend(line, covered[line].Amount+cost-total.Amount)
	}

	return total
}

// heldLine is what a customer holds of one line.
type heldLine struct{ units, discounted int64 }

// heldLines reads the step with an index from a ledger.
func (s *Step) heldLines(ordered []Volume, held *owed.Ledger, index int) []heldLine {
	lines := make([]heldLine, len(s.Lines))

	for _, entry := range held.Entries {
		if entry.Line < len(lines) {
			lines[entry.Line].units += entry.Count
			lines[entry.Line].discounted += entry.Units[index]
		}
	}

	for i, amount := range held.LinesOf(index, len(lines)) {
		if line := &lines[i]; line.discounted <= 0 && amount > 0 {
			estimate := max(s.unitsWorth(ordered, i, amount), orderedAt(ordered, i).unitsCosting(amount))
			line.discounted = min(line.units, estimate)
		}
	}

	return lines
}

// unitsWorth returns the units of a line that have an amount of the step's discount. Some repriced ledgers
// count units only under a unit limit, so they follow from the discount per unit at the sale.
func (s *Step) unitsWorth(ordered []Volume, line int, amount int64) int64 {
	sold := Volume{s.DiscountedUnits(line), s.Lines[line]}

	if hasMoved := sold.Amount == 0; hasMoved {
		sold = Volume{Amount: s.Taken()}
		for other := range s.Lines {
			sold.Units += s.DiscountedUnits(other)
		}
	}

	if sold.Units == 0 {
		return orderedAt(ordered, line).Units
	}

	return max(owed.Prorate(min(sold.Units, money.AmountMax), min(amount, sold.Amount), sold.Amount), 1)
}

// groupsOf returns the lines whose units count together toward the step's purchase condition.
func (s *Step) groupsOf(o *Order) (groups [][]int) {
	positions := map[groupKey]int{}

	for line := range s.Lines {
		var key groupKey
		if d := s.Discount; d != nil && d.Same != 0 && d.Effect.onItems() && line < len(o.Items) {
			key = d.groupOf(&o.Items[line])
		}

		if _, exists := positions[key]; !exists {
			positions[key], groups = len(groups), append(groups, nil)
		}

		groups[positions[key]] = append(groups[positions[key]], line)
	}

	return groups
}

// addKeptCoverage adds the coverage of one group of lines.
//
// It takes the discounted units from the ledger, which has no required ones. Those are the
// other units that the sale covered, up to its ratio: if one of two free teas remains, so do two of the
// four paid ones.
func (s *Step) addKeptCoverage(byLine []Volume, ordered []Volume, held []heldLine, group []int) {
	var sold lineCoverage
	var stillDiscounted int64

	for _, line := range group {
		covered := s.coverageOf(ordered, line)
		sold.discounted += covered.discounted
		sold.required += covered.required
		stillDiscounted += held[line].discounted
	}

	required := sold.required
	if stillDiscounted < sold.discounted {
		required = owed.Prorate(min(required, money.AmountMax), stillDiscounted, sold.discounted)
	}

	for _, line := range group {
		kept, covered := held[line], s.coverageOf(ordered, line)
		others := min(covered.discounted+covered.required, kept.units) - kept.discounted

		covered = lineCoverage{discounted: kept.discounted, required: min(max(others, 0), required)}
		required -= covered.required

		s.addVolume(&byLine[line], ordered, line, covered)
	}
}

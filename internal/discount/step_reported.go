package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// ReportedOrder is a quoted cart as a shop reports it after the sale: in any order of lines, possibly
// with tax in their amounts, and with the gifts as ordered units.
type ReportedOrder struct {
	Order *Order

	// Positions holds the index in Order.Items of each quoted line, or -1 for one without units.
	Positions []int

	// Unquoted holds, for each of Order.Items, the trailing units that the quoted cart did not have.
	// Convert deducts those that it recognizes as gifts.
	Unquoted []int64
}

// Convert returns a quoted step as a step of the reported order, in which the offer deducts amount.
// shares has the amount of each reported line, or is empty. Convert returns false if they differ from
// the quote, other than by the value of gifts or the division of an order-level amount.
func (r *ReportedOrder) Convert(quoted *Step, amount int64, shares []int64) (Step, bool) {
	step := r.move(quoted)

	if quoted.Order > 0 {
		hasSameItemizedPart := len(shares) == 0 || owed.Sum(shares) == owed.Sum(step.Lines)
		step.Order = amount
		copy(step.Lines, shares)

		return step, amount == quoted.Order && hasSameItemizedPart
	}

	r.addGifts(&step, quoted, shares)
	step.Items = owed.Sum(step.Lines)

	return step, step.Items == amount && (len(shares) == 0 || slices.Equal(step.Lines, shares))
}

// move returns the effect of a step on the quoted units, at their reported positions.
func (r *ReportedOrder) move(quoted *Step) Step {
	step := Step{Discount: r.moveDiscount(quoted.Discount), ByUnit: true, TiesBySource: quoted.TiesBySource}
	step.Lines = make([]int64, len(r.Order.Items))

	amounts, moves := quoted.onOrderedUnits(), make(layout, len(r.Positions))

	for line, position := range r.Positions {
		if position >= 0 {
			step.Lines[position] = at(amounts, line)
			moves[line] = []units.Span{{Line: position, Count: r.Order.Items[position].Quantity}}
		}
	}

	var discounted units.Runs

	for _, one := range quoted.allocation.discounted {
		for _, span := range moves.move(one.Span) {
			discounted = append(discounted, units.Run{Span: span, Off: one.off})
		}
	}

	step.allocation = allocation{
		discounted: sharesOf(discounted),
		required:   moves.move(quoted.allocation.required...),
		withheld:   moves.move(quoted.allocation.withheld...),
	}

	return step
}

// addGifts completes the moved step of a discount that makes units free. Those that it added in the
// quote are now among the unquoted ones, at the shop's own price.
func (r *ReportedOrder) addGifts(step, quoted *Step, shares []int64) {
	if len(quoted.Units) == 0 {
		return
	}

	var missing int64
	for _, u := range quoted.Units {
		missing += u.Added
	}

	var free units.Runs
	for _, one := range step.allocation.discounted {
		free = append(free, units.Run{Span: one.Span, Off: one.off})
	}

	for line := range r.Order.Items {
		gift, value := r.giftOn(line, step, shares, missing)
		if gift.Count == 0 {
			continue
		}

		missing -= gift.Count
		r.Unquoted[line] -= gift.Count
		step.Lines[line] += value
		free = append(free, units.Run{Span: gift, Off: (value + gift.Count - 1) / gift.Count})
	}

	step.allocation.discounted = sharesOf(free)

	for line := range free.Groups(units.SameLine) {
		step.Units = append(step.Units, StepUnits{Line: line[0].Line, Free: line.Count()})
	}
}

// giftOn returns up to limit unquoted units of a line that are gifts of the step, and their value.
func (r *ReportedOrder) giftOn(line int, step *Step, shares []int64, limit int64) (gift units.Span, value int64) {
	item := &r.Order.Items[line]

	gift = units.Span{Line: line, First: item.Quantity - r.Unquoted[line], Count: min(r.Unquoted[line], limit)}
	if gift.Count == 0 {
		return gift, 0
	}

	cost, _, _ := item.amount()

	if reported := at(shares, line) - step.Lines[line]; reported > 0 {
		// The line may also hold the gifts of other offers.
		gift.Count = min(gift.Count, Volume{item.Quantity, cost}.unitsCosting(reported))

		return gift, reported
	}

	// Without a share, only the product shows whose gift it is.
	if belongsToOther := len(shares) > 0 && cost > 0; belongsToOther || !step.Discount.Gives(item) {
		return units.Span{}, 0
	}

	return gift, owed.Prorate(cost, gift.Count, item.Quantity)
}

// moveDiscount returns a recorded discount whose references to lines are those of the reported order.
func (r *ReportedOrder) moveDiscount(d *Discount) *Discount {
	moved := *d
	moved.ApplicableTo, moved.Buy.Of = r.moveTargets(d.ApplicableTo), r.moveTargets(d.Buy.Of)
	moved.bundle = d.mapBundle(r.moveTargets)
	moved.Scopes = slices.Clone(d.Scopes)

	for i := range moved.Scopes {
		scope := &moved.Scopes[i]
		scope.Included, scope.Excluded = slices.Clone(scope.Included), r.moveTargets(scope.Excluded)

		for k := range scope.Included {
			scope.Included[k].Of = r.moveTargets(scope.Included[k].Of)
		}
	}

	moved.Roles = rolesOf(r.Order)

	return &moved
}

func (r *ReportedOrder) moveTargets(targets []Target) []Target {
	moved := slices.Clone(targets)

	for i := range targets {
		if line, ok := targets[i].line(); ok && line < len(r.Positions) {
			moved[i] = targetAt(r.Positions[line] + 1)
		}
	}

	return moved
}

package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/money"
)

// GrantOf returns what one of the stack's steps gives the order.
func (s *Stack) GrantOf(step *Step) owed.Grant {
	unitemized := step.Taken() - owed.Sum(step.Lines)
	amounts, ordered := step.onOrderedUnits(), len(s.order.Items)

	// The share of an added line, which only a capped gift leaves to pay, has no line of its own.
	unitemized += owed.Sum(amounts[ordered:])
	grant := owed.Grant{Lines: append(amounts[:ordered], unitemized)}

	for line, amount := range grant.Lines {
		grant.Lines[line] = max(amount, 0)
	}

	for _, u := range step.Units {
		// A cap can leave some of the added units without a discount.
		free := u.Added
		if step.Lines[u.Line] < u.Cost {
			free, _, _ = money.MulDiv(u.Added, step.Lines[u.Line], u.Cost) // less than u.Added
		}

		if it := s.result.item(s.order, u.Line); free > 0 {
			cost := owed.Prorate(u.Cost, free, u.Added)
			grant.Gifts = append(grant.Gifts, owed.Gift{ProductID: it.ProductID, SKUID: it.SKUID, SourceID: it.SourceID, Count: free, Cost: cost})
		}
	}

	return grant
}

// Grant adds a step with given amounts. It has the discount of model and, as far as they fit, its units.
// What a line cannot take goes to the others, and what the order cannot take is dropped.
func (s *Stack) Grant(model *Step, grant owed.Grant) {
	d := model.Discount
	if d != nil {
		d = d.forOrder(s.order, &s.names)
	}

	lines := len(s.result.Lines)
	shares := s.fit(grant.Lines, len(grant.Gifts) == 0)
	step := Step{Discount: d, Lines: shares[:lines:lines], allocation: model.allocation}

	isOrderLevel := shares[lines] > 0 || len(grant.Gifts) == 0 && (d == nil || model.Items == 0 && d.coversWholeOrder())
	if isOrderLevel {
		step.Order = owed.Sum(shares)
	} else {
		s.keepFreeUnits(&step, model)
		s.addGifts(&step, grant.Gifts)
		step.Items = owed.Sum(step.Lines)
	}

	s.Repeat(&step, true)
}

// fit divides the amounts of a grant among all lines and the unitemized amount, so that none gets more
// than remains of it.
func (s *Stack) fit(wanted []int64, allowUnitemized bool) []int64 {
	r, ordered := &s.result, len(s.order.Items)

	room := make([]int64, len(r.Lines)+1)
	for line := range ordered {
		room[line] = r.Lines[line].TotalAmount()
	}

	if allowUnitemized {
		room[len(r.Lines)] = max(r.unitemized(), 0)
	}

	shares := slices.Insert(slices.Clone(wanted), ordered, make([]int64, len(r.Lines)-ordered)...)
	if owed.Sum(shares) > r.TotalAmount {
		shares = owed.Divide(r.TotalAmount, shares, 1)
	}

	var overflow int64

	for line, share := range shares {
		shares[line] = min(share, room[line])
		room[line] -= shares[line]
		overflow += share - shares[line]
	}

	// Shipping, fees and tax get only what was meant for them.
	for line := range room {
		isMerchandise := line < ordered && s.order.Items[line].IsGoods()
		if !isMerchandise && shares[line] == 0 {
			room[line] = 0
		}
	}

	return addSlices(shares, owed.Divide(min(overflow, owed.Sum(room)), room, 1))
}

// keepFreeUnits marks the ordered units that model made free, on the lines that still get their price.
func (s *Stack) keepFreeUnits(step, model *Step) {
	for _, u := range model.Units {
		if u.Line >= len(s.order.Items) || step.Lines[u.Line] < model.Lines[u.Line]-u.Cost {
			continue
		}

		line := &s.result.Lines[u.Line]
		if free := min(u.Free-u.Added, line.Quantity-line.DiscountQuantity); free > 0 {
			step.Units = append(step.Units, StepUnits{Line: u.Line, Free: free})
		}
	}
}

// addGifts adds each gift to a line of its product and price, or else as a new line.
func (s *Stack) addGifts(step *Step, gifts []owed.Gift) {
	for _, gift := range gifts {
		item := Item{ProductID: gift.ProductID, SKUID: gift.SKUID, SourceID: gift.SourceID, Price: gift.Cost / gift.Count, HasPrice: true}
		added := StepUnits{Line: s.lineOfGift(&item), Free: gift.Count, Added: gift.Count, Cost: gift.Cost}

		if added.Line < 0 {
			added.Line, added.New = len(step.Lines), item
			step.Lines = append(step.Lines, 0)
		}

		step.Lines[added.Line] += gift.Cost
		step.Units = append(step.Units, added)
	}
}

func (s *Stack) lineOfGift(gift *Item) int {
	for i, line := range s.result.Lines {
		hasPrice := line.Quantity == 0 || line.Amount/line.Quantity == gift.Price
		if hasPrice && s.result.item(s.order, i).IsSame(gift) {
			return i
		}
	}

	return -1
}

// WithholdsUnits reports whether a unit limit kept the step's discount off some eligible units.
func (s *Step) WithholdsUnits() bool { return len(s.allocation.withheld) > 0 }

// CombinesUnits reports whether the discount of a unit depends on the other units, as in a bundle.
func (d *Discount) CombinesUnits() bool {
	sharesAmount := d.Effect.isProportional() || d.Effect == ApplyToOrder || d.AggregatedAmountLimit > 0

	return d.Buy.exists() || d.countsUnits() || d.Effect.choosesByPrice() || sharesAmount
}

package promo

import (
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/internal/owed"
)

// amountsDue returns the amount due per line, followed by the unitemized amount. The sum is TotalAmount
// even if the order amount is below its lines.
func (r *Result) amountsDue(coin int64) []int64 {
	weights := make([]int64, 0, len(r.Lines)+1)
	unitemized := r.Amount - r.UnitemisedDiscount

	for i := range r.Lines {
		weights = append(weights, r.Lines[i].TotalAmount())
		unitemized -= r.Lines[i].Amount
	}

	return owed.Divide(r.TotalAmount, append(weights, max(unitemized, 0)), coin)
}

// retainedAmounts is the price of the retained items after a Recompute return.
type retainedAmounts struct {
	owed.Amounts
	units []int64 // that each step with a unit limit discounts
	stack *Stack  // the recomputed order, with the steps in their Sequence; nil if nothing is retained
}

func (r *Result) shares() []int64 {
	out := make([]int64, len(r.parts))
	for i := range r.parts {
		out[i] = r.parts[i].off
	}
	return out
}

// recomputed re-evaluates the codes on the retained items. No card pays more than it did. kept has
// those items at their previous prices, and is nil unless the sale was priced by unit.
func (s *Sale) recomputed(sold *Result, returned *Refund, kept *owed.Ledger) retainedAmounts {
	retained := retainedAmounts{units: make([]int64, len(s.Steps))}
	retained.Cash, retained.Steps = make([]int64, len(sold.Lines)+1), make([]int64, len(s.Steps))
	order, some := s.retainedOrder(sold, returned)
	if !some {
		return retained
	}
	var recomputed Stack
	var goods Goods
	given := s.freeUnits(len(order.Items), -1)
	gifts := newKeptGifts(s, sold, returned)
	recomputed.Start(order)
	retained.stack = &recomputed
	for _, i := range Sequence(s.Steps, s.CardsLast) {
		step, outcome, unwanted := &s.Steps[i], coupon.OK, int64(0)
		if step.Discount != nil {
			SetRoles(order.Items, step.Discount.Roles)
			order.soldGifts = gifts.linesAddedBy(step)
			if recomputed.Purchase(&goods, given, step.Discount); s.Meets != nil && !s.Meets(i, &goods) {
				recomputed.Nothing(step.Discount)
				continue
			}
			for line, units := range s.freeUnits(len(order.Items), i) {
				order.Items[line].Given = units
			}
			limit := int64(coupon.AmountMax)
			if step.Discount.OfGoods || step.Discount.limitsUnits { // otherwise returning the free socks would make the coat free
				unwanted = gifts.claim(&recomputed, i)
				limit = max(step.Taken()-at(s.Refunded.Steps, i), 0) + unwanted
			}
			discount := s.discountForRecompute(i, order.Items)
			retained.units[i] = recomputed.CountUnits(discount)
			outcome = recomputed.DiscountAtMost(discount, limit, gifts.linesToFillFirst(i, kept))
		} else {
			outcome = recomputed.Gift(Gift{Balance: step.Order, Credits: step.Order, HasCredits: true})
		}
		if outcome == coupon.OK {
			retained.Steps[i] = max(recomputed.steps[len(recomputed.steps)-1].Taken()-unwanted, 0)
			s.reportIfApplies(i, &recomputed.steps[len(recomputed.steps)-1])
		} else {
			recomputed.Nothing(step.Discount)
		}
	}
	r := recomputed.Result()
	due := r.amountsDue(s.coin())
	copy(retained.Cash, due[:len(order.Items)])
	retained.Cash[len(sold.Lines)] = due[len(due)-1]
	gifts.chargeUnearned(r, &retained)
	s.keepDiscountsOnGifts(kept, &retained)
	return retained
}

func (s *Sale) reportIfApplies(step int, recomputed *Step) {
	if s.Applies != nil && recomputed.Discount != nil && recomputed.StillApplies(s.Steps[step].Taken()) {
		s.Applies(step)
	}
}

// freeUnits returns the free units per line, excluding one step.
func (s *Sale) freeUnits(lines, except int) []int64 {
	given := make([]int64, lines)
	for i := range s.Steps {
		for _, u := range s.Steps[i].Units {
			if i != except && u.Line < lines {
				given[u.Line] += u.Free - u.Added
			}
		}
	}
	return given
}

// retainedOrder returns the order without the returned items, and whether anything remains. Units added
// by a code count as returned before ordered ones.
func (s *Sale) retainedOrder(sold *Result, returned *Refund) (order *Order, some bool) {
	retained := *s.Order
	retained.Items = append([]Item(nil), s.Order.Items...)
	var named, left int64
	for i := range sold.Lines {
		line := &sold.Lines[i]
		some = some || returned.Units[i] < unitsOf(line)
		if i >= len(retained.Items) {
			continue
		}
		it, ordered := &retained.Items[i], Line{Quantity: line.InitialQuantity}
		it.position, it.hadGift = int32(i+1), addedUnits(line) > 0
		returnedUnits := max(0, returned.Units[i]-(line.Quantity-line.InitialQuantity))
		it.Quantity = max(0, it.Quantity-returnedUnits)
		it.Amount -= partOf(it.Amount, returnedUnits, &ordered)
		amount, _, _ := it.amount()
		named += line.InitialAmount
		left += amount
	}
	unitemized, _ := s.retainedUnitemized(sold, returned)
	retained.HasAmount, retained.Amount = true, left
	if named > sold.InitialAmount {
		retained.Amount, _ = coupon.MulDivHalfUp(sold.InitialAmount, left, named)
	}
	retained.Amount += unitemized
	some = some || unitemized > 0
	if sold.InitialAmount > 0 { // prorate earlier discounts, whose details are unknown
		retained.AlreadyDiscounted, _ = coupon.MulDivHalfUp(min(retained.AlreadyDiscounted, sold.InitialAmount), retained.Amount, sold.InitialAmount)
	}
	return &retained, some
}

package promo

import "github.com/scrip-engine/scrip/coupon"

// owed returns the amount due per line, followed by the unitemized amount. The sum is TotalAmount
// even if the order amount is below its lines.
func (r *Result) owed() []int64 {
	named := int64(0)
	r.parts = r.parts[:0]
	for i := range r.Lines {
		named += r.Lines[i].Amount
		r.parts = append(r.parts, part{weight: r.Lines[i].TotalAmount()})
	}
	r.parts = append(r.parts, part{weight: max(0, r.Amount-named) - r.UnitemisedDiscount})
	r.split(r.TotalAmount)
	return r.shares()
}

func (r *Result) shares() []int64 {
	out := make([]int64, len(r.parts))
	for i := range r.parts {
		out[i] = r.parts[i].off
	}
	return out
}

// recomputed re-evaluates the codes on the retained items. No card pays more than it did.
func (s *Sale) recomputed(sold *Result, gone *Refund) due {
	kept := due{make([]int64, len(sold.Lines)+1), make([]int64, len(s.Steps))}
	order, some := s.keptOrder(sold, gone)
	if !some {
		return kept
	}
	var again Stack
	var goods Goods
	given := s.given(len(order.Items), -1)
	again.Start(order)
	for i := range s.Steps {
		step, refusal, unwanted := &s.Steps[i], coupon.OK, int64(0)
		if step.Discount != nil {
			SetRoles(order.Items, step.Discount.Roles)
			if again.Purchase(&goods, given, step.Discount); s.Meets != nil && !s.Meets(i, &goods) {
				continue
			}
			for line, units := range s.given(len(order.Items), i) {
				order.Items[line].Given = units
			}
			most := int64(coupon.AmountMax)
			if step.Discount.OfGoods { // otherwise returning the free socks would make the coat free
				unwanted = again.addsUnwanted(step, gone)
				most = max(step.Taken()-at(s.Refunded.Steps, i), 0) + unwanted
			}
			refusal = again.DiscountAtMost(step.Discount, most, step.Lines)
		} else {
			refusal = again.Gift(Gift{Balance: step.Order, Credits: step.Order, HasCredits: true})
		}
		if refusal == coupon.OK {
			kept.steps[i] = max(again.steps[len(again.steps)-1].Taken()-unwanted, 0)
		}
	}
	r := again.Result()
	r.coin, r.rounds = s.coin(), true
	owed := r.owed()
	copy(kept.lines, owed[:len(order.Items)])
	kept.lines[len(sold.Lines)] = owed[len(owed)-1]
	for i := range sold.Lines {
		kept.lines[i] += dearUnits(sold, r, i, gone.Units[i], len(order.Items))
	}
	return kept
}

// addsUnwanted returns the cost of free units, such as a gift or shipping, that the step would add
// again although they were returned.
func (s *Stack) addsUnwanted(step *Step, gone *Refund) (cost int64) {
	if step.Discount.Kind != Unit || s.Discount(step.Discount) != coupon.OK {
		return 0
	}
	for _, u := range s.steps[len(s.steps)-1].Units {
		cost += u.Cost
	}
	s.Undo()
	for _, u := range step.Units {
		cost -= partOf(u.Cost, max(u.Added-at(gone.Units, u.Line), 0), &Line{Quantity: u.Added})
	}
	return max(cost, 0)
}

// given returns the free units per line, excluding one step.
func (s *Sale) given(lines, except int) []int64 {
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

// keptOrder returns the order without the returned items, and whether anything remains. Units added
// by a code count as returned before ordered ones.
func (s *Sale) keptOrder(sold *Result, gone *Refund) (order *Order, some bool) {
	kept := *s.Order
	kept.Items = append([]Item(nil), s.Order.Items...)
	var named, left int64
	for i := range sold.Lines {
		line := &sold.Lines[i]
		some = some || gone.Units[i] < unitsOf(line)
		if i >= len(kept.Items) {
			continue
		}
		it, ordered := &kept.Items[i], Line{Quantity: line.InitialQuantity}
		it.place = int32(i + 1)
		back := max(0, gone.Units[i]-(line.Quantity-line.InitialQuantity))
		it.Quantity = max(0, it.Quantity-back)
		it.Amount -= partOf(it.Amount, back, &ordered)
		amount, _, _ := it.amount()
		named += line.InitialAmount
		left += amount
	}
	unnamed := max(0, sold.InitialAmount-named)
	kept.HasAmount, kept.Amount = true, left
	if named > sold.InitialAmount {
		kept.Amount, _ = coupon.MulDivHalfUp(sold.InitialAmount, left, named)
	}
	if !gone.Rest {
		kept.Amount += unnamed
		some = some || unnamed > 0
	}
	if sold.InitialAmount > 0 { // prorate earlier discounts, whose details are unknown
		kept.AlreadyDiscounted, _ = coupon.MulDivHalfUp(min(kept.AlreadyDiscounted, sold.InitialAmount), kept.Amount, sold.InitialAmount)
	}
	return &kept, some
}

// dearUnits returns the price of added units that the customer keeps but no longer earns.
func dearUnits(sold, again *Result, i int, gone int64, items int) int64 {
	line := &sold.Lines[i]
	kept := line.Quantity - line.InitialQuantity - gone
	if i < items {
		kept -= again.Lines[i].Quantity - again.Lines[i].InitialQuantity
	} else {
		was := sold.Added[i-items]
		for j := range again.Added {
			now := again.Added[j]
			if now.ProductID == was.ProductID && now.SKUID == was.SKUID && now.SourceID == was.SourceID {
				kept -= now.Quantity
			}
		}
	}
	if kept <= 0 {
		return 0
	}
	return partOf(line.Amount, kept, line)
}

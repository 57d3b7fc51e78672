package promo

import "github.com/scrip-engine/scrip/coupon"

// owed is what is to be paid for each line, and last for what no line names. It
// adds up to TotalAmount also where the order's own amount is below its lines.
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

// recomputed evaluates the codes again for what the customer keeps. A card pays
// no more than it did.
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
			if step.Discount.OfGoods { // else who sends the free socks back gets the coat for nothing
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

// addsUnwanted is what the units cost that the code of a step would add to the order now, and that the customer does not
// have: a gift, or shipping, that came back.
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

// given are the units of the order's lines that codes made free, but for those of one step.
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

// keptOrder is the order as it would have been without what came back; some is
// false when nothing is left. Of units that a code added to a line and units that
// were ordered, the added ones come back first.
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
	if sold.InitialAmount > 0 { // earlier discounts, of which nothing else is known
		kept.AlreadyDiscounted, _ = coupon.MulDivHalfUp(min(kept.AlreadyDiscounted, sold.InitialAmount), kept.Amount, sold.InitialAmount)
	}
	return &kept, some
}

// dearUnits is the price of units of a line that a code added, that the customer
// keeps, and that the codes do not give him any more.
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

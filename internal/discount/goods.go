package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// A discount and its conditions cover only purchased merchandise, not shipping, fees or free units:
//
//	10 % off 60.00 plus 4.90 shipping leaves 58.90

// Role classifies an order line as merchandise, shipping or a fee.
type Role uint8

// The numbers are stored in records: never renumber, only append.
const (
	RoleGoods    Role = 0
	RoleShipping Role = 1 // discounted only if targeted explicitly
	RoleFee      Role = 2 // likewise
)

// LineRole marks a line that the shop classifies as non-merchandise.
type LineRole struct {
	Line int
	Role Role
}

// role also recognizes the built-in shipping product, and takes a negative line for a fee.
func (it *Item) role() Role {
	if it.IsNegative() {
		return RoleFee
	}
	if it.Role == RoleGoods && (isShipping(it.ProductID) || isShipping(it.SKUID) || isShipping(it.SourceID)) {
		return RoleShipping
	}
	return it.Role
}

// IsShipping reports whether the line is shipping, by product or role.
func (it *Item) IsShipping() bool { return it.role() == RoleShipping }

// IsGoods reports whether the line is neither shipping nor a fee.
func (it *Item) IsGoods() bool { return it.role() == RoleGoods }

func isShipping(id string) bool { return id == ShippingUnit || id == ShippingSource }

// rolesOf captures line roles, so that records are unaffected by later settings.
func rolesOf(o *Order) (roles []LineRole) {
	for i := range o.Items {
		if role := o.Items[i].Role; role != RoleGoods {
			roles = append(roles, LineRole{i, role})
		}
	}
	return roles
}

// SetRoles restores recorded roles to items.
func SetRoles(items []Item, roles []LineRole) {
	for _, l := range roles {
		if l.Line < len(items) {
			items[l.Line].Role = l.Role
		}
	}
}

// Goods is the purchased part of an order, on which conditions are evaluated.
type Goods struct {
	Amount int64 // before any code
	Left   int64 // remaining total
	// Items holds the lines with their purchased quantities, which are 0 for entirely free lines.
	Items []Item
}

// Goods writes the purchased part of the order to g, reusing its memory. Start must have been
// called. given holds each line's free units.
func (s *Stack) Goods(g *Goods, given []int64) {
	o, r := s.order, &s.result
	g.Items, g.Amount, g.Left = g.Items[:0], r.InitialAmount, r.TotalAmount
	if o == nil || len(o.Items) == 0 {
		return
	}
	g.Items = append(g.Items, o.Items...)
	if s.outcome != coupon.OK {
		return // the amounts are not known
	}
	var named int64
	g.Amount, g.Left = 0, 0
	for i := range o.Items {
		it, line := &g.Items[i], &r.Lines[i]
		named += line.InitialAmount
		bought := line.InitialQuantity - min(at(given, i), line.InitialQuantity)
		amount, left := line.InitialAmount, line.TotalAmount()
		if bought < line.InitialQuantity {
			amount = partOf(amount, bought, &Line{Quantity: line.InitialQuantity})
			payable := line.Quantity - line.DiscountQuantity
			left = partOf(left, min(bought, payable), &Line{Quantity: max(payable, 1)})
			it.Quantity = bought
			if it.HasAmount {
				it.Amount = amount
			}
		}
		if it.role() == RoleGoods {
			g.Amount += amount
			g.Left += left
		}
	}
	if o.lacksPrices() {
		g.Amount += max(0, r.InitialAmount-named)
		g.Left += r.unitemized()
	}
	less := max(0, named-r.InitialAmount)
	g.Amount, g.Left = max(0, g.Amount-less), min(max(0, g.Left-less-o.priorDiscount(r)), r.beforeCredit())
}

// lacksPrices reports whether any merchandise line is unpriced. The unitemized amount then counts
// as merchandise.
func (o *Order) lacksPrices() bool {
	for i := range o.Items {
		it := &o.Items[i]
		if priced := it.HasAmount || it.HasPrice; !priced && it.Quantity > 0 && it.IsGoods() {
			return true
		}
	}

	return false
}

// unitemized returns the remaining unitemized amount.
func (r *Result) unitemized() int64 {
	rest := r.Amount
	for i := range r.Lines {
		rest -= r.Lines[i].Amount
	}
	return max(0, rest) - r.UnitemisedDiscount
}

// priorDiscount returns earlier discounts, which are not allocated to lines.
func (o *Order) priorDiscount(r *Result) int64 { return min(o.AlreadyDiscounted, r.InitialAmount) }

// discountMerchandise discounts the merchandise as a whole. If the order amount is below the sum of its
// lines, the difference reduces the base.
func (d *Discount) discountMerchandise(o *Order, r *Result) {
	if len(r.Lines) == 0 {
		r.discountOrder(d.amountOff(r, r.TotalAmount))
		return
	}
	var named, left int64
	r.parts = r.parts[:0]
	for i := range r.Lines {
		named += r.Lines[i].Amount
		if r.item(o, i).role() != RoleGoods {
			continue
		}
		cost := r.Lines[i].TotalAmount()
		left += cost
		r.parts = append(r.parts, part{line: i, weight: cost})
	}
	r.sortParts(o)
	if o.lacksPrices() {
		rest := r.unitemized()
		left += rest
		r.parts = append(r.parts, part{line: len(r.Lines), weight: rest})
	}
	off := d.amountOff(r, min(max(0, left-max(0, named-r.Amount)-o.priorDiscount(r)), r.TotalAmount))
	r.allocate(off)
	for i := range r.parts {
		if p := &r.parts[i]; p.line < len(r.Lines) {
			r.Lines[p.line].OrderShare += p.off
		} else {
			r.UnitemisedDiscount += p.off
		}
	}
	r.addDiscount(off, 0)
}

// targets reports whether an item effect targets the line.
func (d *Discount) targets(it *Item) bool {
	if len(d.bundle) > 0 {
		return d.bundleFits(it) != 0
	}
	if len(d.ApplicableTo) == 0 {
		return it.role() == RoleGoods
	}
	return anyMatches(d.ApplicableTo, it) || it.Role == RoleShipping && slices.ContainsFunc(d.ApplicableTo, func(t Target) bool {
		return !t.SKU && !t.Collection && (isShipping(t.ID) || isShipping(t.SourceID))
	})
}

// payable returns the units of a line that count as purchased.
func (d *Discount) payable(it *Item, line *Line) int64 {
	return min(line.Quantity-line.DiscountQuantity, max(0, line.InitialQuantity-it.Given))
}

// Frees adds to units the number per line that d alone makes free in the original order.
func (d *Discount) Frees(o *Order, s *Stack, units []int64) { d.FreesAfterSales(nil, o, s, units) }

// FreesAfterSales is Frees once the sales among some steps of the order have applied.
func (d *Discount) FreesAfterSales(steps []Step, o *Order, s *Stack, free []int64) {
	if d.Kind != Unit || s.Start(o) != coupon.OK {
		return
	}

	for i := range steps {
		if steps[i].Discount.IsSale() {
			s.RepeatExactly(&steps[i])
		}
	}

	if s.Discount(d) != coupon.OK {
		return
	}

	for _, u := range s.steps[len(s.steps)-1].Units {
		if u.Line < len(free) {
			free[u.Line] += u.Free - u.Added
		}
	}
}

// validateRoles enforces the canonical form of Roles.
func (d *Discount) validateRoles() error {
	last := -1
	for _, l := range d.Roles {
		if l.Line <= last || l.Line >= coupon.OrderItemsMax || l.Role != RoleShipping && l.Role != RoleFee {
			return invalid("discount", "has invalid non-merchandise lines")
		}
		last = l.Line
	}
	return nil
}

// sortParts sorts the parts canonically, so that rounding does not depend on line order.
func (r *Result) sortParts(o *Order) {
	if len(r.parts) < 2 {
		return
	}
	slices.SortStableFunc(r.parts, func(a, b part) int {
		return cmp.Or(compareNames(r.item(o, a.line), r.item(o, b.line)),
			cmp.Compare(r.Lines[a.line].TotalAmount(), r.Lines[b.line].TotalAmount()), cmp.Compare(a.units, b.units))
	})
}

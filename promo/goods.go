package promo

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/coupon"
)

// A discount OfGoods takes off what was bought, and asks its conditions of that: neither of shipping, nor of fees,
// nor of units that a code gives away. One without it is computed as v1.0.0 and v1.1.0 did, from all that an order
// costs. Offers that run keep their way, so both stand for good.
//
//	an order of 60.00 and shipping for 4.90, 10 % off: 58.90 are left; without OfGoods 58.41

// Role is what a line is to discounts of goods.
type Role uint8

// The numbers are stored in records: never renumber, only append.
const (
	RoleGoods    Role = 0
	RoleShipping Role = 1 // taken off only by discounts that name it
	RoleFee      Role = 2 // the same
)

// LineRole is a line of an order that is no goods by the shop's word.
type LineRole struct {
	Line int
	Role Role
}

// role tells shipping by its product, too, which every project has.
func (it *Item) role() Role {
	if it.Role == RoleGoods && (isShipping(it.ProductID) || isShipping(it.SKUID) || isShipping(it.SourceID)) {
		return RoleShipping
	}
	return it.Role
}

// IsShipping reports a line for shipping, by its product or by the shop's word.
func (it *Item) IsShipping() bool { return it.role() == RoleShipping }

// IsGoods reports a line that is neither shipping nor a fee.
func (it *Item) IsGoods() bool { return it.role() == RoleGoods }

func isShipping(id string) bool { return id == ShippingUnit || id == ShippingSource }

// rolesOf lists what the shop has said of lines, so that a record says it when the setting has changed.
func rolesOf(o *Order) (roles []LineRole) {
	for i := range o.Items {
		if role := o.Items[i].Role; role != RoleGoods {
			roles = append(roles, LineRole{i, role})
		}
	}
	return roles
}

// SetRoles is the way back.
func SetRoles(items []Item, roles []LineRole) {
	for _, l := range roles {
		if l.Line < len(items) {
			items[l.Line].Role = l.Role
		}
	}
}

// Goods is what of an order was bought: what conditions ask of it.
type Goods struct {
	Amount int64 // before any code
	Left   int64 // to pay
	// Items are the lines with the units that were bought. Those of which all are given away have none.
	Items []Item
}

// Goods writes what was bought into g, whose memory is used again. The order has been started. given are the units of
// each line that codes give away; the rest was bought.
func (s *Stack) Goods(g *Goods, given []int64) {
	o, r := s.order, &s.result
	g.Items, g.Amount, g.Left = g.Items[:0], r.InitialAmount, r.TotalAmount
	if o == nil || len(o.Items) == 0 {
		return
	}
	g.Items = append(g.Items, o.Items...)
	if s.refusal != coupon.OK {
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
		g.Left += r.unnamed()
	}
	less := max(0, named-r.InitialAmount)
	g.Amount, g.Left = max(0, g.Amount-less), min(max(0, g.Left-less-o.already(r)), r.TotalAmount)
}

// lacksPrices reports goods of which only the order's amount says what they cost: what no line names is theirs, then.
func (o *Order) lacksPrices() bool {
	return slices.ContainsFunc(o.Items, func(it Item) bool {
		return it.role() == RoleGoods && it.Quantity > 0 && !it.HasAmount && !it.HasPrice
	})
}

// unnamed is what is left to pay of what no line names.
func (r *Result) unnamed() int64 {
	rest := r.Amount
	for i := range r.Lines {
		rest -= r.Lines[i].Amount
	}
	return max(0, rest) - r.UnitemisedDiscount
}

// already is what earlier discounts took, of which no line knows.
func (o *Order) already(r *Result) int64 { return min(o.AlreadyDiscounted, r.InitialAmount) }

// takeOffGoods takes off the goods together. What the order costs below the sum of its lines, the goods cost less.
func (d *Discount) takeOffGoods(o *Order, r *Result) {
	if len(r.Lines) == 0 {
		r.takeOffOrder(d.off(r, r.TotalAmount))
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
	r.arrange(o)
	if o.lacksPrices() {
		rest := r.unnamed()
		left += rest
		r.parts = append(r.parts, part{line: len(r.Lines), weight: rest})
	}
	off := d.off(r, min(max(0, left-max(0, named-r.Amount)-o.already(r)), r.TotalAmount))
	r.split(off)
	for i := range r.parts {
		if p := &r.parts[i]; p.line < len(r.Lines) {
			r.Lines[p.line].OrderShare += p.off
		} else {
			r.UnitemisedDiscount += p.off
		}
	}
	r.take(off, 0)
}

// arrange puts the parts into an order that does not depend on that of the lines, and so neither does who gets the
// last unit of money.
func (r *Result) arrange(o *Order) {
	if len(r.parts) < 2 {
		return
	}
	slices.SortStableFunc(r.parts, func(a, b part) int {
		return cmp.Or(compareNames(r.item(o, a.line), r.item(o, b.line)),
			cmp.Compare(r.Lines[a.line].TotalAmount(), r.Lines[b.line].TotalAmount()), cmp.Compare(a.units, b.units))
	})
}

func compareNames(a, b *Item) int {
	return cmp.Or(strings.Compare(a.SKUID, b.SKUID), strings.Compare(a.ProductID, b.ProductID), strings.Compare(a.SourceID, b.SourceID))
}

// pick leaves the parts that "the cheapest", "the most expensive" and a number of units mean: those of which the least,
// or the most, is left to pay for a unit. A number alone means the cheapest.
func (d *Discount) pick(o *Order, r *Result) {
	r.arrange(o)
	dearest := d.Effect == ApplyToMostExpensive
	if d.AggregatedQuantityLimit > 0 || dearest || d.Effect == ApplyToCheapest {
		r.sortByLeft(dearest)
	}
	if d.AggregatedQuantityLimit == 0 && (dearest || d.Effect == ApplyToCheapest) {
		same := slices.IndexFunc(r.parts, func(p part) bool { return r.compareLeft(&p, &r.parts[0]) != 0 })
		if same > 0 {
			r.parts = r.parts[:same]
		}
	}
	r.limitUnits(d.unitsLimit(o, r))
}

func (r *Result) sortByLeft(dearest bool) {
	slices.SortStableFunc(r.parts, func(a, b part) int {
		if dearest {
			return r.compareLeft(&b, &a)
		}
		return r.compareLeft(&a, &b)
	})
}

// compareLeft compares what is left to pay for a unit of two parts.
func (r *Result) compareLeft(a, b *part) int {
	return comparePrices(&Line{Amount: r.Lines[a.line].TotalAmount(), Quantity: a.units}, &Line{Amount: r.Lines[b.line].TotalAmount(), Quantity: b.units})
}

// share has the parts get in proportion what a cap, or what is left to pay, leaves of their wishes.
func (r *Result) share(limit int64) {
	if limit == 0 {
		limit = r.TotalAmount
	}
	var wishes int64
	for i := range r.parts {
		r.parts[i].weight = r.parts[i].off
		wishes += r.parts[i].off
	}
	if limit = min(limit, r.TotalAmount); wishes <= limit {
		return
	}
	for i := range r.parts {
		r.parts[i].off = 0
	}
	r.split(limit)
}

// isFor reports a line that an effect on items may touch.
func (d *Discount) isFor(it *Item) bool {
	if d.OfGoods && len(d.ApplicableTo) == 0 {
		return it.role() == RoleGoods
	}
	return anyMatches(d.ApplicableTo, it) || d.OfGoods && it.Role == RoleShipping && slices.ContainsFunc(d.ApplicableTo, func(t Target) bool {
		return !t.SKU && !t.Collection && (isShipping(t.ID) || isShipping(t.SourceID))
	})
}

// payable are the units of a line that count as bought for the discount.
func (d *Discount) payable(it *Item, line *Line) int64 {
	units := line.Quantity - line.DiscountQuantity
	if d.OfGoods {
		units = min(units, max(0, line.InitialQuantity-it.Given))
	}
	return units
}

// Frees writes into units how many of each line of the order the discount makes free, alone and as the order came.
func (d *Discount) Frees(o *Order, s *Stack, units []int64) {
	if d.Kind != Unit || s.Start(o) != coupon.OK || s.Discount(d) != coupon.OK {
		return
	}
	for _, u := range s.Steps()[0].Units {
		if u.Line < len(units) {
			units[u.Line] += u.Free - u.Added
		}
	}
}

// validateRoles holds the lines of a record to one form.
func (d *Discount) validateRoles() error {
	last := -1
	for _, l := range d.Roles {
		if !d.OfGoods || l.Line <= last || l.Line >= coupon.OrderItemsMax || l.Role != RoleShipping && l.Role != RoleFee {
			return invalid("discount", "has invalid non-merchandise lines")
		}
		last = l.Line
	}
	return nil
}

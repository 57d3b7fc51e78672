package discount

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/discount/units"
)

// A sale is an item discount that sets the price of a unit. It is a step like any other, but later
// discounts and their rules take the reduced price for the unit's own (docs/adr/0073-sale-prices.md).

// AsSale returns a copy of d that sets sale prices. d must satisfy IsPerUnit.
func (d *Discount) AsSale() *Discount {
	sale := *d
	sale.isSale = true

	return &sale
}

// IsSale reports whether the discount comes from AsSale. d may be nil.
func (d *Discount) IsSale() bool { return d != nil && d.isSale }

// claimedState returns the state of the units that a competing promotion of d's kind has won.
func (d *Discount) claimedState() units.State {
	if d.isSale {
		return units.OnSale
	}

	return units.Claimed
}

func (d *Discount) skipsSaleItem(run *units.Run) bool {
	return d.ExcludeSaleItems && run.Is(units.OnSale)
}

// AllowsSale reports whether the rules give a unit the same result in every cart.
func (r *Rules) AllowsSale() bool {
	for i := range r.conditions {
		if subject := r.conditions[i].subject; subject.ofOrder() && subject != orderMetadata {
			return false
		}
	}

	return r.scope == nil || !r.scope.selectsUnits()
}

// priceSale sets the saving of each unit, and leaves out those that have none.
func (b *Bid) priceSale(runs units.Runs) units.Runs {
	for i := range runs {
		runs[i].Off = b.saleSaving(&runs[i])
	}

	return slices.DeleteFunc(runs, func(run units.Run) bool { return run.Off == 0 })
}

// saleSaving returns what a sale takes off one unit. Even cash rounding ignores the rest of the order.
//
//	30% off 0.95 is 0.29, so ten units save 2.90 and not 2.85
//	50% off 0.01 is nothing, because only 100% makes a unit free
//
// A measured line costs its measure of the sale price, as on the shelf: 10.5 kg at 0.66 are 6.93.
func (b *Bid) saleSaving(run *units.Run) int64 {
	d, price, coin := b.discount, run.Price, b.stack.coinFor(run.Price)

	var saving int64

	if item := &b.stack.order.Items[run.Line]; item.Measure != 0 && item.scaled(item.Price, 1) == price {
		salePrice := item.Price - d.amountOff(&Result{coin: b.stack.coinFor(item.Price)}, item.Price)
		saving = max(price-item.scaled(salePrice, 1), 0)
	} else {
		saving = b.stack.unitOff(d, run, coin)
	}

	if d.isPartialPercentage() {
		return min(saving, max(price-coin, 0))
	}

	return saving
}

func (s *Stack) hasSale() bool {
	for i := range s.steps {
		if s.steps[i].Discount.IsSale() {
			return s.byUnit()
		}
	}

	return false
}

// saleShares yields the units that sales have reduced.
func (s *Stack) saleShares(yield func(share) bool) {
	for i := range s.steps {
		if !s.steps[i].Discount.IsSale() {
			continue
		}

		for _, one := range s.steps[i].allocation.discounted {
			if !yield(one) {
				return
			}
		}
	}
}

// linesAtSalePrices returns the lines with the sales deducted from Amount. It must not be modified.
func (s *Stack) linesAtSalePrices() []Line {
	if !s.hasSale() {
		return s.result.Lines
	}

	lines := slices.Clone(s.result.Lines)
	for one := range s.saleShares {
		lines[one.Line].Amount -= one.Count * one.off
	}

	return lines
}

// deductSales converts the purchase that rules see from list prices to sale prices. A line
// that is partly on sale gets its average price. omitted has the free units that g leaves out.
func (s *Stack) deductSales(g *Goods, omitted units.Runs) {
	for one := range s.saleShares {
		item := &g.Items[one.Line]
		saving := one.off * (one.Count - omitted.CountIn(one.Span))

		listed, _, _ := item.amount()
		if saving == 0 || item.Quantity == 0 {
			continue
		}

		item.Amount, item.HasAmount = max(listed-saving, 0), true
		item.Price, item.HasPrice = owed.Prorate(item.Amount, 1, item.Quantity), true

		if item.IsGoods() {
			g.Amount = max(g.Amount-saving, 0)
		}
	}
}

// ItemsFor returns the order's lines without the units that ExcludeSaleItems hides from d. The result
// must not be modified.
func (s *Stack) ItemsFor(d *Discount) []Item {
	if s.order == nil {
		return nil
	}

	if !d.ExcludeSaleItems {
		return s.order.Items
	}

	items := slices.Clone(s.order.Items)
	for one := range s.saleShares {
		items[one.Line].Quantity = max(items[one.Line].Quantity-one.Count, 0)
	}

	return items
}

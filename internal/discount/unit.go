package discount

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// Gives reports whether the line is a product that d makes free.
func (d *Discount) Gives(it *Item) bool {
	var one [1]FreeUnits
	return d.Kind == Unit && slices.ContainsFunc(d.free(&one), func(u FreeUnits) bool { return u.matches(it) })
}

// free returns a Unit discount's products, using the argument as storage for a single one.
func (d *Discount) free(one *[1]FreeUnits) []FreeUnits {
	if d.Effect != AddManyItems {
		one[0] = d.unit()

		return one[:]
	}

	return d.Units
}

// isUnitemizedShipping reports whether shipping is part of the unitemized amount. Its price is then unknown,
// so it cannot be waived.
func (u *FreeUnits) isUnitemizedShipping(o *Order, r *Result) bool {
	if !isShipping(u.UnitType) || len(o.Items) == 0 || o.lacksPrices() {
		return false
	}
	rest := r.Amount
	for i := range r.Lines {
		if u.matches(r.item(o, i)) {
			return false
		}
		rest -= r.Lines[i].Amount
	}
	return rest > 0
}

// add adds free units to the first matching line if its amount is quantity × price, or else as a
// new line. It returns false above money.AmountMax.
func (u *FreeUnits) add(o *Order, r *Result, count int64) bool {
	price, into := u.price(o, r)
	item := u.item(price)

	cost, ok := money.MulAmount(price, count)
	if !ok || r.Amount+cost > money.AmountMax {
		return false
	}
	if into < 0 {
		into = len(r.Lines)
		r.Lines = append(r.Lines, Line{})
		r.Added = append(r.Added, item)
	}
	if added := into - len(o.Items); added >= 0 {
		r.Added[added].Quantity += count
	}
	line := &r.Lines[into]
	if line.Quantity+count > money.AmountMax || line.Amount+cost > money.AmountMax {
		return false
	}
	line.Quantity += count
	line.DiscountQuantity += count
	line.Amount += cost
	line.DiscountAmount += cost
	r.Amount += cost
	r.addDiscount(0, cost)
	return true
}

// price returns the price of an added unit and its line, or −1 for a new line. The order's price
// overrides the discount's, being the one the customer sees. An unknown price is zero.
func (u *FreeUnits) price(o *Order, r *Result) (price int64, into int) {
	like := -1
	for i := range r.Lines {
		it := r.item(o, i)

		pricesGift := it.HasPrice && it.Price >= 0 && u.matches(it)
		if pricesGift && (like < 0 || isBefore(it, r.item(o, like))) {
			like = i
		}
	}
	switch {
	case like >= 0:
		price = r.item(o, like).Price

		if r.Lines[like].isCountedAt(price) {
			return price, like
		}
	case u.SKU.HasPrice:
		price = u.SKU.Price
	default:
		price = u.Product.Price
	}
	return price, -1
}

// isBefore picks among a product's lines independently of their order.
func isBefore(a, b *Item) bool {
	return cmp.Or(
		cmp.Compare(a.Price, b.Price),
		compareNames(a, b),
		cmp.Compare(a.Quantity, b.Quantity),
	) < 0
}

// matches reports whether the line is the free product. A SKU does not match sibling SKUs.
func (u *FreeUnits) matches(it *Item) bool {
	if it.Role == RoleShipping && isShipping(u.UnitType) {
		return true
	}
	if !u.SKU.Empty() {
		return u.names(it.SKUID, &u.SKU) || (it.SKUID == "" && u.names(it.SourceID, &u.SKU))
	}
	return u.names(it.ProductID, &u.Product) || u.names(it.SourceID, &u.Product) || u.names(it.SKUID, &u.Product)
}

// names reports whether id identifies ref or the unit type.
func (u *FreeUnits) names(id string, ref *Ref) bool {
	return id != "" && (id == u.UnitType || id == ref.ID || id == ref.SourceID)
}

// item is the line that is added for free units.
func (u *FreeUnits) item(price int64) Item {
	it := Item{Price: price, HasPrice: true}
	switch {
	case !u.SKU.Empty():
		it.SKUID, it.SourceID, it.ProductID = u.UnitType, u.SKU.SourceID, u.Product.ID
		if u.SKU.ID != "" {
			it.SKUID = u.SKU.ID
		}
	default:
		it.ProductID, it.SourceID = u.UnitType, u.Product.SourceID
		if u.Product.ID != "" {
			it.ProductID = u.Product.ID
		}
	}
	return it
}

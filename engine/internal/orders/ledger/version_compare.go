package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// This file has the one comparison of a shop's copy of an order with the order's versions (docs/adr/0102).

// Match is how a shop's copy relates to an order.
type Match uint8

const (
	Different  Match = iota // it describes no version
	Current                 // it describes the order as it is kept, listed or redeemed
	Superseded              // it describes the order before a change
)

// Copy is an order as a shop has written it, without the units that a response added.
type Copy struct {
	Items  []wire.OrderItem
	Amount wire.Opt[int64]
}

// Compare finds the version that a copy describes, in any layout of lines and apart from gifts and free lines.
// The copy may have the goods of one version and the amount of another, like the kept goods with the total from
// before a return.
func (c Copy) Compare(current, superseded []Version) Match {
	gifts := giftsOfAll(slices.Concat(current, superseded))
	match := Different

	for i, v := range slices.Concat(current, superseded) {
		goods, giftCost := c.goodsBeside(v, gifts)
		if !c.hasUnitsOf(v, goods) {
			continue
		}

		isCurrent, hasPrices := i < len(current), c.hasPricesOf(v, goods)

		switch {
		case isCurrent && (hasPrices && !c.Amount.Set || c.statesAmountOf(current, giftCost)):
			return Current
		case !isCurrent && hasPrices && !c.hasGoodsOf(current, gifts), c.statesAmountOf(superseded, giftCost):
			match = Superseded
		}
	}

	return match
}

// giftsOfAll returns the gifts of each product from the first version that has any.
func giftsOfAll(versions []Version) (all []Gift) {
	for _, v := range versions {
		known := all

		for _, gift := range v.Gifts {
			product := orderlines.ToItem(gift.Item)
			isOfProduct := func(other Gift) bool { return unitsLike(&product, []wire.OrderItem{other.AsItem(1, 0)}) > 0 }

			if !slices.ContainsFunc(known, isOfProduct) {
				all = append(all, gift)
			}
		}
	}

	return all
}

// goodsBeside returns the copy's lines without the gifts that it lists beside a version's goods, and their cost.
func (c Copy) goodsBeside(v Version, gifts []Gift) (goods []wire.OrderItem, giftCost int64) {
	goods, listed := withoutGifts(c.Items, gifts, func(gift *Gift) int64 {
		product := orderlines.ToItem(gift.Item)

		return unitsLike(&product, v.Items)
	})

	return goods, costOfAll(listed)
}

// hasUnitsOf reports whether the copy's goods are a version's units. An order without lines fits any.
func (c Copy) hasUnitsOf(v Version, goods []wire.OrderItem) bool {
	if len(c.Items) == 0 || len(v.Items) == 0 && v.HasAmount(c.total()) {
		return true
	}

	added, missing := unpaired(goods, v.Items)
	counts := func(one lot) bool { return one.units > 0 && !isFree(&one.Item) }

	return !slices.ContainsFunc(added, counts) && !slices.ContainsFunc(missing, counts)
}

// unpaired returns the units of each list that the other lacks.
func unpaired(a, b []wire.OrderItem) (ofA, ofB []lot) {
	ofA, ofB = lotsOf(a), lotsOf(b)
	assign(ofA, ofB, func(int, int, int64) {})

	for i := range ofA {
		for k := 0; k < len(ofB) && ofA[i].units > 0; k++ {
			if units := min(ofA[i].units, ofB[k].units); units > 0 && mayBeSame(&ofA[i].Item, &ofB[k].Item) {
				ofA[i].units -= units
				ofB[k].units -= units
			}
		}
	}

	return ofA, ofB
}

// hasPricesOf reports whether the copy has lines that cost what a version's do, or omit a price. A line's
// amount may leave out the gifts among its units.
func (c Copy) hasPricesOf(v Version, goods []wire.OrderItem) bool {
	cost := costOfAll(v.Items)

	return len(c.Items) > 0 && (costOfAll(goods) == cost || costOfAll(c.Items) == cost || lacksPrice(goods))
}

func lacksPrice(lines []wire.OrderItem) bool {
	return slices.ContainsFunc(lines, func(line wire.OrderItem) bool {
		item := orderlines.ToItem(&line)

		return !hasPrice(&item)
	})
}

func (c Copy) hasGoodsOf(versions []Version, gifts []Gift) bool {
	return slices.ContainsFunc(versions, func(v Version) bool {
		goods, _ := c.goodsBeside(v, gifts)

		return c.hasUnitsOf(v, goods) && c.hasPricesOf(v, goods)
	})
}

func (c Copy) total() int64 { return OrderAmount(&wire.Order{Items: c.Items, Amount: c.Amount}) }

// statesAmountOf reports whether the copy's total, with or without its gifts, is an amount of any version.
func (c Copy) statesAmountOf(versions []Version, giftCost int64) bool {
	total := c.total()

	return slices.ContainsFunc(versions, func(v Version) bool { return v.HasAmount(total) || v.HasAmount(total-giftCost) })
}

// HasAmount reports whether an amount states the version.
func (v Version) HasAmount(amount int64) bool { return slices.Contains(v.Amounts, amount) }

// Beside returns the copy without the gifts that it lists beside a version's goods.
func (c Copy) Beside(v Version) Copy {
	goods, giftCost := c.goodsBeside(v, v.Gifts)

	if includesGifts := c.Amount.Value >= costOfAll(c.Items); includesGifts {
		c.Amount.Value -= giftCost
	}

	return Copy{Items: goods, Amount: c.Amount}
}

// Rearranges reports whether the copy has only a version's goods and prices, so that storing its lines moves
// no money.
func (c Copy) Rearranges(v Version) bool {
	if len(v.ListedGifts) > 0 || !c.hasUnitsOf(v, c.Items) {
		return false
	}

	return len(v.Items) == 0 || c.hasPricesOf(v, c.Items)
}

// Reflects reports whether the copy keeps what became of an order since an earlier version: it restores no
// removed unit, lacks no added one, and has no price that was replaced.
func (c Copy) Reflects(earlier, current Version) bool {
	if len(c.Items) == 0 {
		return len(current.Items) == 0
	}

	for _, line := range slices.Concat(earlier.Items, current.Items) {
		product := orderlines.ToItem(&line)
		if isFree(&product) {
			continue
		}

		before, now, written := unitsAt(&product, earlier.Items), unitsAt(&product, current.Items), unitsAt(&product, c.Items)
		isRemoved := unitsLike(&product, current.Items) < unitsLike(&product, earlier.Items)
		if isRemoved && unitsLike(&product, c.Items) > unitsLike(&product, current.Items) && written == 0 { // at another price
			return false
		}

		if now < before && written > now || now > before && unitsLike(&product, c.Items) <= before && written < now {
			return false
		}
	}

	return true
}

// unitsAt counts the units of a product that have its price, or none.
func unitsAt(product *discount.Item, lines []wire.OrderItem) (units int64) {
	for i := range lines {
		line := orderlines.ToItem(&lines[i])
		if isLike(&line, product) && (line.IsAtPriceOf(product) || !hasPrice(&line)) {
			units += line.Quantity
		}
	}

	return units
}

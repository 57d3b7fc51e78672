package owed

import "slices"

// Offer is one of the offers of a sale, in a return or change of its order.
type Offer struct {
	Booked        Grant // what the order has of it
	Before, After Grant // what its terms give the goods before and after

	OnAdded       []int64 // the part of After on the added units of each line; nil if all units share it evenly
	Peak          int64   // the most that it has ever taken off the order's lines
	IsOrderLevel  bool    // it applies to the whole order, not to certain items
	ChangesTier   bool    // After comes from another tier than Booked
	CombinesUnits bool    // the discount of a unit depends on the others

	// ListsGifts is set if Booked has the offer's gifts as discounted lines, and the change is no return.
	ListsGifts bool
}

// Change is the input of Reprice. The last line of its goods is the unitemized amount, with one unit.
type Change struct {
	Goods
	Offers []Offer
	Coin   int64

	// Scope is what changes, including the codes and the order's own fields.
	Scope Scope
}

// Scope classifies a change.
type Scope uint8

const (
	Unchanged Scope = iota // at most sizes and the arrangement of lines
	Reduced                // goods are only removed
	Extended               // goods are only added
	Mixed                  // anything else
)

// Reprice returns what each offer gives the changed goods, for an order that is repriced as sold.
//
// That is what its terms give them, corrected for what earlier returns have settled: the difference
// between the books and the terms stays with the kept goods. It moves their discount toward the booked
// one, and never past it.
//
// For example, 20% off from 100.00 gave 24.00 on four items at 30.00. After a KEEP return of one, the
// books have 18.00 and the terms give nothing:
//
//	items  terms  settled  discount
//	2       0.00   +12.00     12.00
//	3       0.00   +18.00     18.00
//	4      24.00   +18.00     24.00
func Reprice(c Change) []Grant {
	grants := make([]Grant, len(c.Offers))

	if c.Scope == Unchanged {
		for i, offer := range c.Offers {
			grants[i] = Grant{Lines: c.Carry(offer.Booked.Lines), Gifts: offer.Booked.Gifts}
		}

		return grants
	}

	articles := c.byArticle()

	for i, grant := range articles.grants() {
		grants[i] = Grant{Lines: toLines(c.After, grant.Lines, c.Offers[i].After.Lines), Gifts: grant.Gifts}

		// The gift's former amount must not also stay on the paid units of its article.
		if after := c.Offers[i].After; len(after.Gifts) > 0 && c.omitsListedGifts(c.Offers[i]) {
			grants[i] = Grant{Lines: difference(grants[i].Lines, excess(grants[i].Lines, after.Lines)), Gifts: after.Gifts}
		}
	}

	return grants
}

// omitsListedGifts reports whether the new goods lack the lines that were the offer's gifts. A change need not
// list gifts, so they are not returned, and the terms decide whether the order keeps them.
func (c *Change) omitsListedGifts(offer Offer) bool {
	var onGoods int64

	for line, amount := range offer.Booked.Lines {
		if c.Before[line].Value > 0 {
			onGoods += amount
		}
	}

	return offer.ListsGifts && onGoods > 0 && Sum(c.Carry(offer.Booked.Lines)) == 0
}

func (c *Change) grants() []Grant {
	grants := make([]Grant, len(c.Offers))

	var onItems, onOrder []repricedOffer

	for i, offer := range c.Offers {
		offer = c.withinPeak(offer)
		grants[i] = Grant{Lines: plus(offer.After.Lines, nil), Gifts: c.gifts(offer)}

		if offer.IsOrderLevel {
			onOrder = append(onOrder, repricedOffer{offer, grants[i].Lines})
		} else {
			onItems = append(onItems, repricedOffer{offer, grants[i].Lines})
		}
	}

	c.settleItems(onItems)
	c.settleOrder(onOrder)

	switch c.Scope {
	case Reduced:
		c.limitToBooks(grants)
	case Extended:
		c.raiseToBooks(grants)
	}

	return grants
}

// repricedOffer is an offer with the lines of its result.
type repricedOffer struct {
	Offer
	lines []int64
}

// withinPeak caps an offer that has never given the goods what its terms would, for example because it
// had ended when some of them were added. Only newly added units can get more.
func (c *Change) withinPeak(offer Offer) Offer {
	if offer.Peak == 0 || Sum(offer.Before.Lines) <= offer.Peak {
		return offer
	}

	onAdded := c.addedShare(offer)
	byTerms := offer.Before.Lines
	offer.Before.Lines = c.lower(byTerms, offer.Booked.Lines, offer.Peak)

	if isPerUnit := !offer.IsOrderLevel && !offer.CombinesUnits; isPerUnit {
		offer.After.Lines = c.keepCapped(offer, byTerms, onAdded)
	}

	offer.After.Lines = c.lower(offer.After.Lines, plus(c.Carry(offer.Booked.Lines), onAdded), offer.Peak+Sum(onAdded))

	return offer
}

// keepCapped returns offer.After without any growth on the old units of the lines whose Before was lowered
// from uncapped. Otherwise, the discount of a removed unit would move to one that was added at full price.
func (c *Change) keepCapped(offer Offer, uncapped, onAdded []int64) []int64 {
	limits, wasCapped := slices.Clone(onAdded), make([]bool, len(c.After))

	for _, move := range c.Moves {
		before := offer.Before.Lines[move.From]

		limits[move.To] += before
		wasCapped[move.To] = wasCapped[move.To] || before < uncapped[move.From]
	}

	amounts := slices.Clone(offer.After.Lines)
	for line := range amounts {
		if wasCapped[line] {
			amounts[line] = min(amounts[line], limits[line])
		}
	}

	return amounts
}

// addedShare returns what an offer's terms give the added units of each line.
func (c *Change) addedShare(offer Offer) []int64 {
	if offer.OnAdded != nil {
		return offer.OnAdded
	}

	shares := c.onAdded(offer.After.Lines)
	for line := range shares {
		shares[line] -= shares[line] % max(c.Coin, 1)
	}

	return shares
}

// lower reduces amounts until they add up to limit, but none of them below its floor.
func (c *Change) lower(amounts, floors []int64, limit int64) []int64 {
	return difference(amounts, atMost(excess(amounts, floors), max(Sum(amounts)-limit, 0), c.Coin))
}

// approach moves the sum of amounts by up to settled, toward that of booked.
func (c *Change) approach(amounts, booked []int64, settled int64) []int64 {
	gap := Sum(booked) - Sum(amounts)

	step := min(max(settled, min(gap, 0)), max(gap, 0))
	if c.Coin > 1 {
		step -= step % c.Coin
	}

	if step < 0 {
		return c.lower(amounts, booked, Sum(amounts)+step)
	}

	return plus(amounts, atMost(excess(booked, amounts), step, c.Coin))
}

// settleItems corrects item discounts line by line. The offers of a line count together, because one
// can be booked in place of another; see Fund.
func (c *Change) settleItems(offers []repricedOffer) {
	settled := make([]int64, len(c.After))
	booked := make([][]int64, len(offers))

	for i, offer := range offers {
		// Only the totals count. The books and the terms may choose different units at the same price.
		gained, lost := excess(offer.Booked.Lines, offer.Before.Lines), excess(offer.Before.Lines, offer.Booked.Lines)
		net := Sum(gained) - Sum(lost)

		// A unit that a return has left free must not also earn another free one.
		if growth := Sum(offer.lines) - Sum(offer.Before.Lines); offer.CombinesUnits && net > 0 && growth > 0 {
			net = max(net-growth, 0)
		}

		settled = plus(settled, c.Carry(atMost(gained, max(net, 0), c.Coin)))
		settled = difference(settled, c.Carry(atMost(lost, max(-net, 0), c.Coin)))
		booked[i] = plus(c.Carry(offer.Booked.Lines), c.addedShare(offer.Offer))
	}

	byTerms, byBooks := make([]int64, len(offers)), make([]int64, len(offers))

	for line := range c.After {
		for i, offer := range offers {
			byTerms[i], byBooks[i] = offer.lines[line], booked[i][line]
		}

		for i, amount := range c.approach(byTerms, byBooks, settled[line]) {
			offers[i].lines[line] = amount
		}
	}
}

// settleOrder corrects the discounts on the whole order. What the customer has gained shrinks with the
// order's value. What they have lost, such as the returned share of a fixed amount, stays lost.
func (c *Change) settleOrder(offers []repricedOffer) {
	value := Sum(values(c.Before))
	kept := min(Sum(values(c.After)), value)

	var settled int64

	byTerms, byBooks := make([]int64, len(offers)), make([]int64, len(offers))

	for i, offer := range offers {
		settled += Sum(offer.Booked.Lines) - Sum(offer.Before.Lines)
		byTerms[i], byBooks[i] = Sum(offer.lines), Prorate(Sum(offer.Booked.Lines), kept, value)
	}

	if settled > 0 {
		settled = Prorate(settled, kept, value)
	}

	for i, amount := range c.approach(byTerms, byBooks, settled) {
		switch lines := offers[i].lines; byTerms[i] {
		case amount:
		case 0:
			copy(lines, Divide(amount, values(c.After), c.Coin))
		default:
			copy(lines, Divide(amount, lines, c.Coin))
		}
	}
}

// gifts corrects the number of added units. A returned gift is not added again, and one that a return
// has left free stays free.
func (c *Change) gifts(offer Offer) []Gift {
	booked, after := offer.Booked.GiftCount(), offer.After.GiftCount()
	settled := booked - offer.Before.GiftCount()

	if Sum(values(c.After)) == 0 {
		settled = min(settled, 0) // no goods are left to have earned it
	}

	count := min(max(after+settled, min(after, booked)), max(after, booked))

	// The terms may choose another size than the customer has.
	keepsGifts := c.Scope == Reduced && !offer.ChangesTier
	if keepsGifts || settled != 0 && count <= booked {
		return offer.Booked.firstGifts(count)
	}

	return offer.After.firstGifts(count)
}

// limitToBooks keeps the total discount from rising, at the expense of the offers that have grown.
// Otherwise, removing the free item of "three for two" would make a more expensive one free.
func (c *Change) limitToBooks(grants []Grant) {
	granted, booked := make([]int64, len(grants)), make([]int64, len(grants))

	var lapsedGifts int64

	for i, offer := range c.Offers {
		granted[i], booked[i] = Sum(grants[i].Lines), Sum(offer.Booked.Lines)
		lapsedGifts += max(Grant{Gifts: offer.Booked.Gifts}.Total()-Grant{Gifts: grants[i].Gifts}.Total(), 0)
	}

	for i, limit := range c.lower(granted, booked, Sum(booked)+lapsedGifts) {
		grants[i].Lines = c.lower(grants[i].Lines, c.Carry(c.Offers[i].Booked.Lines), limit)
	}
}

// raiseToBooks keeps the total discount from falling, since the added goods could be an order of their
// own. Otherwise, socks that are added to "three for two" would become the free item.
func (c *Change) raiseToBooks(grants []Grant) {
	granted, booked := make([]int64, len(grants)), make([]int64, len(grants))
	for i, offer := range c.Offers {
		granted[i], booked[i] = Sum(grants[i].Lines), Sum(offer.Booked.Lines)
	}

	lost := excess(booked, granted)

	for i, amount := range atMost(lost, max(Sum(booked)-Sum(granted), 0), c.Coin) {
		switch kept := c.Carry(c.Offers[i].Booked.Lines); amount {
		case 0:
		case lost[i]:
			grants[i].Lines = kept
		default:
			grants[i].Lines = plus(grants[i].Lines, atMost(excess(kept, grants[i].Lines), amount, c.Coin))
		}
	}
}

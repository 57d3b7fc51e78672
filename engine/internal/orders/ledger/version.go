package ledger

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/orderlines"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Version is the goods and amount that an order had at some time.
type Version struct {
	Items   []wire.OrderItem // without gifts
	Amounts []int64          // each amount by which a shop may state it: in full, or its balance due
	Gifts   []Gift           // that a shop may list beside Items

	// ListedGifts are the units that the order itself lists beside Items.
	ListedGifts []wire.OrderItem
}

// Versions returns the order as its customer keeps it, as it is listed, and as it was redeemed. quoted are the
// gifts of a late payment, which its record has as ordered units.
func (l *Ledger) Versions(quoted []Gift) []Version {
	totals, kept := l.Totals(), l.Kept()

	versions := []Version{
		l.version(quoted, kept.Items, kept.Amount, totals.Net()-totals.Returned),
		l.version(quoted, l.Items, l.Amount, totals.Gross, totals.Net(), l.NetBeforeReturns()),
	}

	if l.IsPriced {
		sold := &l.Requests[l.Basis]
		versions = append(versions, l.version(quoted, sold.Items, sold.Amount(), l.balancesAsSold(sold.Amount())...))
	}

	return versions
}

// balancesAsSold returns what the discounts left of an amount before any refund, and what the cards left of that.
func (l *Ledger) balancesAsSold(amount int64) []int64 {
	var discounts, cards int64

	for i := range l.Requests {
		if !l.Requests[i].PricesOrder() {
			continue
		}

		for _, redemption := range l.Requests[i].Redemptions {
			if taken := max(redemption.Deduction-l.FreeCost(redemption.ID), 0); redemption.IsDiscount && !redemption.IsPayment {
				discounts += taken
			} else {
				cards += taken
			}
		}
	}

	return []int64{max(amount-discounts, 0), max(amount-discounts-cards, 0)}
}

// version returns a version whose lines cost an amount, and which has other totals.
func (l *Ledger) version(quoted []Gift, items []wire.OrderItem, amount int64, totals ...int64) Version {
	isUnlisted := func(gift Gift) bool { return gift.Placement != Listed }
	listed := append(slices.DeleteFunc(slices.Clone(l.Gifts), isUnlisted), quoted...)

	v := Version{Gifts: slices.Concat(l.Gifts, quoted)}
	v.Items, v.ListedGifts = withoutGifts(items, listed, func(gift *Gift) int64 { return gift.purchased.all })
	v.Amounts = append(totals, amount, amount-costOfAll(v.ListedGifts), amount+l.OmittedGiftCost(items))

	for _, deducted := range l.Deductions() {
		v.Amounts = append(v.Amounts, max(amount-deducted, 0))
	}

	return v
}

// withoutGifts splits lines into goods and gifts. A gift is among the units of its product that exceed the
// purchased ones, preferably on a free line.
func withoutGifts(lines []wire.OrderItem, gifts []Gift, purchased func(*Gift) int64) (goods, listed []wire.OrderItem) {
	if len(gifts) == 0 {
		return lines, nil
	}

	goods = slices.Clone(lines)

	for i := range gifts {
		product := orderlines.ToItem(gifts[i].Item)
		surplus := min(unitsLike(&product, goods)-purchased(&gifts[i]), gifts[i].Units)

		for ; surplus > 0; surplus -= listed[len(listed)-1].Quantity.Or(1) {
			line := lineOfGift(&product, goods)
			quantity := goods[line].Quantity.Or(1)

			gift, _ := LessUnits(goods[line], max(quantity-surplus, 0))
			listed = append(listed, gift)

			if rest, remains := LessUnits(goods[line], surplus); remains {
				goods[line] = rest
			} else {
				goods = slices.Delete(goods, line, line+1)
			}
		}
	}

	return goods, listed
}

// lineOfGift returns the line that most likely has a gift: a free one, else one with its IDs and price. Of equally
// likely ones it returns the last.
func lineOfGift(product *discount.Item, lines []wire.OrderItem) (found int) {
	best := 0

	for i := range lines {
		line := orderlines.ToItem(&lines[i])
		if line.Quantity == 0 || !isLike(&line, product) {
			continue
		}

		if isFree(&line) {
			return i
		}

		likeness := 0

		for _, matches := range [...]bool{line.IsAtPriceOf(product), line.SKUID == product.SKUID} {
			if matches {
				likeness++
			}
		}

		if likeness >= best {
			found, best = i, likeness
		}
	}

	return found
}

func unitsLike(product *discount.Item, lines []wire.OrderItem) (units int64) {
	for i := range lines {
		if line := orderlines.ToItem(&lines[i]); isLike(&line, product) {
			units += line.Quantity
		}
	}

	return units
}

// isLike reports whether a line may have a gift of the product. A measured line has none.
func isLike(line, product *discount.Item) bool {
	if line.Measure != 0 {
		return false
	}

	return line.IsSame(product) || mayBeSame(line, product) || renames(line, product)
}

func isFree(line *discount.Item) bool {
	return CostOf(line) == 0 && (hasPrice(line) || line.Quantity == 0)
}

// mayBeSame reports whether two lines share an ID, and differ in none that both have. A shop's order sync and its
// checkout do not always send the same IDs.
func mayBeSame(a, b *discount.Item) bool {
	sharesID := false

	for _, ids := range [...][2]string{{a.SourceID, b.SourceID}, {a.ProductID, b.ProductID}, {a.SKUID, b.SKUID}} {
		if ids[0] == "" || ids[1] == "" {
			continue
		}

		if ids[0] != ids[1] {
			return false
		}

		sharesID = true
	}

	return sharesID
}

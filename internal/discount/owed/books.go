package owed

import "slices"

// Kind classifies a step, which is one redemption on the order.
type Kind uint8

const (
	Card           Kind = iota // a payment, which is refunded to its card
	Discount                   // covers what a return cannot collect
	LegacyDiscount             // of v1.1.0; lapses even if nobody pays for it
)

// Amounts divide the list price of some goods between the customer and the steps.
type Amounts struct {
	Cash  []int64 // per line, followed by the unitemized amount
	Steps []int64
}

// Total returns that list price.
func (a Amounts) Total() int64 { return Sum(a.Cash) + Sum(a.Steps) }

// Books are the amounts that were paid or granted for an order, less its refunds.
type Books struct {
	Amounts
	Kinds []Kind // per step
	Coin  int64  // the smallest amount that can be refunded
}

// Paid returns the part of a that cash and cards cover.
func (b Books) Paid(a Amounts) int64 {
	paid := Sum(a.Cash)

	for i, amount := range a.Steps {
		if b.Kinds[i] == Card {
			paid += amount
		}
	}

	return paid
}

// Less returns the books after a refund.
func (b Books) Less(refund Amounts) Books {
	b.Amounts = Amounts{Cash: difference(b.Cash, refund.Cash), Steps: difference(b.Steps, refund.Steps)}

	return b
}

func difference(a, b []int64) []int64 {
	rest := slices.Clone(a)
	for i := range rest {
		rest[i] -= at(b, i)
	}

	return rest
}

// Share returns the part of the books that belongs to the kept goods, which is their price under KEEP.
// held and kept are the totals of a ledger before and after the return.
//
// The books can differ from held, through cash rounding or because a RECOMPUTE return refunds cash
// first. If a ledger has 100.00 of which 40.00 are kept, but the books have 30.00 in cash and 60.00
// on a card, the kept goods cost 12.00 and 24.00.
func (b Books) Share(held, kept Amounts) Amounts {
	if slices.Equal(b.Cash, held.Cash) && slices.Equal(b.Steps, held.Steps) {
		return kept
	}

	// A later code can cover more than the cash that was left.
	payers := make([]int64, 1+len(b.Steps))
	payers[0] = max(Sum(b.Cash), 0)

	for i, kind := range b.Kinds {
		if kind == Card {
			payers[1+i] = max(b.Steps[i], 0)
		}
	}

	payments := Divide(Prorate(max(b.Paid(b.Amounts), 0), b.Paid(kept), b.Paid(held)), payers, b.Coin)
	share := Amounts{Cash: b.spread(payments[0], kept.Cash), Steps: payments[1:]}

	for i, kind := range b.Kinds {
		if kind != Card {
			share.Steps[i] = Prorate(b.Steps[i], kept.Steps[i], held.Steps[i])
		}
	}

	return share
}

// Refunding adjusts the discounts of a price so that all refunds add up to the value of the returned goods.
func (b Books) Refunding(price Amounts, value int64) Amounts {
	price.Steps = slices.Clone(price.Steps)

	for i, kind := range b.Kinds {
		if kind != Card {
			missing := b.Total() - value - price.Total()
			price.Steps[i] = max(min(price.Steps[i]+missing, b.Steps[i]), 0)
		}
	}

	return price
}

// spread divides cash among lines. If all weights are zero, it is unitemized.
func (b Books) spread(cash int64, weights []int64) []int64 {
	shares := Divide(cash, weights, b.Coin)
	shares[len(shares)-1] += cash - Sum(shares)

	return shares
}

// Round adjusts a price so that the customer and each card, if they paid whole coins, are refunded
// whole coins. It preserves the total, so equal items get equal refunds across returns.
func (b Books) Round(price Amounts) Amounts {
	if b.Coin <= 1 {
		return price
	}

	rounded := Amounts{Steps: make([]int64, len(price.Steps))}
	for i := range rounded.Steps {
		rounded.Steps[i] = b.roundPart(price.Steps[i], b.Steps[i])
	}

	cards, booked, due := b.Paid(rounded), Sum(b.Cash), Sum(price.Cash)

	cash := b.roundPart(due, booked)
	if booked%b.Coin == 0 && cards%b.Coin == 0 && due <= booked {
		cash = min(max(b.nearestCoin(b.Paid(price))-cards, 0), booked)
	}

	rounded.Cash = b.spread(cash, price.Cash)

	return rounded
}

// roundPart rounds a part of an amount that is in whole coins.
func (b Books) roundPart(part, whole int64) int64 {
	if whole%b.Coin != 0 || part > whole {
		return part
	}

	return b.nearestCoin(part)
}

func (b Books) nearestCoin(amount int64) int64 { return (amount + b.Coin/2) / b.Coin * b.Coin }

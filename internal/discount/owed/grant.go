package owed

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// Grant is what one offer gives an order.
type Grant struct {
	Lines []int64 // off the purchased units of each line, followed by the unitemized amount
	Gifts []Gift
}

// Gift is some free units that an offer adds to an order.
type Gift struct {
	ProductID, SKUID, SourceID string

	Count, Cost int64
}

// WithCount returns another number of the gift's units, for at most money.AmountMax.
func (g Gift) WithCount(count int64) Gift {
	cost, ok := money.MulDivHalfUp(g.Cost, count, g.Count)
	if !ok {
		cost = money.AmountMax
	}

	g.Count, g.Cost = count, cost

	return g
}

// Total returns what the grant costs the offer's budget.
func (g Grant) Total() int64 {
	total := Sum(g.Lines)
	for _, gift := range g.Gifts {
		total += gift.Cost
	}

	return total
}

// Plus returns the sum of two grants. other may have fewer lines.
func (g Grant) Plus(other Grant) Grant {
	return Grant{Lines: plus(g.Lines, other.Lines), Gifts: slices.Concat(g.Gifts, other.Gifts)}
}

// GiftCount returns the number of added units.
func (g Grant) GiftCount() (count int64) {
	for _, gift := range g.Gifts {
		count += gift.Count
	}

	return count
}

// firstGifts returns up to count of the added units.
func (g Grant) firstGifts(count int64) (gifts []Gift) {
	for _, gift := range g.Gifts {
		if taken := min(count, gift.Count); taken > 0 {
			gift.Count, gift.Cost = taken, Prorate(gift.Cost, taken, gift.Count)
			gifts = append(gifts, gift)
			count -= taken
		}
	}

	return gifts
}

// AtMost returns the part of the grant that an amount pays for: whole gifts first, and then the lines.
func (g Grant) AtMost(amount, coin int64) Grant {
	fitted := Grant{Gifts: g.giftsWorth(amount)}
	fitted.Lines = atMost(g.Lines, amount-fitted.Total(), coin)

	return fitted
}

// giftsWorth returns as many of the added units as an amount pays for.
func (g Grant) giftsWorth(amount int64) (gifts []Gift) {
	for _, gift := range g.Gifts {
		if gift.Cost > amount {
			price := (gift.Cost + gift.Count - 1) / gift.Count
			gift.Count, gift.Cost = amount/price, Prorate(gift.Cost, amount/price, gift.Count)
		}

		if gift.Count > 0 {
			gifts = append(gifts, gift)
			amount -= gift.Cost
		}
	}

	return gifts
}

// Account is the redemption on which an offer's grant is booked.
type Account struct {
	Held    int64 // what it has now, and may keep without any check
	CanGrow bool
}

// Fund fits grants to their accounts. What an account cannot take goes to those that have shrunk, and
// is lost only if they are full too.
//
// For example, three for two gave 30.00. After a return, 30% off gives 18.00 instead. A return creates
// no redemption, so the first offer's redemption keeps 18.00.
func Fund(grants []Grant, accounts []Account, coin int64) []Grant {
	funded := slices.Clone(grants)

	var unfunded []int64

	for i, account := range accounts {
		grant := &funded[i]
		if account.CanGrow || grant.Total() <= account.Held {
			continue
		}

		fitted := grant.AtMost(account.Held, coin)

		unfunded = plus(difference(grant.Lines, fitted.Lines), unfunded)
		*grant = fitted
	}

	for i, account := range accounts {
		taken := atMost(unfunded, max(account.Held-funded[i].Total(), 0), coin)
		funded[i].Lines, unfunded = plus(funded[i].Lines, taken), difference(unfunded, taken)
	}

	return funded
}

// atMost scales amounts down so that they add up to at most limit. None of them grows.
func atMost(amounts []int64, limit, coin int64) []int64 {
	if Sum(amounts) <= limit {
		return amounts
	}

	if coin > 1 && slices.ContainsFunc(amounts, func(amount int64) bool { return amount%coin != 0 }) {
		coin = 1
	}

	return Divide(limit, amounts, coin)
}

// excess returns by how much each amount of a exceeds that of b, or 0.
func excess(a, b []int64) []int64 {
	above := difference(a, b)
	for i := range above {
		above[i] = max(above[i], 0)
	}

	return above
}

// plus returns a + b, where b may be shorter.
func plus(a, b []int64) []int64 {
	total := slices.Clone(a)
	for i, amount := range b {
		total[i] += amount
	}

	return total
}

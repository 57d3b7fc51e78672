package owed

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/internal/money"
)

// Divide divides amount in proportion to the weights, by largest remainder with ties in order. An
// amount in whole coins gives shares in whole coins. If all weights are zero, so are the shares.
func Divide(amount int64, weights []int64, coin int64) []int64 {
	shares, whole := make([]int64, len(weights)), Sum(weights)
	if whole == 0 {
		return shares
	}

	if coin <= 1 || amount%coin != 0 {
		coin = 1
	}

	remainders, ranking := make([]int64, len(weights)), make([]int, len(weights))

	for i, weight := range weights {
		coins, remainder, ok := money.MulDiv(amount/coin, weight, whole)
		if !ok {
			panic("M5: a share exceeds the whole")
		}

		shares[i], remainders[i], ranking[i] = coins*coin, remainder, i
	}

	slices.SortStableFunc(ranking, func(a, b int) int { return cmp.Compare(remainders[b], remainders[a]) })

	for _, i := range ranking[:(amount-Sum(shares))/coin] {
		shares[i] += coin
	}

	return shares
}

// Prorate returns amount × part / whole, rounded half away from zero.
func Prorate(amount, part, whole int64) int64 {
	if part == whole {
		return amount
	}

	if amount < 0 {
		return -Prorate(-amount, part, whole)
	}

	share, ok := money.MulDivHalfUp(amount, part, whole)
	if !ok {
		panic("M5: a part of a line exceeds the line")
	}

	return share
}

// Portion is an amount that is being divided among weights that add up to Of.
type Portion struct{ Amount, Of int64 }

// Take removes and returns the share of one weight.
func (p *Portion) Take(weight int64) int64 {
	share := Prorate(weight, p.Amount, p.Of)
	p.Amount -= share
	p.Of -= weight

	return share
}

// Sum adds up amounts.
func Sum(amounts []int64) (total int64) {
	for _, amount := range amounts {
		total += amount
	}

	return total
}

// at returns list[i], or 0 past the end.
func at(list []int64, i int) int64 {
	if i < len(list) {
		return list[i]
	}

	return 0
}

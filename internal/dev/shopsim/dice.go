package shopsim

import "math/rand/v2"

// dice is the source of all of a workload's randomness.
type dice struct {
	*rand.Rand
	seed uint64
}

// Streams of a seed. Drivers use the numbers in between.
const (
	mainStream       = 0
	precedenceStream = 97
	priceListStream  = 98
	planStream       = 99
	variationStream  = 100
	accountantStream = 101
	stockStream      = 102
	interludeStream  = 103
	layoutStream     = 104
	seasonStream     = 105
	connectorStream  = 110
	scenarioStream   = 140
	paidOrderStream  = 160
	grocerStream     = 161
)

func newDice(seed, stream uint64) dice { return dice{rand.New(rand.NewPCG(seed, stream)), seed} }

func (d dice) chance(percent int) bool { return d.IntN(100) < percent }

// between returns a number from least to most, inclusive.
func (d dice) between(least, most int) int { return least + d.IntN(most-least+1) }

func pick[T any](d dice, choices ...T) T { return choices[d.IntN(len(choices))] }

// sample returns up to n distinct choices in random order.
func sample[T any](d dice, n int, choices []T) []T {
	var chosen []T
	for _, i := range d.Perm(len(choices))[:min(n, len(choices))] {
		chosen = append(chosen, choices[i])
	}

	return chosen
}

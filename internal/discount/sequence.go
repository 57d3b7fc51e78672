package discount

import "slices"

// Sequence returns the indexes of steps in the order in which they apply: as listed or, with
// cardsLast, the discounts before the cards.
func Sequence(steps []Step, cardsLast bool) []int {
	sequence := make([]int, 0, len(steps))

	var cards []int
	for i := range steps {
		if cardsLast && steps[i].Discount == nil {
			cards = append(cards, i)
		} else {
			sequence = append(sequence, i)
		}
	}

	return append(sequence, cards...)
}

// StepsAsListed returns the steps of a stack that applied them in a Sequence, at their listed
// positions. They replay to the same result.
func (s *Stack) StepsAsListed(sequence []int) []Step {
	if slices.IsSorted(sequence) {
		return s.steps
	}

	steps := asListed(s.steps, sequence)

	// A card has no share of the free lines that later steps add.
	lines := len(s.order.Items)
	for i := range steps {
		if steps[i].Discount == nil {
			steps[i].Lines = steps[i].Lines[:lines]
		}

		lines = len(steps[i].Lines)
	}

	return steps
}

// asListed moves one value per applied step to the step's listed position.
func asListed[T any](applied []T, sequence []int) []T {
	listed := make([]T, len(applied))
	for i := range applied {
		listed[sequence[i]] = applied[i]
	}

	return listed
}

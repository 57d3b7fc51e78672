package owed

import "slices"

// From returns what the entry's units cost before a step: that step, the later ones and the payment.
func (e *Entry) From(step int) int64 { return e.Paid + Sum(e.Steps[step:]) }

// Reshare divides a step among entries in proportion to the weights, each of which is at most Entry.From. An entry
// whose share grows passes as much of its later steps and its payment to those whose share shrinks. No entry's list
// price changes, and no step's total.
func Reshare(entries []*Entry, step int, weights []int64) {
	shares, room := make([]int64, len(entries)), make([]int64, len(entries))
	for i, entry := range entries {
		shares[i], room[i] = entry.Steps[step], entry.From(step)
	}

	if Sum(weights) == 0 {
		return
	}

	targets := Fit(Sum(shares), weights, room, 1)
	passed := make([]int64, len(entries[0].Steps)-step)

	for i, entry := range entries {
		for k, amount := range Divide(max(targets[i]-shares[i], 0), entry.after(step), 1) {
			*entry.part(step, k) -= amount
			passed[k] += amount
		}
	}

	for i, entry := range entries {
		for k, amount := range Divide(max(shares[i]-targets[i], 0), passed, 1) {
			*entry.part(step, k) += amount
			passed[k] -= amount
		}

		entry.Steps[step] = targets[i]
	}
}

// after returns the amounts of the steps that follow one, and then the payment.
func (e *Entry) after(step int) []int64 { return append(slices.Clone(e.Steps[step+1:]), e.Paid) }

// part returns the amount at an index of after.
func (e *Entry) part(step, index int) *int64 {
	if later := step + 1 + index; later < len(e.Steps) {
		return &e.Steps[later]
	}

	return &e.Paid
}

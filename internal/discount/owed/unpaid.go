package owed

import (
	"slices"
)

// Fit divides amount in proportion to the weights, without exceeding the room of any share. What a share
// cannot take is spread over the remaining room, and what exceeds all room is dropped.
func Fit(amount int64, weights, room []int64, coin int64) []int64 {
	shares := Divide(amount, weights, coin)
	for i := range shares {
		shares[i] = min(shares[i], room[i])
	}

	free := difference(room, shares)
	for i, extra := range Divide(min(amount-Sum(shares), Sum(free)), free, 1) {
		shares[i] += extra
	}

	return shares
}

// Unpaid is a part of an order's booked cash that the shop never collected. Its slices have an entry per
// line, followed by the unitemized amount.
type Unpaid struct {
	Shares     []int64 // at most Held
	Held, Kept []int64 // the price in cash and cards before and after a return, under KEEP

	Cash  int64   // booked and not refunded; includes Shares
	Cards []int64 // paid and not refunded, by step; 0 for a discount
	Coin  int64
}

// Withhold takes the returned goods' part of the unpaid amount out of a refund, and divides the rest
// among the actual payers: in proportion, or else the customer first. The cash of the result includes
// the withheld amounts, like that of the books.
//
// For example, goods of 100.00 are booked as 70.00 in cash, of which 50.00 is unpaid, and 30.00 on a
// card. Returning a fifth withholds 10.00, and refunds 4.00 in cash and 6.00 to the card.
func (u Unpaid) Withhold(refund Amounts, customerFirst bool) (booked Amounts, withheld []int64) {
	paidShares, unpaidShares := u.returnedShares()
	payers := append(slices.Clone(u.Cards), u.Cash-Sum(u.Shares))

	value := Sum(refund.Cash)
	for step, paid := range u.Cards {
		value += min(refund.Steps[step], paid)
	}

	due := u.refundFor(value, Sum(unpaidShares), Sum(payers))
	withheld = Fit(value-due, unpaidShares, u.Shares, 1)

	refunds := Fit(due, payers, payers, u.Coin)
	if customerFirst {
		refunds = lastFirst(due, payers)
	}

	if Sum(paidShares) == 0 {
		paidShares = refund.Cash
	}

	booked = Amounts{Cash: Books{Coin: u.Coin}.spread(refunds[len(u.Cards)], paidShares), Steps: slices.Clone(refund.Steps)}

	for line, amount := range withheld {
		booked.Cash[line] += amount
	}

	for step, paid := range u.Cards {
		if paid > 0 {
			booked.Steps[step] = refunds[step]
		}
	}

	return booked, withheld
}

// returnedShares divides the price of each line's returned units into what was paid and what was not.
func (u Unpaid) returnedShares() (paid, unpaid []int64) {
	paid, unpaid = make([]int64, len(u.Held)), make([]int64, len(u.Held))

	for line, held := range u.Held {
		if returned := held - u.Kept[line]; returned > 0 {
			paid[line] = Prorate(held-u.Shares[line], returned, held)
			unpaid[line] = returned - paid[line]
		}
	}

	return paid, unpaid
}

// refundFor returns what the payers get for goods of some value, of which a part is unpaid. paid is all
// that they can still get.
func (u Unpaid) refundFor(value, unpaid, paid int64) int64 {
	due := max(value-unpaid, 0)
	if u.Coin > 1 {
		due = Books{Coin: u.Coin}.roundPart(due, paid)
	}

	return min(max(due, value-Sum(u.Shares)), value, paid)
}

// lastFirst fills shares up to their room, starting with the last.
func lastFirst(amount int64, room []int64) []int64 {
	shares := make([]int64, len(room))

	for i := range slices.Backward(room) {
		shares[i] = min(amount, room[i])
		amount -= shares[i]
	}

	return shares
}

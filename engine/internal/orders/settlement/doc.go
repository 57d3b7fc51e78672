// Package settlement calculates what moves between a customer, their cards and the shop's budgets when
// an order changes after checkout. It evaluates no offers and does no I/O: the caller prices the goods
// that the customer keeps.
package settlement

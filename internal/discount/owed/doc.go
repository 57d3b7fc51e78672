// Package owed calculates what a customer owes for the goods that they keep after a sale.
//
// The Books of an order state what cash, cards and discounts still cover, and its Ledger divides those
// amounts among the units. A policy gives the kept goods a price, and Settle refunds the difference.
// The package evaluates no offers and does no I/O.
package owed
